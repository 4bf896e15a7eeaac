using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Definitions;

/// <summary>The time of an event, in one of the forms that occur in messages.</summary>
internal sealed class TimeTarget(TimeTarget.Read read) : FieldTarget
{
    public delegate StatedTime Read(ReadOnlySpan<byte> text, scoped in ReceiveContext context);

    private const string Forms = "auto, mdy, dmy, iso, bsd, clf, unix, unix_ms, fortinet";
    private const int LengthMin = 9;

    public override int LengthMax => 48;

    public static FieldTarget? Parse(string form, out string? error)
    {
        error = null;
        if (form == "fortinet") return new FortinetTimeTarget();
        Read? read = form switch
        {
            "auto" => ReadAny,
            "mdy" => static (text, scoped in context) => WrittenDate.Read(text, context.DefaultOffsetMinutes, DateOrder.MonthFirst),
            "dmy" => static (text, scoped in context) => WrittenDate.Read(text, context.DefaultOffsetMinutes, DateOrder.DayFirst),
            "iso" => static (text, scoped in context) => ReadIso(text, context.DefaultOffsetMinutes),
            "bsd" => static (text, scoped in context) =>
                BsdTimestamp.Read(text, context.NearestNanoseconds, context.DefaultOffsetMinutes),
            "clf" => static (text, scoped in context) => ReadClf(text, context.DefaultOffsetMinutes),
            "unix" => static (text, scoped in _) => IsoTimestamp.ReadEpoch(text),
            "unix_ms" => static (text, scoped in _) => ReadMilliseconds(text),
            _ => null,
        };
        error = read is null ? $"'@timestamp' must be followed by a format: {Forms}" : null;
        return read is null ? null : new TimeTarget(read);
    }

    // Otherwise a pattern that begins with a time would fit any line in which an attacker has placed the rest of it.
    public override bool Accepts(ReadOnlySpan<byte> value) =>
        value.Length >= LengthMin && value.Length <= LengthMax && read(value, default).Length is > 0 and var length
        && (length == value.Length || ZoneNames.IsOnlyZone(value[length..]));

    public override void SetPair(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        if (value.Length >= LengthMin) Set(value, context, draft); // The pair says where it ends, and Set checks the rest.
    }

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        var time = read(value, context);
        if (time.Length == 0) return;
        draft.Flags &= ~EventFlags.NoTimestamp;
        time.Set(value, draft);
    }

    private static StatedTime ReadAny(ReadOnlySpan<byte> text, scoped in ReceiveContext context)
    {
        var time = WrittenDate.Read(text, context.DefaultOffsetMinutes);
        if (time.Length == 0) time = BsdTimestamp.Read(text, context.NearestNanoseconds, context.DefaultOffsetMinutes);
        return time.Length > 0 ? time : IsoTimestamp.ReadEpochOfAnyUnit(text);
    }

    // Some programs write slashes in the date: "2026/12/01 10:00:00".
    private static StatedTime ReadIso(ReadOnlySpan<byte> text, int defaultOffsetMinutes)
    {
        Span<byte> usual = stackalloc byte[40];
        if (text.Length > usual.Length || text.Length < 10 || text[4] != '/') return IsoTimestamp.Read(text, defaultOffsetMinutes);
        text.CopyTo(usual);
        usual[..10].Replace((byte)'/', (byte)'-');
        return IsoTimestamp.Read(usual[..text.Length], defaultOffsetMinutes);
    }

    // "10/Oct/2000:13:55:36 -0700", the Common Log Format of web servers.
    private static StatedTime ReadClf(ReadOnlySpan<byte> text, int defaultOffsetMinutes)
    {
        const int End = 20;
        if (text.Length < End || text[2] != '/' || text[6] != '/' || text[11] != ':') return default;
        var time = new CivilTime
        {
            Year = Digits.Four(text, 7),
            Month = BsdTimestamp.MonthOf(text[3..6]),
            Day = Digits.Two(text, 0),
            Hour = Digits.Two(text, 12),
            Minute = Digits.Two(text, 15),
            Second = Digits.Two(text, 18),
        };
        if (time is { Day: < 0 } or { Hour: < 0 } or { Minute: < 0 } or { Second: < 0 }) return default;
        var end = End;
        if (text[end..] is [(byte)'.' or (byte)',', ..]) end += 1 + Digits.Run(text, end + 1);
        short? offset = null;
        if (end < text.Length && NumericOffset.TryRead(text[(end + 1)..], out var length, out var minutes))
            (end, offset) = (end + 1 + length, minutes);
        return time.ToNanoseconds(offset ?? defaultOffsetMinutes) is { } instant
            ? new(end, instant, offset, offset is null ? EventFlags.TimeZoneAssumed : EventFlags.None)
            : StatedTime.Bad(end);
    }

    private static StatedTime ReadMilliseconds(ReadOnlySpan<byte> text)
    {
        const int Length = 13; // The years 2001 to 2286.
        if (text.Length != Length || Digits.Run(text, 0) != Length) return default;
        var milliseconds = 0L;
        foreach (var digit in text) milliseconds = (milliseconds * 10) + (digit - '0');
        return milliseconds > 9_000_000_000_000
            ? StatedTime.Bad(Length)
            : new(Length, milliseconds * 1_000_000, null, EventFlags.EpochTimestamp);
    }
}
