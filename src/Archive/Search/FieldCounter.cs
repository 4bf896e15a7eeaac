using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Query.Stages;

namespace Massif.Archive.Search;

/// <summary>Adds the matching events of blocks to a census of fields, from their columns where they have some. Not thread-safe.</summary>
internal sealed class FieldCounter
{
    private readonly BlockScan _scan;
    private readonly FieldCensus _census;
    private readonly ColumnCensus _columns;
    private readonly FeedPlace? _before;
    private readonly SearchQuestion _question;
    private bool _isReserved;

    /// <summary>Prepares one pass over the events after a place, or over all for null.</summary>
    public FieldCounter(BlockScan scan, SearchQuestion question, FieldCensus census, FeedPlace? before)
    {
        (_scan, _question, _census, _before) = (scan, question, census, before);
        _columns = new(census, ReserveIfLarge);
    }

    /// <summary>Adds a block.</summary>
    /// <exception cref="IOException">The disk cannot be read, or the block is damaged.</exception>
    public void Add(ArchiveBlock block, CancellationToken cancel)
    {
        var scan = _scan;
        if (_before is { Position: var position } && block.Head.First <= position)
        {
            // Only the batch in which the sample begins needs the place of each event.
            new BlockScan([], _question.Between(position, position)).Read(block, TakeEvent, cancel);
            scan = new([], _question.Between(position + 1, _question.Last));
        }

        scan.Read(block, TakeEvent, cancel, needs: new(Fields: null) { TakeTable = TakeTable, TakeBatch = TakeBatch });
    }

    private bool TakeEvent(in EventView view, in PlacedBatch batch, int index)
    {
        var place = new FeedPlace(batch.Position, index);
        if (_before is null || place > _before) _census.Add(view, place);
        ReserveIfLarge();
        return true;
    }

    private bool TakeTable(ColumnTable table, IReadOnlyList<RowSet> rows)
    {
        _columns.Count(table, rows);
        return true;
    }

    private void TakeBatch(in PlacedBatch batch, int number) => _columns.Sample(number, batch.Position, batch.Cutoff, batch.Numbers.Span);

    private void ReserveIfLarge()
    {
        if (_isReserved || !_census.IsLarge) return;
        _question.Turn?.ReserveMemory();
        _isReserved = true;
    }
}
