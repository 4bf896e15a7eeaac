using Massif.Domain;
using Massif.Mis.Edge.Tenants;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Source;

namespace Massif.Mis.Edge.Modules;

/// <summary>Pauses the tenants of a shared edge for which f + 1 cores report that legal holds leave no room (R19).</summary>
internal sealed class SpaceModule(SourceParts parts) : EdgeModule
{
    private readonly Dictionary<ReplicaId, (IReadOnlySet<ushort> Tenants, Instant Until)> _notices = [];
    private SourceParts _parts = parts;
    private bool _hasNews;

    /// <summary>Applies the notices of this turn.</summary>
    public void Apply(EdgeTenants tenants, Instant now)
    {
        if (!_hasNews) return;
        _hasNews = false;
        var isOfProvider = tenants.Owner.Name == DomainTenant.DefaultName; // Only then is the owner's number that of its tenant.
        foreach (var tenant in isOfProvider ? tenants.Served.Prepend(tenants.Owner) : tenants.Served)
        {
            var ends = _notices.Values.Where(notice => notice.Until > now && notice.Tenants.Contains(tenant.Number))
                .OrderByDescending(notice => notice.Until.Nanoseconds).Select(notice => (Instant?)notice.Until);
            tenants.Pauses.SetFull(tenant, ends.ElementAtOrDefault(_parts.Domain.Quorums.Faults), now);
        }
    }

    internal override void Register(EnvelopeHandlers handlers) =>
        handlers.Add(EnvelopeContent.FullTenants, OnNotice, Feature.Tenants);

    internal override void ChangeDomain(SourceParts parts, Instant now) => _parts = parts;

    private void OnNotice(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        if (FullTenantsNotice.Read(body) is not { } tenants)
        {
            _parts.Counters.Of("massif_frames_refused_total{reason=\"malformed_status\"}").Add();
            return;
        }

        _notices[from] = (tenants, now.Now.PlusMilliseconds(FullTenantsNotice.LifetimeMilliseconds));
        _hasNews = true;
    }
}
