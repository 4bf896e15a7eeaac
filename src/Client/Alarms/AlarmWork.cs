using System.Collections.Immutable;
using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>An exception, and what it held back.</summary>
/// <param name="Exception">The exception, which f + 1 replicas report identically.</param>
/// <param name="Held">How many alarms it held back, as f + 1 replicas reach at least.</param>
/// <param name="LastHeld">When it held back something for the last time; null if it never did.</param>
public sealed record AlarmExceptionReport(AlarmException Exception, long Held, DateTimeOffset? LastHeld);

/// <summary>What people did with alarms, as f + 1 replicas report it identically.</summary>
public sealed record AlarmWork
{
    /// <summary>Gets the answer that knows nothing.</summary>
    public static AlarmWork None { get; } = new();

    /// <summary>Gets whether f + 1 replicas answered. Otherwise it is what was known before.</summary>
    public bool Answered { get; init; }

    /// <summary>Gets the cases by the id of their alarm. Nobody did anything with other alarms.</summary>
    public ImmutableDictionary<string, AlarmCase> Triage { get; init; } =
        ImmutableDictionary.Create<string, AlarmCase>(StringComparer.Ordinal);

    /// <summary>Gets the exceptions, oldest first, with those that have ended.</summary>
    public ImmutableArray<AlarmExceptionReport> Exceptions { get; init; } = [];

    /// <summary>Gets the number of the last change up to which everything is known; negative if all has to be asked again.</summary>
    internal long Change { get; init; }

    /// <summary>Returns the word for a state, or <c>unknown</c> if too few cores have answered.</summary>
    public string WordOf(AlarmState state) => Answered ? Configuration.YamlMap.Word(state) : "unknown";

    /// <summary>Returns the state of an alarm.</summary>
    public AlarmState StateOf(string alarm, DateTimeOffset now) => Triage.GetValueOrDefault(alarm)?.StateAt(now) ?? AlarmState.Open;
}

/// <summary>Compares what the replicas say about the work on alarms. A pure function.</summary>
internal static class AlarmWorkVote
{
    private const int AlarmsMax = 40_000; // Replicas keep at most 4 MiB of them, which is less than half as many.

    /// <summary>Returns what f + 1 replicas report identically, with what was known before.</summary>
    /// <param name="options">The replicas.</param>
    /// <param name="answers">Their answers; null for those that have none.</param>
    /// <param name="before">What was known when they were asked for later changes.</param>
    public static AlarmWork Count(ClientOptions options, IEnumerable<JsonElement?> answers, AlarmWork before)
    {
        var read = answers.Select(answer => ApiJson.TryRead<AlarmCasesResponse>(answer)).OfType<AlarmCasesResponse>().ToList();
        if (read.Count < options.OneCorrect) return before with { Answered = false };

        var cases = before.Triage.ToBuilder();
        foreach (var text in options.Votes.JsonItems(read.Select(answer => answer.Cases)))
        {
            if (AlarmCase.FromJson(text) is { } next && !(cases.GetValueOrDefault(next.Alarm)?.Change >= next.Change))
                cases[next.Alarm] = next;
        }

        // A correct replica has come so far. What it has up to there need not be asked again, if it is known.
        var reached = options.Votes.Highest(read.Select(answer => answer.Change));
        var isWhole = read.SelectMany(answer => answer.Cases).Select(one => one.Read()).OfType<AlarmCase>().All(one =>
            one.Change > reached || cases.GetValueOrDefault(one.Alarm)?.Change >= one.Change);
        // One core cannot lower this; otherwise a false case would make every client request all cases again and again.
        var told = options.Votes.ReachedByCorrect(read.Select(answer => answer.Change));
        // The domain may have been restarted with an earlier state, or there are too many old cases.
        var isOld = reached < before.Change || cases.Count > AlarmsMax;
        return new()
        {
            Answered = true,
            Triage = cases.ToImmutable(),
            Exceptions = [.. ExceptionsOf(options.Votes, read)],
            Change = isOld ? -1 : isWhole ? reached : Math.Max(told, before.Change),
        };
    }

    private static IEnumerable<AlarmExceptionReport> ExceptionsOf(Votes votes, List<AlarmCasesResponse> answers)
    {
        // Of two versions, the one that somebody ended is the later one.
        var agreed = votes.JsonItems(answers.Select(answer => answer.Exceptions)).Select(AlarmException.FromJson)
            .OfType<AlarmException>().GroupBy(one => one.Number).Select(same => same.MinBy(one => one.Until)!);
        var counts = answers.Select(answer => answer.Held.DistinctBy(one => one.Number).ToDictionary(one => one.Number)).ToList();
        foreach (var exception in agreed.OrderBy(one => one.Number))
        {
            var held = counts.Select(ofCore => ofCore.GetValueOrDefault(exception.Number)).ToList();
            yield return new(
                exception, votes.Highest(held.Select(one => one?.Alarms ?? 0)), votes.Highest(held.Select(one => one?.Last)));
        }
    }
}
