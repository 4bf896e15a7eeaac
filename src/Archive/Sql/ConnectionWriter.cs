using System.Runtime.InteropServices;
using System.Text;
using Massif.Events;

namespace Massif.Archive.Sql;

/// <summary>Fills the table of connections. It merges equal rows while it reads, so a repeated connection needs no memory.</summary>
/// <param name="rows">The table.</param>
/// <param name="hasTime">Whether the statement uses the time, so that only rows of the same minute can be merged.</param>
internal sealed class ConnectionWriter(RowSender rows, bool hasTime)
{
    public const string Table = "massif_connections";

    private const int MaxPending = 250_000;
    private const long Minute = 60_000_000_000;
    private readonly Dictionary<(long Time, IpAddress Source, IpAddress Destination, long Port, string Transport), long> _pending = [];

    public static List<EventColumn> Columns =>
    [
        new(EventColumn.Time, ColumnType.Time), new("source_ip", ColumnType.Text), new("destination_ip", ColumnType.Text),
        new("destination_port", ColumnType.Number), new("transport", ColumnType.Text), new("massif_count", ColumnType.Number),
    ];

    public void Write(in EventView view)
    {
        if (!view.TryGetAddress(EventField.SourceAddress, out var source)
            || !view.TryGetAddress(EventField.DestinationAddress, out var destination)
            || !view.TryGetNumber(EventField.DestinationPort, out var port)) return;
        var key = (hasTime ? view.EventTime / Minute * Minute : 0, source, destination, port, TransportOf(view.Attributes));
        CollectionsMarshal.GetValueRefOrAddDefault(_pending, key, out _) += view.TryGetNumber(EventField.Count, out var count) ? count : 1;
        if (_pending.Count == MaxPending) Flush();
    }

    public void Flush()
    {
        foreach (var ((time, source, destination, port, transport), count) in _pending)
        {
            rows.Set(0, time);
            rows.Set(1, Encoding.UTF8.GetBytes(source.ToString()));
            rows.Set(2, Encoding.UTF8.GetBytes(destination.ToString()));
            rows.Set(3, port);
            rows.Set(4, Encoding.UTF8.GetBytes(transport));
            rows.Set(5, count);
            rows.EndRow();
        }

        _pending.Clear();
    }

    private static string TransportOf(AttributeReader labels)
    {
        while (labels.MoveNext())
        {
            if (labels.IsNumber || !labels.Name.SequenceEqual("transport"u8)) continue;
            return Ascii.EqualsIgnoreCase(labels.Value, "tcp"u8) ? "tcp" : Ascii.EqualsIgnoreCase(labels.Value, "udp"u8) ? "udp" : "other";
        }

        return "";
    }
}
