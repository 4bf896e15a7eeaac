using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Records;

/// <summary>Reads the values of fields in the forms that common senders use.</summary>
internal static class FactValues
{
    private const int WordMax = 16;
    private const int NumberBytesMax = 40;
    internal const long TimeMax = 9_200_000_000_000_000_000; // The year 2261. Adding a fraction cannot overflow.

    /// <summary>Reads a date and time, or the seconds, milliseconds, microseconds or nanoseconds since 1970.</summary>
    /// <param name="text">The value.</param>
    /// <param name="offsetMinutes">The zone of a time that names none.</param>
    /// <param name="isUsual">Whether it is ISO 8601 or a number without exponent. Other forms also stay labels.</param>
    public static StatedTime Time(ReadOnlySpan<byte> text, int offsetMinutes, out bool isUsual)
    {
        isUsual = true;
        var iso = IsoTimestamp.Read(text, offsetMinutes);
        if (iso.Length > 0) return iso.Length == text.Length ? iso : Date(text, offsetMinutes);
        if (Epoch(text) is { } epoch) return new(text.Length, epoch, null, default);
        isUsual = false;
        if (text is [>= (byte)'A', ..] && BsdTimestamp.Read(text, 0, offsetMinutes) is { Length: > 0 } bsd)
            return (bsd.Flags & EventFlags.YearAssumed) == 0 ? bsd : default;
        Span<byte> plain = stackalloc byte[NumberBytesMax];
        return text.Length <= NumberBytesMax && decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            && number.TryFormat(plain, out var length, default, CultureInfo.InvariantCulture)
                ? new(text.Length, Epoch(plain[..length]), null, default)
                : Date(text, offsetMinutes);
    }

    /// <summary>Reads a date and time at the start of a text. Its length is 0 if there is none.</summary>
    public static StatedTime Date(ReadOnlySpan<byte> text, int offsetMinutes) =>
        IsoTimestamp.Read(text, offsetMinutes) is { Length: > 0 } iso
            ? ProgramLog.AddZone(iso, text, offsetMinutes)
            : WrittenDate.Read(text, offsetMinutes);

    /// <summary>Reads the nanoseconds within a second; 0 if it is something else.</summary>
    public static int Nanoseconds(ReadOnlySpan<byte> text) => Number(text, 999_999_999) ?? 0;

    /// <summary>Reads a severity from 0 to 7; null if it is something else.</summary>
    /// <param name="fact">Which numbers are possible.</param>
    /// <param name="text">The value.</param>
    /// <param name="isUsual">False for a padded word or a rare abbreviation, which also stays a label.</param>
    public static int? Level(Fact fact, ReadOnlySpan<byte> text, out bool isUsual)
    {
        isUsual = true;
        if (Number(text, 600) is { } number)
        {
            return fact switch
            {
                Fact.Severity when number <= 7 => number,
                Fact.Priority => Pri(text) & 7,
                Fact.Level => OfLibrary(number),
                Fact.OtelSeverity => OfOpenTelemetry(number),
                _ => null,
            };
        }

        if (Word(text) is { } level) return level;
        isUsual = false;
        return ProgramLog.ShortLevel(text) ?? Word(WithoutOffset(text.Trim((byte)' ')));
    }

    /// <summary>Reads the level of Nextcloud, whose records have a <c>reqId</c>: 0 (debug) to 4 (fatal).</summary>
    public static int? OfNextcloud(ReadOnlySpan<byte> text) =>
        Number(text, 4) switch { 0 => 7, 1 => 6, 2 => 4, 3 => 3, 4 => 2, _ => null };

