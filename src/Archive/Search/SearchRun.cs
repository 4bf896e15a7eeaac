using System.Buffers;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive.Search;

/// <summary>Answers a question that is not in SQL.</summary>
/// <param name="blocks">The blocks of the archive.</param>
/// <param name="question">The question.</param>
internal sealed class SearchRun(IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question)
{
    /// <summary>Most different values, or parts of the time, that a search counts.</summary>
    public const int ValuesMax = 1_000_000;

    /// <summary>Most bytes that are found in a block: more than an answer may have, so the next page begins in between.</summary>
    public const long BytesPerBlockMax = 16 * 1024 * 1024;

    private const int ValueCharactersMax = 1_024; // Longer ones are cut.
    private const int CharactersMax = 16 * 1024 * 1024; // Of all values together.

    private static readonly JsonWriterOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly BlockScan _scan = new(blocks, question);

    /// <summary>Writes the answer as an object.</summary>
    public void Write(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel)
    {
        json.WriteStartObject();
        switch (question.Result)
        {
            case SearchResult.Events: WriteEvents(json, isFull, cancel); break;
            case SearchResult.Count: json.WriteNumber("count", Each(Count, reader => reader.ReadInt64(), cancel).Sum()); break;
            case SearchResult.Values: WriteValues(json, cancel); break;
            default: WriteTimes(json, cancel); break;
        }

        json.WriteEndObject();
    }

    /// <summary>Writes the JSON of every matching event. The limits of a response do not apply.</summary>
    public void Export(Action<byte[]> write, CancellationToken cancel)
    {
        foreach (var (_, json) in InOrder(_scan.Blocks.Select(block => Events(block, int.MaxValue, long.MaxValue, cancel)))) write(json);
    }

    /// <summary>Searches one block on behalf of a core, which merges the result exactly as if it had read the block itself.</summary>
    /// <returns>The number of events that the result lists.</returns>
    public int WriteResult(BinaryWriter writer, ArchiveBlock block, CancellationToken cancel)
    {
        var events = question.Result == SearchResult.Events ? Events(block, cancel) : [];
        switch (question.Result)
        {
            case SearchResult.Events: BlockResults.WriteEvents(writer, events); break;
            case SearchResult.Count: writer.Write(Count(block, cancel)); break;
            case SearchResult.Values: BlockResults.WriteCounts(writer, Values(block, cancel), writer.Write); break;
            default: BlockResults.WriteCounts(writer, Times(block, cancel), writer.Write); break;
        }

        return events.Count;
    }

    private IEnumerable<T> Each<T>(Func<ArchiveBlock, CancellationToken, T> read, Func<BinaryReader, T> decode, CancellationToken cancel) =>
        RemoteScan.Each(_scan.Blocks, question, read, decode, cancel);

