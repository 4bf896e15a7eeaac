using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;
using Massif.Replicated.Preparation;
using Massif.Telemetry;

namespace Massif.Mis.Core;

/// <summary>Makes the edges of a tenant wait while its rules, alarms and outputs exceed its share of the processors (R18).</summary>
/// <remarks>
/// The cost of a batch is known only after the rules have evaluated it. So credit is what the tenant can afford at the cost per byte
/// of its recent batches. Amounts are in thousands of steps.
/// </remarks>
internal sealed class TenantWork : IProtocol, IBatchQuota
{
    private const int StepsPerUnit = 1_000;
    private const int FullUnitsPerSecond = 1_600_000; // The default quota then gets 100 million steps, a fraction of one thread.
    private const int FullCreditBytes = 4 * 1024 * 1024; // It bounds the burst when cheap batches are followed by costly ones.
    private const int SavingMilliseconds = 50; // Credit returns so much after the debt has ended, which limits the announcements.
    private const int PendingMilliseconds = 1_000; // After so long, pending batches count as rejected or skipped.
    private const int WarningMilliseconds = 30_000;
    private const int DeferredFromSeconds = 2; // Of debt. An edge that obeys its credit rarely gets there.
    private const int MaxDebtSeconds = 60; // A core that catches up evaluates the batches of hours at once.

    private readonly DomainDescription _domain;
    private readonly BroadcastProtocol _broadcast;
    private readonly WorkLog _log;
    private readonly Counters _counters;
    private readonly SortedDictionary<ushort, Account> _accounts = [];
    private Instant _now;

    public TenantWork(IKernel kernel, BroadcastProtocol broadcast, WorkLog log)
    {
        (_domain, _counters) = (kernel.Parts.Domain, kernel.Parts.Counters);
        (_broadcast, _log) = (broadcast, log);
        foreach (var edges in _domain.Edges.Where(edge => edge.Tenant != DomainTenant.DefaultName).GroupBy(edge => edge.Tenant))
        {
            var tenant = _domain.FindTenant(edges.Key)!;
            _accounts.Add(tenant.Number, new(tenant, [.. edges]));
        }

        broadcast.Limit(this);
    }

    public string Name => "tenant-work";

    public Instant? NextDeadline { get; private set; }

    /// <summary>Returns whether a domain needs it.</summary>
    public static bool IsUsedIn(DomainDescription domain) => domain.Edges.Any(edge => edge.Tenant != DomainTenant.DefaultName);

    /// <summary>Returns a warning for each tenant that has recently used up its share.</summary>
    public IEnumerable<(DomainTenant Tenant, string Text)> Warnings(Instant now) =>
        from account in _accounts.Values
        where now < account.WarnsUntil
        select (account.Tenant,
            $"the rules, alarms and outputs of the tenant {account.Tenant.Name} use up its share of the processors, so its edges " +
            $"wait{account.Tenant.QuotaHint()}");

    /// <summary>Forgets the cost of the batches that the journal has replayed.</summary>
    public void Start(in ClockReading now) => _log.Clear();

    public bool Defers(in BatchHeader header, Instant now)
    {
        if (OwnerOf(header.Instance.Stream.Source) is not { } account || !account.IsInDebt(now, DeferredFromSeconds)) return false;
        _counters.Of($"massif_tenant_deferred_batches_total{{tenant=\"{account.Tenant.Name}\"}}").Add();
        return true;
    }

    public void Charge(in BatchHeader header, ReadOnlyMemory<byte> payload, Instant now)
    {
        _now = now;
        OwnerOf(header.Instance.Stream.Source)?.PendingBytes += payload.Length;
    }

    public long CreditOf(NodeIndex edge)
    {
        if (OwnerOf(edge.Value) is not { } account) return ArchiveCredit.Unlimited;
        var left = account.Quota.LeftAt(_now);
        var affordable = left <= 0 ? 0 : (left / account.UnitsPerByte) - account.PendingBytes;
        var most = account.Tenant.Scale(FullCreditBytes, least: (int)ArchiveCredit.Initial);
        if (affordable > 0) return (long)Math.Clamp(affordable / account.Edges.Count, 1, most);
        if (account.CreditDue is null) AnnounceAt(account, _now.PlusMilliseconds(PendingMilliseconds));
        return 0;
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
                if (account.LastSettled.PlusMilliseconds(PendingMilliseconds) <= _now) account.PendingBytes = 0;
                foreach (var edge in account.Edges) _broadcast.AnnounceCredit(edge.Index, _now);
            }

            NextDeadline = Instant.Earlier(NextDeadline, account.CreditDue);
        }
    }

    public void EndTurn(in ClockReading now)
    {
        _now = now.Now;
        if (_log.ByTenant.Count == 0) return;
        foreach (var (tenant, (steps, bytes)) in _log.ByTenant)
            if (_accounts.TryGetValue(tenant, out var account)) Settle(account, steps / StepsPerUnit, bytes);
        _log.Clear();
    }

    private Account? OwnerOf(ushort edge) => _accounts.GetValueOrDefault(_domain.OwnerOf(edge));

    private void Settle(Account account, long units, long bytes)
    {
        account.Measure(units, bytes);
        account.LastSettled = _now;
        account.PendingBytes = Math.Max(0, account.PendingBytes - bytes);
        var room = account.Quota.LeftAt(_now) + ((long)MaxDebtSeconds * account.Quota.PerSecond);
        account.Quota.Spend(Math.Clamp(room, 0, units), _now);
        var left = account.Quota.LeftAt(_now);
        if (left <= 0) AnnounceAt(account, account.Quota.PaidUntil.PlusMilliseconds(SavingMilliseconds));
        else if (account.CreditDue is not null) AnnounceAt(account, _now);

        // Credit shrinks with what is left, so a tenant at its limit need not be in debt.
        if (left > account.Quota.PerSecond / 4) return;
        _counters.Of($"massif_tenant_over_quota_total{{tenant=\"{account.Tenant.Name}\"}}").Add();
        account.WarnsUntil = account.Quota.PaidUntil.PlusMilliseconds(WarningMilliseconds);
    }

    private void AnnounceAt(Account account, Instant time)
    {
        account.CreditDue = time;
        NextDeadline = Instant.Earlier(NextDeadline, time);
    }

    private sealed class Account(DomainTenant tenant, IReadOnlyList<DomainNode> edges)
    {
        private const double SampleBytes = 64 * 1024; // Older batches fade out of the estimate after about so many.

        private double _units, _bytes;

        public DomainTenant Tenant => tenant;

        public IReadOnlyList<DomainNode> Edges => edges;

        public RateQuota Quota { get; } = new((int)tenant.Scale(FullUnitsPerSecond));

        /// <summary>Gets what the recent batches have cost for each packed byte.</summary>
        public double UnitsPerByte => _units / Math.Max(_bytes, 1);

        /// <summary>Gets or sets the packed bytes that were accepted, and that the rules have not evaluated yet.</summary>
        public long PendingBytes { get; set; }

        public Instant LastSettled { get; set; }

        /// <summary>Gets or sets when its edges must be told of their credit, because they may have none.</summary>
        public Instant? CreditDue { get; set; }

        public Instant? WarnsUntil { get; set; }

        public bool IsInDebt(Instant now, int seconds) => Quota.LeftAt(now) < -(long)seconds * Quota.PerSecond;

        public void Measure(long units, long bytes)
        {
            var kept = Math.Min(1, SampleBytes / Math.Max(_bytes + bytes, 1));
            _units = (_units + units) * kept;
            _bytes = (_bytes + bytes) * kept;
        }
    }
}
