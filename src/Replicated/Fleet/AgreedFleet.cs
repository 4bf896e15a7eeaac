using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Fleet;

/// <summary>The enrolled agents and the central configurations.</summary>
public sealed class AgreedFleet(DomainDescription domain) : StoredValue<FleetState>("fleet", Format, domain, new(0, [], new([], [], [])))
{
    private static readonly StateFormat Format = new StateFormat()
        .With<FleetState>("version configurations roster")
        .With<FleetConfiguration>("target revision text author time")
        .With<FleetRoster>("invitations agents retired")
        .With<AgentInvitation>("key edge group uses expires tenant")
        .With<EnrolledAgent>("name edge group key tenant")
        .With<RetiredAgent>("name time key");

    private readonly DomainTenant _tenant = domain.Tenant;

    /// <summary>Applies a request that an edge has passed on, and returns the outcome for the metrics. The edge may be Byzantine.</summary>
    internal string Enroll(string edge, string line, DateTimeOffset now)
    {
        if (Enrollment.Parse(line) is not { } request) return "malformed";
        if (Current.Roster.Find(request.Name)?.Key == request.Key) return "repeated";
        if (Current.Roster.Check(request, edge, now, _tenant) is not null) return "rejected";
        Current = Current with { Version = Current.Version + 1, Roster = Current.Roster.With(request) };
        return "enrolled";
    }
}
