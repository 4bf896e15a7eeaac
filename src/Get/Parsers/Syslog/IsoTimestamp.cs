using System.Runtime.Intrinsics;
using Massif.Events;

namespace Massif.Get.Parsers.Syslog;

/// <summary>
/// Timestamps of RFC 5424 section 6.2.3 and their variants: a space or a lower-case letter instead of T, a comma instead of the
/// decimal point, an offset without colon or no offset; and seconds since 1970.
/// </summary>
internal static class IsoTimestamp
{
    private const int SecondsEnd = 19; // 2026-11-20T12:00:01

    /// <summary>Reads an ISO 8601 timestamp at the start of the text.</summary>
    public static StatedTime Read(ReadOnlySpan<byte> text, int defaultOffsetMinutes)
    {
        if (!HasShape(text)) return default;

        var fixedPart = text[..SecondsEnd]; // With a constant length, the places below need no checks.
        var time = new CivilTime
        {
            Year = (Two(fixedPart, 0) * 100) + Two(fixedPart, 2),
            Month = Two(fixedPart, 5),
            Day = Two(fixedPart, 8),
            Hour = Two(fixedPart, 11),
            Minute = Two(fixedPart, 14),
            Second = Two(fixedPart, 17),
        };
        var flags = text[10] == 't' ? EventFlags.TimestampLowercase : EventFlags.None;
        var at = SecondsEnd;
        if (at < text.Length && text[at] is (byte)'.' or (byte)',')
        {
            var digits = Digits.Run(text, at + 1);
            if (digits == 0) return StatedTime.Bad(at + 1);
            time.Nanosecond = Digits.Fraction(text.Slice(at + 1, digits));
            if (digits > 6) flags |= EventFlags.TimestampFractionOver6;
            at += 1 + digits;
        }

        var offset = ReadOffset(text, ref at, ref flags);
        var instant = time.ToNanoseconds(offset ?? defaultOffsetMinutes);
        return instant is null ? StatedTime.Bad(at) : new(at, instant, offset, flags);
    }

    /// <summary>Reads seconds since 1970, with or without a fraction, up to a space or the end.</summary>
    public static StatedTime ReadEpoch(ReadOnlySpan<byte> text)
    {
        // Nine and ten digits are the years 1973 to 2286. Other lengths are not timestamps.
        var digits = Digits.Run(text, 0);
        if (digits is < 9 or > 10) return default;

        var seconds = 0L;
        foreach (var digit in text[..digits]) seconds = (seconds * 10) + (digit - '0');
        var (at, nanosecond) = (digits, 0);
        var flags = EventFlags.EpochTimestamp;
        if (at < text.Length && text[at] == '.')
        {
            var fraction = Digits.Run(text, at + 1);
            if (fraction == 0) return default;
            nanosecond = Digits.Fraction(text.Slice(at + 1, fraction));
            at += 1 + fraction;
        }

        if (at < text.Length && text[at] != ' ') return default;
        if (seconds > 9_000_000_000) return StatedTime.Bad(at); // Does not fit into 64 bits of nanoseconds.
        return new(at, (seconds * 1_000_000_000) + nanosecond, null, flags);
    }

    /// <summary>Like <see cref="ReadEpoch"/>, but also reads a text that is whole milliseconds, microseconds or nanoseconds.</summary>
    public static StatedTime ReadEpochOfAnyUnit(ReadOnlySpan<byte> text)
    {
        if (text.Length is not (13 or 16 or 19) || Digits.Run(text, 0) != text.Length) return ReadEpoch(text);
        var seconds = ReadEpoch(text[..10]);
        return seconds with { Length = text.Length, Nanoseconds = seconds.Nanoseconds + Digits.Fraction(text[10..]) };
    }

    /// <summary>Reads Z, ±hh:mm, ±hhmm or ±hh. If there is none, returns null and sets the flag.</summary>
    private static short? ReadOffset(ReadOnlySpan<byte> text, ref int at, ref EventFlags flags)
    {
        if (at < text.Length && text[at] is (byte)'Z' or (byte)'z')
        {
            if (text[at] == 'z') flags |= EventFlags.TimestampLowercase;
            at++;
            return 0;
        }

        if (NumericOffset.TryRead(text[at..], out var length, out var minutes))
        {
            at += length;
            return minutes;
        }

        flags |= EventFlags.TimeZoneAssumed;
        return null;
    }

    private static bool HasShape(ReadOnlySpan<byte> text)
    {
        if (text.Length < SecondsEnd) return false;
        var (lowest, highest) = (Vector128.Create("0000-00-00 00:00"u8), Vector128.Create("9999-99-99t99:99"u8));
        return Vector128.LessThanOrEqualAll(Vector128.Create(text) - lowest, highest - lowest)
            && text[10] is (byte)'T' or (byte)'t' or (byte)' ' && text[16] == ':' && Digits.Two(text, 17) >= 0;
    }

    private static int Two(ReadOnlySpan<byte> digits, int at) => (digits[at] * 10) + digits[at + 1] - (11 * '0');
}

/// <summary>Offsets from UTC as numbers.</summary>
internal static class NumericOffset
{
    /// <summary>Reads ±hh:mm, ±hhmm or ±hh; the sign also applies to the minutes.</summary>
    public static bool TryRead(ReadOnlySpan<byte> text, out int length, out short minutes)
    {
        (length, minutes) = (0, 0);
        if (text.IsEmpty || text[0] is not ((byte)'+' or (byte)'-')) return false;

        var hour = Digits.Two(text, 1);
        if (hour is < 0 or > 23) return false;
        var colon = text.Length > 3 && text[3] == ':' ? 1 : 0;
        var minute = Digits.Two(text, 3 + colon);
        if (minute > 59 || (minute < 0 && colon == 1)) return false;
        length = minute < 0 ? 3 : 5 + colon;
        var total = (hour * 60) + Math.Max(0, minute);
        minutes = (short)(text[0] == '-' ? -total : total);
        return true;
    }
}
