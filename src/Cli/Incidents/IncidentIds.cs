using System.CommandLine;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;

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

    /// <summary>Finds incidents. Returns null if one cannot be found, or several begin alike; that is told.</summary>
    public static IReadOnlyList<Incident>? Find(IReadOnlyList<Incident> incidents, IReadOnlyList<string> texts, Action<string> say)
    {
        var (found, isWhole) = (new List<Incident>(), true);
        foreach (var text in texts)
        {
            var alike = incidents.Where(one => one.Alarms.Any(alarm => alarm.Id.StartsWith(text, StringComparison.Ordinal))).ToList();
            if (alike.Count == 1)
            {
                if (!found.Contains(alike[0])) found.Add(alike[0]);
                continue;
            }

            isWhole = false;
            say(alike.Count == 0
                ? $"{text}: no such incident. See: massif incident ls --all"
                : $"{text}: several incidents have an alarm with this prefix: {string.Join(", ", alike.Take(5).Select(one => one.Id))}");
        }

        return isWhole ? found : null;
    }

    /// <inheritdoc />
    public async Task<IReadOnlyList<string>?> FindAsync(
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
        var separate = IncidentInfo.Join(list.Alarms, RuleFacts.None, Assets.None, mergesFloods: false);
        if (Find(separate, parse.GetValue(Ids)!, say) is not { } named) return null;
        // Notifications name the incident of one source, so only a flood's own ID selects all its sources.
        var merged = IncidentInfo.Join(list.Alarms, RuleFacts.None, Assets.None).ToDictionary(one => one.Id);
        var found = named.Select(one => merged.GetValueOrDefault(one.Id, one)).ToList();
        foreach (var (_, flood) in named.Zip(found).Where(pair => pair.Second.Alarms.Count > pair.First.Alarms.Count))
            say($"This applies to a whole flood: {Output.Printable(flood.Title)}");
        var now = TimeProvider.System.GetUtcNow();
        var alarms = found.SelectMany(one => IncidentInfo.AlarmsFor(verb, one, work, now)).Distinct().ToList();
        if (parse.GetValue(_before) is not { } before) return alarms;

        var end = (before - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
        var later = found.SelectMany(one => one.Alarms).Where(alarm => alarm.Last >= end).Select(alarm => alarm.Id).ToHashSet();
        if (alarms.RemoveAll(later.Contains) is > 0 and var left)
            say($"Skipped because of events since {Rfc3339.ToString(end)[..19]}Z: {left} {(left == 1 ? "alarm" : "alarms")}");
        return alarms.Count > 0 ? alarms : null;
    }

    private static Argument<string[]> MakeIds()
    {
        var ids = AlarmChoice.Several();
        ids.Description = "IDs of incidents or of their alarms; a prefix of at least 6 digits is enough.";
        return ids;
    }
}
