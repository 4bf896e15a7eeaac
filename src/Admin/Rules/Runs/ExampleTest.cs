using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Query;
using Massif.Query.Intel;
using Massif.Query.Tables;

namespace Massif.Admin;

/// <summary>What came of an example of a rule.</summary>
/// <param name="Rule">The id of the rule.</param>
/// <param name="Example">The example.</param>
/// <param name="Alarms">The keys of the alarms that the rule made.</param>
/// <param name="Error">Why the example could not be run; null if it could.</param>
internal sealed record ExampleResult(string Rule, RuleExample Example, IReadOnlyList<string> Alarms, string? Error)
{
    /// <summary>Gets the difference in words; null if the rule does what the example says.</summary>
    public string? Difference =>
        Error ?? (Alarms.Order(StringComparer.Ordinal).SequenceEqual(Example.Alarms.Order(StringComparer.Ordinal))
            ? null
            : $"the rule raises {Shown(Alarms)}, and should raise {Shown(Example.Alarms)}");

    private static string Shown(IReadOnlyList<string> keys) => keys.Count switch
    {
        0 => "no alarm",
        1 => $"an alarm for \"{keys[0]}\"",
        _ => $"{keys.Count} alarms, for {string.Join(", ", keys.Select(key => $"\"{key}\""))}",
    };
}

/// <summary>Runs the examples of rules: their lines go through the parsers, the probes and the engine.</summary>
internal static class ExampleTest
{
    private const long Second = 1_000_000_000;

    // Lines without a year get the one that is nearest to this day, as in the examples of parsers and probes.
    private static readonly long Received = new DateTimeOffset(2026, 12, 1, 12, 0, 0, TimeSpan.Zero).ToUnixTimeSeconds() * Second;

    // Both have large buffers, and the coverage of rules needs thousands of single events.
    [ThreadStatic] private static EventDraft? _draft;
    [ThreadStatic] private static BatchBuilder? _batch;

    /// <summary>Runs all examples of all rules.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="others">Rules outside of the set, whose alarms it may count.</param>
    /// <param name="parsers">The team's parsers; null for the built-in ones alone.</param>
    public static IEnumerable<ExampleResult> Run(RuleSet rules, IEnumerable<RuleDefinition>? others = null, OwnParsers? parsers = null) =>
        from rule in rules.Rules
        from example in rule.Definition.Examples
        select rule.Definition.CountsAllRules()
            ? RunOnAlarms(rule.Definition, example, rules.Dialect)
            : Run(rule.Definition, rules.WithCounted([rule.Definition], others), example, rules.Dialect, parsers ?? OwnParsers.None);

    /// <summary>Adds a mistake for each example that fails.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="file">Their file.</param>
    /// <param name="errors">Gets the mistakes.</param>
    /// <param name="others">Rules outside of the set, whose alarms it may count.</param>
    /// <param name="parsers">The team's parsers; null for the built-in ones alone.</param>
    public static void Check(
        RuleSet rules, string file, ConfigErrors errors, IEnumerable<RuleDefinition>? others = null, OwnParsers? parsers = null)
    {
        foreach (var result in Run(rules, others, parsers))
            if (result.Difference is { } difference) errors.Add(file, result.Example.Line, $"{result.Rule}.examples", difference);
    }

    /// <summary>Returns a batch with the event of an example's line.</summary>
    public static byte[] BatchOf(ExampleLine line)
    {
        var draft = _draft ??= new();
        var batch = _batch ??= new();
        Translate(line, 0, ParserSet.Standard, earlier: null, draft);
        ExampleFields.Of(line, out _)?.Apply(draft);
        batch.Reset();
        _ = batch.TryAdd(draft);
        return batch.Build();
    }

    private static ExampleResult RunOnAlarms(RuleDefinition rule, RuleExample example, Dialect dialect) =>
        ExampleAlarms.For(rule, example) is var (chain, withEvents)
            ? Run(rule, chain, withEvents, dialect, OwnParsers.None)
            : new(rule.Id, example, [], ExampleAlarms.Expected);

