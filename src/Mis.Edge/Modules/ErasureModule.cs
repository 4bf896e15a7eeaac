using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Fleet;
using Massif.Mis.Edge.Pairs;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;

namespace Massif.Mis.Edge.Modules;

/// <summary>Deletes delivered events from the spools, and confirms that for itself and its agents when a core asks (R21).</summary>
/// <remarks>
/// An edge never learns what is erased, and a faulty core can invent a request. So it deletes no undelivered event, and only names the
/// damaged spools.
/// </remarks>
internal sealed class ErasureModule(SourceParts parts, EdgeStreams streams, SourceWatch sources, AgentInventory agents) : EdgeModule
{
    private const long MaxAgeMilliseconds = 50L * 366 * 86_400_000;
    private const int RequestsPerSecond = 10; // Of one core for one tenant. A correct core sends two.

    private readonly Dictionary<(ReplicaId Core, ushort? Tenant), RateCredit> _credits = [];
    private readonly Dictionary<string, AgreedErasure> _agreed = [];
    private SourceParts _parts = parts;
    private Instant? _clearedAt;

    /// <summary>Gets or sets what has the copies of the other machine's spools; null if the edge has one machine.</summary>
    public PairHost? Pair { get; set; }

    /// <summary>Gets or sets what forgets a tenant's processes and audit records. The name is null for the owner of the edge.</summary>
    public Action<string?>? ForgetAudit { get; set; }

    public NameRemoval Names { get; } = new(sources);

    internal override Instant? NextDeadline =>
        Schedules.Aggregate(default(Instant?), (earliest, schedule) => Instant.Earlier(earliest, schedule.NextDeadline));

    private IEnumerable<PurgeSchedule> Schedules => streams.All.Select(stream => stream.Source.Purges).Concat(Pair?.Purges ?? []);

    internal override void Register(EnvelopeHandlers handlers) =>
        handlers.Add(EnvelopeContent.PurgeRequest, OnRequest, Feature.ErasedCopies);

    internal override void ChangeDomain(SourceParts parts, Instant now)
    {
        _parts = parts;
        Names.ChangeDomain();
    }

    internal override void EndTurn(EdgeReports reports, in ClockReading now)
    {
        foreach (var schedule in Schedules) schedule.EndTurn(now.Now);
    }

    private void OnRequest(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        if (ApiJson.TryRead<PurgeRequest>(body) is not { AgeMilliseconds: >= 0 and <= MaxAgeMilliseconds } request)
        {
            _parts.Counters.Of("massif_frames_refused_total{reason=\"malformed_status\"}").Add();
            return;
        }

        if (!MayAsk(from, request.Tenant, now.Now))
        {
            _parts.Counters.Of("massif_frames_refused_total{reason=\"purge_rate\"}").Add();
            return;
        }

        var age = request.AgeMilliseconds * 1_000_000;
        var decided = new Instant(now.Now.Nanoseconds - age);
        if (_clearedAt is null || _clearedAt < decided) ClearSamples(now.Now);
        List<string> damaged = [.. streams.All.SelectMany(stream => stream.Source.ListDamagedSpools()), .. Pair?.ListDamagedCopies() ?? []];
        var isPurged = damaged.Count == 0;
        foreach (var schedule in Schedules) isPurged &= schedule.Request(decided, now.Now);
        var tenant = request.Tenant == _parts.Domain[_parts.Self].Tenant ? null : request.Tenant;
        if (IsNewlyAgreed(from, request.Tenant, decided, now.Now)) ForgetAudit?.Invoke(tenant);
        if (request.NamesSource)
            isPurged &= Names.Request(tenant, from, request.Entry, now.WallNanoseconds - age, _parts.Domain.Quorums.Faults);
        var missing = agents.ListUnpurged(tenant, (now.WallNanoseconds - age) / 1_000_000_000);
        var response = new PurgeResponse(
            request.Entry, from.Index, _parts.Machine ?? 0, isPurged && missing is not null, missing?.Count ?? 0,
            [.. missing?.Take(PurgeResponse.MaxAgents) ?? []])
        {
            DamagedSpools = damaged.Count == 0 ? null : [.. damaged.Take(PurgeResponse.MaxSpools)],
        };
        streams.Bulk.Source.SendToReplicas(EnvelopeContent.PurgeResponse, Encoding.UTF8.GetBytes(ApiJson.Write(response)));
    }

    /// <summary>Rules need the parents of processes, so a faulty core alone must not make the edge forget them.</summary>
    private bool IsNewlyAgreed(ReplicaId core, string tenant, Instant decided, Instant now)
    {
        if (_parts.Domain.FindTenant(tenant) is null) return false;
        if (!_agreed.TryGetValue(tenant, out var erasure)) _agreed[tenant] = erasure = new();
        if (erasure.ForgotAt >= decided) return false;
        erasure.Cores.Add(core);
        if (erasure.Cores.Count <= _parts.Domain.Quorums.Faults) return false;
        erasure.Cores.Clear();
        erasure.ForgotAt = now;
        return true;
    }

    private bool MayAsk(ReplicaId core, string tenant, Instant now)
    {
        var key = (core, _parts.Domain.FindTenant(tenant)?.Number);
        var credit = _credits.GetValueOrDefault(key, new(RequestsPerSecond));
        credit.Refill(now);
        if (credit.Left <= 0) return false;
        credit.Left--;
        _credits[key] = credit;
        return true;
    }

    /// <summary>Deletes the samples of unparsed lines.</summary>
    private void ClearSamples(Instant now)
    {
        _clearedAt = now;
        foreach (var source in sources.Tenants.SelectMany(tenant => tenant.List.All)) source.ClearSamples();
    }

    private sealed class AgreedErasure
    {
        /// <summary>Gets the cores that have named an erasure after <see cref="ForgotAt"/>.</summary>
        public HashSet<ReplicaId> Cores { get; } = [];

        public Instant? ForgotAt { get; set; }
    }
}
