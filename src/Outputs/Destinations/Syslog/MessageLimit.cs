using System.Text;
using Massif.Outputs.Formats;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>Shortens messages that are longer than what the receiver takes as one, and rejects those that this would break.</summary>
/// <remarks>
/// A receiver that divides a long message takes its end for a message of its own. So a sender could write one there in the name of any
/// host. Not thread-safe.
/// </remarks>
/// <param name="options">The settings.</param>
/// <param name="context">The log of the output.</param>
internal sealed partial class MessageLimit(SyslogDestinationOptions options, DestinationContext context)
{
    /// <summary>What ends a text that was cut.</summary>
    public const string CutMark = " [cut]";

    private bool _isTold;

    private int Max => options.MessageBytesMax;

    /// <summary>Returns the records to send, and the result once they are sent.</summary>
    public (IReadOnlyList<OutputRecord> Fitting, WriteResult Result) Apply(IReadOnlyList<OutputRecord> records)
    {
        if (records.All(record => record.Bytes.Length <= Max)) return (records, WriteResult.Taken);
        var (fitting, refused, shortened) = (new List<OutputRecord>(), new List<RefusedRecord>(), 0);
        foreach (var (index, record) in records.Index())
        {
            if (record.Bytes.Length <= Max)
            {
                fitting.Add(record);
            }
            else if (Shorten(record.Bytes.Span) is { } bytes)
            {
                fitting.Add(record with { Bytes = bytes });
                shortened++;
            }
            else
            {
                refused.Add(new(index, $"its {record.Bytes.Length} bytes cannot be shortened to max_message_bytes"));
            }
        }

        if (!_isTold) LogTooLong(context.Logger, context.Output, Max);
        _isTold = true;
        return (fitting, new(refused, default) { Undecided = 0, Shortened = shortened });
    }

    private byte[]? Shorten(ReadOnlySpan<byte> message)
    {
        var start = SyslogFormat.LengthOfHeader(options.Header, message);
        if (start > 0 || options.Header == SyslogHeader.None)
        {
            var body = message[start..];
            if (JsonShortener.Parse(body) is { } json) return json.Fit(Max - start) is { } fit ? [.. message[..start], .. fit] : null;
        }

        return options.Cutting switch
        {
            SyslogCutting.Anywhere => Cut(message),
            SyslogCutting.InLastValue when Cut(message) is var cut && HasLastKey(cut) => cut,
            _ => null,
        };
    }

    // CEF escapes = in its values, and LEEF its delimiter. In both, the message is the last pair.
    private static bool HasLastKey(ReadOnlySpan<byte> cut) =>
        cut.IndexOf("\tmsg="u8) >= 0 || (cut.IndexOf("CEF:0|"u8) >= 0 && cut.IndexOf(" msg="u8) >= 0);

    private byte[] Cut(ReadOnlySpan<byte> message)
    {
        var length = Max - CutMark.Length;
        while (length > 0 && (message[length] & 0xC0) == 0x80) length--; // Not inside a character of UTF-8.
        return [.. message[..length].TrimEnd((byte)'\\'), .. Encoding.ASCII.GetBytes(CutMark)]; // Nor inside an escape sequence.
    }

    [LoggerMessage(LogLevel.Warning, "output {Output}: records above {Max} bytes are shortened or rejected; see: massif output ls")]
    private static partial void LogTooLong(ILogger logger, string output, int max);
}
