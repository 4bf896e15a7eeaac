using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Structured;

/// <summary>
/// The format of Kubernetes components and glog: <c>E1201 10:00:00.000000 7 sync.go:48] "text" pod="a"</c>. Pairs follow only a quoted
/// text, and glog can put the year before the month.
/// </summary>
internal sealed class KlogParser : IMessageParser
{
    /// <inheritdoc />
    public IReadOnlyList<string> Applications => [];

    /// <inheritdoc />
    public bool MayBegin(byte first) => "IWEF"u8.Contains(first);

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        var time = ReadTime(message[1..], context);
        if (time.Nanoseconds is null) return false;
        var rest = message[(1 + time.Length)..].TrimStart((byte)' ');
        var (thread, close) = (Digits.Run(rest, 0), rest.IndexOf((byte)']'));
        if (thread == 0 || close <= thread || rest[thread] != ' ') return false;
        var caller = rest[(thread + 1)..close];
        if (caller.Contains((byte)' ') || !caller.Contains((byte)':')) return false;

        var text = rest[(close + 1)..].TrimStart((byte)' ');
        var fields = new LogFields(message);
        var (end, isCut) = (text.StartsWith("\""u8) ? LogfmtParser.ClosingQuote(text) : text.Length, false);
        if (end < text.Length) fields.Add("msg"u8, text[1..end], isEscaped: text[..end].Contains((byte)'\\'));
        if (end == text.Length || LogfmtParser.Collect(text[(end + 1)..], hasBrackets: true, ref fields, out isCut) < 0)
        {
            fields = new(message);
            fields.Add("msg"u8, text);
        }
        else if (isCut)
        {
            draft.Flags |= EventFlags.Truncated;
        }

        fields.Add("caller"u8, caller);
        draft.Severity = (char)message[0] switch { 'I' => 6, 'W' => 4, 'E' => 3, _ => 2 };
        LogRecord.TrySetTime(time, message[1..], isVague: false, context, draft);
        LogRecord.SetMessage(fields, 0, draft);
        LogRecord.AddFields(ref fields, except: [0], context, draft);
        return true;
    }

    private static StatedTime ReadTime(ReadOnlySpan<byte> text, scoped in ReceiveContext context)
    {
        var date = Digits.Run(text, 0);
        if (date is not (4 or 8) || text[date..] is not [(byte)' ', _, _, (byte)':', _, _, (byte)':', _, _, (byte)'.', ..]) return default;
        var fraction = Digits.Run(text, date + 10);
        var time = new CivilTime
        {
            Year = Digits.Four(text, 0),
            Month = Digits.Two(text, date - 4),
            Day = Digits.Two(text, date - 2),
            Hour = Digits.Two(text, date + 1),
            Minute = Digits.Two(text, date + 4),
            Second = Digits.Two(text, date + 7),
            Nanosecond = Digits.Fraction(text.Slice(date + 10, fraction)),
        };
        if (time is { Hour: < 0 } or { Minute: < 0 } or { Second: < 0 }) return default;
        var (length, offset) = (date + 10 + fraction, context.DefaultOffsetMinutes);
        return date == 8
            ? new(length, time.ToNanoseconds(offset), null, EventFlags.TimeZoneAssumed)
            : new(length, time.AssumeYear(context.NearestNanoseconds, offset), null, EventFlags.TimeZoneAssumed | EventFlags.YearAssumed);
    }
}
