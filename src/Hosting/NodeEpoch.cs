using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>The log line at the begin of an epoch.</summary>
public static partial class NodeEpoch
{
    /// <summary>Logs that an epoch begins.</summary>
    [LoggerMessage(Level = LogLevel.Information, EventName = "epoch", Message = "epoch {Epoch} started, signed by {Operator}")]
    public static partial void Log(ILogger logger, uint epoch, string @operator);
}
