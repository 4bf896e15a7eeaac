using System.Text.Json;
using Massif.Broker;
using Massif.Cep;
using Massif.Outputs.Notifications;
using Massif.Outputs.Notifications.Tickets;
using Massif.Storage;

namespace Massif.Outputs.Erasures;

/// <summary>Erases from the state of notifications and tickets, as the cores do from their alarms.</summary>
/// <remarks>
/// An alarm with only erased events is deleted. One that also has others loses its values, and is still announced. A file that cannot be
/// read is deleted, which its output reports just as it would the corrupt one. The methods return how many alarms have changed.
/// </remarks>
internal static class AlarmFiles
{
    public static int EraseFromNotifications(string path, ErasedIds erased)
    {
        if (NotifierState.FromJson(File.ReadAllBytes(path)) is not { } state) return Delete(path);
        var (rest, changed) = (new List<KnownAlarm>(), 0);
        foreach (var known in state.Alarms)
        {
            var before = known.Alarm with { Target = known.Target };
            var after = Erase(before, known.Events, erased);
            if (after is not null) rest.Add(known with { Alarm = after, Target = after.Target });
            if (!ReferenceEquals(after, before)) changed++;
        }

        if (changed > 0) AtomicFile.Write(path, (state with { Alarms = rest }).ToJson(), isPrivate: true);
        return changed;
    }

    public static int EraseFromTickets(string path, ErasedIds erased)
    {
        if (ReadTickets(path) is not { } state) return Delete(path);
        var changed = 0;
        foreach (var ticket in state.Tickets.Values)
        {
            changed += ticket.Comments.RemoveAll(IsErased);
            var (rest, shown) = (new List<IncidentAlarm>(), new HashSet<string>());
            foreach (var before in ticket.Alarms)
            {
                var after = Erase(before, state.Events.GetValueOrDefault(before.Id), erased);
                if (!ReferenceEquals(after, before)) changed++;
                if (after is null) continue;
                rest.Add(after);
                if (!ticket.Lacks(before)) shown.UnionWith([ticket.StepOf(after), Ticket.TargetedStepOf(after)]);
            }

            (ticket.Alarms, ticket.ShownSteps) = (rest, [.. shown]); // A step names a target, also of an alarm that has moved away.
        }

        changed += state.Rejected.RemoveAll(one => IsErased(one.Comment));
        AtomicFile.Write(path, JsonSerializer.SerializeToUtf8Bytes(state, TicketJsonContext.Default.TicketState), isPrivate: true);
        return changed;

        bool IsErased(TicketComment comment) => comment.Quotes is { } mark && erased.Contains(mark);
    }

    /// <summary>Returns the same alarm if it does not change, and null if it is deleted. Without its events, any may be erased.</summary>
    private static IncidentAlarm? Erase(IncidentAlarm alarm, IReadOnlyList<string>? events, ErasedIds erased)
    {
        if (events is { Count: > 0 and < AlarmEvents.Max } && events.All(erased.Contains)) return null;
        var isChanged = events is null || erased.Contains(alarm.Id) || events.Any(erased.Contains);
        return isChanged && alarm.Fields.Count > 0 ? alarm with { Key = [], Account = null, Target = null } : alarm;
    }

    private static TicketState? ReadTickets(string path)
    {
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllBytes(path), TicketJsonContext.Default.TicketState);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static int Delete(string path)
    {
        File.Delete(path);
        return 1;
    }
}