    private static ExampleResult Run(
        RuleDefinition rule, IReadOnlyList<RuleDefinition> chain, RuleExample example, Dialect dialect, OwnParsers parsers)
    {
        if (!RuleSet.TryCreate(chain, out var rules, out var errors, dialect: dialect)) return new(rule.Id, example, [], errors[0].Message);
        var alarms = new List<Alarm>();
        var listed = IndicatorSet.Empty.With(example.Indicators.Select(value => new Indicator(IndicatorKey.Parse(value), Indicator.Never)));
        var tables = example.Tables.Select(table => LookupTable.Create(table.Name, ["key"], table.Keys.Select(key => new[] { key })));
        var lists = rules.Rules.SelectMany(one => one.Listed).Select(name => new IndicatorList(name, listed));
        var run = new RuleRun(rules.With([.. tables.Select(table => table.AsList()).UnionBy(lists, list => list.Name)]), alarm =>
        {
            if (alarm.Timing.IsWithdrawn) alarms.RemoveAll(raised => raised.Id == alarm.Id);
            else if ((alarm.Revision == 1 || alarm.Process?.IsWithdrawn == true) && alarm.RuleId == rule.Id) alarms.Add(alarm);
        });
        run.Schedules.IsPeriodic = false;
        var draft = new EventDraft();
        var (earlier, steps) = (new EventMemory(), parsers.CreateSteps());
        foreach (var line in Joined(example.Lines))
        {
            if (ExampleFields.Of(line, out var error) is not { } fields) return new(rule.Id, example, [], error);
            var start = run.Now > 0 ? run.Now : Received;
            for (var n = 0; n < line.Repeat; n++)
            {
                Translate(line, n, parsers.Set, earlier, draft);
                fields.Apply(draft);
                var (later, hasArrival) = (n * line.EverySeconds * Second, draft.TimeObserved != Received);
                draft.TimeObserved = (hasArrival ? draft.TimeObserved : draft.Time ?? start) + later;
                draft.Time += later;
                steps(draft);
                run.Take(draft);
            }
        }

        run.RunSchedules();
        if (run.Schedules.Failures.FirstOrDefault() is { } failure) return new(rule.Id, example, [], failure);
        if (rule.Schedule?.Into is { } table) return new(rule.Id, example, run.Schedules.KeysOf(table), null);

        // Alarms for events that do not come need time to pass.
        var waits = Math.Min(chain.Count, 1 + RuleDefinition.ChainDepthMax);
        run.Advance(run.Now + (waits * (chain.Max(WaitSecondsOf) + 2) * Second));
        run.End();
        var namesFindings = !example.Alarms.Intersect(alarms.Select(KeyOf)).Any();
        return new(rule.Id, example, [.. alarms.Select(alarm => NameOf(alarm, namesFindings)).OfType<string>()], null);
    }

    /// <summary>Returns the lines, with the consecutive records of each audit event as one.</summary>
    private static IEnumerable<ExampleLine> Joined(IReadOnlyList<ExampleLine> lines)
    {
        var records = new AuditJoiner<ExampleLine>();
        foreach (var line in lines.Append(null))
        {
            var isRecord = line is { Repeat: 1 }
                && records.Take(Encoding.UTF8.GetBytes(line.Text), isCut: false, new(Input: 0), line, now: 0) != JoinResult.Passed;
            if (!isRecord) records.EndAll(now: 0);
            while (records.TryRelease(now: 0, out var joined))
                yield return joined.Receipt with { Text = Encoding.UTF8.GetString(joined.Text) };
            if (!isRecord && line is not null) yield return line;
        }
    }

    private static long WaitSecondsOf(RuleDefinition rule) => rule.Process is { } process
        ? (long)process.Goals.Select(goal => goal.Within).Append(process.Grace).Max().TotalSeconds
        : rule.WindowSeconds;

    private static string KeyOf(Alarm alarm) => string.Join(' ', alarm.Key.Select(field => field.Value));

    private static string? NameOf(Alarm alarm, bool withFinding) => withFinding && alarm.Process is { } finding
        ? $"{KeyOf(alarm)}: {(finding.IsWithdrawn ? "withdrawn" : finding.Word)} {finding.Goal}".TrimEnd()
        : alarm.Revision == 1 ? KeyOf(alarm) : null;

    private static void Translate(ExampleLine line, int repetition, ParserSet parsers, EventMemory? earlier, EventDraft draft)
    {
        var text = line.Repeat == 1
            ? line.Text
            : line.Text.Replace("{n}", (repetition + 1).ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        var context = new ReceiveContext
        {
            Trusted = new(Received, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = Received,
            Earlier = earlier,
        };
        parsers.Translator.Translate(Encoding.UTF8.GetBytes(text), context, draft);
    }
}
