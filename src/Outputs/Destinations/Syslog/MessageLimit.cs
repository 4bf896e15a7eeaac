using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>Cuts messages that are longer than what the receiver takes as one.</summary>
/// <remarks>
/// A receiver that divides a long message takes its end for a message of its own. So a sender could write one there in the name of any
/// host. Not thread-safe.
/// </remarks>
/// <param name="max">The longest message in bytes.</param>
/// <param name="context">The log of the output.</param>
internal sealed partial class MessageLimit(int max, DestinationContext context)
{
    private byte[] _short = [];
    private bool _isTold;

    /// <summary>Gets what ends a message that was cut.</summary>
    public static ReadOnlySpan<byte> CutMark => " [cut]"u8;

    /// <summary>Returns the message, or its beginning, which is valid until the next call.</summary>
    public ReadOnlyMemory<byte> Apply(ReadOnlyMemory<byte> message)
    {
        if (message.Length <= max) return message;
        if (!_isTold) LogCut(context.Logger, context.Output, message.Length, max);
        _isTold = true;

        var length = max - CutMark.Length;
        while (length > 0 && (message.Span[length] & 0xC0) == 0x80) length--; // Not inside a character of UTF-8.
        if (_short.Length == 0) _short = new byte[max];
        message.Span[..length].CopyTo(_short);
        CutMark.CopyTo(_short.AsSpan(length));
        return _short.AsMemory(0, length + CutMark.Length);
    }

    [LoggerMessage(LogLevel.Warning, "output {Output}: truncated a record of {Length} bytes to the limit of {Max}; more may follow")]
    private static partial void LogCut(ILogger logger, string output, int length, int max);
}
