using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Events;
using Massif.Ledger;

namespace Massif.Mcp;

/// <summary>The tools that get and check proofs from the ledger.</summary>
internal static class ProofTools
{
    private const int ProofLengthMax = 64 * 1024; // The most that a request to the console can have.

    public static ReadTool Prove { get; } = new(
        "proof", "Prove an event or alarm",
        "Get and verify the cryptographic proof that the cores recorded an event or raised an alarm, and when. It does not prove that "
        + "what a log line says is true. Saved to a file, the proof can be checked offline with massif verify.",
        [new("id", "The event.id of an event, such as edge1/1/42/0, or the ID of an alarm.") { IsRequired = true }], ProveAsync);

    public static ReadTool Verify { get; } = new(
        "verify_proof", "Verify a proof", "Check a proof against the current keys of the cores, and show what it proves.",
        [new("proof", "The whole text of the proof.") { IsRequired = true, LengthMax = ProofLengthMax }],
        (callers, call, cancel) => callers.FindAsync(caller => VerifyAsync(caller, call, cancel)));

    // Different events of two domains can have the same ID, and one of the domains may no longer have its event.
    private static Task<ToolAnswer> ProveAsync(CallerSet callers, ToolCall call, CancellationToken cancel) =>
        callers.IsSeveral && IsOfEvent(call) && call[Parameter.Domain.Name] is null
            ? throw Failure.Invalid("domain: must be the massif.domain of the event, because its ID is unique only there.")
            : callers.FindAsync(caller => ProveAsync(caller, call, cancel));

    private static bool IsOfEvent(ToolCall call) => call["id"]!.Contains('/', StringComparison.Ordinal);

    private static async Task<ToolAnswer> ProveAsync(Caller caller, ToolCall call, CancellationToken cancel)
    {
        var answer = new ToolAnswer();
        var ledger = Open(caller, answer);

        // The cores would also prove an entry by its index, such as an audit record.
        var id = !IsOfEvent(call) ? await AlarmChoice.FindIdAsync(caller.Cores, call, answer, cancel)
            : EventId.TryParse(call["id"]!.Trim(), out var one) ? one.ToString()
            : throw Failure.Invalid("id: the ID of an event has the form EDGE/INCARNATION/BATCH/INDEX.");
        var (proof, entry) = await FetchAsync();

        // The proof of a batch would disclose its other events to whoever gets it.
        var alone = entry.OtherEvents == 0 ? proof : await ledger.GetStatementAsync(proof, entry, cancel);
        Describe(proof, entry, answer);
        if (alone is null || !answer.TryAddWhole("proof", alone.ToString()))
            answer.Say("Its text is left out, because it is too long or has other events. An operator gets it with: massif ledger prove");
        return answer;

        async Task<(Proof, ProvenEntry)> FetchAsync()
        {
            try
            {
                return await ledger.ProveAsync(id, cancel);
            }
            catch (LedgerGapException gap) when (!IsOfEvent(call))
            {
                var isAbsent = (await caller.Cores.GetAlarmAsync(id, cancel)).Error == AlarmDetail.Absent;
                throw Failure.NotDone(gap.Message).WithCode(isAbsent ? Failure.NotFound : null);
            }
        }
    }

    private static async Task<ToolAnswer> VerifyAsync(Caller caller, ToolCall call, CancellationToken cancel)
    {
        var answer = new ToolAnswer();
        var origin = (await Open(caller, answer).PollCheckpointAsync(cancel)).Head.Origin;
        try
        {
            var proof = Proof.Parse(call["proof"]!.ReplaceLineEndings("\n").Trim() + "\n");
            Describe(proof, ProofVerifier.Verify(proof, DomainPolicy.OfCores(caller.Domain!, origin)), answer);
            return answer;
        }
        catch (FormatException invalid)
        {
            throw Failure.Invalid(
                $"The proof is not valid: {invalid.Message}. One from before a change of the cores' keys needs: massif verify --chain")
                .WithCode(Failure.NotFound); // It may be that of another domain.
        }
    }

    private static LedgerClient Open(Caller caller, ToolAnswer answer)
    {
        return new(caller.Cores, caller.Domain ?? throw Failure.NotDone("This console does not know the keys of the cores."))
        {
            OnFalseData = (core, _) => answer.Warn($"{core} returned false data, which was ignored."),
            OnWarning = answer.Warn,
        };
    }

    private static void Describe(Proof proof, ProvenEntry entry, ToolAnswer answer)
    {
        answer.Say("The proof is valid: f + 1 cores have signed a ledger that contains this entry.");
        answer.Add("entry", new
        {
            entry.Kind,
            entry.Id,
            entry.Tenant,
            Ordered = Rfc3339.ToString(entry.Time),
            Ledger = proof.Checkpoint.Head.Origin,
            proof.Index,
            entry.Redacted,
            Content = Encoding.UTF8.GetString(entry.Content.Span),
        });
    }
}
