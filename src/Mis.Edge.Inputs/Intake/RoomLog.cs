using Massif.Reb.Protocol;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Writes to the log of a node that senders wait, and later that they do so no more.</summary>
/// <remarks>Short waits are usual under load, so each state must last before it is logged. There are at most two lines a minute.</remarks>
/// <param name="logger">The log.</param>
/// <param name="reason">Returns why senders wait.</param>
internal sealed partial class RoomLog(ILogger logger, Func<string> reason)
{
    /// <summary>How long senders wait before it is logged, in milliseconds.</summary>
    public const int FullMilliseconds = 1_000;

    /// <summary>How long there is room before it is logged, in milliseconds.</summary>
    public const int RoomMilliseconds = 60_000;

    private bool _isFull; // What the log says.
    private Instant? _changed;

    /// <summary>Takes the state after a turn of the host.</summary>
    /// <param name="accepts">Whether the host accepts more input.</param>
    /// <param name="now">The time.</param>
    public void Take(bool accepts, Instant now)
    {
        if (accepts != _isFull)
        {
            _changed = null;
            return;
        }

        _changed ??= now;
        if (now < _changed.Value.PlusMilliseconds(accepts ? RoomMilliseconds : FullMilliseconds)) return;
        (_isFull, _changed) = (!accepts, null);
        if (accepts) LogRoom(logger);
        else LogFull(logger, reason());
    }

    [LoggerMessage(Level = LogLevel.Warning, EventName = "full", Message = "{Reason}")]
    private static partial void LogFull(ILogger logger, string reason);

    [LoggerMessage(
        Level = LogLevel.Information,
        EventName = "room",
        Message = "the spool has had free space for a minute: senders are no longer blocked")]
    private static partial void LogRoom(ILogger logger);
}