    /// <summary>Reads a number without exponent as nanoseconds since 1970 UTC; null if it is no time.</summary>
    public static long? Epoch(ReadOnlySpan<byte> text)
    {
        var digits = text.IndexOfAnyExceptInRange((byte)'0', (byte)'9');
        var unit = (digits < 0 ? text.Length : digits) switch
        {
            9 or 10 => 1_000_000_000L,
            13 => 1_000_000L,
            16 => 1_000L,
            19 => 1L,
            _ => 0L,
        };
        if (unit == 0 || !Utf8Parser.TryParse(text, out long whole, out var length) || whole > TimeMax / unit) return null;
        var nanoseconds = whole * unit;
        if (length == text.Length) return nanoseconds;
        if (text[length] != '.') return null;
        var fraction = text[(length + 1)..];
        foreach (var digit in fraction)
        {
            if (!char.IsAsciiDigit((char)digit)) return null;
            unit /= 10;
            nanoseconds += unit * (digit - '0');
        }

        return nanoseconds;
    }

    // Go's slog names a custom level by its distance from a standard one: "ERROR+4", "DEBUG-4".
    private static ReadOnlySpan<byte> WithoutOffset(ReadOnlySpan<byte> text)
    {
        if (text is not [.., >= (byte)'0' and <= (byte)'9']) return text;
        var name = text.TrimEnd("0123456789"u8);
        return name.EndsWith("+"u8) || name.SequenceEqual("DEBUG-"u8) ? name[..^1] : text;
    }

    private static int? Word(ReadOnlySpan<byte> text)
    {
        Span<char> lower = stackalloc char[WordMax];
        return Lower(text, lower) switch
        {
            "emerg" or "emergency" or "panic" => 0,
            "alert" => 1,
            "crit" or "critical" or "fatal" or "dpanic" => 2,
            "err" or "error" or "eror" or "severe" => 3,
            "warn" or "warning" => 4,
            "notice" => 5,
            "info" or "informational" or "information" => 6,
            "debug" or "dbug" or "trace" or "verbose" or "fine" or "finer" or "finest" => 7,
            _ => null,
        };
    }

    // OpenTelemetry, Logs Data Model, appendix B: the example for syslog, the other way round.
    public static int? OfOpenTelemetry(int number) => number switch
    {
        >= 1 and <= 8 => 7,
        9 => 6,
        >= 10 and <= 12 => 5,
        >= 13 and <= 16 => 4,
        17 => 3,
        18 => 2,
        19 or 20 => 1,
        >= 21 and <= 24 => 0,
        _ => null,
    };

    // The numbers of syslog, of pino and Bunyan (10 to 60), and of Monolog (100 to 600).
    private static int? OfLibrary(int number) => number switch
    {
        <= 7 => number,
        10 or 20 or 100 => 7,
        30 or 200 => 6,
        250 => 5,
        40 or 300 => 4,
        50 or 400 => 3,
        60 or 500 => 2,
        550 => 1,
        600 => 0,
        _ => null,
    };

    /// <summary>Reads a facility as a word of syslog or a number.</summary>
    /// <returns>0 to 23; null if it is something else.</returns>
    public static int? Facility(ReadOnlySpan<byte> text)
    {
        if (Number(text, 23) is { } number) return number;
        Span<char> lower = stackalloc char[WordMax];
        return Lower(text, lower) switch
        {
            "kern" => 0,
            "user" => 1,
            "mail" => 2,
            "daemon" => 3,
            "auth" => 4,
            "syslog" => 5,
            "lpr" => 6,
            "news" => 7,
            "uucp" => 8,
            "cron" => 9,
            "authpriv" => 10,
            "ftp" => 11,
            ['l', 'o', 'c', 'a', 'l', >= '0' and <= '7' and var digit] => 16 + (digit - '0'),
            _ => null,
        };
    }

    /// <summary>Reads the number before a syslog message (RFC 5424 section 6.2.1): facility times 8 plus severity.</summary>
    public static int? Pri(ReadOnlySpan<byte> text) => Number(text, 191);

    private static int? Number(ReadOnlySpan<byte> text, int max) =>
        Utf8Parser.TryParse(text, out int number, out var length) && length == text.Length && number >= 0 && number <= max ? number : null;

    private static ReadOnlySpan<char> Lower(ReadOnlySpan<byte> text, Span<char> lower) =>
        text.Length <= lower.Length && Ascii.ToLower(text, lower, out var length) == OperationStatus.Done ? lower[..length] : [];
}
