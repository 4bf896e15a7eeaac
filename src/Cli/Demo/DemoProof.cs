using Massif.Client;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>The proof with which a demonstration ends.</summary>
/// <param name="Kind"><c>alarm</c> or <c>event</c>.</param>
/// <param name="Id">Its ID.</param>
/// <param name="File">The file with the proof.</param>
/// <param name="Policy">The file with the policy.</param>
/// <param name="CosignedBy">The cores whose cosignatures are valid.</param>
internal sealed record DemoProof(string Kind, string Id, string File, string Policy, IReadOnlyList<string> CosignedBy)
{
    /// <summary>Proves an alarm, or else the newest event, writes the files and verifies them as a third party would.</summary>
    /// <param name="options">How to reach the cores.</param>
    /// <param name="domain">The domain.</param>
    /// <param name="alarm">The ID of an alarm; null if there is none.</param>
    /// <param name="outputs">Where to write.</param>
    /// <param name="cancel">Cancels it.</param>
    /// <exception cref="IOException">The cores provide no proof, or a file cannot be written.</exception>
    /// <exception cref="FormatException">The proof is not valid.</exception>
    public static async Task<DemoProof> MakeAsync(
        ClientOptions options, DemoDomain domain, string? alarm, DemoOutputs outputs, CancellationToken cancel)
    {
        using var client = new VotingClient(options);
        var ledger = new LedgerClient(client, domain.Domain);
        var (proof, proven) = await ledger.ProveAsync(alarm ?? await NewestEventAsync(ledger, cancel), cancel);
        if (proven.OtherEvents > 0)
        {
            proof = await ledger.GetStatementAsync(proof, proven, cancel)
                ?? throw new LedgerGapException("fewer than f + 1 cores signed the event's statement");
        }

        var (proofFile, policyFile) = (outputs.Proof, outputs.Policy);
        await System.IO.File.WriteAllTextAsync(proofFile, proof.ToString(), cancel);
        await System.IO.File.WriteAllTextAsync(policyFile, DomainPolicy.TextOf(domain.Domain, proof.Checkpoint.Head.Origin), cancel);

        var read = Proof.Parse(await System.IO.File.ReadAllTextAsync(proofFile, cancel));
        var policy = Ledger.Policy.Parse(await System.IO.File.ReadAllTextAsync(policyFile, cancel));
        var entry = ProofVerifier.Verify(read, policy);
        return new(entry.Kind, entry.Id!, proofFile, policyFile, [.. policy.WitnessesOf(read.Checkpoint)]);
    }

    /// <summary>Returns the result, and the commands that repeat it.</summary>
    /// <param name="domain">The directory of the domain while it runs; null afterward.</param>
    public IEnumerable<string> Lines(string? domain = null)
    {
        yield return $"The proof of {Kind} {Id} is valid, cosigned by {string.Join(", ", CosignedBy)}. To repeat this:";
        var (where, note) = domain is null ? ("", "  # in a running domain") : ($" --domain {Quote(domain)}", "");
        yield return $"  massif ledger prove {Id} --out {Quote(File)}{where}{note}";
        if (domain is null) yield return $"  massif ledger policy --out {Quote(Policy)}{note}"; // The live view has no room for it.
        yield return $"  massif verify {Quote(File)} --policy {Quote(Policy)}";
    }

    private static string Quote(string path) => path.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '.' or '-' or '_')
        ? path
        : $"'{path.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static async Task<string> NewestEventAsync(LedgerClient ledger, CancellationToken cancel)
    {
        var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
        var page = await LedgerBrowser.ReadNewestAsync(
            reader, long.MaxValue, 1, leaf => leaf.Kind == LeafKind.Seal && new Seal(0, leaf).Count > 0, _ => true, cancel);
        return page.Entries is [{ Body: { } body }]
            ? Seal.BatchesOf(body.Data.Span)[^1].Batch.ToString()
            : throw new LedgerGapException("the ledger has no events");
    }
}
