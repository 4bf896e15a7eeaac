using System.Net.Sockets;
using System.Text.RegularExpressions;
using Massif.Events;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs;

/// <summary>The log messages of an output's writer. The class is partial for the source generators.</summary>
internal static partial class WriterLog
{
    private const int MaxErrorLength = 300;

    /// <summary>Returns an error message as one short printable line.</summary>
    public static string Shown(string error) =>
        EventText.Printable((error.Length > MaxErrorLength ? error[..MaxErrorLength] : error).TrimEnd('.'));

    /// <summary>Returns a failure without the words of the other side. They can quote a record, and no erasure reaches a log.</summary>
    public static string CauseOf(Exception failure)
    {
        var isLocal = (failure is DestinationException ? failure.InnerException : failure)
            is IOException or UnauthorizedAccessException or SocketException or HttpRequestException;
        var own = isLocal ? failure.Message : OwnWords().Match(failure.Message).Value;
        return Shown(own.Length == failure.Message.Length ? own : $"{own} (details: massif output ls)");
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: {Trouble}; retrying")]
    public static partial void Fails(ILogger logger, Exception? failure, string output, string trouble);

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: lost rejected records: their file is full or not writable")]
    public static partial void Lost(ILogger logger, string output);

    [LoggerMessage(Level = LogLevel.Information, Message = "output {Output}: the destination is available again")]
    public static partial void Works(ILogger logger, string output);

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: the destination did not close cleanly")]
    public static partial void NotClosed(ILogger logger, Exception failure, string output);

    [LoggerMessage(Level = LogLevel.Error, Message = "output {Output} has stopped; restart the gateway to resume it")]
    public static partial void Ended(ILogger logger, Exception failure, string output);

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output} has a gap: entries were deleted or expired before it wrote them")]
    public static partial void Gap(ILogger logger, string output);

    [LoggerMessage(Level = LogLevel.Warning, Message = "cannot erase from the files of the outputs: {Reason}; retrying")]
    public static partial void NotErased(ILogger logger, string reason);

    // Destinations put a reply after the first colon, or after the HTTP status.
    [GeneratedRegex(@"^.*?(: status \d+|(?=: )|$)", RegexOptions.Singleline)]
    private static partial Regex OwnWords();
}
