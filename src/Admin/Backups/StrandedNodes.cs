using Massif.Client;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Finds the edges, relays and gateways that restored cores may be unable to bring to the current epoch.</summary>
internal static class StrandedNodes
{
    // Each missing description costs a request, so older gaps are not looked for.
    private const uint MaxEpochs = 256;

    /// <summary>Returns what the administrator must do; null if no disconnected node is older than a gap in the chain.</summary>
    /// <param name="cores">The restored cores.</param>
    /// <param name="domain">Their description.</param>
    /// <param name="file">The file that has it.</param>
    /// <param name="cancel">Cancels the requests.</param>
    public static async Task<string?> DescribeAsync(
        VotingClient cores, DomainDescription domain, string file, CancellationToken cancel)
    {
        if (await FindLastGapAsync(cores, domain, cancel) is not { } gap) return null;
        var status = await cores.GetStatusAsync(cancel);
        var links = status.Replicas.Select(core => core.Report?.Peers.Where(peer => peer.Up).Select(peer => peer.Id));
        var older = domain.Members.Where(node => node.Role != NodeRole.Core && node.Since <= gap).Select(node => node.Id);
        var stranded = older.Except(new Votes(domain.Quorums.Faults).Items(links)).ToList();
        if (stranded.Count == 0) return null;
        return FormattableString.Invariant($"WARNING: the cores lack a description, so nodes cannot catch up from epoch {gap} ")
            + $"or earlier. Not connected to the cores: {string.Join(", ", stranded)}. Copy {file} into the directory of each, "
            + "and restart it.";
    }

    /// <summary>Returns the last epoch whose successor fewer than f + 1 cores can show; null if none is known.</summary>
    private static async Task<uint?> FindLastGapAsync(VotingClient cores, DomainDescription domain, CancellationToken cancel)
    {
        var faults = domain.Quorums.Faults;
        IReadOnlyList<ChainPage> pages = [];
        uint? gap = null;
        for (var epoch = domain.Epoch > MaxEpochs ? domain.Epoch - MaxEpochs : 1; epoch < domain.Epoch; epoch++)
        {
            if (IsShown(epoch)) continue;
            pages = await ChainClient.ReadAsync(cores, domain, epoch, cancel);
            if (pages.Count <= faults) break;
            if (!IsShown(epoch)) gap = epoch;
        }

        return gap;

        bool IsShown(uint epoch) => pages.Count(page => page.After(epoch) is not null) > faults;
    }
}
