namespace Massif.Outputs.Gateway;

/// <summary>Delivers the blocks of one output, and decides whether a rejection is the fault of the record or of the destination.</summary>
/// <remarks>
/// A rejection is final only if the destination accepts other records. Otherwise the record is held, and resent after the next accepted
/// one. A single held record does not slow the output and is listed as rejected meanwhile. From the second one on the output is stalled:
/// it reports the reason, pauses before each attempt, and stops advancing when no more records can be held.
/// </remarks>
/// <param name="link">The destination.</param>
/// <param name="context">Name, directory, clock and log of the output.</param>
/// <param name="progress">Where the output continues.</param>
/// <param name="report">Takes the progress and a trouble.</param>
/// <param name="stop">Ends the output.</param>
internal sealed class Delivery(
    DestinationLink link,
    DestinationContext context,
    OutputProgress progress,
    Func<OutputProgress?, string, ValueTask> report,
    CancellationToken stop)
{
    /// <summary>The most records in a block.</summary>
    public const int RecordsMax = 8_192;

    private const string Stalled = "the destination rejects every record";

    private static readonly TimeSpan SingleFirst = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SingleLongest = TimeSpan.FromHours(1);

    private readonly RefusedRecords _refused = new(context.Directory, context.Output);
    private readonly HeldRecords _held = new(context.Directory, context.Output);
    private OutputProgress _progress = progress;
    private int _failures; // Attempts since the last accepted record.
    private long _failedAt = context.Time.GetTimestamp();
    private int _probes;
    private long _finalRejections; // Records since the last accepted one that were rejected and must not be resent.
    private string _reason = "";
    private string? _fileError;
    private bool _isReplay = true; // Until a block without held records arrives.
    private bool _wasStalled;

    /// <summary>Gets how long to wait for a block before calling <see cref="ContinueAsync"/>; null if nothing is due.</summary>
    public TimeSpan? Pause => _held.All.Count switch
    {
        > 0 when IsStalled => Left(StallPause),
        _ when _refused.HasWaiting => DestinationLink.PauseLongest,
        > 0 => Left(Backoff(SingleFirst, SingleLongest)),
        _ => link.Timed?.Pause,
    };

    private bool IsStalled => _held.All.Count + _finalRejections > 1 || _held.IsFull;

    private TimeSpan StallPause => Backoff(DestinationLink.PauseFirst, DestinationLink.PauseLongest);

    /// <summary>Resumes what an earlier run left, and resends rejected records once for each request of an operator.</summary>
    /// <param name="retries">The number of the operator's latest request.</param>
    public async Task StartAsync(int retries)
    {
        await link.RetryAsync(_held.Load);
        _reason = _held.Reason;
        await SendRetriedAsync();
        if (retries > _progress.Retries)
        {
            Unlist();
            await link.RetryAsync(_refused.BeginRetry);
            _progress = _progress with { Refused = 0 };
            await SendRetriedAsync();
            await ResendHeldAsync(); // This ends a stall even if the file of rejected records is full.
            _progress = _progress with { Retries = retries };
            await ReportAsync();
        }

        await link.StartAsync();
        if (UpdateCounts()) await ReportAsync(); // An erasure may have changed the queue.
    }

    /// <summary>Delivers or holds a block, however long it takes, and reports that everything up to a position is done.</summary>
    public async Task WriteAsync(IReadOnlyList<OutputRecord> records, FeedProgress feed, int gaps = 0)
    {
        if (_isReplay && records.Count > 0)
        {
            _isReplay = _held.All.Count > 0 && records.Any(record => _held.Contains(record.Id));
            if (_isReplay) records = [.. records.Where(record => !_held.Contains(record.Id))];
        }

        while (records.Count > 0)
        {
            if (IsStalled) await Task.Delay(Left(StallPause), context.Time, stop);
            if (IsStalled && _held.All.Count > 0) await ProbeAsync(); // If the destination has recovered, the order is kept.
            records = await SendAsync(records);
            if (records.Count > 0) await ReportAsync();
        }

        if (gaps > 0) WriterLog.Gap(context.Logger, context.Output);
        _progress = _progress.At(feed) with { Counts = _progress.Counts with { Gaps = _progress.Counts.Gaps + (uint)gaps } };
        await FinishAsync();
    }

    /// <summary>Does what is due while no block arrives.</summary>
    public async Task ContinueAsync()
    {
        if (_held.All.Count > 0) await ProbeAsync();
        await FinishAsync();
    }

    /// <summary>Makes a last attempt to store rejected records that are only in memory.</summary>
    public void End()
    {
        if (_refused.Store() is { } error) WriterLog.Fails(context.Logger, null, context.Output, error);
    }

    private TimeSpan Backoff(TimeSpan first, TimeSpan longest) =>
        TimeSpan.FromTicks(Math.Min(first.Ticks << Math.Clamp(_failures - 1, 0, 16), longest.Ticks));

    private TimeSpan Left(TimeSpan pause) => pause - context.Time.GetElapsedTime(_failedAt) is { Ticks: > 0 } left ? left : TimeSpan.Zero;

    private async Task FinishAsync()
    {
        _fileError = _refused.Store();
        if (link.Timed is not null) await link.WaitForPermitAsync();
        var error = link.Timed is { } timed ? await timed.ContinueAsync(stop) : null;
        link.Timed?.MoveRejected(Reject);
        await ReportAsync(error);
    }

    private async Task ReportAsync(string? other = null)
    {
        var stall = IsStalled ? $"{Stalled}: {_reason}" : null;
        if (stall is not null && !_wasStalled) WriterLog.Fails(context.Logger, null, context.Output, Stalled);
        if (stall is null && _wasStalled) WriterLog.Works(context.Logger, context.Output);
        _wasStalled = stall is not null;
        UpdateCounts();
        _progress = _progress with { Mark = link.Mark };
        await report(_progress, WriterLog.Shown(stall ?? _fileError ?? other ?? ""));
    }

    /// <summary>Counts what has left the destination's queue, and what waits there or is held. Returns whether that has changed.</summary>
    private bool UpdateCounts()
    {
        var before = _progress.Counts.Queued;
        var (delivered, queued) = link.Timed?.TakeCounts(before) ?? default;
        if (_held.All.Count > 1) queued += _held.All.Count; // A single one is listed as rejected.
        var counts = _progress.Counts with { Queued = uint.CreateSaturating(queued) };
        _progress = _progress with { Records = _progress.Records + (ulong)delivered, Counts = counts };
        return delivered > 0 || queued != before;
    }

    /// <summary>Sends a new block. Returns the records that were rejected and cannot be held.</summary>
    private async Task<IReadOnlyList<OutputRecord>> SendAsync(IReadOnlyList<OutputRecord> records)
    {
        var result = await link.WriteAsync(records);
        var isAccepted = Count(records, result);
        var undecided = result.Undecided ?? (isAccepted ? 0 : records.Count);
        if (isAccepted) await ResendHeldAsync();
        else _finalRejections += records.Count - undecided;
        Reject(records, [.. result.Refused.SkipLast(undecided)]);
        if (undecided == 0) return [];

        List<RefusedRecord> open = [.. result.Refused.TakeLast(undecided).OrderBy(one => one.Index)];
        if (_held.IsFull) return [.. open.Select(one => records[one.Index])];
        Unlist();
        await link.RetryAsync(() => _held.Add(records, open, context.Time.GetUtcNow()));
        if (_held.All is [var single]) Store(1, () => _refused.Add([single.Line]));
        return [];
    }

    /// <summary>Resends one held record: the oldest, and every other time another one, because the oldest may really be invalid.</summary>
    private async Task ProbeAsync()
    {
        var count = _held.All.Count;
        var index = _probes % 2 == 0 ? 0 : count - 1 - (_probes / 2 % count);
        _probes++;
        var probe = new ResentBlock([_held.All[index].Record]);
        var result = await link.WriteAsync(probe);
        var isAccepted = Count(probe, result);
        if (!isAccepted && result.Undecided != 0) return;
        Unlist();
        Reject(probe, result.Refused);
        await link.RetryAsync(() => _held.Remove(index, 1));
        if (isAccepted) await ResendHeldAsync();
        else _finalRejections++;
    }

    /// <summary>Resends all held records, after an accepted record or for an operator. These rejections are final.</summary>
    private async Task ResendHeldAsync()
    {
        while (_held.All.Count > 0)
        {
            var block = new ResentBlock(_held.All.Take(RecordsMax).Select(held => held.Record));
            var result = await link.WriteAsync(block);
            Count(block, result);
            Unlist();
            Reject(block, result.Refused);
            await link.RetryAsync(() => _held.Remove(0, block.Count));
        }

        (_failures, _probes, _finalRejections) = (0, 0, 0);
    }

    /// <summary>Counts the accepted records of a block, and returns whether there are any.</summary>
    private bool Count(IReadOnlyList<OutputRecord> records, WriteResult result)
    {
        var accepted = records.Count - result.Refused.Count;
        var counts = _progress.Counts with { Shortened = _progress.Counts.Shortened + (uint)result.Shortened };
        _progress = _progress with { Records = _progress.Records + (link.Timed is null ? (ulong)accepted : 0), Counts = counts };
        if (result.Refused.Count > 0) _reason = result.Refused[^1].Reason;
        if (accepted == 0) (_failures, _failedAt) = (_failures + 1, context.Time.GetTimestamp());
        return accepted > 0;
    }

    private void Reject(IReadOnlyList<OutputRecord> records, IReadOnlyList<RefusedRecord> rejected)
    {
        if (rejected.Count > 0) Store(rejected.Count, () => _refused.Add(records, rejected, context.Time.GetUtcNow()));
    }

    private void Store(int count, Func<string?> add)
    {
        var (hadWaiting, lost) = (_refused.HasWaiting, _refused.Lost);
        _progress = _progress with { Refused = _progress.Refused + (ulong)count };
        _fileError = add();
        if (_fileError is not null && !hadWaiting) WriterLog.Fails(context.Logger, null, context.Output, _fileError);
        if (lost == 0 && _refused.Lost > 0) WriterLog.Lost(context.Logger, context.Output);
    }

    /// <summary>Withdraws the provisional entry of a single held record from the rejected records.</summary>
    private void Unlist()
    {
        if (_held.All is [var single] && _refused.RemoveLast(single.Line) && _progress.Refused > 0)
            _progress = _progress with { Refused = _progress.Refused - 1 };
    }

    private async Task SendRetriedAsync()
    {
        IReadOnlyList<OutputRecord> records = [];
        await link.RetryAsync(() => records = _refused.ReadRetried());
        var lost = _refused.Lost;
        _progress = _progress with { Refused = _progress.Refused - Math.Min(_progress.Refused, (ulong)records.Count) };
        foreach (var chunk in records.Chunk(RecordsMax))
        {
            var block = new ResentBlock(chunk);
            var result = await link.WriteAsync(block);
            Count(block, result);
            Reject(block, result.Refused);
        }

        // Records that were rejected again may exist only in the old file. The next start then sends them once more.
        if (_refused.Store() is null && _refused.Lost == lost) await link.RetryAsync(_refused.EndRetry);
    }
}
