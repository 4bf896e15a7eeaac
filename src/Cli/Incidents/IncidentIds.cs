using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;

namespace Massif.Cli;

/// <summary>All alarms of incidents, by the id of an incident or of one of its alarms.</summary>
internal sealed class IncidentIds : IWorkChoice
{
    private readonly Option<DateTimeOffset?> _before = PastTime.Option(
        "--before",
        "Skip alarms with events at or after this time, which you have not reviewed: 5m, or a timestamp such as 2026-12-01T08:00:00Z.");

    /// <inheritdoc />
    public string Name => "incident";

    /// <inheritdoc />
    public string Alarms => "all alarms of an incident";

    /// <inheritdoc />
    public Argument<string[]> Ids { get; } = MakeIds();

    /// <inheritdoc />
    public IReadOnlyList<Option> Limits => [_before];

    /// <summary>Makes the argument for one incident.</summary>
    public static Argument<string> One()
    {
        var id = AlarmChoice.One();
        id.Description = "ID of the incident or of one of its alarms; a prefix of at least 6 digits is enough.";
        return id;
    }

    /// <inheritdoc />
    public async Task<ChosenAlarms?> FindAsync(
        ParseResult parse, VotingClient client, AlarmVerb verb, Action<string> say, CancellationToken cancel)
    {
        var asked = client.GetAlarmWorkAsync(null, cancel);
        var list = await client.GetAlarmsAsync(cancel);
        var work = await asked;
        if (!list.Answered || !work.Answered)
        {
            say("Fewer than f + 1 replicas responded, so no incident can be found. See: massif status");
            return null;
        }

        // What belongs together depends neither on the worth of machines nor on techniques.
        var (all, found) = (IncidentInfo.Join(list.Alarms, RuleFacts.None, Assets.None), new List<Incident>());
        foreach (var id in parse.GetValue(Ids)!)
        {
            var whole = await new CaseReader(client).FindAsync(all, id, cancel);
            found.Add(AlarmOperations.PartOf(whole, id));
            if (found[^1] == whole && IncidentInfo.SourceIn(whole, whole.Alarms[0].Id) != whole)
                say($"This applies to a whole flood: {Output.Printable(whole.Title)}");
        }

        var now = TimeProvider.System.GetUtcNow();
        if (verb is AlarmVerb.Acknowledge or AlarmVerb.Snooze && found.Find(IsClosed) is { } closed)
        {
            // These would reopen it, and delete the verdict of whoever closed it meanwhile.
            say($"{closed.Id} is closed. Nothing was changed. Reopen it first: massif incident reopen");
            return null;
        }

        var alarms = found.SelectMany(one => IncidentInfo.AlarmsFor(verb, one, work, now)).Distinct().ToList();
        var chosen = new ChosenAlarms(found.Select(one => one.Id).Distinct(), alarms);
        if (parse.GetValue(_before) is not { } before) return chosen;

        var end = (before - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
        var later = found.SelectMany(one => one.Alarms).Where(alarm => alarm.Last >= end).Select(alarm => alarm.Id).ToHashSet();
        if (alarms.RemoveAll(later.Contains) is > 0 and var left)
            say($"Skipped because of events since {Rfc3339.ToString(end)[..19]}Z: {left} {(left == 1 ? "alarm" : "alarms")}");
        return alarms.Count > 0 ? chosen : null;

        bool IsClosed(Incident incident) => incident.Alarms.All(alarm => work.StateOf(alarm.Id, now) == AlarmState.Closed);
    }

    private static Argument<string[]> MakeIds()
    {
        var ids = AlarmChoice.Several();
        ids.Description = "IDs of incidents or of their alarms; a prefix of at least 6 digits is enough.";
        return ids;
    }
}
