using System.Diagnostics;

namespace Massif.Hosting;

/// <summary>Runs a host on a thread of its own, without an actor system. The handle completes when the thread ends.</summary>
internal sealed class HostThread<TInput> : IHostRunner
{
    private readonly TurnOrder<object> _mailbox = new(TurnEnd.Instance);
    private readonly WakeSignal _wake = new();
    private readonly HostHandle<TInput> _handle;
    private readonly HostLoop<TInput> _loop;
    private TimeSpan? _deadline;
    private bool _hasEnded;

    public HostThread(ISynchronousHost<TInput> host, Func<long> clock, HostHandle<TInput> handle) =>
        (_handle, _loop) = (handle, new(host, clock, handle, this));

    private static TimeSpan Now => Stopwatch.GetElapsedTime(0);

    public void Start() => new Thread(Run) { IsBackground = true, Name = "host" }.Start();

    public void Tell(object message)
    {
        _mailbox.Enqueue(message, message as IFromSender);
        _wake.Wake();
    }

    public void WakeIn(long? nanoseconds) =>
        _deadline = nanoseconds is { } wait ? Now + TimeSpan.FromTicks(Math.Max(0, wait) / TimeSpan.NanosecondsPerTick) : null;

    public void End() => _hasEnded = true;

    private void Run()
    {
        try
        {
            _loop.Begin();
            var hasMessages = () => _mailbox.HasMessages;
            while (!_hasEnded)
            {
                if (_mailbox.TryDequeue(out var message)) _loop.Handle(message);
                else if (_deadline <= Now) Tell(DeadlineReached.Instance); // The end of its turn sets the next deadline.
                else _wake.SleepUnless(hasMessages, MillisecondsLeft());
            }

            _handle.End(null);
        }
        catch (Exception failure)
        {
            _handle.End(failure);
        }
    }

    /// <summary>Rounds up, because a wake-up before the deadline would need a second one.</summary>
    private int MillisecondsLeft() =>
        _deadline - Now is { } left ? (int)Math.Clamp(Math.Ceiling(left.TotalMilliseconds), 0, int.MaxValue) : Timeout.Infinite;
}
