using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>What one core expects from a change.</summary>
/// <param name="Core">The core.</param>
/// <param name="Preview">Its own word; null if it is unknown.</param>
/// <param name="Error">Why it is unknown.</param>
internal sealed record CorePreview(string Core, ArchivePreview? Preview, string? Error);

/// <summary>Has the cores try the retention and the store of a description before it takes effect.</summary>
internal static class ArchiveTrial
{
    // After an earlier change, the cores reopen their archives within seconds.
    private static readonly TimeSpan OpenTimeout = TimeSpan.FromSeconds(5), Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>Has every core try a description, which changes nothing.</summary>
    public static Task<IReadOnlyList<CorePreview>> PreviewAsync(DomainSession session, DomainDescription next, CancellationToken cancel) =>
        PreviewAsync(session, Encoding.UTF8.GetBytes(DomainText.Of(next)), cancel);

    /// <summary>Fails unless the cores can use the new store of an approved proposal, which they could not try before.</summary>
    public static async Task RequireStoreAsync(DomainSession session, SignedText proposal, DomainDescription next, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.DomainArchive) || next.Archive is not { Cold: { } store } archive) return;
        if (store.Location() == session.Domain.Archive?.Cold?.Location()) return;
        var cores = await PreviewAsync(session, proposal.ToBytes(), cancel);
        RequireUsable(session, archive, cores, force: false);
        if (cores.FirstOrDefault(core => core.Preview?.Unreachable is not null) is { } lacking)
            throw Failure.NotDone($"Nothing was changed: {store.Location()} lacks objects of {lacking.Core}. Copy them there first.");
    }

    /// <summary>Fails unless the cores can use new settings without an unnoticed loss.</summary>
    public static void RequireUsable(DomainSession session, DomainArchive archive, IReadOnlyList<CorePreview> cores, bool force)
    {
        var faults = session.Domain.Quorums.Faults;
        var silent = cores.Where(core => core.Preview is null).ToList();
        if (cores.Count - silent.Count <= faults)
            throw Failure.NotDone("Nothing was changed: too few cores have said what the change means for them. See: massif status");
        if (!force && cores.Any(core => core.Preview?.Uncataloged is not null))
        {
            throw Failure.NotDone("Nothing was changed: the store has history of this domain that is older than the retention. "
                + "To keep it, first raise the days with massif retention set; or add --force to delete it.");
        }

        var isNewStore = archive.Cold is { } store && store.Location() != session.Domain.Archive?.Cold?.Location();
        var failing = cores.Where(core => core.Preview is null ? isNewStore : core.Preview.StoreError is not null).ToList();
        if (failing.Count == 0 || (force && failing.Count <= faults)) return;
        throw Failure.NotDone(
            $"Nothing was changed: {string.Join(", ", failing.Select(core => core.Core))} did not confirm access to the store. "
            + "Credentials and mounts belong on each machine; see docs/operate/cold-tier.md."
            + (failing.Count <= faults ? " To continue without that, add --force." : ""));
    }

    private static async Task<IReadOnlyList<CorePreview>> PreviewAsync(DomainSession session, byte[] text, CancellationToken cancel)
    {
        var client = new BackupClient(session.Cores);
        var began = TimeProvider.System.GetTimestamp();
        return await Task.WhenAll(session.Domain.Replicas.Select(async core =>
        {
            var response = await client.PostAsync(core.Id, ColdApi.Preview.Path, text, cancel);
            while (response.IsTransient && TimeProvider.System.GetElapsedTime(began) < OpenTimeout)
            {
                await Task.Delay(Interval, cancel);
                response = await client.PostAsync(core.Id, ColdApi.Preview.Path, text, cancel);
            }

            return response.As<ArchivePreview>() is { } preview && preview.Keeps?.HasValidDays() != false
                ? new CorePreview(core.Id, preview, null)
                : new CorePreview(core.Id, null, response.Error ?? "its response is malformed");
        }));
    }
}
