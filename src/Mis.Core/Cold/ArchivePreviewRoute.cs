using System.Security.Cryptography;
using System.Text;
using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Replicated.Holds;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Cold;

/// <summary>Serves <see cref="ColdApi.Preview"/>: tries the store of a description, and counts what it would delete here.</summary>
/// <param name="api">The router.</param>
/// <param name="config">The core's configuration in this epoch; null for a core without an archive.</param>
/// <param name="find">Returns the archive, or null while it is not open.</param>
internal sealed class ArchivePreviewRoute(ApiRouter api, NodeConfig? config, Func<DomainTenant, EventArchive?> find)
{
    private const int TestBytes = 64;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(100); // Less than a client waits, and enough to list a year.

    public void Map() => api.Map(ColdApi.Preview, async call =>
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(call.Context.RequestAborted);
        timeout.CancelAfter(Timeout);
        var body = await RequestBody.TryReadAsync(call.Context, SignedText.BytesMax, timeout.Token);
        if (DomainDescription.Parse(Encoding.UTF8.GetString(body.GetValueOrDefault().Span)).Domain is not { } next)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status400BadRequest, "the body is not a valid description");
            return;
        }

        try
        {
            await api.SendJsonAsync(call.Context, await PreviewAsync(next, body.GetValueOrDefault(), timeout.Token), timeout.Token);
        }
        catch (IOException failure) when (!call.Context.Response.HasStarted)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status503ServiceUnavailable, failure.Message);
        }
    });

    private static ArchiveLoss? Sum(IEnumerable<LostPiece> pieces) => pieces.Aggregate(default(ArchiveLoss), Add);

    private static ArchiveLoss? Add(ArchiveLoss? sum, LostPiece piece)
    {
        sum ??= new(0, 0, piece.Since, piece.Until);
        return new(
            sum.Events + piece.Events,
            sum.Objects + (piece.IsObject ? 1 : 0),
            piece.Since < sum.Since ? piece.Since : sum.Since,
            piece.Until > sum.Until ? piece.Until : sum.Until);
    }

    private static List<string> FingerprintsOf(ColdSettings? cold)
    {
        try
        {
            return [.. (cold?.ReadKeys() ?? []).Select(ColdKeys.FingerprintOf)];
        }
        catch (IOException)
        {
            return []; // The change may be what supplies the missing key.
        }
    }

    /// <summary>Writes, reads, lists and deletes a small object. Returns what does not work; null if all does.</summary>
    private static async Task<string?> TestAsync(IColdStore store, bool locks, CancellationToken cancel)
    {
        var name = $"access-test/{Guid.NewGuid():N}";
        var content = RandomNumberGenerator.GetBytes(TestBytes);
        var read = new byte[TestBytes];
        try
        {
            var stored = await store.CreateAsync(name, new MemoryStream(content), null, cancel);
            await store.ReadAsync(name, stored.Version, 0, read, cancel);
            var isListed = await store.ListAsync(name, cancel).AnyAsync(cancel);

            // A bucket's default retention may have locked it.
            if (stored.LockedUntil is null) await store.DeleteAsync(name, stored.Version, cancel);
            if (!isListed || !read.SequenceEqual(content)) return $"{store.Url} did not return a test object as it was written";
            return locks ? await store.TestLockAsync(cancel) : null;
        }
        catch (ColdStoreException failure)
        {
            return failure.Message;
        }
    }

    // Otherwise one administrator could send the cores' requests and credentials to any server, or create directories on them.
    private static bool IsApproved(DomainDescription domain, ReadOnlySpan<byte> description)
    {
        if (domain.Operators.Any(one => domain.Approvals.Missing(DecisionKind.Domain, [one]) is null)) return true;
        return SignedText.TryParse(description, out var signed) && signed.Kind == DecisionKind.Domain && signed.Verify(domain) is null;
    }

    private static IEnumerable<string> FindShared(RetentionPreview losses, DomainArchive kept) =>
        kept.Channels.Keys.Where(name => kept.DaysOf(name) > kept.Days && losses.IsInSharedFiles(name));

    private IEnumerable<string> FindSharedOfTenants(
        ArchiveSettings present, ArchiveSettings wanted, DomainDescription next, DateTimeOffset now)
    {
        foreach (var (tenant, changed) in config!.Domain.Tenants.Zip(next.Tenants).Where(pair => !pair.Second.IsRemoved))
        {
            var (before, after) = (present.For(tenant).Kept, wanted.For(changed).Kept);
            if (before == after || after.Channels.Count == 0) continue;
            var archive = find(tenant) ?? throw new IOException($"the archive of {tenant.Name} is not open");
            var losses = RetentionPreview.OfChange(archive, before.DaysOf, after.DaysOf, now);
            foreach (var channel in FindShared(losses, after)) yield return $"{tenant.Name}/{channel}";
        }
    }

    private IEnumerable<LostPiece> FindExpiredOfTenants(
        ArchiveSettings present, ArchiveSettings wanted, DomainDescription next, DateTimeOffset now)
    {
        foreach (var (tenant, changed) in config!.Domain.Tenants.Zip(next.Tenants).Where(pair => !pair.Second.IsRemoved))
        {
            var (before, after) = (present.For(tenant).Kept, wanted.For(changed).Kept);
            if (!before.ShorterIn(after).Any()) continue;
            var archive = find(tenant) ?? throw new IOException($"the archive of {tenant.Name} is not open");
            foreach (var piece in RetentionPreview.OfChange(archive, before.DaysOf, after.DaysOf, now).FindExpired()) yield return piece;
        }
    }

    private async Task<List<LostPiece>> FindUnreachableOfTenantsAsync(
        ArchiveSettings present, IColdStore? moved, DateTimeOffset now, CancellationToken cancel)
    {
        var pieces = new List<LostPiece>();
        foreach (var tenant in config!.Domain.PresentTenants().Skip(1))
        {
            var kept = present.For(tenant).Kept;
            var archive = find(tenant) ?? throw new IOException($"the archive of {tenant.Name} is not open");
            using var store = moved is null ? null : new TenantStore(moved, tenant.Name) { IsShared = true };
            var losses = RetentionPreview.OfChange(archive, kept.DaysOf, kept.DaysOf, now);
            pieces.AddRange(await losses.FindUnreachableAsync(store, isMoved: true, static _ => true, cancel));
        }

        return pieces;
    }

    private async Task<ArchivePreview> PreviewAsync(DomainDescription next, ReadOnlyMemory<byte> text, CancellationToken cancel)
    {
        if (config?.Options.ArchiveIn(config.Domain) is not { } present) return new();
        var archive = find(DomainTenant.Default) ?? throw new IOException("its archive is not open");
        var wanted = config.Options.ArchiveIn(next)!;
        var now = TimeProvider.System.GetUtcNow();
        var (before, after) = (present.Kept, wanted.Kept);
        var losses = RetentionPreview.OfChange(archive, before.DaysOf, after.DaysOf, now);
        var preview = new ArchivePreview
        {
            Keeps = after,
            HasOwnStore = config.Options.Core!.Archive!.Cold is not null,
            Expired = Sum(losses.FindExpired().Concat(FindExpiredOfTenants(present, wanted, next, now))),
            SharedChannels = [.. FindShared(losses, after), .. FindSharedOfTenants(present, wanted, next, now)],
        };

        var isMoved = after.Cold?.Location() != before.Cold?.Location();
        if (isMoved && after.Cold is not null && !IsApproved(config.Domain, text.Span)) return preview with { IsStoreUntried = true };

        // The record of a directory's existence belongs to the store in use.
        using var store = wanted.Cold is { } cold ? ColdStores.Open(isMoved ? cold with { SeenFile = null } : cold) : null;
        if (store is not null && after.Cold != before.Cold)
        {
            var error = wanted.Cold!.FindParent(wanted.Directory, config.Options.DataDirectory) is { } parent
                ? $"{store.Url} is inside {parent}, and would be lost with this core's data"
                : await TestAsync(store, wanted.Cold.ObjectLock, cancel);
            if (error is not null) return preview with { StoreError = error };
        }

        // A core sweeps the objects of all its keys, so a store or key that is new to it can expose older history to deletion.
        var swept = isMoved ? [] : FingerprintsOf(present.Cold);
        var newKeys = (next.Archive?.Cold?.AllKeys() ?? []).Except(swept).Select(ColdKeys.IdOf).ToList();
        if (store is not null && newKeys.Count > 0)
        {
            var cutoffs = after.Channels.Keys.Append("").ToDictionary(name => name, name => now.AddDays(-after.DaysOf(name)));
            await foreach (var piece in losses.FindUncatalogedAsync(store, next.Name, newKeys, cutoffs, cancel))
                preview = preview with { Uncataloged = Add(preview.Uncataloged, piece) };
        }

        // A core retains the keys that the description no longer names, but its successor would not get them.
        var removed = (config.Domain.Archive?.Cold?.AllKeys() ?? []).Except(next.Archive?.Cold?.AllKeys() ?? []).Select(ColdKeys.IdOf);
        var lostKeys = preview.HasOwnStore ? [] : removed.ToHashSet();
        var unreachable = await losses.FindUnreachableAsync(store, isMoved, id => !lostKeys.Contains(id), cancel);
        var ofTenants = isMoved ? await FindUnreachableOfTenantsAsync(present, store, now, cancel) : [];
        var lost = unreachable.Concat(ofTenants);
        if (next.Archive?.Cold?.Location() is { } location && location != config.Domain.Archive?.Cold?.Location())
        {
            var found = lost.Any(piece => piece.IsHeld) ? null : new FoundStore(location, now);
            await api.Model.QueryAsync(state => state.Get<AgreedHolds>().FoundStore = found, cancel);
        }

        return preview with { Unreachable = Sum(lost) };
    }
}
