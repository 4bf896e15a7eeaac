using Massif.Domain;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Cli;

/// <summary>The last entry in the log of a node, and its exit code.</summary>
internal static partial class NodeExit
{
    /// <summary>Logs why a node ends, and returns the exit code.</summary>
    /// <param name="failure">The error that ended it; null if it was asked to stop.</param>
    /// <param name="logger">The log of the node.</param>
    public static int Explain(Exception? failure, ILogger logger)
    {
        switch (failure)
        {
            case null:
                LogStopping(logger);
                return ExitCodes.Ok;
            case DiskFailedException disk:
                LogDiskFailed(logger, disk.Message);
                return ExitCodes.Disk;
            case IOException error:
                LogFailed(logger, error.Message);
                return ExitCodes.Failed;
            case NotInDomainException gone:
                LogFailed(logger, gone.Message);
                return ExitCodes.Removed;
            default:
                LogBroken(logger, failure);
                return ExitCodes.Failed;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "stopping")]
    private static partial void LogStopping(ILogger logger);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "an internal invariant was violated. The node is exiting, because stopping is safer than returning wrong results")]
    private static partial void LogBroken(ILogger logger, Exception failure);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "the disk did not return the data that it had confirmed: {Trouble}. Exiting, because the node cannot rely on this " +
            "disk. Check the disk (dmesg, smartctl). Then start the node again, or move its data directory away and start with an " +
            "empty one")]
    private static partial void LogDiskFailed(ILogger logger, string trouble);

    [LoggerMessage(Level = LogLevel.Critical, Message = "the node is exiting: {Trouble}")]
    private static partial void LogFailed(ILogger logger, string trouble);
}
