using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;

namespace Massif.Mis.Edge.Modules;

/// <summary>A feature of an edge that exchanges envelopes with the cores. Like the host, it is synchronous and deterministic.</summary>
public abstract class EdgeModule
{
    /// <summary>Gets when <see cref="EndTurn"/> is due without an input.</summary>
    internal virtual Instant? NextDeadline => null;

    /// <summary>Registers a handler for each type of envelope that the cores send to this module. Called once.</summary>
    internal abstract void Register(EnvelopeHandlers handlers);

    /// <summary>Continues in the next epoch.</summary>
    internal abstract void ChangeDomain(SourceParts parts, Instant now);

    /// <summary>The link to a neighbor came up.</summary>
    internal virtual void OnLinkUp(Instant now)
    {
    }

    /// <summary>The disk finished a sync.</summary>
    internal virtual void OnSynced(long ticket, Instant now)
    {
    }

    /// <summary>Ends a turn, before the streams close their batches.</summary>
    internal virtual void EndTurn(EdgeReports reports, in ClockReading now)
    {
    }
}
