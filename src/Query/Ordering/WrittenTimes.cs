namespace Massif.Query;

/// <summary>Reads the dates and times of ISO 8601 that programs write into their fields. One without an offset is in UTC.</summary>
internal static class WrittenTimes
{
    private const int NanosecondsPerSecond = 1_000_000_000, SecondsPerDay = 86_400;

    /// <summary>Returns the nanoseconds since 1970 that a whole text stands for; null if it is no time.</summary>
    public static Int128? Read(ReadOnlySpan<byte> text)
    {
        if (TakeDate(ref text) is not { } days) return null;
        var seconds = (long)days * SecondsPerDay;
        if (text.IsEmpty) return (Int128)seconds * NanosecondsPerSecond;

        if (!Skip(ref text, "T "u8) || Take(ref text, 2, 23) is not { } hour) return null;
        if (!Skip(ref text, ":"u8) || Take(ref text, 2, 59) is not { } minute) return null;
        seconds += (hour * 3_600) + (minute * 60);
        var fraction = 0;
        if (Skip(ref text, ":"u8))
        {
            if (Take(ref text, 2, 60) is not { } second) return null; // 60 is a leap second.
            seconds += second;
            if (Skip(ref text, ".,"u8)) fraction = TakeFraction(ref text);
        }

        return OffsetOf(text) is { } offset ? ((Int128)(seconds - offset) * NanosecondsPerSecond) + fraction : null;
    }

    private static int? TakeDate(ref ReadOnlySpan<byte> text)
    {
        if (Take(ref text, 4, 9_999) is not (> 0 and { } year) || !Skip(ref text, "-"u8)) return null;
        if (Take(ref text, 2, 12) is not (> 0 and { } month) || !Skip(ref text, "-"u8)) return null;
        if (Take(ref text, 2, DateTime.DaysInMonth(year, month)) is not (> 0 and { } day)) return null;
        return new DateOnly(year, month, day).DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber;
    }

    // Digits after the ninth add nothing.
    private static int TakeFraction(ref ReadOnlySpan<byte> text)
    {
        var nanoseconds = 0;
        for (var weight = NanosecondsPerSecond / 10; Take(ref text, 1, 9) is { } digit; weight /= 10) nanoseconds += digit * weight;
        return nanoseconds;
    }

    private static int? OffsetOf(ReadOnlySpan<byte> text)
    {
        if (text.IsEmpty) return 0;
        Skip(ref text, " "u8);
        if (text.SequenceEqual("Z"u8) || text.SequenceEqual("UTC"u8)) return 0;
        var sign = text is [(byte)'-', ..] ? -1 : 1;
        if (!Skip(ref text, "+-"u8) || Take(ref text, 2, 23) is not { } hours) return null;
        if (text.IsEmpty) return sign * hours * 3_600;
        Skip(ref text, ":"u8);
        return Take(ref text, 2, 59) is { } minutes && text.IsEmpty ? sign * ((hours * 3_600) + (minutes * 60)) : null;
    }

    private static bool Skip(ref ReadOnlySpan<byte> text, ReadOnlySpan<byte> oneOf)
    {
        if (text.IsEmpty || !oneOf.Contains(text[0])) return false;
        text = text[1..];
        return true;
    }

    private static int? Take(ref ReadOnlySpan<byte> text, int digits, int most)
    {
        if (text.Length < digits || text[..digits].ContainsAnyExceptInRange((byte)'0', (byte)'9')) return null;
        var number = 0;
        foreach (var digit in text[..digits]) number = (number * 10) + (digit - '0');
        text = text[digits..];
        return number <= most ? number : null;
    }
}
