using System.CommandLine;
using Massif.Events;
using Spectre.Console;

namespace Massif.Cli;

/// <summary>The text of one cell of a table, and its colour on a terminal.</summary>
/// <param name="Text">The text, not escaped yet.</param>
/// <param name="Colour">The colour; null for the default colour of the terminal.</param>
internal readonly record struct Cell(string Text, Color? Colour = null)
{
    /// <summary>A cell in the default colour of the terminal.</summary>
    public static implicit operator Cell(string text) => new(text);
}

/// <summary>
/// A table without a frame, easy to read and to cut into columns. Columns that are empty in every row are left out. If the terminal
/// is narrower than a row, the row continues on an indented line. Cells are never broken, so that an id can be copied.
/// </summary>
internal sealed class TextTable(params string[] titles)
{
    private const int Gap = 2;
    private const int Indent = 4;

    // Wide enough that nothing is wrapped, neither for scripts nor within an id.
    private const int WidthOfConsole = 10_000;

    private readonly List<Cell[]> _rows = [];

    /// <summary>Adds a row of plain texts, one for each title.</summary>
    public void Row(params Cell[] cells) => _rows.Add([.. cells.Select(cell => cell with { Text = EventText.Printable(cell.Text) })]);

    /// <summary>Prints the table to the output of the command.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="columns">
    /// Longest line in characters; null for the width of the terminal, or no limit if the output is not a terminal.
    /// </param>
    public void Print(ParseResult parse, int? columns = null)
    {
        var writer = parse.InvocationConfiguration.Output;
        var isTerminal = ReferenceEquals(writer, Console.Out) && !Console.IsOutputRedirected;
        var output = new AnsiConsoleOutput(writer);
        var console = isTerminal
            ? AnsiConsole.Create(new() { Out = output })
            : AnsiConsole.Create(new() { Out = output, Ansi = AnsiSupport.No, ColorSystem = ColorSystemSupport.NoColors });
        if (isTerminal && Console.WindowWidth > 0) columns ??= Console.WindowWidth;
        console.Profile.Width = WidthOfConsole;

        var widths = titles
            .Select((title, column) => _rows.Select(row => row[column].Text.GetCellWidth()).Append(title.Length).Max())
            .ToArray();
        var used = Enumerable.Range(0, titles.Length).Where(column => _rows.Any(row => row[column].Text.Length > 0));
        var lines = Fold(used, widths, columns ?? WidthOfConsole);
        Row(console, lines, widths, column => new(titles[column], new Style(decoration: Decoration.Bold)));
        foreach (var row in _rows) Row(console, lines, widths, column => new(row[column].Text, new Style(row[column].Colour)));
    }

    /// <summary>Returns the columns of each line. There are several lines if the terminal is narrower than a row.</summary>
    private static List<List<int>> Fold(IEnumerable<int> columns, int[] widths, int most)
    {
        List<List<int>> lines = [[]];
        var end = 0;
        foreach (var column in columns)
        {
            if (lines[^1].Count > 0 && end + widths[column] > most)
            {
                lines.Add([]);
                end = Indent;
            }

            lines[^1].Add(column);
            end += widths[column] + Gap;
        }

        return lines;
    }

    private static void Row(IAnsiConsole console, List<List<int>> lines, int[] widths, Func<int, (string Text, Style Style)> cell)
    {
        for (var i = 0; i < lines.Count; i++)
        {
            var isEmpty = lines[i].All(column => cell(column).Text.Length == 0);
            if (i == 0 || !isEmpty) Line(console, lines[i], i == 0 ? 0 : Indent, widths, cell);
        }
    }

    private static void Line(IAnsiConsole console, List<int> columns, int indent, int[] widths, Func<int, (string Text, Style Style)> cell)
    {
        var line = new Paragraph();
        var blanks = indent; // Written only before the next cell, so no line ends with spaces.
        foreach (var column in columns)
        {
            var (text, style) = cell(column);
            if (text.Length > 0)
            {
                line.Append(new string(' ', blanks)).Append(text, style);
                blanks = 0;
            }

            blanks += widths[column] - text.GetCellWidth() + Gap;
        }

        console.Write(line);
        console.WriteLine();
    }
}
