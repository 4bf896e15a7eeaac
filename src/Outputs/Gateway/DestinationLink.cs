
namespace Massif.Outputs.Gateway;

/// <summary>Creates and opens the destination of an output, and retries whatever fails with a backoff.</summary>
/// <param name="options">The settings of the destination.</param>
/// <param name="context">What the destination gets from the gateway.</param>
/// <param name="mark">Where the destination stood after the last block.</param>
/// <param name="report">Takes the reason of each failure.</param>
/// <param name="stop">Ends the output.</param>
internal sealed class DestinationLink(
    DestinationOptions options,
    DestinationContext context,
    ReadOnlyMemory<byte> mark,
    Func<string, ValueTask> report,
    CancellationToken stop)
{
    /// <summary>The first pause of the backoff.</summary>
    public static readonly TimeSpan PauseFirst = TimeSpan.FromMilliseconds(200);

    /// <summary>The longest pause of the backoff.</summary>
    public static readonly TimeSpan PauseLongest = TimeSpan.FromSeconds(10);

    private const int SilentPauses = 25; // The cores confirm within moments after a start.

    private IDestination? _destination;
    private bool _isOpen;

    /// <summary>Gets the mark of the last block.</summary>
    public ReadOnlyMemory<byte> Mark { get; private set; } = mark;

    /// <summary>Gets the destination if it has work to do between blocks.</summary>
    public ITimedDestination? Timed => _destination as ITimedDestination;

    private IDestination Destination => _destination ??= options.Create(context);

    /// <summary>Opens a destination that has work to do before the first block.</summary>
    public Task StartAsync() => RetryAsync(async () => Destination is not ITimedDestination || await OpenAsync());

    /// <summary>Writes a block, however long it takes.</summary>
    public Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records) => RetryAsync(async () =>
    {
        await WaitForPermitAsync();
        if (!_isOpen) await OpenAsync();
        var result = await Destination.WriteAsync(records, stop);
        Mark = result.Mark;
        return result;
    });

    /// <summary>Waits until <see cref="DestinationContext.MaySend"/>.</summary>
    public async Task WaitForPermitAsync()
    {
        for (var pauses = 1; !context.MaySend(); pauses++)
        {
            if (pauses == SilentPauses) await report("the cores have not confirmed that the gateway knows all erasures");
            await Task.Delay(PauseFirst, context.Time, stop);
        }
    }

    /// <summary>Runs an action until it succeeds.</summary>
    public Task RetryAsync(Action work) => RetryAsync(() =>
    {
        work();
        return Task.FromResult(true);
    });

    /// <summary>Disposes the destination. It never fails.</summary>
    public async Task CloseAsync()
    {
        try
        {
            if (_destination is { } destination) await destination.DisposeAsync();
        }
        catch (Exception failure)
        {
            WriterLog.NotClosed(context.Logger, failure, context.Output);
        }

        (_destination, _isOpen) = (null, false);
    }

    private async Task<bool> OpenAsync()
    {
        await Destination.OpenAsync(Mark, stop);
        return _isOpen = true;
    }

    // The destination limits how long it waits for the other side.
    private async Task<T> RetryAsync<T>(Func<Task<T>> work)
    {
        for (var pause = PauseFirst; ; pause = pause * 2 < PauseLongest ? pause * 2 : PauseLongest)
        {
            Exception problem;
            try
            {
                var result = await work();
                if (pause > PauseFirst && result is not WriteResult { Refused.Count: > 0 }) WriterLog.Works(context.Logger, context.Output);
                return result;
            }
            catch (Exception failure)
            {
                stop.ThrowIfCancellationRequested();
                problem = failure;
            }

            // After an unexpected exception, the state of the destination is unknown.
            var isKnown = problem is DestinationException;
            if (!isKnown) await CloseAsync();
            _isOpen = false;
            if (pause == PauseFirst) WriterLog.Fails(context.Logger, isKnown ? null : problem, context.Output, WriterLog.CauseOf(problem));
            await report(WriterLog.Shown(problem.Message));
            await Task.Delay(pause, context.Time, stop);
        }
    }
}
