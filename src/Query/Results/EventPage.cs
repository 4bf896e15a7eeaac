using System.Buffers;
using System.Text.Json;
using Massif.Events;

namespace Massif.Query.Results;

/// <summary>A matching event. Its sort key is empty unless the search sorts by time, or by a field that it has.</summary>
public sealed record FoundEvent(FeedPlace Place, byte[] Json, byte[] SortKey)
{
    /// <summary>Encodes events as the part of a slice.</summary>
    public static byte[] ToPart(IReadOnlyCollection<FoundEvent> events)
    {
        var part = new ArrayBufferWriter<byte>();
        part.WriteInt32(events.Count);
        foreach (var (place, json, key) in events)
        {
            part.WriteUInt64(place.Position);
            part.WriteInt32(place.Index);
            part.WriteBytes(json);
            part.WriteBytes(key);
        }

        return part.WrittenSpan.ToArray();
    }

    internal static void Read(ReadOnlySpan<byte> part, Action<FoundEvent> add)
    {
        var reader = new BinaryFormReader(part);
        for (var left = reader.ReadInt32(); left > 0; left--)
            add(new(new(reader.ReadUInt64(), reader.ReadInt32()), reader.ReadBytes().ToArray(), reader.ReadBytes().ToArray()));
    }
}

/// <summary>Keeps the events of a page, which arrive in its order, and the first one of the next page.</summary>
/// <remarks>Parts in the order of time have sort keys, and any of them may have the first event.</remarks>
public sealed class EventPage(int limit, Action? reserveMemory = null) : PartialResult
{
    private readonly List<FoundEvent> _events = [];
    private SortedEvents? _byTime;
    private long _bytes;

    /// <summary>Gets whether the newest events come first.</summary>
    public bool IsNewestFirst { get; init; }

    /// <inheritdoc />
    public override TimeBounds WantedTimes => _byTime?.WantedTimes ?? TimeBounds.All;

    /// <inheritdoc />
    public override long? PreviewSince => _byTime?.PreviewSince;

    /// <inheritdoc />
    public override bool MayEndEarly => true;

    /// <inheritdoc />
    public override bool IsComplete => _events.Count > limit || (_events is [.., var last] && _bytes - last.Json.Length >= MaxPageBytes);

    /// <summary>Writes a page, and reads no more events than that needs.</summary>
    public static void Write(Utf8JsonWriter json, IEnumerable<(FeedPlace Place, byte[] Json)> events, int limit, Func<bool> isFull)
    {
        var (written, next) = (0, default(FeedPlace?));
        json.WriteStartArray("events");
        foreach (var (place, text) in events)
        {
            if (written == limit || isFull())
            {
                next = place;
                break;
            }

            json.WriteRawValue(text, skipInputValidation: true);
            written++;
        }

        json.WriteEndArray();
        if (next is { } behind) json.WriteString("next", behind.ToString());
    }

    /// <summary>Adds the next event, unless the page is complete.</summary>
    public void Add(FoundEvent found)
    {
        if (IsComplete) return;
        _events.Add(found);
        _bytes += found.Json.Length;
        if (_bytes > SmallBytes) reserveMemory?.Invoke();
    }

    /// <summary>Returns the part for <see cref="Merge"/>.</summary>
    public byte[] ToPart() => FoundEvent.ToPart(_events);

    /// <inheritdoc />
    public override void Merge(ReadOnlySpan<byte> part) => FoundEvent.Read(part, found =>
    {
        if (found.SortKey is []) Add(found);
        else (_byTime ??= new(limit, IsNewestFirst, reserveMemory) { IsByTime = true }).Add(found);
        if (_byTime is not null && _events is not []) throw new SearchException("the feature level has changed; search again");
    });

    /// <inheritdoc />
    public override PartialResult? Preview() => _byTime is null || IsNewestFirst ? this : null;

    /// <inheritdoc />
    public override void Write(Utf8JsonWriter json, Func<bool> isFull)
    {
        if (_byTime is not null) _byTime.Write(json, isFull);
        else Write(json, _events.Select(one => (one.Place, one.Json)), limit, isFull);
    }
}
