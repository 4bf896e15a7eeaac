using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Notifications.PagerDuty;

/// <summary>Triggers an alert for each notification, and acknowledges and resolves it with its incident.</summary>
internal sealed partial class PagerDutyDestination : ITimedDestination
{
    // An integration key takes about 120 events a minute. A mass closing must leave room for new alerts.
    private static readonly TimeSpan UpdatePause = TimeSpan.FromSeconds(1);

    private readonly DestinationContext _context;
    private readonly PagerDutyClient _client;
    private readonly PageBook _book;
    private readonly NotifyingDestination _triggers;
    private (long From, TimeSpan Length) _updatePause;
    private string? _triggerError, _updateError;
    private int _failures;
    private long _delivered;

    public PagerDutyDestination(PagerDutyOptions options, DestinationContext context)
    {
        (_context, _client, _book) = (context, new(options, context), new(context));
        _triggers = new(options.Settings, options.Target, () => new PagerDutyTransport(_client, _book, () => _delivered++), context);
        _updatePause = (context.Time.GetTimestamp(), TimeSpan.Zero);
    }

    public TimeSpan? Pause => _triggerError is null && _book.Waiting.Any() ? new[] { UntilUpdate, _triggers.Pause }.Min() : _triggers.Pause;

    private TimeSpan UntilUpdate =>
        _updatePause.Length - _context.Time.GetElapsedTime(_updatePause.From) is { Ticks: > 0 } left ? left : TimeSpan.Zero;

    public Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        _book.Load();
        return _triggers.OpenAsync(mark, cancel);
    }

    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        foreach (var record in records) _book.Follow(record);
        try
        {
            _book.Save();
        }
        catch (DestinationException)
        {
            await TriggerAsync(records, cancel); // The block comes again, but its alerts must not wait for the disk.
            await _triggers.ContinueAsync(cancel);
            throw;
        }

        return await TriggerAsync(records, cancel);
    }

    // PagerDuty does not get every message, so its own responses are counted.
    public (long Delivered, long Queued) TakeCounts(long queuedBefore) =>
        (Interlocked.Exchange(ref _delivered, 0), _triggers.TakeCounts(0).Queued + _book.Waiting.Count());

    public void MoveRejected(Action<IReadOnlyList<OutputRecord>, IReadOnlyList<RefusedRecord>> store) => _book.MoveForgotten(store);

    public async Task<string?> ContinueAsync(CancellationToken cancel)
    {
        _triggerError = await _triggers.ContinueAsync(cancel);
        if (_triggerError is not null) return _triggerError;
        if (_book.Waiting.FirstOrDefault() is not { } page) return null;
        if (UntilUpdate == TimeSpan.Zero) await UpdateAsync(page, cancel);
        return _updateError;
    }

    /// <summary>Triggers an alert that says that it is only a test.</summary>
    public Task TestAsync(CancellationToken cancel) => _triggers.TestAsync(cancel);

    public async ValueTask DisposeAsync()
    {
        await _triggers.DisposeAsync();
        _client.Dispose();
    }

    /// <summary>Passes on all records but the book's own, which would pass for gaps.</summary>
    private async Task<WriteResult> TriggerAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        var others = records.Index().Where(one => !PageBook.IsRetry(one.Item)).ToList();
        var result = await _triggers.WriteAsync([.. others.Select(one => one.Item)], cancel);
        return result with { Refused = [.. result.Refused.Select(one => one with { Index = others[one.Index].Index })] };
    }

    private async Task UpdateAsync(Page page, CancellationToken cancel)
    {
        var pause = UpdatePause;
        try
        {
            await _client.UpdateAsync(page.Key, page.Due, cancel);
            _book.OnSent(page);
            _delivered++;
            (_updateError, _failures) = (null, 0);
            _book.TrySave(); // At worst, a restart repeats the step.
        }
        catch (DestinationException failure)
        {
            if (_failures == 0) LogFails(_context.Logger, _context.Output, WriterLog.CauseOf(failure));
            _updateError = $"alert updates waiting: {_book.Waiting.Count()}; {failure.Message}";
            var backoff = TimeSpan.FromSeconds(Math.Min(5 << Math.Min(_failures++, 5), 120));
            pause = failure.RetryAfter > backoff ? failure.RetryAfter : backoff;
        }

        _updatePause = (_context.Time.GetTimestamp(), pause);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: {Reason}; retrying")]
    private static partial void LogFails(ILogger logger, string output, string reason);
}
