using System.Text.Json;
using DuckDB.NET.Data;
using Massif.Events;
using Massif.Query;

namespace Massif.Archive.Sql;

/// <summary>
/// Collects rows as JSON, and writes them as a table: Parquet or comma-separated values. Fields that no event has are left out.
/// </summary>
public sealed class TableFile : IDisposable
{
    private const string Labels = "labels";

    private static readonly EventColumn DomainColumn = new("massif_domain", ColumnType.Text);

    private static readonly Dictionary<string, EventColumn> ByField = EventColumn.All
        .Where(column => column.Field is not null)
        .ToDictionary(column => FieldNames.NameOf(column.Field!.Value), StringComparer.Ordinal);

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-table-").FullName; // Only its owner can read it.
    private readonly string _path;
    private readonly StreamWriter _rows;
    private readonly HashSet<string> _columns = new(StringComparer.Ordinal) { EventColumn.Id };
    private readonly ResultRows _results = new();
    private bool _hasEvents;

    /// <summary>Creates an empty table.</summary>
    /// <exception cref="IOException">The temporary file cannot be created.</exception>
    public TableFile() => _rows = new(_path = Path.Combine(_directory, "rows"));

    /// <summary>Adds a row.</summary>
    /// <param name="json">An object with its columns.</param>
    /// <exception cref="IOException">There are too many columns.</exception>
    public void Add(string json) => _results.Add(json);

    /// <summary>Adds a column that rows may lack, after those so far.</summary>
    public void Declare(string column) => _results.Declare(column);

    /// <summary>Adds an event. Its fields become columns with the names that SQL has for them; all labels are in one column.</summary>
    /// <param name="json">The event as <see cref="EventJson"/> writes it.</param>
    public void AddEvent(string json)
    {
        _hasEvents = true;
        using var document = JsonDocument.Parse(json);
        var (row, labels) = (new Dictionary<string, object?>(), new Dictionary<string, JsonElement>());
        foreach (var field in document.RootElement.EnumerateObject())
        {
            var isText = field.Value.ValueKind is not (JsonValueKind.Array or JsonValueKind.Object);
            if (field.Name == "event.id") row[EventColumn.Id] = field.Value;
            else if (field.Name == DomainMark.Field) row[DomainColumn.Name] = field.Value;
            else if (!ByField.TryGetValue(field.Name, out var column)) labels[field.Name] = field.Value;
            else row[column.Name] = isText ? field.Value : field.Value.GetRawText();
        }

        if (labels.Count > 0) row[Labels] = JsonSerializer.Serialize(labels);
        _columns.UnionWith(row.Keys);
        _rows.WriteLine(JsonSerializer.Serialize(row));
    }

    /// <summary>Writes a Parquet file, packed with zstd.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void WriteParquet(string path)
    {
        foreach (var line in _results.JsonLines()) _rows.WriteLine(line);
        Copy(_hasEvents ? EventQuery(column => column.Name) : _results.Query(Quote(_path)), path, "FORMAT parquet, COMPRESSION zstd");
    }

    /// <summary>
    /// Writes comma-separated values with a line of titles (RFC 4180). Control characters are escaped as <c>\u001b</c>: a terminal that
    /// shows the file must not do what the sender of a log line wants. For the same reason a text that a spreadsheet would calculate gets
    /// an apostrophe; see <see cref="CsvText"/>.
    /// </summary>
    /// <exception cref="IOException">The temporary file cannot be written.</exception>
    /// <param name="write">Takes each line.</param>
    public async Task WriteCsvAsync(Func<string, Task> write)
    {
        var path = _path + ".csv";
        try
        {
            if (_hasEvents) Copy(EventQuery(WithoutFormula), path, "FORMAT csv, HEADER true");
            else await File.WriteAllLinesAsync(path, _results.CsvRecords());
            using var lines = new StreamReader(path);
            var isInCell = false; // The previous line ended inside quotes. With another separator, the next one starts a row.
            while (await lines.ReadLineAsync() is { } line)
            {
                await write(CsvText.Guard(line, guardStart: isInCell));
                isInCell ^= line.AsSpan().Count('"') % 2 == 1;
            }
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _rows.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private void Copy(string rows, string path, string options)
    {
        _rows.Flush();
        try
        {
            using var database = new DuckDBConnection("DataSource=:memory:");
            database.Open();
            using var command = database.CreateCommand();
            command.CommandText = $"COPY ({rows}) TO {Quote(Path.GetFullPath(path))} ({options})";
            command.ExecuteNonQuery();
        }
        catch (DuckDBException wrong)
        {
            throw new IOException($"{path} cannot be written: {wrong.Message.ReplaceLineEndings(" ")}", wrong);
        }
    }

    /// <summary>Returns a column for SELECT, with an apostrophe before texts that begin like a formula. Numbers may begin so.</summary>
    private static string WithoutFormula(EventColumn column) => column is { Type: ColumnType.Text, Name: var name }
        ? $"CASE WHEN regexp_matches({name}, '^([\\t\\r]|[ \"]*[-=+@])') THEN '''' || {name} ELSE {name} END AS {name}"
        : column.Name;

    // Types of events are known. Guessed ones would differ from one search to the next.
    private string EventQuery(Func<EventColumn, string> select)
    {
        var columns = EventColumn.All.Prepend(DomainColumn).Where(column => _columns.Contains(column.Name)).ToList();
        var types = string.Join(", ", columns.Select(column => $"{column.Name}: '{column.SqlType}'"));
        return $"SELECT {string.Join(", ", columns.Select(select))} "
            + $"FROM read_json({Quote(_path)}, format = 'newline_delimited', columns = {{{types}}})";
    }

    private static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
