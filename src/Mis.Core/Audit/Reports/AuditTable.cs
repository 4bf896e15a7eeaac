using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Events;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>A table of the report. Its size is bounded, so that all tables fit into one response.</summary>
/// <param name="id">Its name in the JSON.</param>
/// <param name="title">Its heading.</param>
/// <param name="columns">The names of its columns, separated by spaces.</param>
/// <param name="maxBytes">The most bytes of its rows as JSON.</param>
internal sealed class AuditTable(string id, string title, string columns, int maxBytes = 300_000)
{
    private const int MaxTextLength = 240;

    private long _bytes;

    public string Id => id;

    public string Title => title;

    public string[] Columns { get; } = columns.Split(' ');

    public List<OrderedDictionary<string, object?>> Rows { get; } = [];

    /// <summary>Gets or sets whether rows are left out.</summary>
    public bool IsCut { get; set; }

    /// <summary>Gets whether it only adds details, so that the report is complete even if it is cut.</summary>
    [JsonIgnore]
    public bool IsExcerpt { get; init; }

    public static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    public static string TextOf(DateTimeOffset time) => FormattableString.Invariant($"{time.UtcDateTime:s}Z");

    public static string Shorten(string text) => text.Length <= MaxTextLength
        ? text
        : text[..(char.IsHighSurrogate(text[MaxTextLength - 1]) ? MaxTextLength - 1 : MaxTextLength)] + "…";

    public void Add(params object?[] cells)
    {
        if (_bytes > maxBytes) return;
        var row = new OrderedDictionary<string, object?>(Columns.Zip(cells, (name, cell) => KeyValuePair.Create(name, cell switch
        {
            string text => Shorten(EventText.Printable(text)),
            DateTimeOffset time => TextOf(time),
            TimeSpan span => (long)span.TotalSeconds,
            _ => cell,
        })));
        _bytes += JsonSerializer.SerializeToUtf8Bytes(row).Length;
        if (_bytes > maxBytes) IsCut = true;
        else Rows.Add(row);
    }

    /// <summary>Sorts the rows by two columns of texts or times.</summary>
    public void SortBy(string column, string next)
    {
        var sorted = Rows.OrderBy(row => $"{row[column]}", StringComparer.Ordinal).ThenBy(row => $"{row[next]}", StringComparer.Ordinal)
            .ToList();
        Rows.Clear();
        Rows.AddRange(sorted);
    }
}
