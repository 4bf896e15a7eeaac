using Massif.Domain;
using Massif.Get.Audit;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tenants;

/// <summary>The owner of an edge, and the other tenants that it serves (docs/internals/tenants.md).</summary>
internal sealed class EdgeTenants
{
    // Served tenants divide the memory that the owner has for sources, probes and audit records, into at most so many parts.
    private const int MaxParts = 16;
    private const long AuditBytes = AuditJoiner.MemoryBytes + EventMemory.MemoryBytes;

    private readonly EdgeOptions _options;
    private readonly SourceWatch _sources;
    private readonly Func<string, bool> _isDetailOn;
    private readonly Dictionary<string, TenantPath> _byName = [];
    private readonly List<TenantPath> _served = [], _touched = [];
    private int _expected;
    private SourceParts _parts;
    private IReadOnlyList<StepOptions> _centralSteps = [];
    private Instant? _earliest; // Not after the deadline of any served tenant that is not touched.
    private volatile string? _warning;
    private string? _reportedWarning;

    /// <summary>Creates the tenants of the inputs. Those of enrolled agents are added when they connect.</summary>
    public EdgeTenants(EdgeOptions options, SourceParts parts, SourceWatch sources, Func<string, bool> isDetailOn)
    {
        (_options, _parts, _sources, _isDetailOn) = (options, parts, sources, isDetailOn);
        Pauses = new(parts.Counters);
        Owner = Create(Self.Tenant, number: 0, sources.Own, parts: 1);
        _expected = CountExpected();
        foreach (var name in Named) Of(name);
    }

    public TenantPath Owner { get; }

    /// <summary>Gets the tenants other than the owner.</summary>
    public IReadOnlyList<TenantPath> Served => _served;

    public TenantPauses Pauses { get; }

    /// <summary>Gets which tenants' inputs have stopped, and why; null if none have. Thread-safe.</summary>
    public string? Warning => _warning;

    /// <summary>Gets whether the edge serves other tenants, or may do so when their agents connect.</summary>
    public bool IsShared => _expected > 0;

    /// <summary>Gets a time that is not after the next deadline of a served tenant. No worker may be running probes.</summary>
    public Instant? NextServedDeadline
    {
        get
        {
            foreach (var tenant in _touched)
            {
                _earliest = Instant.Earlier(_earliest, tenant.NextDeadline);
                tenant.IsTouched = false;
            }

            _touched.Clear();
            return _earliest;
        }
    }

    /// <summary>Gets the tenants whose batches the cores reject, of those for which an input or an agent may have sent.</summary>
    public IEnumerable<string> CutOff
    {
        get
        {
            var ofInputs = _served.Where(tenant => tenant.IsCutOff).Select(tenant => tenant.Name);
            var ofAgents = TenantsOfAgents.Where(name => name != Owner.Name && !Self.MayDeliver(name));
            return ofInputs.Union(ofAgents);
        }
    }

    private DomainNode Self => _parts.Domain[_parts.Self];

    private IEnumerable<string> Named => _options.Inputs.Select(input => input.Tenant).OfType<string>();

    private IEnumerable<string> TenantsOfAgents =>
        _options.Inputs.Any(input => input is RelpOptions { IsForEnrolled: true })
            ? _parts.Domain.PresentTenants().Select(tenant => tenant.Name)
            : [];

    private int Parts => Math.Clamp(_expected, 1, MaxParts);

    /// <summary>Returns the tenant of an input or an enrolled agent; null stands for the owner.</summary>
    public TenantPath Of(string? name)
    {
        if (name is null) return Owner;
        if (_byName.TryGetValue(name, out var known)) return known;
        var number = _parts.Domain.FindTenant(name) is { IsDefault: false } tenant ? tenant.Number : DomainTenant.Nobody;
        _served.Add(Create(name, number, _sources.Serve(name, Parts), Parts));
        if (_served[^1].Refusal is not null) UpdateWarning();
        return _served[^1];
    }

    /// <summary>Returns the <see cref="Warning"/> once after each change; otherwise null.</summary>
    public string? TakeNewWarning() => _reportedWarning == _warning ? null : _reportedWarning = _warning;

