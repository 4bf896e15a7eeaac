using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Archive.Search;

/// <summary>Lists the fields of the matching events, or of the newest of them.</summary>
internal static class FieldSearch
{
    public static void Write(Utf8JsonWriter json, IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question, CancellationToken cancel)
    {
        var before = default(FeedPlace?);
        if (question.Sample is { } size && FindNewest(blocks, question, size, cancel) is var newest && newest.Count > size)
            before = newest.Peek();
        var (scan, census) = (new BlockScan(blocks, question), new FieldCensus());
        do Count(scan, question, census, before, cancel);
        while (census.NeedsAnotherPass());
        census.Write(json, question.Limit, isSample: before is not null);
    }

    /// <summary>Returns the part of a slice for a <see cref="FieldListing"/>.</summary>
    public static byte[] ToPart(IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question, byte[] pass, CancellationToken cancel)
    {
        if (pass is [] && question.Sample is { } size)
            return FieldListing.ToPart(FindNewest(blocks, question, size, cancel).UnorderedItems.Select(item => item.Element));
        var (census, before) = pass is [] ? (new(isSliced: true), null) : FieldListing.BeginPass(pass);
        Count(new(blocks, question), question, census, before, cancel);
        return census.ToPart();
    }

    /// <summary>Makes one pass over the events after a place.</summary>
    private static void Count(BlockScan scan, SearchQuestion question, FieldCensus census, FeedPlace? before, CancellationToken cancel)
    {
        var counter = new FieldCounter(scan, question, census, before);
        foreach (var block in scan.Blocks.Where(block => block.Head.Last >= (before?.Position ?? 0))) counter.Add(block, cancel);
    }

    /// <summary>Returns the places of a sample, and that of the event before it if there is one.</summary>
    private static PriorityQueue<FeedPlace, FeedPlace> FindNewest(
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
        return newest;
    }
}
