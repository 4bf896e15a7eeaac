using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive.Search;

/// <summary>Answers a question that is not in SQL.</summary>
/// <param name="blocks">The blocks of the archive.</param>
/// <param name="question">The question.</param>
/// <param name="cache">The results of earlier searches; null for none.</param>
internal sealed class SearchRun(IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question, BlockCache? cache = null)
{
    /// <summary>Most bytes that are found in a block: more than an answer may have, so the next page begins in between.</summary>
    public const long BytesPerBlockMax = 16 * 1024 * 1024;

    private static readonly JsonWriterOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly BlockScan _scan = new(blocks, question);

    private BlockCounter Counter => LazyInitializer.EnsureInitialized(ref field, () => new(_scan, question, cache ?? new(0)));

    private StageSearch Stages => LazyInitializer.EnsureInitialized(ref field, () => new(blocks, question));

    /// <summary>Writes the answer as an object.</summary>
    public void Write(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel)
    {
        json.WriteStartObject();
        switch (question.Result)
        {
            case SearchResult.Events when question.SortBy is not null: WriteSorted(json, isFull, cancel); break;
            case SearchResult.Events: WriteEvents(json, isFull, cancel); break;
            case SearchResult.Count: json.WriteNumber("count", Tallies(cancel).Sum(EventsIn)); break;
            case SearchResult.Values: new TopValues(question, () => Tallies(cancel)).Write(json); break;
            case SearchResult.Table: Stages.Write(json, isFull, cancel); break;
            case SearchResult.Fields: FieldSearch.Write(json, blocks, question, cancel); break;
            default: WriteTimes(json, isFull, cancel); break;
        }

        json.WriteEndObject();
    }

    /// <summary>Writes the JSON of every matching event. The limits of a response do not apply.</summary>
    public void Export(Action<byte[]> write, CancellationToken cancel)
    {
        foreach (var (_, json) in InOrder(_scan.Blocks.Select(block => Events(block, int.MaxValue, long.MaxValue, cancel)))) write(json);
    }

    /// <summary>Searches one block on behalf of a core, which merges the result exactly as if it had read the block itself.</summary>
    /// <returns>The number of events that count toward the end of a page.</returns>
    public int WriteResult(BinaryWriter writer, ArchiveBlock block, CancellationToken cancel)
    {
        if (question.Result != SearchResult.Events)
        {
            BlockResults.WriteBytes(writer, question.Stages is null ? Counter.Count(block, cancel) : Stages.Reduce(block, cancel));
            return 0;
        }

        var events = Events(block, cancel);
        BlockResults.WriteEvents(writer, events);
        return question.SortBy is null ? events.Count : 0;
    }

    private static long EventsIn(byte[] bytes)
    {
        var events = 0L;
        for (var tally = new Tally(bytes); tally.MoveNext();) events += tally.Events;
        return events;
    }

    private static byte[] ToJson(in EventView view, in PlacedBatch batch, int index, ArrayBufferWriter<byte> buffer)
    {
        buffer.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(buffer, Readable))
            EventJson.Write(json, view, new(batch.Edge, batch.Incarnation, batch.Seq, index));
        return buffer.WrittenSpan.ToArray();
    }

    private IEnumerable<byte[]> Tallies(CancellationToken cancel) => Each(Counter.Count, BlockResults.ReadBytes, cancel);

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
    private IEnumerable<(FeedPlace Place, byte[] Json)> InOrder(IEnumerable<List<FoundEvent>> blocks)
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

    private List<FoundEvent> Events(ArchiveBlock block, CancellationToken cancel) =>
        question.SortBy is { } field ? Sort(block, field, cancel) : Events(block, question.Limit, BytesPerBlockMax, cancel);

    private List<FoundEvent> Events(ArchiveBlock block, int limit, long bytesMax, CancellationToken cancel)
    {
        var (found, buffer, bytes) = (new List<FoundEvent>(), new ArrayBufferWriter<byte>(), 0L);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var place = new FeedPlace(batch.Position, index);
            if (question.From is { } from && (question.NewestFirst ? place > from : place < from)) return true;
            found.Add(new(place, ToJson(view, batch, index, buffer), []));
            bytes += buffer.WrittenCount;
            if (bytes > ISearchTurn.SmallBytes) question.Turn?.ReserveMemory();
            return found.Count <= limit && bytes <= bytesMax; // One more, to know where the next page begins.
        }

        _scan.Read(block, Take, cancel);
        return found;
    }

    private List<FoundEvent> Sort(ArchiveBlock block, SearchField field, CancellationToken cancel)
    {
        var (sorted, buffer, keyBuffer) = (new SortedEvents(question), new ArrayBufferWriter<byte>(), new byte[SearchField.BufferBytes]);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var place = new FeedPlace(batch.Position, index);
            var key = field.ReadSortKey(view, keyBuffer);
            if (sorted.Accepts(key, place)) sorted.Add(new(place, ToJson(view, batch, index, buffer), key.ToArray()));
            return true;
        }

        _scan.Read(block, Take, cancel);
        return sorted.ToList();
    }

    private void WriteSorted(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel)
    {
        var sorted = new SortedEvents(question);
        foreach (var found in Each(Events, BlockResults.ReadEvents, cancel)) found.ForEach(sorted.Add);
        sorted.Write(json, isFull);
    }

    private void WriteTimes(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel)
    {
        var split = question.SplitBy is null ? null : new TopValues(question, () => Tallies(cancel));
        var histogram = new Histogram(split?.Top, question.Turn);
        foreach (var tally in Tallies(cancel)) histogram.Add(tally);
        split?.Write(json);
        histogram.Write(json, isFull);
    }
}
