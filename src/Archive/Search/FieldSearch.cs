using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Cep.Stages;
using Massif.Events;

namespace Massif.Archive.Search;

/// <summary>Lists the fields of the matching events, or of the newest of them.</summary>
internal static class FieldSearch
{
    public static void Write(Utf8JsonWriter json, IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question, CancellationToken cancel)
    {
        var before = question.Sample is { } size ? PlaceBeforeSample(blocks, question, size, cancel) : null;
        var (scan, census, isReserved) = (new BlockScan(blocks, question), new FieldCensus(), false);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var place = new FeedPlace(batch.Position, index);
            if (before is null || place > before) census.Add(view, place);
            if (isReserved || !census.IsLarge) return true;
            question.Turn?.ReserveMemory();
            return isReserved = true;
        }

        do
        {
            foreach (var block in scan.Blocks.Where(block => block.Head.Last >= (before?.Position ?? 0))) scan.Read(block, Take, cancel);
        }
        while (census.NeedsAnotherPass());
        census.Write(json, question.Limit, isSample: before is not null);
    }

    private static FeedPlace? PlaceBeforeSample(
        IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question, int size, CancellationToken cancel)
    {
        var scan = new BlockScan(blocks, question with { Result = SearchResult.Events, NewestFirst = true });
        var newest = new PriorityQueue<FeedPlace, FeedPlace>();
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var place = new FeedPlace(batch.Position, index);
            if (newest.Count > size) return newest.EnqueueDequeue(place, place) != place;
            newest.Enqueue(place, place);
            return true;
        }

        foreach (var block in scan.Blocks.TakeWhile(block => newest.Count <= size || block.Head.Last >= newest.Peek().Position))
            scan.Read(block, Take, cancel, needs: new(FieldSet.None));
        return newest.Count > size ? newest.Peek() : null;
    }
}
