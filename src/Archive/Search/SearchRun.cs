using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Query.Results;
using Massif.Query.Stages;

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
    private readonly TimeWindow _window = new();

    private bool IsSorted => question.SortBy is not null || question.IsInTimeOrder;

    private BlockCounter Counter => LazyInitializer.EnsureInitialized(ref field, () => new(_scan, question, cache ?? new(0)));

    private StageSearch Stages => LazyInitializer.EnsureInitialized(ref field, () => new(blocks, question));

    /// <summary>Writes the answer as an object.</summary>
    public void Write(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel)
    {
        json.WriteStartObject();
        switch (question.Result)
        {
            case var _ when question.Pass is { } pass:
                json.WriteBase64String("part", ToPart(pass, cancel) is { Length: <= PartialResult.MaxPartBytes } part ? part : []);
                break;
            case SearchResult.Events when IsSorted: Sorted(cancel).Write(json, isFull); break;
            case SearchResult.Events: EventPage.Write(json, InOrder(cancel), question.Limit, isFull); break;
            case SearchResult.Table: Stages.Write(json, isFull, cancel); break;
            case SearchResult.Fields: FieldSearch.Write(json, blocks, question, cancel); break;
            default: WriteCounts(json, isFull, cancel); break;
        }

        json.WriteEndObject();
    }

    /// <summary>Writes the JSON of every matching event, in the order of the feed. The limits of a response do not apply.</summary>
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
        return IsSorted ? 0 : events.Count;
    }

    private void WritePlace(Utf8JsonWriter json, in EventView view, EventId id, ulong position)
    {
        json.WriteStartObject();
        json.WriteString("event.id", id.ToString());
        json.WriteString("event.created", Rfc3339.ToString(view.TimeObserved));
        json.WriteString("massif.channel", EventText.Decode(view.Channel));
        json.WriteNumber("massif.position", position);
        if (question.ContentMember is { } member)
        {
            json.WritePropertyName(member);
            EventJson.Write(json, view, id);
        }

        json.WriteEndObject();
    }

    private byte[] ToJson(in EventView view, in PlacedBatch batch, int index, ArrayBufferWriter<byte> buffer)
    {
        buffer.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(buffer, Readable))
        {
            var id = new EventId(batch.Edge, batch.Incarnation, batch.Seq, index);
            if (question.OmitsContent) WritePlace(json, view, id, batch.Position);
            else EventJson.Write(json, view, id);
        }

        return buffer.WrittenSpan.ToArray();
    }

    private void ReserveMemory() => question.Turn?.ReserveMemory();

    private IEnumerable<T> Each<T>(Func<ArchiveBlock, CancellationToken, T> read, Func<BinaryReader, T> decode, CancellationToken cancel) =>
        RemoteScan.Each(_scan.Blocks, question, read, decode, cancel);

    /// <summary>Returns the part for a slice; empty at a limit, because which one is reached first depends on the blocks.</summary>
    private byte[] ToPart(byte[] pass, CancellationToken cancel)
    {
        if (question.Result == SearchResult.Fields) return FieldSearch.ToPart(blocks, question, pass, cancel);
        var isAbridging = question.Result == SearchResult.Table && StageTable.AbridgingPass.SequenceEqual(pass);
        var sums = NewAggregation(isAbridging ? [] : pass);
        try
        {
            if (question.Result == SearchResult.Table) return Stages.ToPart(cancel);
            if (question.Result != SearchResult.Events) return Count(sums, cancel) ? sums.ToPart() : [];
            if (IsSorted) return FoundEvent.ToPart(Sorted(cancel).ToList());
            var page = new EventPage(question.Limit, ReserveMemory);
            using var events = InOrder(cancel).GetEnumerator();
            while (!page.IsComplete && events.MoveNext()) page.Add(new(events.Current.Place, events.Current.Json, []));
            return page.ToPart();
        }
        catch (Exception limit) when (limit is SearchException or StageException)
        {
            return [];
        }
    }

    private IEnumerable<(FeedPlace Place, byte[] Json)> InOrder(CancellationToken cancel) =>
        InOrder(Each(Events, BlockResults.ReadEvents, cancel));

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
        IsSorted ? Sort(block, question.SortBy, cancel) : Events(block, question.Limit, BytesPerBlockMax, cancel);

    private List<FoundEvent> Events(ArchiveBlock block, int limit, long bytesMax, CancellationToken cancel)
    {
        var (found, buffer, bytes) = (new List<FoundEvent>(), new ArrayBufferWriter<byte>(), 0L);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var place = new FeedPlace(batch.Position, index);
            if (question.IsBeforePage(place)) return true;
            found.Add(new(place, ToJson(view, batch, index, buffer), []));
            bytes += buffer.WrittenCount;
            if (bytes > ISearchTurn.SmallBytes) question.Turn?.ReserveMemory();
            return found.Count <= limit && bytes <= bytesMax; // One more, to know where the next page begins.
        }

        _scan.Read(block, Take, cancel);
        return found;
    }

    /// <summary>Returns the first events of a block in the order of a field, or of time for null.</summary>
    private List<FoundEvent> Sort(ArchiveBlock block, SearchField? field, CancellationToken cancel)
    {
        var (sorted, buffer, keyBuffer) = (NewSorted(), new ArrayBufferWriter<byte>(), new byte[SearchField.BufferBytes]);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var place = new FeedPlace(batch.Position, index);
            if (field is null && (!_window.Read().Has(view.EventTime) || question.IsBeforePage(view.EventTime, place))) return true;
            var key = field is null ? SortedEvents.KeyOf(view.EventTime, keyBuffer) : field.ReadSortKey(view, keyBuffer);
            if (!sorted.Accepts(key, place)) return true;
            sorted.Add(new(place, ToJson(view, batch, index, buffer), key.ToArray()));
            _window.Narrow(sorted.WantedTimes);
            return true;
        }

        _scan.Read(block, Take, cancel, needs: new(Fields: null) { Wanted = field is null ? Wanted : null });
        return sorted.ToList();

        // The block is read in the order that decides ties, so once enough events are kept, further ones of the last time lose.
        TimeBounds Wanted() => _window.Read().Intersect(sorted.WantedTimes switch
        {
            ( > long.MinValue and < long.MaxValue and var first, _) => new(first + 1, long.MaxValue),
            (_, > long.MinValue and < long.MaxValue and var last) => new(long.MinValue, last - 1),
            _ => TimeBounds.All,
        });
    }

    private SortedEvents NewSorted() => new(question.Limit, question.NewestFirst, ReserveMemory) { IsByTime = question.IsInTimeOrder };

    private SortedEvents Sorted(CancellationToken cancel)
    {
        var sorted = NewSorted();
        using var parts = Each(Events, BlockResults.ReadEvents, cancel).GetEnumerator();
        foreach (var _ in question.IsInTimeOrder ? _scan.While(_window.Read) : _scan.Blocks)
        {
            parts.MoveNext();
            parts.Current.ForEach(sorted.Add);
            _window.Narrow(sorted.WantedTimes);
        }

        return sorted;
    }

    private Aggregation NewAggregation(byte[] pass)
    {
        var sums = new Aggregation(
            question.CountedField is { } field ? new(question.Limit, question.MayEstimate, field.IsAddress, ReserveMemory) : null,
            question.Result == SearchResult.Times,
            ReserveMemory);
        try
        {
            if (pass.Length > 0) sums.BeginPass(pass);
            return sums;
        }
        catch (FormatException)
        {
            throw new SearchException("pass does not belong to this search");
        }
    }

    /// <summary>Adds the tallies of all blocks. False if they are too large for the part of a slice.</summary>
    private bool Count(Aggregation sums, CancellationToken cancel)
    {
        foreach (var tally in Each(Counter.Count, BlockResults.ReadBytes, cancel))
        {
            new Tally(tally).AddTo(sums);
            if (question.Pass is not null && sums.OutgrowsPart) return false;
        }

        return true;
    }

    private void WriteCounts(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel)
    {
        var sums = NewAggregation([]);
        do Count(sums, cancel);
        while (sums.NextPass() is not null);
        sums.Write(json, isFull);
    }
}
