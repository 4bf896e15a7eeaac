namespace Massif.Architecture.Tests;

/// <summary>The table of projects in docs/internals/architecture.md.</summary>
internal static class ReferenceTable
{
    private const string Header = "| project | deterministic |";

    public static List<TableRow> Read()
    {
        var lines = File.ReadAllLines(Path.Combine(Repository.Root, "docs", "internals", "architecture.md"));
        var start = Array.FindIndex(lines, line => line.StartsWith(Header, StringComparison.Ordinal));
        Assert.True(start >= 0, $"docs/internals/architecture.md has no table that begins with {Header}");
        return lines.Skip(start + 2).TakeWhile(line => line.StartsWith('|')).Select(Row).ToList();
    }

    private static TableRow Row(string line)
    {
        var cells = line.Trim('|').Split('|', StringSplitOptions.TrimEntries);
        return new(cells[0], cells[1] == "yes");
    }
}

internal sealed record TableRow(string Project, bool IsDeterministic);
