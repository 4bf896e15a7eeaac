using System.Globalization;
using Massif.Benchmarks;

namespace Massif.Cli.Bench;

/// <summary>Writes measured rows as one Markdown table, in the form of docs/reference/performance.md.</summary>
internal sealed class MarkdownTable(TextWriter output)
{
    private bool _hasHeader;

    /// <summary>Appends rows to the table.</summary>
    public void Write(IReadOnlyList<BenchRow> rows)
    {
        if (!_hasHeader)
        {
            output.WriteLine("| Row | Result | CPU µs per event |");
            output.WriteLine("|---|--:|--:|");
            _hasHeader = true;
        }

        foreach (var row in rows)
        {
            var name = row.Name.Replace("|", "\\|", StringComparison.Ordinal);
            var cpu = row.CpuMicrosecondsPerEvent is { } microseconds ? Format(microseconds) : "";
            output.WriteLine($"| {name} | {Format(row.Value)} {row.Unit}{DescribeRatio(row)} | {cpu} |");
        }
    }

    // The ratio to a limit of the machine, such as loopback TCP, is left to the other formats: a reader compares with peers.
    private static string DescribeRatio(BenchRow row) =>
        row is { Ratio: { } ratio, CpuMicrosecondsPerEvent: null } ? $" ({Format(ratio)} of {row.LimitedBy})" : "";

    private static string Format(double value) =>
        value.ToString(value >= 100 ? "N0" : value >= 10 ? "0.#" : "0.##", CultureInfo.InvariantCulture);
}
