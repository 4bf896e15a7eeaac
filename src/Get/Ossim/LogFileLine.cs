using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Ossim;

/// <summary>
/// Writes a line as a syslog server writes it to a file, because plug-ins read that: <c>Dec  1 10:00:00 gate sshd[7]: text</c>.
/// </summary>
internal static class LogFileLine
{
    /// <summary>Most characters of a line.</summary>
    public const int LengthMax = 8_192;

    private const int HeaderMax = 512;

    /// <summary>Returns the most characters that a line can have. What is longer is not read.</summary>
    public static int Room(ReadOnlySpan<byte> message, EventDraft draft) =>
        Math.Min(LengthMax, Math.Max(message.Length, draft.Raw.Length) + HeaderMax);

    /// <summary>Writes the line of an event whose header was read, and returns its length.</summary>
    /// <param name="message">The message behind the header.</param>
    /// <param name="context">Information of the receiver.</param>
    /// <param name="draft">The event.</param>
    /// <param name="line">Gets the line.</param>
    public static int Write(ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft, Span<char> line)
    {
        if (draft.Parser == EventParser.Raw) return Write(message, line);
        if (IsUsual(draft)) return Write(WithoutPri(draft.Raw), line);
        var text = HeaderOf(context, draft);
        var header = Math.Min(text.Length, HeaderMax);
        text.AsSpan(0, header).CopyTo(line);
        return header + Write(message, line[header..]);
    }

    /// <summary>
    /// Writes the line as the program has written it to a log of its own, and returns its length; 0 if it is the same as the usual line, or
    /// if no program writes such lines to a file.
    /// </summary>
    /// <param name="message">The message behind the header.</param>
    /// <param name="draft">The event.</param>
    /// <param name="line">Gets the line.</param>
    public static int WriteOwn(ReadOnlySpan<byte> message, EventDraft draft, Span<char> line) => draft.Parser switch
    {
        EventParser.Input => Write(message, line),
        EventParser.Rfc3164 or EventParser.Cisco when !IsUsual(draft) => Write(WithoutPri(draft.Raw), line),
        _ => 0,
    };

    private static int Write(ReadOnlySpan<byte> message, Span<char> line)
    {
        var length = Encoding.UTF8.GetChars(message[..Math.Min(message.Length, line.Length)], line);
        return line[..length].TrimEnd().Length;
    }

    // Most lines have the usual form already.
    private static bool IsUsual(EventDraft draft) => draft.Parser is EventParser.Rfc3164 or EventParser.Cisco && draft.Has(EventField.Host)
        && draft.Text(EventField.TimestampText) is [>= (byte)'A' and <= (byte)'Z', ..];

    private static ReadOnlySpan<byte> WithoutPri(ReadOnlySpan<byte> raw) =>
        raw.StartsWith("<"u8) ? raw[(raw.IndexOf((byte)'>') + 1)..] : raw;

    private static string HeaderOf(scoped in ReceiveContext context, EventDraft draft)
    {
        var offset = draft.TimeOffsetMinutes ?? context.DefaultOffsetMinutes;
        var time = DateTime.UnixEpoch.AddTicks((draft.Time ?? draft.TimeObserved) / 100).AddMinutes(offset);
        var host = draft.Has(EventField.Host) ? EventText.Decode(draft.Text(EventField.Host)) : "-";
        var (app, process) = (EventText.Decode(draft.Text(EventField.App)), EventText.Decode(draft.Text(EventField.ProcId)));
        var tag = (app.Length, process.Length) switch
        {
            (0, _) => "",
            (_, 0) => $"{app}: ",
            _ => $"{app}[{process}]: ",
        };
        return string.Create(CultureInfo.InvariantCulture, $"{time:MMM} {time.Day,2} {time:HH:mm:ss} {host} {tag}");
    }
}
