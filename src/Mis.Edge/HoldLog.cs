using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge;

/// <summary>Logs when an edge starts and stops holding back bulk events.</summary>
/// <param name="logger">The log.</param>
internal sealed partial class HoldLog(ILogger logger)
{
    /// <summary>The explanation for the log and the health endpoints.</summary>
    public const string Reason = "holding back bulk events in the spool, because too many cores have a lagging archive "
        + "or are unreachable, or because the edge's tenant exceeds its rate quota. Run massif status for details";

    private bool _isHolding;

    /// <summary>Takes the state after a turn of the host.</summary>
    public void Take(bool isHolding)
    {
        if (isHolding == _isHolding) return;
        _isHolding = isHolding;
        if (isHolding) LogHolding(logger);
        else LogResumed(logger);
    }

    [LoggerMessage(Level = LogLevel.Warning, EventName = "holding_back", Message = Reason)]
    private static partial void LogHolding(ILogger logger);

    [LoggerMessage(Level = LogLevel.Information, EventName = "resumed", Message = "bulk events are no longer held back")]
    private static partial void LogResumed(ILogger logger);
}
