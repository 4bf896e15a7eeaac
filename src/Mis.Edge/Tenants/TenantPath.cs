using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Processing.Probes;
using Massif.Mis.Edge.Processing.Tables;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tenants;

/// <summary>Everything on the way to a batch that remembers earlier events. An edge has it once for each tenant.</summary>
/// <param name="name">The name of the tenant.</param>
/// <param name="number">Its number in the headers of batches, where 0 is the owner of the edge.</param>
internal sealed class TenantPath(string name, ushort number)
{
    public string Name => name;

    public ushort Number => number;

    public bool IsOwner => number == 0;

    public required TenantSources Sources { get; init; }

    /// <summary>Gets with how many others it shares the memory that the owner has alone.</summary>
    public required int Parts { get; init; }

    public required EventMemory Earlier { get; init; }

    /// <summary>Gets the probes; null if there are none.</summary>
    public required EdgeProbes? Probes { get; init; }

    /// <summary>Gets the pipeline; null if it has no steps.</summary>
    public required EventPipeline? Pipeline { get; set; }

    /// <summary>Gets or sets its tables; null except for the owner, because an edge gets no others.</summary>
    public PipelineTables? Tables { get; set; }

    /// <summary>Gets or sets its rate quota at this edge; null if it has none.</summary>
    public RateQuota? Quota { get; set; }

    /// <summary>Gets or sets when its inputs may read again; null unless it is over its quota.</summary>
    public Instant? PausedUntil { get; set; }

    /// <summary>Gets or sets until when the cores have no room for its events; null if they have.</summary>
    public Instant? FullUntil { get; set; }

    /// <summary>Gets or sets when an excess may become an event again.</summary>
    public Instant? NextQuotaReport { get; set; }

    /// <summary>Gets or sets why the edge may not serve it; null if it may.</summary>
    public string? Refusal { get; set; }

    /// <summary>Gets or sets whether the cores still accept what was read, despite a <see cref="Refusal"/>.</summary>
    public bool IsDraining { get; set; }

    /// <summary>Gets whether its events can no longer reach the cores.</summary>
    public bool IsCutOff => Refusal is not null && !IsDraining;

    /// <summary>Gets or sets whether events that its inputs have read may be lost.</summary>
    public bool HasLostEvents { get; set; }

    /// <summary>Gets or sets whether it has had events since <see cref="EdgeTenants"/> last read its deadline.</summary>
    public bool IsTouched { get; set; }

    /// <summary>Gets when its pipeline or probes have something to release.</summary>
    public Instant? NextDeadline => Instant.Earlier(Pipeline?.NextRelease, Probes?.NextDeadline);

    /// <summary>Returns what steps may do with one of its events.</summary>
    public StepScope ScopeOf(in ReceiveContext context) => new(ForbiddenFields.Of(context), Tables);

    /// <summary>Replaces the steps that follow the local ones. Release their events first.</summary>
    public void SetCentralSteps(IReadOnlyList<StepOptions> local, IReadOnlyList<StepOptions> central, Counters counters)
    {
        if (local.Count == 0) Pipeline = central.Count == 0 ? null : new([], counters);
        Pipeline?.SetCentral(central, counters);
        Probes?.SetPipeline(local.Concat(central));
    }
}
