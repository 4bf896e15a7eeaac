using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>The header before a syslog message.</summary>
public enum SyslogHeader
{
    /// <summary>The syslog protocol (RFC 5424). Its structured data has the id of the record.</summary>
    Rfc5424,

    /// <summary>The older format (RFC 3164). Its time has no zone and is written in UTC.</summary>
    Rfc3164,

    /// <summary>No header, for a format that is a whole message itself.</summary>
    None,
}

/// <summary>Another format behind a syslog header with the facility, severity, host and program of the original event.</summary>
/// <remarks>
/// The time is the event time: for a live event the trusted time of its edge, which no source can choose. What is no event has the facility
/// 13 (log audit) and the program <c>massif</c>.
/// </remarks>
/// <param name="header">RFC 5424 or RFC 3164.</param>
/// <param name="format">Writes the message.</param>
internal sealed class SyslogFormat(SyslogHeader header, IOutputFormat format) : IOutputFormat
{
    private const int AuditFacility = 13;

    // A raw line has a header already.
    private readonly IOutputFormat _inner = format is RawFormat ? new MessageFormat() : format;
    private readonly ArrayBufferWriter<byte> _message = new();

    /// <inheritdoc />
    public string MediaType => "text/plain";

    private static ReadOnlySpan<byte> ByteOrderMark => [0xEF, 0xBB, 0xBF];

    /// <summary>Returns the length of a message's header, with the byte order mark; 0 if it has none.</summary>
    public static int LengthOfHeader(SyslogHeader header, ReadOnlySpan<byte> message)
    {
        if (header == SyslogHeader.None) return 0;
        // No part has a space in it, except for the structured data, and for the time of RFC 3164, which has a fixed length.
        var (length, spaces) = header == SyslogHeader.Rfc5424 ? (0, 8) : (message.IndexOf((byte)'>') + 17, 2);
        for (; spaces > 0 && length < message.Length; length++)
            if (message[length] == ' ') spaces--;
        return spaces > 0 ? 0 : length + (message[length..].StartsWith(ByteOrderMark) ? ByteOrderMark.Length : 0);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        Span<byte> address = stackalloc byte[IpAddress.TextLengthMax];
        scoped var host = view.Text(EventField.Host);
        if (host.IsEmpty && view.TryGetAddress(EventField.PeerAddress, out var peer))
        {
            peer.TryFormat(address, out var addressLength);
            host = address[..addressLength];
        }

        var isFinding = ProbeFinding.Is(view);
        WriteHeader(destination, new()
        {
            Priority = (view.Facility * 8) + view.Severity,
            Time = view.EventTime < 0 ? view.TimeObserved : view.EventTime, // Receivers cannot read a year before 1970.
            Arrival = AlarmTiming.Of(view.EventTime, view.TimeObserved).LateSeconds > 0 ? view.TimeObserved : null,
            Host = host,
            Program = isFinding ? ProbeFinding.ProgramUtf8 : view.Text(EventField.App),
            Process = isFinding ? default : view.Text(EventField.ProcId),
            Kind = view.Text(EventField.MsgId),
            Id = Descriptions.IdOf(id, stackalloc byte[Descriptions.EventIdBytesMax]),
        });
        _message.ResetWrittenCount();
        _inner.Write(_message, view, id);
        WriteMessage(destination);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm)
    {
        WriteHeader(destination, Scales.SyslogOf(alarm.Severity), alarm.Last, "alarm"u8, Descriptions.IdOf(alarm));
        _inner.Write(_message, alarm);
        WriteMessage(destination);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision)
    {
        WriteHeader(destination, Scales.ChangeSeverity, Descriptions.TimeOf(decision), "change"u8, Descriptions.IdOf(decision));
        _inner.Write(_message, decision);
        WriteMessage(destination);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault)
    {
        WriteHeader(destination, Scales.FaultSeverity, fault.Time, "fault"u8, fault.Id);
        _inner.Write(_message, fault);
        WriteMessage(destination);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap)
    {
        WriteHeader(destination, Scales.GapSeverity, gap.Time, "gap"u8, gap.Id);
        _inner.Write(_message, gap);
        WriteMessage(destination);
    }

    private void WriteHeader(IBufferWriter<byte> to, int severity, long time, ReadOnlySpan<byte> kind, string id)
    {
        _message.ResetWrittenCount();
        WriteHeader(to, new()
        {
            Priority = (AuditFacility * 8) + severity,
            Time = time,
            Host = "massif"u8,
            Program = "massif"u8,
            Kind = kind,
            Id = Encoding.ASCII.GetBytes(id),
        });
    }

