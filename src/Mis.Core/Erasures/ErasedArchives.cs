using Massif.Archive;
using Massif.Archive.Blocks;
using Massif.Domain;
using Massif.Ledger;

namespace Massif.Mis.Core.Erasures;

/// <summary>Gives the archive of each tenant its erased events, and has it rewritten without them.</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="archiveOf">Returns a tenant's archive, or null while it is not open. Null for a core without archives.</param>
/// <remarks>The readers throw <see cref="IOException"/> if an archive is not open, or cannot be read.</remarks>
internal sealed class ErasedArchives(DomainDescription domain, Func<DomainTenant, EventArchive?>? archiveOf)
{
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource _hasErased = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile IReadOnlyList<(DomainTenant Tenant, ErasedSet Events)> _sets = [];
    private Redactions _given = Redactions.Empty;

    /// <summary>Returns what a tenant's archive has at a position.</summary>
    public IReadOnlyList<PlacedBatch> Read(DomainTenant tenant, ulong position)
    {
        if (archiveOf is null) return [];
        var view = Open(tenant).View;
        return position <= view.Range.Last
            ? view.Read(position)
            : throw new IOException("the archive has not reached the events yet");
    }

    /// <summary>Hides the events of all redactions. It must be repeated, because an archive can be opened again.</summary>
    /// <param name="redactions">The redactions.</param>
    /// <param name="report">Is told the newest of them, and the tenants whose archives do not hide their events.</param>
    /// <returns>Why one of them does not; null if all do.</returns>
    public string? Hide(Redactions redactions, Action<long?, IReadOnlySet<ushort>> report)
    {
        if (archiveOf is not null && redactions != _given)
        {
            _given = redactions;
            _sets =
            [
                .. from number in redactions.Tenants
                   let tenant = domain.TenantAt(number)
                   where tenant is { IsRemoved: false }
                   select (tenant, ErasedSet.Of(redactions.EventsOf(tenant))),
            ];
            _hasErased.TrySetResult();
        }

        // One archive that is not open must not keep the others from hiding their events.
        var failures = new Dictionary<ushort, string>();
        foreach (var (tenant, events) in _sets)
        {
            try
            {
                Open(tenant).Erasures.Set(events);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ObjectDisposedException)
            {
                failures[tenant.Number] = failure.Message;
            }
        }

        report(redactions.Last, failures.Keys.ToHashSet());
        return failures.Values.FirstOrDefault();
    }

    /// <summary>Returns the position before which all events of a tenant have expired; 0 if that is unknown.</summary>
    public ulong FindFirstNeeded(ushort number)
    {
        if (archiveOf is null || domain.TenantAt(number) is not { IsRemoved: false } tenant) return ulong.MaxValue;
        return archiveOf(tenant)?.Erasures.UpdateFirstNeeded() ?? 0;
    }

    /// <summary>Returns where the archives may still have bytes of the hidden events.</summary>
    public List<ErasureRemain> FindRemains() => [.. _sets.SelectMany(one => Open(one.Tenant).Erasures.FindRemains(one.Events))];

    /// <summary>Rewrites the archives until it is cancelled. It starts a thread only when there are erased events.</summary>
    public async Task RewriteAsync(CancellationToken cancel)
    {
        await _hasErased.Task.WaitAsync(cancel);
        await LowPriority.RunAsync("archive-erase", () =>
        {
            while (!cancel.IsCancellationRequested)
            {
                var hasMore = false;
                foreach (var (tenant, _) in _sets) hasMore |= Step(tenant, cancel);
                if (!hasMore) cancel.WaitHandle.WaitOne(IdleInterval);
            }
        });
    }

    private bool Step(DomainTenant tenant, CancellationToken cancel)
    {
        try
        {
            return archiveOf!(tenant)?.Erasures.Step(cancel) == true;
        }
        catch (ObjectDisposedException)
        {
            return false; // The archive was closed meanwhile. The next one continues.
        }
    }

    private EventArchive Open(DomainTenant tenant) => archiveOf!(tenant) ?? throw new IOException("the archive is not open");
}
