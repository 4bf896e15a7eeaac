using Massif.Client;
using Massif.Query;

namespace Massif.Admin;

/// <summary>All incidents of a tenant, highest risk first.</summary>
/// <param name="Incidents">The incidents.</param>
/// <param name="Gap">Why those whose alarms are evicted are missing; null if they are not.</param>
internal sealed record IncidentListing(List<IncidentInfo> Incidents, string? Gap)
{
    /// <summary>Joins the alarms, and adds the incidents that only their cases remember.</summary>
    public static async Task<IncidentListing> ReadAsync(
        VotingClient cores, AlarmList list, AlarmWork work, RuleFacts rules, Assets assets, bool mergesFloods, CancellationToken cancel)
    {
        var now = TimeProvider.System.GetUtcNow();
        var live = IncidentInfo.Join(list.Alarms, rules, assets, mergesFloods).Select(one => IncidentInfo.Of(one, work, now));
        var evicted = list is { Dropped: > 0, Alarms: [{ Incident: not null }, ..] }
            ? await new CaseReader(cores).ReadEvictedAsync(assets, cancel)
            : [];
        return new(
            [.. live.UnionBy(evicted ?? [], one => one.Incident.Id).OrderByDescending(one => one.Incident.Risk)],
            evicted is null ? cores.Options.WhyUnknown("the cases whose alarms are evicted") : null);
    }
}
