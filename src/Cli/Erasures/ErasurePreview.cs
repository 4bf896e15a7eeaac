using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Shows what <c>massif erase</c> would delete, and what it would leave.</summary>
internal static class ErasurePreview
{
    private const int NewestEvents = 3, MaxSpellings = 32;

    public static async Task ShowAsync(DomainSession session, ErasurePlan plan, CancellationToken cancel)
    {
        if (plan.Events.Count > 0) await ShowEventsAsync(session, plan.Events, plan.Period.Clock, cancel);
        foreach (var line in ValuePreview.Describe(plan.Selection)) session.Say(line);
        ShowOthers(session, plan.Others);
        if (plan.IsEmpty) return;

        var ids = plan.Events.Select(one => $"{one.Id}").ToHashSet();
        var deleted = plan.ListingAlarms.Count(alarm => alarm.Events.All(ids.Contains));
        var changed = plan.ListingAlarms.Count - deleted;
        session.Say(Invariant($"Alarms to delete: {deleted}. Alarms that lose some of their events: {changed}."));
        session.Say(session.Has(Feature.ErasedNames)
            ? Invariant($"Other alarms that lose the value: {plan.NamingAlarms.Count}. Audit records to erase: {plan.AuditRecords.Count}.")
            : $"WARNING: {Feature.ErasedNames.UpgradeMessage("erasing the value from audit records and other alarms requires")}");
        if (plan.Written?.Describe().ToList() is [_, ..] written) ShowPlaces(session, "These have the value, and are erased too:", written);
        session.Say(ErasureStatusCommand.OutOfReach);
        if (session.IsDryRun && await new RemainingPlaces(session, plan, isCarriedOut: false).ListAsync(cancel) is [_, ..] places)
            ShowPlaces(session, "These would still have the value:", places);
    }

    public static void ShowPlaces(DomainSession session, string heading, List<string> places)
    {
        session.Say(heading);
        foreach (var place in places) session.Say($"  {EventText.Printable(place)}");
    }

    private static async Task ShowEventsAsync(
        DomainSession session, List<EventToErase> events, SearchClock clock, CancellationToken cancel)
    {
        var (first, last) = (Rfc3339.ToString(events.Min(TimeOf)), Rfc3339.ToString(events.Max(TimeOf)));
        var from = clock == SearchClock.Arrival ? "received from" : "from";
        session.Say(Invariant($"Events to erase: {events.Count}, {from} {first} to {last}. The newest:"));
        foreach (var id in events.OrderBy(TimeOf).TakeLast(NewestEvents).Select(one => one.Id))
        {
            var found = await session.Cores.QueryAsync(FeedApi.Event, new(id.Edge, id.Incarnation, id.Seq, id.Index), cancel);
            if (found is not null) session.Say($"  {EventLine.Of(Encoding.UTF8.GetString(found.Utf8.Span), clock)}");
        }

        long TimeOf(EventToErase one) => clock == SearchClock.Arrival ? one.Arrival : one.Time;
    }

    private static void ShowOthers(DomainSession session, OtherEvents others)
    {
        if (others.Ids.Count == 0 && others.Unfinished.Count == 0) return;
        var count = others.Unfinished.Count == 0 ? Invariant($"{others.Ids.Count}") : Invariant($"{others.Ids.Count} or more");
        session.Say($"Events that stay, and have the value in another field, letter case, encoding or period: {count}.");
        var spellings = others.Spellings.Rank().Select(one => ErasedNames.ToTerm(one.Value)).ToList();
        var tenant = session.Tenant == DomainTenant.DefaultName ? "" : $" --tenant {session.Tenant}";
        foreach (var some in spellings.Chunk(MaxSpellings))
            session.Say($"  To erase them: massif erase {QueryArgument.Quote(string.Join(" OR ", some))} --reason TEXT{tenant}");
    }
}
