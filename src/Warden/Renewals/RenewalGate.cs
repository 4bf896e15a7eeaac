using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Warden;

/// <summary>Decides whether a renewal that is due should wait, and whether a new instance has caught up.</summary>
internal static class RenewalGate
{
    /// <summary>Returns the reasons to wait. Each has a limit, because a core can lie and an output can be dead.</summary>
    public static IEnumerable<(string Reason, TimeSpan Limit)> Holds(
        DomainStatus status, string core, RenewalReason reason, RecoverySchedule schedule)
    {
        if (reason == RenewalReason.Detected) yield break;
        foreach (var (output, _) in WaitingOutputs.AtRisk(status, core))
            yield return ($"without {core}, too few cores have the events that the output {output} has not written", schedule.Every);
        foreach (var other in status.Replicas)
        {
            if (other.Id != core && other.Report is { VoteLog: "checking" } or { Archive.Backfilling: true })
                yield return ($"{other.Id} is catching up", schedule.Slot);
        }
    }

    /// <summary>Returns what a new instance still lacks; null if nothing.</summary>
    public static async Task<string?> MissingAsync(VotingClient client, string core, CancellationToken cancel)
    {
        var cores = (await client.GetStatusAsync(cancel)).Replicas;
        var own = cores.First(replica => replica.Id == core);
        if (own.State == ReplicaState.Differs) return $"state ({own.Note})";
        if (own is not { State: ReplicaState.Agrees, Report: { VoteLog: "ok", OrderTrouble: null } report }) return "state";
        using var alone = new VotingClient(
            client.Options with { Faults = 0, Replicas = [.. client.Options.Replicas.Where(one => one.Id == core)] });
        if (await alone.QueryAsync(LedgerApi.Status, Empty.Value, cancel) is not { IncompleteFiles: 0 }) return "ledger";
        // A gap that f + 1 other cores do not have can still be filled.
        var complete = cores.Count(other => other.Report?.Archive is { Gaps.Count: 0, Backfilling: false });
        if (report.Archive is { } archive && (archive.Backfilling != false || (archive.Gaps.Count > 0 && complete > client.Options.Faults)))
            return "archive";
        var store = await client.QueryAsync(EvidenceApi.Status, Empty.Value, cancel);
        return store is null || store.Lacking.Any(lacking => lacking.Core == core) ? "pieces of kept records" : null;
    }
}
