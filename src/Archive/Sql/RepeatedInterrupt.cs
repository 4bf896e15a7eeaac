namespace Massif.Archive.Sql;

/// <summary>Interrupts a query again and again after a cancellation, because DuckDB forgets an interrupt when a query begins.</summary>
internal sealed class RepeatedInterrupt : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly Lock _lock = new();
    private readonly Action _interrupt;
    private readonly Timer _timer;
    private readonly CancellationTokenRegistration _registration;
    private bool _isEnded;

    public RepeatedInterrupt(Action interrupt, CancellationToken cancel)
    {
        _interrupt = interrupt;
        _timer = new(_ => Interrupt());
        _registration = cancel.Register(() =>
        {
            Interrupt(); // At once, also if no thread is free for the timer.
            _timer.Change(Pause, Pause);
        });
    }

    /// <summary>Ends it. No interrupt comes afterwards, so the database can be closed.</summary>
    public void Dispose()
    {
        _registration.Dispose();
        lock (_lock) _isEnded = true;
        _timer.Dispose();
    }

    private void Interrupt()
    {
        lock (_lock)
            if (!_isEnded) _interrupt();
    }
}
