using System.CommandLine;
using System.Text.Json.Nodes;
using Massif.Client;

namespace Massif.Cli;

/// <summary>Prints the list of <c>massif sources</c>.</summary>
internal static class SourcePrinter
{
    // Scripts may count columns, so later ones are added at the end.
    private static readonly string[] Columns =
        ["host", "application", "address", "edge", "datasets", "events", "generic_events", "last_seen", "unparsed", "bytes"];

    public static void PrintJson(ParseResult parse, IEnumerable<ListedSource> sources, AuditGaps gaps)
    {
        var output = PipeOutput.Of(parse);
        foreach (var source in sources)
        {
            var row = JsonObject.Create(source.Totals.Row)!;
            row["quiet_s"] = (long)source.Quiet.TotalSeconds;
            row["state"] = source.State is { } state ? SourceNotices.NameOf(state).Replace(' ', '_') : null;
            if (gaps.Of(source.Totals["host"]) is { } missing) row["missing_audit_rules"] = missing;
            output.WriteLine(Output.Json(parse, row.ToJsonString(Output.Relaxed)));
        }
    }

    public static void PrintTable(ParseResult parse, IEnumerable<ListedSource> sources)
    {
        var table = new TextTable([.. Columns, "quiet", "state", SourceTotals.File, "clock"]);
        foreach (var (totals, quiet, state) in sources)
        {
            var word = state is { } known ? SourceNotices.NameOf(known) : "-";
            table.Row(
            [
                .. Columns.Select(column => new Cell(totals[column] ?? "-")),
                SourceNotices.QuietFor(quiet),
                new(word, Output.ColourOf(word)),
                totals[SourceTotals.File] ?? "-",
                totals.Clock ?? "-",
            ]);
        }

        table.Print(parse);
    }
}
