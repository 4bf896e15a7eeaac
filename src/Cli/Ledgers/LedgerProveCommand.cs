using System.CommandLine;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif ledger prove</c>: writes the proof of an alarm or an event.</summary>
internal sealed class LedgerProveCommand
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500), WaitDefault = TimeSpan.FromSeconds(30);

    private readonly Argument<string?> _id = new IdArgument("id")
    {
        Description = "The ID of an alarm, or a unique prefix of it, or the ID of an event.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<long?> _entry = new("--entry")
    {
        Description = "Instead of an ID, the index of an entry in massif ledger ls, such as an audit entry or a decision.",
        HelpName = "INDEX",
    };

    private readonly Option<string?> _file = LedgerOutput.CreateOption("proof");
    private readonly Option<string?> _wait = new("--wait")
    {
        Description = "Wait at most this long, such as 2m, until the proof satisfies --policy, or else until a majority of the holders " +
            "have endorsed it. Default: 30s with --policy, and otherwise no waiting.",
        HelpName = "DURATION",
    };

    private readonly Option<string> _form = new("--form")
    {
        Description = "For an event outside a ledger channel: a statement of that event, which f + 1 cores sign, or its whole batch, " +
            "which holders and witnesses cover too, and which discloses the batch's other events. Default: statement.",
    };

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var prove = new LedgerProveCommand();
        var command = new Command(
            "prove",
            "Write a proof that the cores ordered an event, or raised an alarm. Anyone with the policy can check it offline. It " +
            "includes the endorsements of holders and witnesses that the cores have.")
        {
            prove._id, prove._entry, prove._file, prove._wait, prove._form,
        };
        prove._form.AcceptOnlyFromAmong(LedgerApi.StatementForm, LedgerApi.BatchForm);
        var options = new LedgerOptions(command, "Write the proof only if it satisfies this policy.", takesSeveralDomains: true);
        command.Validators.Add(result =>
        {
            if (result.GetResult(prove._id)?.Tokens.Count > 0 == (result.GetResult(prove._entry) is not null))
                result.AddError("Give either an ID or --entry.");
            if (result.GetResult(prove._wait)?.Tokens is not [{ Value: var text }]) return;
            if (UserTime.ParseDuration(text) is null) result.AddError($"--wait is {text}; expected a duration such as 30s or 2m.");
            else if (result.GetResult(options.Copy) is not null) result.AddError("--wait does not apply with --copy.");
        });
        command.SetAction((parse, cancel) => prove.RunAsync(parse, options, cancel));
        return command.PerTenant().WithExamples(
            "massif ledger prove 3fa85f64 --out alarm.tlog-proof",
            "massif ledger prove edge1/1/42/0 --out event.tlog-proof",
            "massif ledger prove 3fa85f64 --policy strict.policy --out alarm.tlog-proof");
    }

    private static List<string> EndorsersOf(Proof proof, DomainDescription domain) =>
    [
        .. DomainPolicy.HoldersOf(domain)
            .Where(one => proof.Checkpoint.Signatures.Any(DomainPolicy.CosignerKey(domain, one.Id, one.Key).IsNamedBy))
            .Select(one => one.Id),
    ];

    // After a start or a restore, some cores are still checking their copies.
    private static async Task<Proof?> AwaitStatementAsync(LedgerClient ledger, Proof proof, ProvenEntry entry, CancellationToken cancel)
    {
        for (var began = TimeProvider.System.GetTimestamp(); ; await Task.Delay(Pause, cancel))
        {
            var stated = await ledger.GetStatementAsync(proof, entry, cancel);
            if (stated is not null || TimeProvider.System.GetElapsedTime(began) >= WaitDefault) return stated;
        }
    }

    private async Task<int> RunAsync(ParseResult parse, LedgerOptions options, CancellationToken cancel)
    {
        if (!options.TryReadPolicy(parse, out var policy)) return ExitCodes.Usage;
        if (DomainLocation.AllOf(parse) is [_])
            return await options.RunAsync(parse, ProveAsync, (copy, _) => FromCopyAsync(parse, copy, cancel), cancel);
        if (parse.GetValue(_id) is not { } id || parse.GetValue(options.Copy) is not null)
            return LedgerOutput.Reject(parse, "--entry and --copy take only one --domain.");
        return await ProvingDomain.RunAsync(parse, AlarmChoice.WithoutTenant(id), ProveAsync, cancel);

        Task<int> ProveAsync(LedgerSession cores) => FromCoresAsync(parse, cores, policy, cancel);
    }

    private async Task<(Proof Proof, int OtherEvents)?> FindAsync(
        ParseResult parse, LedgerSession session, Policy? policy, CancellationToken cancel)
    {
        var ledger = session.Ledger;
        if (parse.GetValue(_entry) is { } index)
        {
            var checkpoint = await ledger.GetCheckpointAsync(cancel);
            if (ledger.IsOfTenant) return ((await ledger.ProveAsync(Invariant($"{index}"), checkpoint, cancel)).Proof, 0);
            var ofEntry = await LedgerBrowser.ProveAsync(checkpoint, await ledger.OpenAsync(checkpoint, cancel), index, cancel);
            return (await ledger.EndorseAsync(ofEntry, null, cancel), 0);
        }

        if (await session.ResolveAsync(AlarmChoice.WithoutTenant(parse.GetValue(_id)!), cancel) is not { } full) return null;
        var (proof, entry) = await ledger.ProveAsync(full, cancel);
        var form = parse.GetValue(_form);
        if (proof.Data.Sealed is null || form == LedgerApi.BatchForm) return (proof, entry.OtherEvents);
        var stated = await AwaitStatementAsync(ledger, proof, entry, cancel);
        var error = stated is null ? "fewer than f + 1 cores signed the event's statement; --form batch needs the event on only one"
            : policy is null ? null : EventStatement.Check(stated, policy);
        if (error is null) return (stated!, 0);
        if (form is null && entry.OtherEvents == 0) return (proof, 0);
        throw new LedgerGapException(
            Invariant($"no proof was written, because {error}. The batch would disclose other events: {entry.OtherEvents}."));
    }

    private async Task<int> FromCoresAsync(ParseResult parse, LedgerSession ledger, Policy? policy, CancellationToken cancel)
    {
        var (domain, limit) = (ledger.Session.Domain, parse.GetValue(_wait) is { } text ? UserTime.ParseDuration(text) : null);
        var holders = DomainPolicy.HoldersOf(domain).Select(holder => holder.Id).ToList();
        if (limit is not null && policy is null && holders.Count == 0) return LedgerOutput.Reject(parse, LedgerOutput.NoHolders);
        if (await FindAsync(parse, ledger, policy, cancel) is not var (proof, otherEvents)) return ExitCodes.Failed;
        var (began, canImprove) = (TimeProvider.System.GetTimestamp(), holders.Count > 0);
        canImprove &= policy?.Keys.Any(key => key.Name == proof.Checkpoint.Head.Origin) != false;
        while (canImprove && Lack() is not null && TimeProvider.System.GetElapsedTime(began) < (limit ?? WaitDefault))
        {
            await Task.Delay(Pause, cancel);
            proof = await ledger.Ledger.EndorseAsync(proof, policy, cancel);
        }

        var endorsers = EndorsersOf(proof, domain);
        var witnesses = proof.Checkpoint.Signatures.Select(line => line.Name)
            .Where(name => !name.StartsWith(DomainPolicy.NamePrefix, StringComparison.Ordinal));
        SayNames("Endorsed by", endorsers);
        SayNames("Not endorsed by", [.. holders.Except(endorsers)]);
        SayNames("Witnessed by", [.. witnesses]);
        if (Lack() is { } lack) throw new LedgerGapException($"no proof was written, because {lack}; see: massif ledger status");
        if (otherEvents > 0)
            ledger.Session.Say(Invariant($"WARNING: the proof also discloses other events of the same batch: {otherEvents}."));
        if (proof.Data.Statement is not null && holders.Count > 0) ledger.Session.Say($"{EventStatement.NotCosigned}.");
        return await LedgerOutput.WriteAsync(parse, parse.GetValue(_file), proof.ToString(), cancel);

        string? Lack() => policy is not null ? policy.Check(proof.Checkpoint)
            : limit is not null && EndorsersOf(proof, domain).Count <= holders.Count / 2 ? "no majority of the holders has endorsed it"
            : null;

        void SayNames(string title, List<string> names)
        {
            if (names.Count > 0) ledger.Session.Say($"{title}: {string.Join(", ", names)}.");
        }
    }

    private async Task<int> FromCopyAsync(ParseResult parse, LedgerView copy, CancellationToken cancel)
    {
        if (parse.GetValue(_entry) is { } index)
        {
            var ofEntry = await LedgerBrowser.ProveAsync(copy.Checkpoint, copy.Reader, index, cancel);
            return await LedgerOutput.WriteAsync(parse, parse.GetValue(_file), ofEntry.ToString(), cancel);
        }

        var id = parse.GetValue(_id)!.Trim();
        var isEvent = EventId.TryParse(id, out var one);
        if (!isEvent && (id.Length == 0 || !id.All(char.IsAsciiHexDigit))) throw new LedgerGapException(LedgerSession.NotAnId(id));
        var (proof, unread) = await CopyReader.ProveAsync(
            copy.Checkpoint, copy.Reader, isEvent ? LeafKind.Event : LeafKind.Alarm, isEvent ? one.ToString() : id, cancel);
        if (!isEvent && unread > 0)
            copy.Say(Invariant($"WARNING: this may not be the newest revision. Later alarm entries that the copy cannot read: {unread}."));
        return await LedgerOutput.WriteAsync(parse, parse.GetValue(_file), proof.ToString(), cancel);
    }

    private sealed class IdArgument(string name) : Argument<string?>(name), TenantOption.IQualified;
}
