using Massif.Reb.Protocol;

namespace Massif.Mis.Edge;

/// <summary>Decides when a batch that is not full is closed.</summary>
/// <remarks>
/// Each batch costs every node a fixed amount of messages and syncs, so a busy stream collects events for longer. It does not while a
/// sender waits for an acknowledgment, because that would limit the sender's rate.
/// </remarks>
/// <param name="delayMilliseconds">The time from the first event of a batch until it is closed.</param>
/// <param name="busyDelayMilliseconds">The time from the end of a large batch until the next one is closed, if that is later.</param>
internal sealed class BatchTimer(int delayMilliseconds, int busyDelayMilliseconds)
{
    /// <summary>A batch with at least this many events shows that the stream is busy.</summary>
    public const int BusyEvents = 32;

    private const int ProlongedMilliseconds = 100;

    private Instant? _earliest, _busyUntil;

    public int DelayMilliseconds => delayMilliseconds;

    public int BusyDelayMilliseconds => busyDelayMilliseconds;

    /// <summary>Gets when the open batch is closed; null while it is empty.</summary>
    public Instant? Due => _earliest is not null && _busyUntil > _earliest ? _busyUntil : _earliest;

    /// <summary>Gets whether the open batch began soon after a large one.</summary>
    public bool IsBusy => busyDelayMilliseconds > 0 && _busyUntil?.PlusMilliseconds(ProlongedMilliseconds) > _earliest;

    /// <summary>An event was added.</summary>
    public void OnEvent(Instant now) => _earliest ??= now.PlusMilliseconds(delayMilliseconds);

    /// <summary>A sender waits until the open batch is durable.</summary>
    public void OnAwaited() => _busyUntil = null;

    /// <summary>Gives a busy batch that is due another period, unless it is old.</summary>
    public void Prolong(Instant now)
    {
        if (IsBusy && Due <= now && now < _earliest?.PlusMilliseconds(ProlongedMilliseconds))
            _busyUntil = now.PlusMilliseconds(busyDelayMilliseconds);
    }

    /// <summary>A batch was closed.</summary>
    public void OnClosed(int events, Instant now) =>
        (_earliest, _busyUntil) = (null, events >= BusyEvents ? now.PlusMilliseconds(busyDelayMilliseconds) : null);
}
