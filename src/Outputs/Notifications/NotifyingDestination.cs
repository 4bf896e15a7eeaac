using Massif.Cep;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Notifications;

/// <summary>Takes alarms, and tells people of their incidents. What it has taken and told stands in a file of the gateway.</summary>
/// <remarks>
/// An alarm is acknowledged when it is in that file. So alarms go on joining their incidents while no message can be sent, and the
/// message that follows later has all of them.
/// </remarks>
internal sealed partial class NotifyingDestination(
    NotificationSettings settings, string target, Func<ITransport> createTransport, DestinationContext context) : ITimedDestination
{
    /// <summary>The end of the name of its file.</summary>
    public const string Suffix = "notified.json";

    // Tells the next start that the file has existed, although no message may have been sent.
    private static readonly WriteResult Stored = new([], new byte[] { 1 }) { Undecided = 0 };
    private static readonly TimeSpan PauseFirst = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PauseLongest = TimeSpan.FromMinutes(2);

    private readonly MessageMaker _maker = new(context.Output, settings.In(context.Tenant).Console);
    private readonly string _path = Path.Combine(context.Directory, $"{context.Output}.{Suffix}");
    private readonly List<(OutputRecord Record, string Reason)> _remainders = []; // The gateway takes them after each turn.
    private Notifier? _notifier;
    private ITransport? _transport;
    private string? _error; // Why the last message could not be sent; null if it was.
    private long _failedAt, _delivered;
    private (DateTimeOffset Wall, long Timestamp) _clock = (context.Time.GetUtcNow(), context.Time.GetTimestamp());
    private TimeSpan _pause = PauseFirst;
    private TimeSpan _retryAfter; // What the other side asked for at the last failure.

    /// <inheritdoc />
    public TimeSpan? Pause => _error is null ? _notifier?.PauseAt(ReadClock()) : Left;

    private TimeSpan Left =>
        (_retryAfter > _pause ? _retryAfter : _pause) - context.Time.GetElapsedTime(_failedAt) is { Ticks: > 0 } left ? left : default;

    /// <inheritdoc />
    public Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        if (_notifier is not null) return Task.CompletedTask;
        var state = Try(Read);
        _notifier = new(_maker, settings, state ?? new());
        if (state is null) _notifier.AddGap(ReadClock()); // The file may have had alarms that were not announced yet.
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        if (_notifier is not { } notifier) throw new DestinationException($"{_path} is not open.");
        var (now, ignored) = (ReadClock(), 0);
        var refused = new List<RefusedRecord>();
        foreach (var (index, record) in records.Index())
        {
            if (record.Id.ToString().StartsWith(ITransport.RemainderPrefix, StringComparison.Ordinal))
            {
                if (await ResendAsync(record, cancel) is { } reason) refused.Add(new(index, reason));
            }
            else if (record.Bytes.IsEmpty) notifier.AddGap(now);
            else if (NotificationOptions.ChangeIn(record) is { } change) notifier.Add(change);
            else if (NotificationOptions.DecisionIn(record.Bytes.Span) is { } decision) notifier.Add(decision, now);
            else if (!notifier.Add(Alarm.Read(record.Bytes.Span), record.Time, now)) ignored++;
        }

        if (ignored > 0) LogIgnored(context.Logger, context.Output, ignored);
        if (ignored == records.Count && File.Exists(_path)) return Stored;
        try
        {
            Try(Save);
        }
        catch (DestinationException)
        {
            await ContinueAsync(cancel); // The block comes again. A message that comes for a second time is better than none.
            throw;
        }

        return Stored with { Refused = refused };
    }

    /// <inheritdoc />
    public async Task<string?> ContinueAsync(CancellationToken cancel)
    {
        if (_notifier is null || (_error is not null && Left > TimeSpan.Zero)) return _error;
        try
        {
            while (_notifier.Next(ReadClock()) is { } message)
            {
                await SendAsync(message, cancel);
                _delivered++;
                KeepRemainder(_notifier.QuotesOf(message));
                _notifier.OnSent(message, ReadClock());
                Try(Save);
                LogSent(context.Logger, context.Output, message.Kind, message.Id);
            }

            (_error, _pause) = (null, PauseFirst);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            var isKnown = failure is DestinationException;
            if (_error is null) LogFails(context.Logger, isKnown ? null : failure, context.Output, WriterLog.CauseOf(failure));
            else _pause = _pause * 2 < PauseLongest ? _pause * 2 : PauseLongest;
            (_error, _failedAt) = (failure.Message, context.Time.GetTimestamp());
            _retryAfter = (failure as DestinationException)?.RetryAfter ?? default;
            await CloseAsync(); // Nobody knows in which state it is, and its files are read again.
        }

        return _error;
    }

    /// <inheritdoc />
    public (long Delivered, long Queued) TakeCounts(long queuedBefore) =>
        (Interlocked.Exchange(ref _delivered, 0), _notifier?.Queued ?? queuedBefore);

    /// <inheritdoc />
    public void MoveRejected(Action<IReadOnlyList<OutputRecord>, IReadOnlyList<RefusedRecord>> store)
    {
        store([.. _remainders.Select(one => one.Record)], [.. _remainders.Select((one, index) => new RefusedRecord(index, one.Reason))]);
        _remainders.Clear();
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync() => await CloseAsync();

    /// <summary>Sends a message that says that it is only a test.</summary>
    /// <exception cref="DestinationException">It was not taken.</exception>
    public async Task TestAsync(CancellationToken cancel)
    {
        await SendAsync(_maker.Test(ReadClock()), cancel);
        if (_transport?.Remainder is { } remainder) throw new DestinationException($"The test was sent, but {remainder.Reason}");
    }

    /// <summary>Sends a message to the recipients who were rejected. Returns the reason if none of them gets it.</summary>
    private async Task<string?> ResendAsync(OutputRecord record, CancellationToken cancel)
    {
        _transport ??= createTransport();
        try
        {
            var reason = await _transport.ResendAsync(record, cancel);
            if (reason is null) _delivered++;
            KeepRemainder(record.Quotes);
            return reason;
        }
        catch (DestinationException failure)
        {
            return failure.Message; // An address that stays wrong must not stop the output.
        }
    }

    private void KeepRemainder(IReadOnlyList<string>? quotes)
    {
        if (_transport?.Remainder is var (record, reason)) _remainders.Add((record with { Quotes = quotes }, reason));
    }

    private async Task SendAsync(Notification message, CancellationToken cancel)
    {
        _transport ??= createTransport();
        string? reason;
        try
        {
            reason = await _transport.SendAsync(message, cancel);
        }
        catch (DestinationException failure) when (_pause == PauseLongest && failure is { IsUnavailable: false, RetryAfter.Ticks: <= 0 })
        {
            reason = failure.Message; // Perhaps because of the texts: a program can fail at a name that an attacker has chosen.
        }

        if (reason is null) return;
        if (message.Kind == NotificationKind.Test) throw new DestinationException($"{target} rejected the message: {reason}");
        LogRefused(context.Logger, context.Output, message.Id);
        if (await _transport.SendAsync(_maker.WithoutTexts(message) with { Original = message }, cancel) is { } again)
            throw new DestinationException($"{target} rejected the message: {again}");
    }

    private async Task CloseAsync()
    {
        var transport = _transport;
        _transport = null;
        if (transport is not null) await transport.DisposeAsync();
    }

    /// <summary>Returns the wall time. If it has stepped back, the due times follow.</summary>
    private long ReadClock()
    {
        var last = _clock;
        _clock = (context.Time.GetUtcNow(), context.Time.GetTimestamp());
        var step = context.Time.GetElapsedTime(last.Timestamp, _clock.Timestamp) - (_clock.Wall - last.Wall);
        if (step > TimeSpan.FromSeconds(1)) _notifier?.SetBack(step.Ticks * 100);
        return (_clock.Wall - DateTimeOffset.UnixEpoch).Ticks * 100;
    }

    /// <summary>Returns null if the state was lost.</summary>
    private NotifierState? Read()
    {
        var exists = File.Exists(_path);
        if (!exists && !context.HasRecords) return new();
        if (exists && NotifierState.FromJson(File.ReadAllBytes(_path)) is { } state) return state;
        LogUnreadable(context.Logger, context.Output, _path);
        return null;
    }

    private bool Save()
    {
        Directory.CreateDirectory(context.Directory);
        AtomicFile.Write(_path, _notifier!.State.ToJson(), isPrivate: true);
        return true;
    }

    private T Try<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DestinationException($"{_path} cannot be used: {failure.Message}", failure);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "output {Output}: sent notification {Id} ({Kind})")]
    private static partial void LogSent(ILogger logger, string output, NotificationKind kind, string id);

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: {Trouble}; retrying")]
    private static partial void LogFails(ILogger logger, Exception? failure, string output, string trouble);

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: notification {Id} was rejected, resending without details")]
    private static partial void LogRefused(ILogger logger, string output, string id);

    [LoggerMessage(Level = LogLevel.Information, Message = "output {Output}: not notifying about {Count} old or replayed alarms")]
    private static partial void LogIgnored(ILogger logger, string output, int count);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "output {Output}: {File} is missing, corrupt or of an unsupported version; notifications may be lost or repeated")]
    private static partial void LogUnreadable(ILogger logger, string output, string file);
}
