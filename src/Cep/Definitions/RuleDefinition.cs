using System.Globalization;
using System.Text;
using Massif.Query;

namespace Massif.Cep;

/// <summary>One rule as written by its author; <c>RuleSet.TryCreate</c> checks it.</summary>
/// <remarks>
/// For each key, a rule measures the events that match <see cref="Where"/> over a sliding window of event time. When the measure first
/// reaches <see cref="Threshold"/>, it raises one alarm. The measure is the number of events, unless another one is named:
/// <see cref="Distinct"/>, <see cref="Sum"/>, <see cref="Average"/> or <see cref="Percentile"/>. A rule with <see cref="Steps"/>,
/// <see cref="Unless"/> or <see cref="FirstSeen"/> has no threshold.
/// </remarks>
public sealed record RuleDefinition
{
    /// <summary>Longest window in seconds: a week.</summary>
    public const int WindowSecondsMax = 7 * 24 * 3600;

    /// <summary>Longest time in which <see cref="FirstSeen"/> remembers a value, in seconds: ninety days.</summary>
    public const int MemorySecondsMax = 90 * 24 * 3600;

    /// <summary>Longest time that an alarm can stay open without an event, in seconds: thirty days.</summary>
    public const int CloseSecondsMax = 30 * 24 * 3600;

    /// <summary>
    /// Largest threshold, in events. A key stores at most <see cref="CorrelationLimits.OccurrencesPerKey"/> events and removes a
    /// quarter of them at the limit. The rest must still be able to reach the threshold.
    /// </summary>
    public const int ThresholdMax = 5_000;

    /// <summary>Largest number of different values. A key stores at most 1,024 of them.</summary>
    public const int DistinctMax = 700;

    /// <summary>Largest sum, average or percentile.</summary>
    public const long AmountMax = Amount.Max;

    /// <summary>Most texts and patterns that the conditions of a rule can look for in each event.</summary>
    public const int SearchesMax = 4_096;

    /// <summary>The most characters of <see cref="Author"/>, which every revision of an alarm carries to the gateways.</summary>
    public const int MaxAuthorLength = 500;

    /// <summary>Most fields that a key can have.</summary>
    public const int KeyFieldsMax = KeyReader.FieldsMax;

    /// <summary>Most steps.</summary>
    public const int StepsMax = 16;

    /// <summary>Most rules in one <see cref="AlarmsOf"/>.</summary>
    public const int AlarmsOfMax = 100;

    /// <summary>Most rules in a row that count alarms, each those of the one before.</summary>
    public const int ChainDepthMax = 4;

    /// <summary>Most rules and steps that one alarm can reach, directly or through the alarms that it causes.</summary>
    public const int PatternsPerAlarmMax = 256;

    /// <summary>Gets the name of the rule: 1 to 64 characters of a-z, 0-9 and '-'.</summary>
    public required string Id { get; init; }

    /// <summary>Gets the version, from 1. Increase it when the meaning changes, because it is part of an alarm's identity.</summary>
    public required int Version { get; init; }

    /// <summary>Gets the title for operators, at most 200 characters.</summary>
    public required string Title { get; init; }

    /// <summary>Gets what the alarm means and what to do, at most 2,000 characters.</summary>
    public string Description { get; init; } = "";

    /// <summary>Gets who wrote it, which its alarms name; empty if unknown. Needs feature level 4.</summary>
    public string Author { get; init; } = "";

    /// <summary>Gets the checksums by which the next import recognizes a user's edits; empty for none. Needs feature level 4.</summary>
    public string Imported { get; init; } = "";

    /// <summary>Gets the severity of the alarm.</summary>
    public AlarmSeverity Severity { get; init; } = AlarmSeverity.Medium;

    /// <summary>Gets the techniques of MITRE ATT&amp;CK that the rule finds, such as <c>T1110.001</c>.</summary>
    public IReadOnlyList<string> Attack { get; init; } = [];

    /// <summary>Gets the IDs of the rules whose alarms it counts instead of events; empty for events. Needs feature level 2.</summary>
    public IReadOnlyList<string> AlarmsOf { get; init; } = [];

    /// <summary>
    /// Gets the condition for an event, in the language of docs/detect/rules.md; empty for all events that a step accepts.
    /// </summary>
    public required string Where { get; init; }

    /// <summary>
    /// Gets the names of the key fields. An event that lacks one of them is not counted, unless the name ends with <c>?</c>.
    /// </summary>
    public required IReadOnlyList<string> Key { get; init; }

    /// <summary>Gets the measure that raises an alarm. Only a sum, an average or a percentile can have a fraction.</summary>
    public decimal Threshold { get; init; } = 1;

