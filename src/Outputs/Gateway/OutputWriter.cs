using System.Threading.Channels;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Gateway;

/// <summary>Writes one output: formats its items, gives blocks to the destination, and tries again while that fails.</summary>
internal sealed partial class OutputWriter : IAsyncDisposable
{
    private const int RecordsMax = 8_192; // Of one block.
    private const int BytesMax = 8 * 1024 * 1024;
    private const int TroubleLengthMax = 300;

    private static readonly TimeSpan PauseFirst = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan PauseLongest = TimeSpan.FromSeconds(10);

    // The host limits how many items wait.
    private readonly Channel<WriterItem> _items = Channel.CreateUnbounded<WriterItem>(new() { SingleReader = true });
    private readonly CancellationTokenSource _stop = new();
    private readonly OutputDefinition _definition;
    private readonly RecordMaker[] _makers; // One formats a block while the other one's block is written.
    private readonly DestinationOptions _options;
    private readonly string _directory;
    private readonly RefusedRecords _refused;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Func<OutputProgress?, string, ValueTask> _report;
    private readonly Task _run;
    private OutputProgress _progress;
    private IDestination? _destination;
    private bool _isOpen;
    private (ulong From, ulong To) _late; // Positions that waited too long and have no record yet; 0 if there are none.

    /// <summary>Begins to write.</summary>
    /// <param name="after">Ends when an earlier writer of the same output has ended.</param>
    /// <param name="domain">The domain.</param>
    /// <param name="definition">The output.</param>
    /// <param name="settings">Its destination and format.</param>
    /// <param name="progress">Where it continues.</param>
    /// <param name="directory">The directory for refused records, and for files of the destination.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">The log of the gateway.</param>
    /// <param name="report">Takes the progress and a trouble.</param>
    public OutputWriter(
        Task after,
        DomainDescription domain,
        OutputDefinition definition,
        (DestinationOptions Options, IOutputFormat Format) settings,
        OutputProgress progress,
        string directory,
        TimeProvider time,
        ILogger logger,
        Func<OutputProgress?, string, ValueTask> report)
    {
        (_definition, _progress, _time, _logger, _report) = (definition, progress, time, logger, report);
        (_options, _directory) = (settings.Options, directory);
        _makers = [new(domain, settings.Format), new(domain, settings.Format)];
        _refused = new(directory, definition.Name);
        _run = Task.Run(() => RunAsync(after));
    }

    private IDestination Destination => _destination ??= _options.Create(new(_definition.Name, _directory, _time, _logger));

    /// <summary>Hands on the next item.</summary>
    public void Write(in WriterItem item) => _items.Writer.TryWrite(item);

    /// <summary>Ends the writer. It never fails, because the next writer of the output waits for it.</summary>
    public async ValueTask DisposeAsync()
    {
        await WithoutFailureAsync(() => new(_stop.CancelAsync()));
        await _run;
        await CloseDestinationAsync();
        if (_refused.Store() is { } trouble) LogFails(_logger, null, _definition.Name, trouble);
        _stop.Dispose();
    }

    private async Task RunAsync(Task after)
    {
        var writing = Task.CompletedTask;
        try
        {
            try
            {
                await after;
                await RetryRefusedAsync();
                await UntilItWorksAsync(async () => Destination is not ITimedDestination || await OpenAsync());
                for (var block = 0; await WaitForItemsAsync(writing); block++)
                {
                    var maker = _makers[block % 2];
                    maker.Clear();
                    var position = Format(maker);
                    await writing;
                    position = Math.Max(position, Format(maker)); // What has come in the meantime.
                    AddLate(maker);
                    writing = Task.Run(() => WriteAsync(maker, position)); // A destination may block its thread.
                }
            }
            finally
            {
                await writing;
            }
        }
        catch (Exception) when (_stop.IsCancellationRequested)
        {
            // The output ends, or gets another definition.
        }
        catch (Exception failure) // Not of the destination: a fault of this program.
        {
            LogEnded(_logger, failure, _definition.Name);
            await WithoutFailureAsync(() => _report(null, $"restart the gateway: {Shown(failure.Message)}"));
        }
    }

    /// <summary>Waits for the next item. Meanwhile it stores refused records that could not be stored before.</summary>
    private async Task<bool> WaitForItemsAsync(Task writing)
    {
        var next = _items.Reader.WaitToReadAsync(_stop.Token).AsTask();
        if (await Task.WhenAny(next, writing) == next) return await next;
        await writing;
        while (_refused.HasWaiting && await Task.WhenAny(next, Task.Delay(PauseLongest, _time, _stop.Token)) != next)
            await _report(_progress, _refused.Store() ?? "");
        while (_destination is ITimedDestination { Pause: { } pause } timed
            && await Task.WhenAny(next, Task.Delay(pause, _time, _stop.Token)) != next)
            await _report(_progress, Shown(await timed.ContinueAsync(_stop.Token) ?? ""));
        return await next;
    }

    /// <summary>Formats items until the block is full or none is left. Returns the last position; 0 if there was no item.</summary>
    private ulong Format(RecordMaker maker)
    {
        var position = 0UL;
        while (maker.Records.Count < RecordsMax && maker.Bytes < BytesMax && _items.Reader.TryRead(out var item))
        {
            Add(maker, item);
            position = item.Position;
        }

        return position;
    }

    /// <summary>Writes everything up to a position.</summary>
    private async Task WriteAsync(RecordMaker maker, ulong position)
    {
        _progress = _progress with { Position = position };
        var trouble = maker.Records.Count > 0 ? await WriteAsync(maker.Block) : _refused.Store();
        if (_destination is ITimedDestination timed && await timed.ContinueAsync(_stop.Token) is { } other) trouble ??= Shown(other);
        await _report(_progress, trouble ?? "");
    }

