using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>Finds what keeps cores from finishing erasures. A core that is down or cannot write cannot report that itself.</summary>
internal static class ErasureBlockers
{
    /// <summary>Returns the erasures with the current reason for each core that has not finished.</summary>
    public static async Task<ErasuresResponse> WithBlockersAsync(
        this OperationContext context, ErasuresResponse state, CancellationToken cancel) =>
        state.Cores.Any(core => IsBusy(state, core)) ? With(state, (await context.Cores.GetStatusAsync(cancel)).Replicas) : state;

    /// <inheritdoc cref="WithBlockersAsync"/>
    public static ErasuresResponse With(ErasuresResponse state, IReadOnlyList<ReplicaStatus> replicas) => state with
    {
        Cores =
        [
            .. from core in state.Cores
               let report = replicas.FirstOrDefault(replica => replica.Id == core.Core)?.Report
               select IsBusy(state, core) ? core with { Waiting = ReasonOf(core, report) } : core,
        ],
    };

    private static bool IsBusy(ErasuresResponse state, CoreErasure core) =>
        state.Erasures.Any(one => state.StageOn(core, one) is ErasureStage.Verifying or ErasureStage.Hidden);

    private static string? ReasonOf(CoreErasure core, ReplicaReport? report)
    {
        if (report is null) return "it does not respond, and continues when it is back";
        if (report.DiskTrouble is { } disk) return $"its disk is full or not writable: {disk.TrimEnd('.')}";
        var reasons = new[] { report.AgreementTrouble, report.ArchiveTrouble, core.Waiting }.OfType<string>().ToList();
        return reasons.Count == 0 ? null : string.Join("; ", reasons.Select(reason => reason.TrimEnd('.')));
    }
}
