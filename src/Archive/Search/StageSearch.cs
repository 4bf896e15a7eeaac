using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Archive.Search;

/// <summary>Feeds the matching events to the stages of a question.</summary>
/// <remarks>
/// Other threads and members reduce each block to a small part, and the parts are merged. Once a block does not reduce, as with a group
/// for each event, the blocks are read straight into the result, so that only one large state exists.
/// </remarks>
internal sealed class StageSearch
{
    private const int CallsPerYield = 64;
    private const int CostlyPartBytes = 128 * 1024; // For dc, such a part costs more than reading its block directly.

    private readonly SearchQuestion _question;
    private readonly BlockScan _scan;
    private readonly TimeWindow? _window;
    private volatile bool _hasLargeParts, _hasCostlyParts;

    public StageSearch(IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question)
    {
        var run = new StageRun(question.Stages!, question.Limit, question.Cursor, _ => { });
        _question = question.During(run.WantedTimes) with { Last = Math.Min(question.Last, run.LastPosition) };
        _window = run.KeepsLatestRows ? new() : null;
        _scan = new(blocks, _question with { Result = SearchResult.Events, NewestFirst = run.PrefersNewestFirst });
    }

    private bool MayAbridge => _question.Pass is [_, ..];

    public void Write(Utf8JsonWriter json, Func<bool> isFull, CancellationToken cancel) => ReadAll(cancel).Write(json, isFull);

    /// <summary>Reads the blocks straight into a run of the same stages, which may have other events too.</summary>
    public void ReadInto(StageRun run, CancellationToken cancel)
    {
        foreach (var block in _scan.Blocks.TakeWhile(block => block.Head.Last >= run.FirstPosition))
        {
            _question.Turn?.Yield();
            Read(block, run, long.MaxValue, cancel);
        }
    }

    /// <summary>Returns the part for a slice; empty if it would be large.</summary>
    public byte[] ToPart(CancellationToken cancel)
    {
        var run = ReadAll(cancel);
        if (run.OutgrowsPart(MayAbridge)) return [];
        if (MayAbridge) run.Abridge(PartialResult.MaxPartBytes);
        return run.ToPart(isCanonical: true);
    }

    /// <summary>Returns the part for a block; empty if it would be large.</summary>
    public byte[] Reduce(ArchiveBlock block, CancellationToken cancel)
    {
        if (_hasLargeParts) return [];
        if (_hasCostlyParts && !block.File.IsCold) return []; // Other threads still hide the latency of cold blocks.
        var run = NewRun(isWhole: false, cancel);
        try
        {
            if (Read(block, run, ISearchTurn.SmallBytes, cancel)) return run.ToPart();
        }
        catch (StageException)
        {
            // The core gets the same error from the block, and reports it.
        }

        _hasLargeParts = true;
        return [];
    }

    private StageRun ReadAll(CancellationToken cancel)
    {
        var run = NewRun(isWhole: true, cancel);
        using var parts = RemoteScan.Each(_scan.Blocks, _question, Reduce, BlockResults.ReadBytes, cancel).GetEnumerator();
        var blocks = _window is null ? _scan.Blocks : _scan.While(_window.Read);
        foreach (var block in blocks.TakeWhile(block => block.Head.Last >= run.FirstPosition))
        {
            parts.MoveNext();
            if (parts.Current.Length > CostlyPartBytes && run.CountsDistinct) _hasCostlyParts = true;
            if (parts.Current.Length > 0) run.Merge(parts.Current);
            else Read(block, run, long.MaxValue, cancel);
            _window?.Narrow(run.WantedTimes);
            if (_question.Pass is not null && run.OutgrowsPart(MayAbridge)) break;
        }

        return run;
    }

    private StageRun NewRun(bool isWhole, CancellationToken cancel)
    {
        var (calls, isSmall) = (0, isWhole);
        return new(_question.Stages!, _question.Limit, _question.Cursor, bytes =>
        {
            cancel.ThrowIfCancellationRequested();
            if (++calls % CallsPerYield == 0) _question.Turn?.Yield();
            if (!isWhole && bytes > 2 * ISearchTurn.SmallBytes) throw new StageException("one event is in many large groups");
            if (!isSmall || bytes <= ISearchTurn.SmallBytes) return;
            isSmall = false;
            _question.Turn?.ReserveMemory();
        });
    }

    private bool Read(ArchiveBlock block, StageRun run, long bytesMax, CancellationToken cancel)
    {
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            run.Add(view, new(batch.Position, index), new(batch.Edge, batch.Incarnation, batch.Seq, index));
            _window?.Narrow(run.WantedTimes);
            return run.Bytes <= bytesMax && batch.Position >= run.FirstPosition;
        }

        bool TakeTable(ColumnTable table, IReadOnlyList<RowSet> rows)
        {
            for (var shape = 0; shape < rows.Count && run.Bytes <= bytesMax; shape++)
                if (!rows[shape].IsEmpty) run.Add(table.Shapes[shape], rows[shape]);
            return run.Bytes <= bytesMax;
        }

        Func<TimeBounds>? wanted = _window is null ? null : _window.Read;
        _scan.Read(block, Take, cancel, needs: new(run.Reads) { TakeTable = run.TakesRepeats ? TakeTable : null, Wanted = wanted });
        return run.Bytes <= bytesMax;
    }
}