    /// <summary>Notes that a served tenant has an event, which can bring its deadline forward.</summary>
    public void Touch(TenantPath tenant)
    {
        if (tenant.IsTouched) return;
        tenant.IsTouched = true;
        _touched.Add(tenant);
    }

    /// <summary>
    /// Makes <see cref="NextServedDeadline"/> exact again, after the tenants that were due have released their events.
    /// </summary>
    public void ResetDeadline()
    {
        _earliest = null;
        foreach (var tenant in _served) Touch(tenant);
    }

    /// <summary>Gives all tenants the steps of a central configuration.</summary>
    public void SetCentralSteps(IReadOnlyList<StepOptions> steps)
    {
        _centralSteps = steps;
        foreach (var tenant in _served.Prepend(Owner)) tenant.SetCentralSteps(_options.Pipeline, steps, _parts.Counters);
    }

    /// <summary>Applies the rights and quotas of the next epoch.</summary>
    public void ChangeDomain(SourceParts parts, Instant now)
    {
        _parts = parts;
        _expected = CountExpected();
        foreach (var tenant in _served.Prepend(Owner))
        {
            var wasServed = tenant.Refusal is null;
            ApplyDescription(tenant);
            tenant.HasLostEvents |= wasServed && tenant.IsCutOff; // The cores reject its open and spooled batches.
            if (wasServed != (tenant.Refusal is null)) tenant.Sources.Listen(!wasServed && tenant.PausedUntil is null, now);
        }

        UpdateWarning();
    }

    public void AddTo(MemoryBound bound)
    {
        var (pipeline, probes) = (Owner.Pipeline?.MemoryBytes, Owner.Probes?.MemoryBytes);
        bound.Add("audit records", AuditBytes);
        if (pipeline is not null) bound.Add("pipeline windows", pipeline.Value);
        if (probes is not null) bound.Add("probe state", probes.Value);
        var divided = (SourceWatch.MemoryBytes + AuditBytes + (probes ?? 0)) / Parts;
        if (IsShared) bound.Add("sources, probes and pipelines of served tenants", _expected, divided + (pipeline ?? 0));
    }

    private TenantPath Create(string name, ushort number, TenantSources sources, int parts)
    {
        var (steps, counters) = (_options.Pipeline, _parts.Counters);
        var tenant = _byName[name] = new(name, number)
        {
            Sources = sources,
            Parts = parts,
            Earlier = new(parts),
            Pipeline = steps.Count == 0 ? null : new(steps, counters) { IsDetailOn = _isDetailOn },
            Probes = _options.Probes.Count == 0 ? null : new(_options.Probes, steps, Self.Id, counters, parts),
        };
        if (_centralSteps.Count > 0) tenant.SetCentralSteps(steps, _centralSteps, counters);
        ApplyDescription(tenant);
        return tenant;
    }

    private int CountExpected()
    {
        var possible = TenantsOfAgents.Where(name => Self.MayServe(name));
        return Named.Union(possible).Count(name => name != Owner.Name);
    }

    // After a loss, a refusal lasts until a restart, because an input would otherwise store a position behind the lost events.
    private void ApplyDescription(TenantPath tenant)
    {
        if (tenant.HasLostEvents) return;
        var (wasStopped, known) = (tenant.Refusal is not null, _parts.Domain.FindTenant(tenant.Name));
        tenant.Refusal = _parts.Domain.WhyNotServed(Self, tenant.Name);
        tenant.IsDraining = tenant.Refusal is not null && known is not null && Self.MayDeliver(tenant.Name);
        Pauses.SetRate(tenant, known?.Quotas.Rate);
        if (tenant.Refusal is not null) Pauses.Stop(tenant);
        else if (wasStopped) Pauses.Resume(tenant);
    }

    private void UpdateWarning()
    {
        var stopped = _served.Where(tenant => tenant.Refusal is not null).Select(Describe).ToList();
        _warning = stopped.Count == 0 ? null : string.Join("; ", stopped);

        string Describe(TenantPath tenant) => _parts.Domain.WhyNotServed(Self, tenant.Name) is { } reason
            ? $"the inputs of the tenant {tenant.Name} have stopped, because {reason}"
            : $"the inputs of the tenant {tenant.Name} were cut off while they were reading, and need a restart of the edge";
    }
}
