namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Cancels the reading of an HTTP body that falls below the <see cref="MinimumRate"/>.</summary>
internal sealed class RateWatch : IDisposable
{
    private readonly CancellationTokenSource _late;
    private readonly CancellationTokenRegistration _aborted;
    private int _bytes;

    public RateWatch(TimeProvider time, CancellationToken aborted)
    {
        _late = new(MinimumRate.Period, time);
        _aborted = aborted.Register(_late.Cancel);
    }

    /// <summary>Gets the token that is canceled when the sender is too slow or gone.</summary>
    public CancellationToken Token => _late.Token;

    /// <summary>Records the bytes of a read.</summary>
    public void Add(int bytes)
    {
        _bytes += bytes;
        if (_bytes < MinimumRate.Bytes) return;
        _bytes = 0;
        _late.CancelAfter(MinimumRate.Period);
    }

    /// <summary>Cancels the reading, unless it has ended. Thread-safe.</summary>
    public void Cancel()
    {
        try
        {
            _late.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // There is nothing left to cancel.
        }
    }

    public void Dispose()
    {
        _aborted.Dispose();
        _late.Dispose();
    }
}