    private void Add(RecordMaker maker, in WriterItem item)
    {
        var now = Now();
        if (item.GapFrom == 0 && item.Head is null) return;
        if (item.Head is { } late && now - late.Time > _definition.WaitMax.Ticks * 100)
        {
            _late = (_late.From == 0 ? item.Position : _late.From, item.Position);
            return;
        }

        AddLate(maker);
        if (item.Head is { } head) maker.Add(head, item.Payload);
        else maker.Add(new OutputGap(item.GapFrom, item.Position, now));
    }

    /// <summary>Adds one record for all neighbours that waited too long.</summary>
    private void AddLate(RecordMaker maker)
    {
        if (_late.From > 0) maker.Add(new OutputGap(_late.From, _late.To, Now()));
        _late = default;
    }

    private long Now() => (_time.GetUtcNow().UtcTicks - DateTimeOffset.UnixEpoch.Ticks) * 100;

    /// <summary>Writes a block, however long it takes.</summary>
    /// <returns>What is wrong with the file of refused records; null if nothing is.</returns>
    private async Task<string?> WriteAsync(IReadOnlyList<OutputRecord> records)
    {
        var result = await UntilItWorksAsync(async () =>
        {
            if (!_isOpen) await OpenAsync();
            return await Destination.WriteAsync(records, _stop.Token);
        });
        _progress = _progress with
        {
            Records = _progress.Records + (ulong)(records.Count - result.Refused.Count),
            Refused = _progress.Refused + (ulong)result.Refused.Count,
            Mark = result.Mark,
        };
        var (hadWaiting, lost) = (_refused.HasWaiting, _refused.Lost);
        var trouble = _refused.Add(records, result.Refused, _time.GetUtcNow());
        if (trouble is not null && !hadWaiting) LogFails(_logger, null, _definition.Name, trouble);
        if (lost == 0 && _refused.Lost > 0) LogLost(_logger, _definition.Name);
        return trouble is null ? null : Shown(trouble);
    }

    private async Task<bool> OpenAsync()
    {
        await Destination.OpenAsync(_progress.Mark, _stop.Token);
        return _isOpen = true;
    }

    /// <summary>Does something until it does not fail. The destination limits how long it waits for the other side.</summary>
    private async Task<T> UntilItWorksAsync<T>(Func<Task<T>> work)
    {
        for (var pause = PauseFirst; ; pause = pause * 2 < PauseLongest ? pause * 2 : PauseLongest)
        {
            Exception problem;
            try
            {
                var result = await work();
                if (pause > PauseFirst) LogWorks(_logger, _definition.Name);
                return result;
            }
            catch (Exception failure)
            {
                _stop.Token.ThrowIfCancellationRequested();
                problem = failure;
            }

            // After an error that it does not know, nobody can tell in which state a destination is.
            var isKnown = problem is DestinationException;
            if (!isKnown) await CloseDestinationAsync();
            _isOpen = false;
            var trouble = Shown(problem.Message);
            if (pause == PauseFirst) LogFails(_logger, isKnown ? null : problem, _definition.Name, trouble);
            await _report(null, trouble);
            await Task.Delay(pause, _time, _stop.Token);
        }
    }

    /// <summary>Sends refused records again, once for each request of an operator.</summary>
    private async Task RetryRefusedAsync()
    {
        await SendRetriedAsync(); // The gateway may have ended during an earlier request.
        if (_definition.Retries <= _progress.Retries) return;
        await UntilItWorksAsync(() =>
        {
            _refused.BeginRetry();
            return Task.FromResult(true);
        });
        _progress = _progress with { Refused = 0 };
        await SendRetriedAsync();
        _progress = _progress with { Retries = _definition.Retries };
        await _report(_progress, "");
    }

    private async Task SendRetriedAsync()
    {
        var records = await UntilItWorksAsync(() => Task.FromResult(_refused.ReadRetried()));
        var lost = _refused.Lost;
        _progress = _progress with { Refused = _progress.Refused - Math.Min(_progress.Refused, (ulong)records.Count) };
        foreach (var block in records.Chunk(RecordsMax)) await WriteAsync(block);

        // Records that were refused again may stand only there. Then the next start sends them once more.
        if (_refused.Store() is not null || _refused.Lost > lost) return;
        await UntilItWorksAsync(() =>
        {
            _refused.EndRetry();
            return Task.FromResult(true);
        });
    }

    private async Task CloseDestinationAsync()
    {
        if (_destination is { } destination) await WithoutFailureAsync(destination.DisposeAsync);
        (_destination, _isOpen) = (null, false);
    }

    private async Task WithoutFailureAsync(Func<ValueTask> work)
    {
        try
        {
            await work();
        }
        catch (Exception failure)
        {
            LogNotClosed(_logger, failure, _definition.Name);
        }
    }

    private static string Shown(string trouble) =>
        EventText.Printable((trouble.Length > TroubleLengthMax ? trouble[..TroubleLengthMax] : trouble).TrimEnd('.'));

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: {Trouble}; retrying")]
    private static partial void LogFails(ILogger logger, Exception? failure, string output, string trouble);

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: lost rejected records: their file is full or not writable")]
    private static partial void LogLost(ILogger logger, string output);

    [LoggerMessage(Level = LogLevel.Information, Message = "output {Output}: the destination is available again")]
    private static partial void LogWorks(ILogger logger, string output);

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: the destination did not close cleanly")]
    private static partial void LogNotClosed(ILogger logger, Exception failure, string output);

    [LoggerMessage(Level = LogLevel.Error, Message = "output {Output} has stopped; restart the gateway to resume it")]
    private static partial void LogEnded(ILogger logger, Exception failure, string output);
}
