using Massif.Cep;
using Massif.Events;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.RuleLanguages;

namespace Massif.Admin;

/// <summary>A kind of event that a source can log. A value is empty if it is absent, and null if it is unknown.</summary>
/// <param name="Dataset">Its <c>event.dataset</c>.</param>
/// <param name="Category">Its <c>event.category</c>.</param>
/// <param name="Action">Its <c>event.action</c>.</param>
/// <param name="Code">Its <c>event.code</c>.</param>
/// <param name="Channel">Its Windows channel.</param>
internal sealed record EventKind(
    string Dataset, string? Category = null, string? Action = null, string? Code = null, string? Channel = null)
{
    /// <summary>The dataset that several Windows channels share.</summary>
    public const string SharedDataset = "windows.eventlog";

    private const string CommandLine = "process.command_line";

    private static readonly string[] ActivityFields = [CommandLine, "process.executable", "process.parent.executable", "file.path"];
    private static readonly ILookup<string, string> ParsedFields = ParserSet.Standard.Fields
        .SelectMany(one => one.Fields, (one, field) => (one.Dataset, Field: field))
        .Append((Dataset: SharedDataset, Field: CommandLine)) // Code adds it to the events of Windows PowerShell.
        .ToLookup(one => one.Dataset, one => one.Field);

    // Headers, the pipeline and the edge itself add the other fields, and labels, to any event.
    private static readonly HashSet<string> OfParsersOnly =
    [
        .. ParsedFields.SelectMany(fields => fields)
            .Where(field => !field.StartsWith("labels.", StringComparison.Ordinal) && !SourceCatalog.IsOfEveryEvent(field)),
    ];

    /// <summary>Gets the names of the fields, in the order of the parameters.</summary>
    public static string[] Fields { get; } = ["event.dataset", "event.category", "event.action", "event.code", "labels.channel"];

    /// <summary>Gets whether these events report process starts without their command lines.</summary>
    public bool LacksCommandLine { get; init; }

    /// <summary>Gets whether these events can show what an intruder runs or touches. Cron logs only its own jobs.</summary>
    private bool ShowsActivity => Dataset != "cron" && !(Dataset == "auditd" && Category is not (null or "process" or "file"));

    /// <summary>Returns the kind whose values a function gives for each of <see cref="Fields"/>.</summary>
    public static EventKind Of(Func<string, string?> valueOf)
    {
        var values = Fields.Select(valueOf).ToList();
        return new(values[0] ?? "", values[1], values[2], values[3], values[4]);
    }

    /// <summary>Returns the kind of the event that the built-in parsers make of a line.</summary>
    public static EventKind Of(ExampleLine line)
    {
        var batch = ExampleTest.BatchOf(line);
        return Of(field => BatchReader.TryOpen(batch, out var events, out _) ? ConditionPart.ValueOf(events[0], field) ?? "" : "");
    }

    /// <summary>Returns whether it depends on the kind of an event that it can have a field.</summary>
    public static bool CanLack(string field) => OfParsersOnly.Contains(field);

    /// <summary>Returns whether these events never have such a field. That is known only for those of built-in parsers.</summary>
    public bool Lacks(string field) => (LacksCommandLine && field == CommandLine) || (!ShowsActivity && ActivityFields.Contains(field))
        || (ParsedFields.Contains(Dataset) && !ParsedFields[Dataset].Contains(field));

    /// <summary>Returns the kind that stands for any event of the same log.</summary>
    public EventKind Source() => new(Dataset, Channel: Dataset == SharedDataset ? Channel : null);

    /// <summary>Returns the value of the field with an index in <see cref="Fields"/>.</summary>
    public string? ValueAt(int field) => new[] { Dataset, Category, Action, Code, Channel }[field];
}
