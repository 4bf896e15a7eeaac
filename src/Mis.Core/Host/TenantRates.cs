using Massif.Domain;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;
using Massif.Replicated;
using Massif.Telemetry;

namespace Massif.Mis.Core;

/// <summary>Holds the edges that a tenant owns to its rate quota, all of them together (R18).</summary>
/// <remarks>
/// A correct edge gets no credit while its tenant is in debt, so its excess waits in its spool and is sent once. A faulty edge
/// runs deeper into debt, until its batches get no vote. A shared edge is only observed, because its stream is one queue for all
/// tenants.
/// </remarks>
internal sealed class TenantRates : IProtocol, IBatchQuota
{
    /// <summary>
    /// The debt that correct edges can reach besides a second's worth, because credit counts bytes and whole batches.
    /// </summary>
    public const int ToleratedEvents = 8 * BatchBuilder.EventsMax;

    private const int SavingMilliseconds = 50; // Credit returns so much after the debt has ended, which limits the announcements.
    private const int WarningMilliseconds = 30_000; // A tenant with a low quota can need so long for one batch.
    private const int SampleEvents = 32; // In a smaller batch, the fixed bytes hide the size of an event.

    private readonly DomainDescription _domain;
    private readonly BroadcastProtocol _broadcast;
    private readonly SortedDictionary<ushort, Account> _accounts = [];
    private Instant _now;

    public TenantRates(IKernel kernel, BroadcastProtocol broadcast)
    {
        (_domain, _broadcast) = (kernel.Parts.Domain, broadcast);
        foreach (var tenant in _domain.PresentTenants().Where(tenant => tenant.Quotas.Rate is not null))
            _accounts.Add(tenant.Number, new(tenant, _domain.ViewOf(tenant).OwnEdges, kernel.Parts.Counters));
        broadcast.Limit(this);
    }

    public string Name => "tenant-rates";

    public Instant? NextDeadline { get; private set; }

    /// <summary>Returns whether a domain needs it.</summary>
    public static bool IsUsedIn(DomainDescription domain) =>
        domain.PresentTenants().Any(tenant => tenant.Quotas.Rate is not null);

    /// <summary>Returns a warning for each tenant that has recently used up its quota.</summary>
    public IEnumerable<(DomainTenant Tenant, string Text)> Warnings(Instant now) =>
        from account in _accounts.Values
        where now < account.WarnsUntil
        select (account.Tenant, FormattableString.Invariant(
            $"the tenant {account.Tenant.Name} has reached its rate quota of {account.Rate} events/s, so its edges or senders wait"));

    public bool Defers(in BatchHeader header, Instant now)
    {
        if (OwnerOf(header.Instance.Stream.Source) is not { } account) return false;
        if (account.Own.LeftAt(now) > -(account.Rate + ToleratedEvents)) return false;
        account.Deferred.Add();
        return true;
    }

    public void Charge(in BatchHeader header, ReadOnlyMemory<byte> payload, Instant now)
    {
        _now = now;
        var owner = OwnerOf(header.Instance.Stream.Source); // It pays even for a batch that names another tenant.
        if ((owner ?? _accounts.GetValueOrDefault(_domain.TenantOf(header))) is not { } account) return;
        var quota = owner is null ? account.Shared : account.Own;
        var events = Math.Max(1, new PackedBatch(payload, header.UnpackedLength).Count);
        if (owner is not null || quota.LeftAt(now) > 0) quota.Spend(events, now);
        if (quota.LeftAt(now) <= account.Rate / 4) account.OnLimit(now);
        if (owner is null) return;
        if (events >= SampleEvents) account.EventBytes = Math.Max(1, payload.Length / events);
        if (quota.LeftAt(now) > 0) return;
        account.CreditDue = quota.PaidUntil.PlusMilliseconds(SavingMilliseconds + (1_000 / account.Rate));
        NextDeadline = Instant.Earlier(NextDeadline, account.CreditDue);
    }

    public long CreditOf(NodeIndex edge)
    {
        if (OwnerOf(edge.Value) is not { } account) return ArchiveCredit.Unlimited;
        var left = account.Own.LeftAt(_now);
        if (left <= 0) return 0;
        // Well below the quota, many small batches must not have to wait for a round trip.
        var least = left > account.Rate / 2 ? ArchiveCredit.Initial : 1;
        return Math.Max(least, left * account.EventBytes / account.Edges.Count);
    }

    public void OnDeadline(in ClockReading now)
    {
        _now = now.Now;
        if (!(NextDeadline <= _now)) return;
        NextDeadline = null;
        foreach (var account in _accounts.Values)
        {
            if (account.CreditDue <= _now)
            {
                account.CreditDue = null;
                foreach (var edge in account.Edges) _broadcast.AnnounceCredit(edge.Index, _now);
            }

            NextDeadline = Instant.Earlier(NextDeadline, account.CreditDue);
        }
    }

    public void EndTurn(in ClockReading now) => _now = now.Now;

    private Account? OwnerOf(ushort edge) => _accounts.GetValueOrDefault(_domain.OwnerOf(edge));

    private sealed class Account(DomainTenant tenant, IReadOnlyList<DomainNode> edges, Counters counters)
    {
        private readonly Counters.Counter _limited = counters.Of($"massif_tenant_over_quota_total{{tenant=\"{tenant.Name}\"}}");

        public DomainTenant Tenant => tenant;

        public IReadOnlyList<DomainNode> Edges => edges;

        public int Rate => Own.PerSecond;

        public RateQuota Own { get; } = new(tenant.Quotas.Rate!.Value);

        public RateQuota Shared { get; } = new(tenant.Quotas.Rate!.Value);

        public Counters.Counter Deferred { get; } =
            counters.Of($"massif_tenant_deferred_batches_total{{tenant=\"{tenant.Name}\"}}");

        /// <summary>Gets or sets the packed size of an event, as of the last large batch.</summary>
        public int EventBytes { get; set; } = 16;

        public Instant? CreditDue { get; set; }

        public Instant? WarnsUntil { get; private set; }

        public void OnLimit(Instant now)
        {
            WarnsUntil = now.PlusMilliseconds(WarningMilliseconds);
            _limited.Add();
        }
    }
}