    /// <summary>Gets the field whose different values are counted; empty for none.</summary>
    public string Distinct { get; init; } = "";

    /// <summary>Gets the field whose numbers are added up; empty for none.</summary>
    public string Sum { get; init; } = "";

    /// <summary>Gets the field whose average is compared; empty for none.</summary>
    public string Average { get; init; } = "";

    /// <summary>Gets the field of which one percentile is compared; empty for none.</summary>
    public string Percentile { get; init; } = "";

    /// <summary>Gets which percentile, 1 to 100; 50 is the median.</summary>
    public int PercentileOf { get; init; } = 95;

    /// <summary>Gets the field whose new values raise an alarm: those that the key did not have in the window; empty for none.</summary>
    public string FirstSeen { get; init; } = "";

    /// <summary>
    /// Gets how long after the first event of a key no new value raises an alarm, in seconds, 0 to <see cref="MemorySecondsMax"/>.
    /// </summary>
    public int LearnSeconds { get; init; } = 24 * 3600;

    /// <summary>Gets the steps that must all happen within the window.</summary>
    public IReadOnlyList<RuleStep> Steps { get; init; } = [];

    /// <summary>Gets whether the steps must happen one after the other.</summary>
    public bool InOrder { get; init; }

    /// <summary>Gets what must follow an event to prevent an alarm, or what starts a sequence over. Null for nothing.</summary>
    public RuleStep? Unless { get; init; }

    /// <summary>Gets the process whose cases <see cref="Key"/> identifies; null for other rules. Needs feature level 2.</summary>
    public ProcessDefinition? Process { get; init; }

    /// <summary>Gets the search whose columns <see cref="Key"/> names; null for a rule that matches events as they arrive.</summary>
    public RuleSchedule? Schedule { get; init; }

    /// <summary>Gets the window w in seconds of event time, 1 to <see cref="WindowSecondsMax"/>.</summary>
    public int WindowSeconds { get; init; } = 60;

    /// <summary>
    /// Gets after how long without a matching event an alarm closes, in seconds of event time, 0 to <see cref="CloseSecondsMax"/>. Until
    /// then all matching events of its key belong to it.
    /// </summary>
    public int CloseSeconds { get; init; } = 4 * 3600;

    /// <summary>Gets what happens without a person when the rule raises an alarm; null for nothing.</summary>
    public RuleReaction? Reaction { get; init; }

    /// <summary>Gets how long its alarms are kept in resilient storage, such as <c>7y</c>; null if they are not.</summary>
    public string? Keep { get; init; }

    /// <summary>Gets examples, which are checked before the rule is applied. They have no influence on alarms.</summary>
    public IReadOnlyList<RuleExample> Examples { get; init; } = [];

    /// <summary>Returns the least threshold above a limit: 18 decimal places, within the 28 digits of a decimal.</summary>
    public static decimal ThresholdAbove(decimal limit)
    {
        var digits = decimal.Floor(limit).ToString(CultureInfo.InvariantCulture).Length;
        return limit + new decimal(1, 0, 0, isNegative: false, (byte)Math.Clamp(28 - digits, 0, Amount.Places));
    }

    /// <summary>Returns whether a step has a window of its own.</summary>
    public bool HasOwnWindows() => Steps.Any(step => step.WindowSeconds > 0);

    /// <summary>Returns its conditions on events.</summary>
    public IEnumerable<string> EventConditions() =>
        Steps.Where(step => AlarmsOfStep(step).Count == 0).Select(step => step.Where).Prepend(AlarmsOf.Count == 0 ? Where : "")
            .Append(Unless is { AlarmsOf: [] } ? Unless.Where : "").Concat(Process?.Activities.Select(one => one.Where) ?? [])
            .Where(condition => condition.Length > 0);

    /// <summary>Returns the same rule with its conditions on events rewritten.</summary>
    public RuleDefinition WithConditions(Func<string, string> rewrite) => this with
    {
        Where = AlarmsOf.Count == 0 ? rewrite(Where) : Where,
        Steps = [.. Steps.Select(step => AlarmsOfStep(step).Count == 0 ? step with { Where = rewrite(step.Where) } : step)],
        Unless = Unless is { AlarmsOf: [] } ? Unless with { Where = rewrite(Unless.Where) } : Unless,
        Process = Process is null ? null
            : Process with { Activities = [.. Process.Activities.Select(one => one with { Where = rewrite(one.Where) })] },
    };

