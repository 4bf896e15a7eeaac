using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge;

/// <summary>Decides when a batch that is not full is closed.</summary>
/// <remarks>
/// Each batch costs every node a fixed amount of messages, syncs and disk space. So a busy stream collects events for longer, and a quiet
/// one closes only one small batch of routine events per period, after a first burst. Neither applies while a sender waits for an
/// acknowledgment, because that would limit the sender's rate.
/// </remarks>
/// <param name="delayMilliseconds">The time from the first event of a batch until it is closed.</param>
/// <param name="busyDelayMilliseconds">The time from the end of a large batch until the next one is closed, if that is later.</param>
/// <param name="quietDelayMilliseconds">The period of small batches of routine events.</param>
internal sealed class BatchTimer(int delayMilliseconds, int busyDelayMilliseconds, int quietDelayMilliseconds = 0)
{
    /// <summary>A batch with at least this many events shows that the stream is busy.</summary>
    public const int BusyEvents = 32;

    /// <summary>An idle stream saves up to this many periods, so that occasional events never wait.</summary>
    public const int BurstBatches = 32;

    private Instant? _earliest, _busyUntil, _quietUntil;
    private int _events;
    private bool _isHurried;

    /// <summary>Gets when the open batch is closed; null while it is empty.</summary>
    public Instant? Due => _earliest is { } earliest ? Later(Later(earliest, _busyUntil), MayWait ? _quietUntil : null) : null;

    // A batch that is packed as columns is worth its cost.
    private bool MayWait => !_isHurried && _events < BatchPacker.ColumnEventsMin;

    /// <summary>An event was added.</summary>
    public void OnEvent(Instant now, bool isRoutine = true)
    {
        _earliest ??= now.PlusMilliseconds(delayMilliseconds);
        _events++;
        _isHurried |= !isRoutine;
    }

    /// <summary>The open batch must not wait for the period of a quiet stream.</summary>
    public void Hurry() => _isHurried |= _events > 0;

    /// <summary>A sender waits until the open batch is durable.</summary>
    public void OnAwaited()
    {
        _busyUntil = null;
        Hurry();
    }

    /// <summary>A batch was closed.</summary>
    public void OnClosed(int events, Instant now)
    {
        if (!_isHurried && _events > 0)
        {
            var used = Later(now.PlusMilliseconds(-(long)BurstBatches * quietDelayMilliseconds), _quietUntil);
            _quietUntil = (used < now ? used : now).PlusMilliseconds(quietDelayMilliseconds);
        }

        (_earliest, _busyUntil) = (null, events >= BusyEvents ? now.PlusMilliseconds(busyDelayMilliseconds) : null);
        (_events, _isHurried) = (0, false);
    }

    private static Instant Later(Instant one, Instant? other) => other > one ? other.Value : one;
}
