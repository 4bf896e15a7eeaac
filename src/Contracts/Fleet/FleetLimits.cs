using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A tenant's part of the limits in <see cref="FleetApi"/>.</summary>
/// <param name="tenant">The tenant that owns the edges.</param>
public sealed class FleetLimits(DomainTenant tenant)
{
    /// <summary>Gets the most enrolled agents.</summary>
    public int Agents => tenant.Scale(FleetApi.AgentsMax, least: 100);

    /// <summary>Gets the most retired agents that are remembered.</summary>
    public int Retired => tenant.Scale(FleetApi.RetiredMax, least: 100);

    /// <summary>Gets the most tokens.</summary>
    public int Invitations => tenant.Scale(FleetApi.InvitationsMax, least: 50);

    /// <summary>Gets the most bytes of the configurations in force.</summary>
    public int TotalBytes => tenant.Scale(FleetApi.TotalBytesMax, least: FleetApi.TextBytesMax);
}
