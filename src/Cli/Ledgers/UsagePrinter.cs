using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Massif.Configuration;
using Massif.Events;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Prints a bill. The output contains nothing that depends on the copy, the time zone or the locale.</summary>
/// <param name="parse">The command line.</param>
/// <param name="usage">The bill.</param>
/// <param name="head">The tree from which it was computed.</param>
/// <param name="group">What its rows stand for.</param>
/// <param name="from">The start of its period; null if it has none.</param>
/// <param name="channels">The channels that were read; empty for all.</param>
internal sealed class UsagePrinter(ParseResult parse, ContainerUsage usage, TreeHead head, UsageGroup group, long? from, string[] channels)
{
    private string? From => from is { } time ? Rfc3339.ToString(time) : null;

    private string Until => Rfc3339.ToString(usage.Until);

    private IEnumerable<string> Notes =>
    [
        .. usage.Silences.Select(one =>
            $"not observed: {one.Edge}, input {one.Input}, {Rfc3339.ToString(one.From)} to {Rfc3339.ToString(one.Until)}"),
        .. usage.Repeated > 0 ? [Invariant($"repeated records, counted once: {usage.Repeated}")] : Array.Empty<string>(),
        .. usage.Problems.Select(problem => $"INCOMPLETE: {problem.Text}"),
    ];

    /// <summary>Prints the checkpoint, a table and the notes.</summary>
    public void PrintText()
    {
        WriteLines(
        [
            $"origin    {head.Origin}",
            Invariant($"size      {head.Size}"),
            $"root      {Base64Text.Of(head.Root)}",
            $"channels  {(channels.Length == 0 ? "all" : string.Join(", ", channels))}",
            $"period    {From ?? "start"} to {Until}",
            .. usage.Keys.Select(one => $"key       {one.Edge} {one.Key}"),
            "",
        ]);
        var table = new TextTable(YamlMap.Word(group).ToUpperInvariant(), "ID", "EDGE", "CONTAINERS", "LEAST SECONDS", "MOST SECONDS");
        foreach (var row in usage.Rows.Append(usage.Total with { Name = "(total)" }))
        {
            table.Row(
                row.Name ?? "(none)", string.Concat((row.Id ?? "").Take(12)), row.Edge ?? "", Invariant($"{row.Containers}"),
                Text(row.LeastSeconds), Text(row.MostSeconds));
        }

        table.Print(parse);
        if (Notes.Any()) WriteLines(["", .. Notes]);
    }

    /// <summary>Prints one line for each row, with the checkpoint. The notes go to standard error.</summary>
    public void PrintCsv(Action<string> say)
    {
        WriteLines(["name,id,edge,containers,least_seconds,most_seconds,complete,from,until,origin,size,root"]);
        foreach (var row in usage.Rows)
        {
            string?[] cells =
            [
                row.Name, row.Id, row.Edge, Invariant($"{row.Containers}"), Text(row.LeastSeconds), Text(row.MostSeconds),
                usage.Problems.Count == 0 ? "true" : "false", From, Until, head.Origin, Invariant($"{head.Size}"),
                Base64Text.Of(head.Root),
            ];
            WriteLines([string.Join(',', cells.Select(cell => CsvText.Cell(cell ?? "")))]);
        }

        foreach (var note in Notes) say(Output.Printable(note));
    }

    /// <summary>Prints one object.</summary>
    public void PrintJson() => Output.PrintJson(parse, new JsonObject
    {
        ["origin"] = head.Origin,
        ["size"] = head.Size,
        ["root"] = Base64Text.Of(head.Root),
        ["channels"] = new JsonArray([.. channels.Select(channel => JsonValue.Create(channel))]),
        ["from"] = From,
        ["until"] = Until,
        ["by"] = YamlMap.Word(group),
        ["complete"] = usage.Problems.Count == 0,
        ["rows"] = new JsonArray([.. usage.Rows.Select(ToJson)]),
        ["total"] = ToJson(usage.Total),
        ["keys"] = new JsonArray([.. usage.Keys.Select(one => new JsonObject { ["edge"] = one.Edge, ["key"] = one.Key })]),
        ["not_observed"] = new JsonArray([.. usage.Silences.Select(one => new JsonObject
        {
            ["edge"] = one.Edge,
            ["input"] = one.Input,
            ["from"] = Rfc3339.ToString(one.From),
            ["until"] = Rfc3339.ToString(one.Until),
        })]),
        ["repeated"] = usage.Repeated,
        ["problems"] = new JsonArray(
            [.. usage.Problems.Select(one => new JsonObject { ["kind"] = one.Kind, ["count"] = one.Count, ["text"] = one.Text })]),
    });

    private static JsonObject ToJson(UsageRow row) => new()
    {
        ["name"] = row.Name,
        ["id"] = row.Id,
        ["edge"] = row.Edge,
        ["containers"] = row.Containers,
        ["least_seconds"] = row.LeastSeconds,
        ["most_seconds"] = row.MostSeconds,
    };

    private static string Text(decimal seconds) => seconds.ToString("0.000", CultureInfo.InvariantCulture);

    private void WriteLines(IEnumerable<string> lines)
    {
        foreach (var line in lines) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
    }
}
