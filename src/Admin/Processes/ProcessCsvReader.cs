using CsvHelper;

namespace Massif.Admin;

/// <summary>Reads an event log with one row per event. It detects the delimiter, the header row and the order of day and month.</summary>
internal sealed class ProcessCsvReader(ProcessLog log, ProcessLogOptions options)
{
    private const int TitleLinesMax = 20, LengthMax = 1 << 20;
    private readonly ProcessLogTime _times = new(options.Zone, options.TimeFormat);
    private readonly List<(string Instance, ProcessStep Step, long MonthFirst)> _rows = [];
    private bool _canBeDayFirst = true, _canBeMonthFirst = true;
    private string? _ambiguous;

    /// <summary>Returns whether a text has columns with the usual names.</summary>
    public static bool HasHeader(TextReader text) => FindHeader(text, new()).Columns is { Error: null };

    /// <summary>Adds the rows of one file to the log, and returns the log.</summary>
    public ProcessLog Read(TextReader text, CancellationToken cancel)
    {
        var (columns, delimiter, headerLine) = FindHeader(text, options);
        if (columns is not { Error: null }) throw new FormatException(columns?.Error ?? "is empty");
        log.Choices.AddRange(columns.Choices);
        var width = columns.Found.Where(column => column != columns.Person).Max() + 1;
        try
        {
            foreach (var row in Csv.Read(text, delimiter, LengthMax))
            {
                cancel.ThrowIfCancellationRequested();
                var (line, cells) = (headerLine + row.Line, row.Cells);
                if (cells.All(string.IsNullOrWhiteSpace) || cells.SequenceEqual(columns.Header)) continue;
                if (row.Raw.AsSpan().Trim() is var raw && raw.Count('"') % 2 == 1 && raw.ContainsAny('\n', '\r'))
                    throw new FormatException($"line {line}: a quote is not closed");
                if (cells.Length < width || !cells.Skip(columns.Header.Length).All(string.IsNullOrWhiteSpace))
                    throw new FormatException($"line {line}: expected {columns.Header.Length} columns, but found {cells.Length}");
                AddRow(cells, columns, line);
            }
        }
        catch (CsvFormatException tooLong)
        {
            throw new FormatException($"line {headerLine + tooLong.LineNumber}: a value exceeds 1 MiB, or a quote is not closed");
        }

        if (_ambiguous is not null && _canBeDayFirst && _canBeMonthFirst)
            throw new FormatException($"{_ambiguous} can have the day or the month first; specify --time-format, such as 'd/M/yyyy H:mm'");
        var rows = _rows.Select(row => (row.Instance, Step: _canBeDayFirst ? row.Step : row.Step with { Time = row.MonthFirst })).ToList();
        // In a file that lists the newest event first, events with equal times are reversed too.
        var isDescending = rows.Zip(rows.Skip(1)).All(pair => pair.First.Step.Time >= pair.Second.Step.Time);
        if (isDescending && rows.GroupBy(row => row.Instance).Any(one => one.First().Step.Time > one.Last().Step.Time)) rows.Reverse();
        foreach (var (name, step) in rows) log.Add(name, step);
        return log;
    }

    /// <summary>Reads up to the header. If there is none, returns the most similar line, for the error message.</summary>
    private static (ProcessLogColumns? Columns, string Delimiter, int Line) FindHeader(TextReader text, ProcessLogOptions options)
    {
        var candidates = new List<ProcessLogColumns>();
        foreach (var row in Csv.FirstRowsOf(text).Take(TitleLinesMax))
        {
            candidates.Add(new(row.Cells, options));
            if (candidates[^1].Error is null) return (candidates[^1], row.Delimiter, row.LastLine);
        }

        return (candidates.MaxBy(one => (one.Found.Count(), one.Header.Length)), "", 0);
    }

    private void AddRow(string[] cells, ProcessLogColumns columns, int line)
    {
        if (!log.Admit(Cell(columns.Lifecycle))) return;
        var (name, activity) = (log.Intern(Required(columns.Case), line), log.Intern(Required(columns.Activity), line));
        var (dayFirst, monthFirst) = columns.Time < 0 ? (0, 0) : TimeOf($"{Required(columns.Time)} {Cell(columns.Clock)}".Trim(), line);
        var person = Cell(columns.Person) is "NULL" or "null" or "N/A" or "n/a" or "#N/A" or "-" ? "" : Cell(columns.Person);
        _rows.Add((name, new(activity, log.Intern(person, line), dayFirst), monthFirst));

        string Cell(int column) => cells.ElementAtOrDefault(column)?.Trim() ?? "";

        string Required(int column) => Cell(column) is { Length: > 0 } value
            ? value
            : throw new FormatException($"line {line}: the column '{columns.Header[column]}' is empty");
    }

    private (long DayFirst, long MonthFirst) TimeOf(string text, int line)
    {
        var (dayFirst, monthFirst) = _times.Parse(text);
        if (dayFirst != monthFirst) _ambiguous ??= $"line {line}: '{text}'";
        _canBeDayFirst &= dayFirst > 0;
        _canBeMonthFirst &= monthFirst > 0;
        if (_canBeDayFirst || _canBeMonthFirst) return (dayFirst, monthFirst);
        var cause = dayFirst != monthFirst ? "has day and month in a different order than earlier rows"
            : options.TimeFormat is { } format ? $"does not match the format '{format}'"
            : "is not a known form of timestamp between 1970 and 2099; specify --time-format";
        throw new FormatException($"line {line}: '{text[..Math.Min(text.Length, 60)]}' {cause}");
    }
}