    private void WriteEvents(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel)
    {
        var (written, next) = (0, default(FeedPlace?));
        json.WriteStartArray("events");
        foreach (var (place, text) in InOrder(Each(Events, BlockResults.ReadEvents, cancel)))
        {
            if (written == question.Limit || isFull())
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

    /// <summary>Returns the events of blocks in the order that is asked for. Blocks with different channels overlap.</summary>
    private IEnumerable<(FeedPlace Place, byte[] Json)> InOrder(IEnumerable<List<(FeedPlace Place, byte[] Json)>> blocks)
    {
        var waiting = new PriorityQueue<byte[], FeedPlace>(
            question.NewestFirst ? Comparer<FeedPlace>.Create((one, other) => other.CompareTo(one)) : null);
        var read = 0;
        foreach (var found in blocks)
        {
            waiting.EnqueueRange(found.Select(one => (one.Json, one.Place)));
            var next = ++read < _scan.Blocks.Count ? _scan.Blocks[read].Head : null;
            while (waiting.TryPeek(out var json, out var place))
            {
                if (next is not null && (question.NewestFirst ? place.Position <= next.Last : place.Position >= next.First)) break;
                waiting.Dequeue();
                yield return (place, json);
            }
        }
    }

    private List<(FeedPlace Place, byte[] Json)> Events(ArchiveBlock block, CancellationToken cancel) =>
        Events(block, question.Limit, BytesPerBlockMax, cancel);

    private List<(FeedPlace Place, byte[] Json)> Events(ArchiveBlock block, int limit, long bytesMax, CancellationToken cancel)
    {
        var (found, buffer, bytes) = (new List<(FeedPlace, byte[])>(), new ArrayBufferWriter<byte>(), 0L);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var place = new FeedPlace(batch.Position, index);
            if (question.From is { } from && (question.NewestFirst ? place > from : place < from)) return true;
            buffer.ResetWrittenCount();
            using (var json = new Utf8JsonWriter(buffer, Readable))
                EventJson.Write(json, view, new(batch.Edge, batch.Incarnation, batch.Seq, index));
            found.Add((place, buffer.WrittenSpan.ToArray()));
            bytes += buffer.WrittenCount;
            return found.Count <= limit && bytes <= bytesMax; // One more, to know where the next page begins.
        }

        _scan.Read(block, Take, cancel);
        return found;
    }

    private long Count(ArchiveBlock block, CancellationToken cancel)
    {
        if (_scan.Count(block) is { } known) return known;
        var count = 0L;
        bool Take(in EventView view, in PlacedBatch batch, int index) => ++count > 0;
        _scan.Read(block, Take, cancel, (in kind) => (count += kind.Events) > 0);
        return count;
    }

    private void WriteValues(Utf8JsonWriter json, CancellationToken cancel)
    {
        var values = Sum(Each(Values, reader => BlockResults.ReadCounts(reader, reader.ReadString), cancel), StringComparer.Ordinal);
        json.WriteStartArray("values");
        foreach (var (value, count) in values
            .OrderByDescending(one => one.Value).ThenBy(one => one.Key, StringComparer.Ordinal).Take(question.Limit))
        {
            json.WriteStartObject();
            json.WriteString("value", value);
            json.WriteNumber("count", count);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteNumber("different", values.Count);
    }

    private Dictionary<string, long> Values(ArchiveBlock block, CancellationToken cancel)
    {
        var values = new Dictionary<string, long>(StringComparer.Ordinal);
        var known = values.GetAlternateLookup<ReadOnlySpan<char>>();
        var (bytes, text, characters) = (new byte[ValueCharactersMax], new char[ValueCharactersMax], 0L);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            if (!view.Has(question.Field)) return true;
            if (!view.TryFormat(question.Field, bytes, out var length)) view.Text(question.Field)[..(length = bytes.Length)].CopyTo(bytes);
            Add(bytes.AsSpan(0, length), 1);
            return values.Count <= ValuesMax && characters <= CharactersMax; // Above that, the sum is an error.
        }

        bool TakeKind(in EventKind kind)
        {
            var value = kind.Text(question.Field);
            if (value.Contains(EventKinds.Variable) || value.Length > ValueCharactersMax) return false;
            if (!value.IsEmpty) Add(value, kind.Events);
            return true;
        }

        void Add(ReadOnlySpan<byte> bytes, int events)
        {
            var value = text.AsSpan(0, System.Text.Encoding.UTF8.GetChars(bytes, text));
            if (!known.TryGetValue(value, out var count)) characters += value.Length;
            known[value] = count + events;
        }

        var hasKinds = EventKind.Has(question.Field) && question.Field != EventField.Message;
        if (hasKinds && _scan.TakeKinds(block, TakeKind)) return values;
        values.Clear();
        characters = 0;
        _scan.Read(block, Take, cancel, hasKinds ? TakeKind : null);
        return values;
    }

    private void WriteTimes(Utf8JsonWriter json, CancellationToken cancel)
    {
        var blocks = Each(Times, reader => BlockResults.ReadCounts(reader, reader.ReadInt64), cancel);
        json.WriteStartArray("times");
        foreach (var (time, count) in Sum(blocks, EqualityComparer<long>.Default).OrderBy(one => one.Key))
        {
            json.WriteStartObject();
            json.WriteString("time", Rfc3339.ToString(time));
            json.WriteNumber("count", count);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private Dictionary<long, long> Times(ArchiveBlock block, CancellationToken cancel)
    {
        var times = new Dictionary<long, long>();
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var time = StartOf(view.EventTime);
            times[time] = times.GetValueOrDefault(time) + 1;
            return times.Count <= ValuesMax;
        }

        var start = StartOf(block.Head.FirstTime);
        var isOnePart = block.Head.IndexLength > 0 && start == StartOf(block.Head.LastTime);
        if (!isOnePart) _scan.Read(block, Take, cancel);
        else if (Count(block, cancel) is > 0 and var count) times.Add(start, count);
        return times;
    }

    /// <summary>Returns where the part of the time begins that has this time.</summary>
    private long StartOf(long time) => time - (((time % question.Step) + question.Step) % question.Step);

    private static Dictionary<T, long> Sum<T>(IEnumerable<Dictionary<T, long>> parts, IEqualityComparer<T> comparer)
        where T : notnull
    {
        var (sum, characters) = (new Dictionary<T, long>(comparer), 0L);
        foreach (var (key, count) in parts.SelectMany(part => part))
        {
            if (!sum.TryGetValue(key, out var before) && key is string text) characters += text.Length;
            sum[key] = before + count;
            if (characters > CharactersMax)
                throw new SearchException("the distinct values are too long to count; narrow the query or the time range");
            if (sum.Count > ValuesMax)
                throw new SearchException(string.Create(CultureInfo.InvariantCulture, $"there are more than {ValuesMax} distinct values"));
        }

        return sum;
    }
}
