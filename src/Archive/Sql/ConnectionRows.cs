using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Archive.Search;
using Massif.Events;

namespace Massif.Archive.Sql;

/// <summary>The table of connections. Equal rows are merged, so a repeated connection is not sent again.</summary>
internal static class ConnectionRows
{
    public const string Table = "massif_connections";

    private const int MaxPending = 250_000;
    private const long Minute = 60_000_000_000;

    private static readonly byte[][] Transports = [[], [.. "tcp"u8], [.. "udp"u8], [.. "other"u8]];

    public static List<EventColumn> Columns =>
    [
        new(EventColumn.Time, ColumnType.Time), new("source_ip", ColumnType.Text), new("destination_ip", ColumnType.Text),
        new("destination_port", ColumnType.Number), new("transport", ColumnType.Text), new("massif_count", ColumnType.Number),
    ];

    /// <summary>Returns the rows. Each is valid until the next one is read.</summary>
    /// <param name="events">The events.</param>
    /// <param name="columns">The indexes of the wanted columns.</param>
    /// <param name="hasTime">Whether the statement uses the time, so that only rows of the same minute can be merged.</param>
    /// <param name="clock">The clock of that time.</param>
    public static IEnumerable<ReadOnlyMemory<byte>> Read(OrderedRows events, byte[] columns, bool hasTime, EventClock clock)
    {
        var (pending, row) = (new Dictionary<Connection, long>(), new ArrayBufferWriter<byte>());
        var fields =
            FieldSet.Of(EventField.SourceAddress, EventField.DestinationAddress, EventField.DestinationPort, EventField.Attributes);
        using var found = events.Read((rows, in view, in _, _) => Encode(rows, view, clock), FieldSet.Union(fields, Needs.Times))
            .GetEnumerator();
        do
        {
            pending.Clear();
            while (pending.Count < MaxPending && found.MoveNext())
            {
                var (key, count) = MemoryMarshal.Read<(Connection, long)>(found.Current.Span);
                CollectionsMarshal.GetValueRefOrAddDefault(pending, hasTime ? key : key with { Time = 0 }, out _) += count;
            }

            foreach (var (key, count) in pending) yield return Write(row, columns, key, count);
        }
        while (pending.Count == MaxPending);
    }

    private static void Encode(ArrayBufferWriter<byte> rows, in EventView view, EventClock clock)
    {
        if (!view.TryGetAddress(EventField.SourceAddress, out var source)
            || !view.TryGetAddress(EventField.DestinationAddress, out var destination)
            || !view.TryGetNumber(EventField.DestinationPort, out var port)) return;
        var key = new Connection(source, destination, view.TimeOn(clock) / Minute * Minute, port, TransportOf(view.Attributes));
        rows.Write(MemoryMarshal.AsBytes<(Connection, long)>([(key, view.TryGetNumber(EventField.Count, out var count) ? count : 1)]));
    }

    private static ReadOnlyMemory<byte> Write(ArrayBufferWriter<byte> row, byte[] columns, Connection key, long count)
    {
        row.ResetWrittenCount();
        for (var i = 0; i < columns.Length; i++)
        {
            switch (columns[i])
            {
                case 0: row.Set(i, key.Time); break;
                case 1: row.Set(i, Encoding.UTF8.GetBytes(key.Source.ToString())); break;
                case 2: row.Set(i, Encoding.UTF8.GetBytes(key.Destination.ToString())); break;
                case 3: row.Set(i, key.Port); break;
                case 4: row.Set(i, Transports[key.Transport]); break;
                default: row.Set(i, count); break;
            }
        }

        row.EndRow();
        return row.WrittenMemory;
    }

    private static int TransportOf(AttributeReader labels)
    {
        while (labels.MoveNext())
        {
            if (labels.IsNumber || !labels.Name.SequenceEqual("transport"u8)) continue;
            return Ascii.EqualsIgnoreCase(labels.Value, "tcp"u8) ? 1 : Ascii.EqualsIgnoreCase(labels.Value, "udp"u8) ? 2 : 3;
        }

        return 0;
    }

    private readonly record struct Connection(IpAddress Source, IpAddress Destination, long Time, long Port, int Transport);
}