    /// <summary>Returns the IDs of the rules whose alarms one of <see cref="Steps"/> counts; empty if it counts events.</summary>
    public IReadOnlyList<string> AlarmsOfStep(RuleStep step) => step is { AlarmsOf: [_, ..] own } ? own : AlarmsOf;

    /// <summary>Returns the IDs of the rules whose alarms it counts, once for each pattern that counts them.</summary>
    public IEnumerable<string> CountedRules() =>
        (Steps.Count == 0 ? [AlarmsOf] : Steps.Select(AlarmsOfStep)).Append(Unless?.AlarmsOf ?? []).SelectMany(ids => ids.Distinct());
}

/// <summary>Lines of a log, and the alarms that a rule makes of them.</summary>
/// <param name="Line">Where the example stands in the file, from 1.</param>
/// <param name="Lines">The lines, in the order of their times. After the last one, time goes on without events.</param>
/// <param name="Alarms">The keys of the expected alarms: their values, separated by a space. Empty for no alarm.</param>
public sealed record RuleExample(int Line, IReadOnlyList<ExampleLine> Lines, IReadOnlyList<string> Alarms)
{
    /// <summary>Gets the content of every indicator list during the example.</summary>
    public IReadOnlyList<string> Indicators { get; init; } = [];

    /// <summary>Gets the keys of the tables that <c>listed_in</c> tests during the example.</summary>
    public IReadOnlyList<(string Name, IReadOnlyList<string> Keys)> Tables { get; init; } = [];
}

/// <summary>A line of an example.</summary>
/// <param name="Text">The line as it is received. If it is repeated, <c>{n}</c> stands for the number of the repetition, from 1.</param>
/// <param name="Fields">
/// Fields with their values, for events that no line makes, such as those of an edge about itself; they are set after the text was read.
/// </param>
/// <param name="Repeat">How many times the line comes.</param>
/// <param name="EverySeconds">How long after each other. The time in the line is that of the first one.</param>
public sealed record ExampleLine(string Text, IReadOnlyDictionary<string, string> Fields, int Repeat = 1, int EverySeconds = 1)
{
    /// <summary>Makes a line that comes once.</summary>
    public ExampleLine(string text)
        : this(text, new Dictionary<string, string>())
    {
    }
}

/// <summary>One step of a rule.</summary>
public sealed record RuleStep
{
    /// <summary>Gets the IDs of the rules whose alarms it counts. The rule's own condition does not apply to such a step.</summary>
    public IReadOnlyList<string> AlarmsOf { get; init; } = [];

    /// <summary>Gets the condition for an event, beside the one of the rule.</summary>
    public required string Where { get; init; }

    /// <summary>Gets the fields that name the same entity in the events of this step; empty for those of the rule.</summary>
    public IReadOnlyList<string> Key { get; init; } = [];

    /// <summary>Gets how many events the step needs, 1 to <see cref="CountMax"/>.</summary>
    public int Count { get; init; } = 1;

    /// <summary>Gets the seconds in which <see cref="Count"/> must be reached; 0 for the rule's window. Needs feature level 5.</summary>
    /// <remarks>Its <see cref="Key"/> can then have further fields, for whose values it counts separately.</remarks>
    public int WindowSeconds { get; init; }

    /// <summary>Largest <see cref="Count"/>. A key stores at most 1,024 events of all steps.</summary>
    public const int CountMax = 500;
}

/// <summary>One mistake in a rule.</summary>
/// <param name="Rule">Index of the rule in the list, from 0.</param>
/// <param name="Property">Name of the property as in a rule file (<c>window_seconds</c>, <c>reaction.deny</c>).</param>
/// <param name="Column">Column in the text of the property, from 1; 0 if the whole value is concerned.</param>
/// <param name="Message">The mistake, and how to correct it.</param>
/// <param name="Step">Number of the step that has the property, from 1; 0 if it is one of the rule.</param>
public sealed record RuleError(int Rule, string Property, int Column, string Message, int Step = 0)
{
    /// <summary>The number of errors after which a check stops.</summary>
    internal const int ErrorsMax = 1_000;

    /// <summary>The most characters that a message quotes from another rule, which thousands of errors can do.</summary>
    internal const int QuotedMax = 1_000;

    /// <summary>Joins names for a message, and truncates the result.</summary>
    internal static string Join(IEnumerable<string> names)
    {
        var text = new StringBuilder();
        foreach (var (index, name) in names.Index())
        {
            text.Append(index > 0 ? ", " : "").Append(name, 0, Math.Min(name.Length, QuotedMax + 1));
            if (text.Length > QuotedMax) return $"{text.ToString(0, QuotedMax)}...";
        }

        return text.ToString();
    }
}