    private void WriteHeader(IBufferWriter<byte> to, in Origin origin)
    {
        if (header == SyslogHeader.Rfc5424) WriteRfc5424(to, origin);
        else WriteRfc3164(to, origin);
    }

    // RFC 5424 section 6: HEADER SP STRUCTURED-DATA SP MSG, with the longest lengths of section 6.2.
    private static void WriteRfc5424(IBufferWriter<byte> to, in Origin origin)
    {
        Span<byte> time = stackalloc byte[Rfc3339.Length];
        Rfc3339.Format(origin.Time, time);
        WritePriority(to, origin.Priority);
        to.Write("1 "u8);
        to.Write(time[..26]); // At most six digits of a second (section 6.2.3).
        to.Write("Z "u8);
        WriteWord(to, origin.Host, 255);
        to.Write(" "u8);
        WriteWord(to, origin.Program, 48);
        to.Write(" "u8);
        WriteWord(to, origin.Process, 128);
        to.Write(" "u8);
        WriteWord(to, origin.Kind, 32);

        // 32473 is the number for examples (RFC 5612). An id has no character that needs an escape (section 6.3.3).
        to.Write(" [massif@32473 id=\""u8);
        to.Write(origin.Id);
        if (origin.Arrival is { } arrival)
        {
            Rfc3339.Format(arrival, time);
            to.Write("\" arrival=\""u8);
            to.Write(time);
        }

        to.Write("\"] "u8);
    }

    // RFC 3164 section 4.1: <PRI>Mmm dd hh:mm:ss HOSTNAME TAG[process]: CONTENT.
    private static void WriteRfc3164(IBufferWriter<byte> to, in Origin origin)
    {
        WritePriority(to, origin.Priority);
        var time = DateTime.UnixEpoch.AddTicks(origin.Time / 100);
        var form = time.Day < 10 ? "MMM  d HH:mm:ss " : "MMM dd HH:mm:ss ";
        time.TryFormat(to.GetSpan(16), out var written, form, CultureInfo.InvariantCulture);
        to.Advance(written);
        WriteWord(to, origin.Host, 255);
        to.Write(" "u8);
        WriteWord(to, origin.Program, 32, isTag: true);
        if (!origin.Process.IsEmpty)
        {
            to.Write("["u8);
            WriteWord(to, origin.Process, 128, isTag: true);
            to.Write("]"u8);
        }

        to.Write(": "u8);
    }

    private static void WritePriority(IBufferWriter<byte> to, int priority)
    {
        Utf8.TryWrite(to.GetSpan(8), CultureInfo.InvariantCulture, $"<{priority}>", out var written);
        to.Advance(written);
    }

    // PRINTUSASCII without spaces; "-" stands for nothing. A tag also ends at these brackets and at a colon.
    private static void WriteWord(IBufferWriter<byte> to, ReadOnlySpan<byte> text, int bytesMax, bool isTag = false)
    {
        if (text.IsEmpty) text = "-"u8;
        if (text.Length > bytesMax) text = text[..bytesMax];
        var word = to.GetSpan(text.Length);
        for (var i = 0; i < text.Length; i++)
        {
            var isAllowed = text[i] is > 32 and < 127 && !(isTag && text[i] is (byte)':' or (byte)'[' or (byte)']');
            word[i] = isAllowed ? text[i] : (byte)'_';
        }

        to.Advance(text.Length);
    }

    // RFC 5424 section 6.4: UTF-8 begins with a byte order mark, anything else must not. ASCII needs none, so JSON goes without it.
    private void WriteMessage(IBufferWriter<byte> to)
    {
        var message = _message.WrittenSpan;
        if (header == SyslogHeader.Rfc5424)
        {
            if (message.StartsWith(ByteOrderMark)) message = message[ByteOrderMark.Length..];
            if (!Ascii.IsValid(message) && Utf8.IsValid(message)) to.Write(ByteOrderMark);
        }

        to.Write(message);
    }

    private readonly ref struct Origin
    {
        public required int Priority { get; init; }

        public required long Time { get; init; }

        public long? Arrival { get; init; }

        public required ReadOnlySpan<byte> Host { get; init; }

        public required ReadOnlySpan<byte> Program { get; init; }

        public ReadOnlySpan<byte> Process { get; init; }

        public required ReadOnlySpan<byte> Kind { get; init; }

        public required ReadOnlySpan<byte> Id { get; init; }
    }
}
