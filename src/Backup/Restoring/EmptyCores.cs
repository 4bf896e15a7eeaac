using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Makes sure that a restore rolls nothing back, and that the cores that stay are in the newest known epoch.</summary>
/// <param name="session">The domain.</param>
/// <param name="backup">Has descriptions that cores from older backups lack. The domain directory has later ones.</param>
/// <param name="replaced">The nodes that get new keys.</param>
internal sealed class EmptyCores(DomainSession session, OpenBackup backup, IReadOnlyCollection<string> replaced)
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(20), Pause = TimeSpan.FromMilliseconds(250);

    /// <summary>Waits for the cores, which may still be starting.</summary>
    /// <exception cref="BackupException">The domain is alive, or a core that is to stay is not ready.</exception>
    public async Task RequireAsync(CancellationToken cancel)
    {
        for (var progress = TimeProvider.System.GetTimestamp(); ; await Task.Delay(Pause, cancel))
        {
            using var client = new RestartClient(session.Client);
            var points = await client.GetPointsAsync(cancel);
            RequireNoState([.. points.Where(one => one.Point?.Height > 0).Select(one => one.Replica)]);
            var waiting = points.Where(one => !replaced.Contains(one.Replica) && one.Point?.Epoch != session.Domain.Epoch).ToList();
            if (waiting.Count == 0)
            {
                if (points.Where(one => one.Point is null).Select(one => one.Replica).ToList() is [_, ..] silent)
                    session.Say($"WARNING: no response from {string.Join(", ", silent)}. Continue only if the old cores no longer exist.");
                if (!session.IsDryRun) await SendEarlierAsync([.. points.Select(one => one.Replica).Except(replaced)], cancel);
                return;
            }

            if (TimeProvider.System.GetElapsedTime(progress) > Longest)
                throw new BackupException(string.Join(". ", waiting.Select(Explain)));
            foreach (var (core, point, _) in waiting.Where(one => one.Point?.Epoch < session.Domain.Epoch))
            {
                if (await SendChainAsync(core, point!.Epoch!.Value, cancel) > ChainPage.CountMax / 2)
                    progress = TimeProvider.System.GetTimestamp();
            }

            await session.CatchUpAsync(cancel);
        }
    }

    // A single core may lie, so an administrator can exclude it. One of f + 1 is correct.
    private void RequireNoState(List<string> living)
    {
        var names = string.Join(", ", living);
        if (living.Count > session.Domain.Quorums.Faults)
        {
            throw new BackupException($"the domain is alive: it has a state on {names}, which a restore would roll back. If it has no "
                + "quorum, run: massif domain recover. If it was started empty by accident, see docs/operate/disaster-recovery.md");
        }

        if (living.Except(replaced).FirstOrDefault() is { } core)
        {
            throw new BackupException($"{core} still has a state, which a restore would roll back. To continue from it, run: massif domain "
                + $"recover --state {core}. To discard it, add: --lost {core}");
        }
    }

    private string Explain((string Core, RestartPoint? Point, string? Error) one) => one.Point switch
    {
        null => $"{one.Core} does not respond ({one.Error}). Start it, or give it new keys with --lost {one.Core}"
            + (session.Domain.Authorities.Count == 0 ? "" : $". If its backup is older than the CA, copy {session.DescriptionFile} "
                + "into its directory, and restart it"),
        { Epoch: null } => $"{one.Core} needs version 0.3.0 or later",
        { Epoch: var epoch } when epoch < session.Domain.Epoch => Invariant($"{one.Core} is in epoch {epoch}, and the domain in ")
            + Invariant($"{session.Domain.Epoch}. Copy {session.DescriptionFile} into its directory, and restart it"),
        { Epoch: var epoch } => Invariant($"{one.Core} is in epoch {epoch}, and {session.DescriptionFile} only in {session.Domain.Epoch}. ")
            + "Restore a newer copy of the domain directory",
    };

    /// <summary>Returns how many descriptions the core has accepted.</summary>
    private async Task<int> SendChainAsync(string core, uint epoch, CancellationToken cancel)
    {
        var chain = (await ReadKnownAsync(epoch, cancel)).TakeWhile((one, i) => one.Epoch == epoch + i).ToList();
        return chain.Count > 0 && await PostAsync(core, chain, cancel) ? chain.Count : 0;
    }

    // A core that was given a later domain.yaml, or that joined late, lacks descriptions that older nodes need.
    private async Task SendEarlierAsync(List<string> cores, CancellationToken cancel)
    {
        var current = session.Domain.Epoch;
        var oldest = current > KeptChain.MaxCount ? current - KeptChain.MaxCount : 1;
        for (var first = oldest; first < current; first += ChainPage.CountMax)
        {
            if (await ReadKnownAsync(first, cancel) is [_, ..] known)
                await Task.WhenAll(cores.Select(core => PostAsync(core, known, cancel)));
        }
    }

    /// <summary>Returns the page that the backup and the domain directory have from an epoch on. It may have gaps.</summary>
    private async Task<List<SignedText>> ReadKnownAsync(uint first, CancellationToken cancel)
    {
        var end = Math.Min(first + ChainPage.CountMax, session.Domain.Epoch);
        var known = backup.DescriptionsFrom(first).Where(one => one.Epoch < end).ToList();
        var kept = new KeptChain(session.Home);
        for (var epoch = first; epoch < end; epoch++)
        {
            if (kept.After(epoch) is { } next) known.Add(next);
        }

        if (SignedText.TryParse(await File.ReadAllTextAsync(session.DescriptionFile, cancel), out var own)) known.Add(own);
        var page = known.Where(one => one.Epoch >= first && one.Epoch < end);
        return [.. page.DistinctBy(one => one.Epoch).OrderBy(one => one.Epoch)];
    }

    private async Task<bool> PostAsync(string core, List<SignedText> descriptions, CancellationToken cancel)
    {
        using var client = session.Connect();
        var texts = descriptions.ConvertAll(one => Encoding.UTF8.GetString(one.ToFile()));
        var body = Encoding.UTF8.GetBytes(ApiJson.Write(new ChainResponse(texts)));
        return (await new BackupClient(client).PostAsync(core, BackupApi.RestoreChain.Path, body, cancel)).Bytes is not null;
    }
}
