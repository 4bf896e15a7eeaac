using System.Buffers;
using System.Text;

namespace Massif.Get.Parsers.Syslog;

/// <summary>A time zone in a timestamp; the offset is null if there is no zone or its name is unknown.</summary>
internal readonly record struct Zone(short? OffsetMinutes, bool IsName);

/// <summary>Names of time zones with the same offset almost everywhere, in minutes east of UTC.</summary>
internal static class ZoneNames
{
    private const int NameMax = 5;

    private static readonly SearchValues<byte> Letters = SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"u8);

    // The key is the name as a number. See AmbiguousZones for the other meanings of some names.
    private static readonly Dictionary<ulong, short> Offsets = Table(
        ("UTC", 0), ("GMT", 0), ("WET", 0), ("Z", 0), ("WEST", 60), ("BST", 60), ("CET", 60), ("MEZ", 60),
        ("CEST", 120), ("MESZ", 120), ("EET", 120), ("SAST", 120), ("EEST", 180), ("MSK", 180), ("SGT", 480),
        ("HKT", 480), ("AWST", 480), ("JST", 540), ("KST", 540), ("ACST", 570), ("AEST", 600), ("AEDT", 660),
        ("NZST", 720), ("NZDT", 780), ("NST", -210), ("AST", -240), ("ADT", -180), ("EST", -300), ("EDT", -240),
        ("CST", -360), ("CDT", -300), ("MST", -420), ("MDT", -360), ("PST", -480), ("PDT", -420), ("AKST", -540),
        ("AKDT", -480), ("HST", -600));

    // The other abbreviations of the IANA database. They are part of the timestamp, but the configured zone gives the offset.
    private static readonly HashSet<ulong> Others = [.. "ACDT CAT CHST EAT HDT IDT IST MEST MET NDT PKT SST WAT WIB WIT WITA"
        .Split(' ').Select(name => Key(Encoding.ASCII.GetBytes(name)))];

    /// <summary>Returns whether a word is the abbreviation of a time zone, whether or not its offset is known.</summary>
    public static bool IsName(ReadOnlySpan<byte> word)
    {
        if (word.Length is 0 or > NameMax || word.ContainsAnyExcept(Letters)) return false;
        return Offsets.ContainsKey(Key(word)) || Others.Contains(Key(word));
    }

    /// <summary>
    /// Returns whether the text after a time is nothing but a zone, such as <c>ACWST</c>, <c>+0100 (CET)</c> or <c>IST 2026</c>.
    /// </summary>
    /// <remarks>Anything else may be the next column. If a timestamp could include it, all later columns would shift.</remarks>
    public static bool IsOnlyZone(ReadOnlySpan<byte> text)
    {
        var at = 0;
        Read(text, ref at, anyName: false);
        text = text[at..].TrimStart((byte)' ');
        if (text is [(byte)'(', .. var inner, (byte)')']) text = inner;
        else if (text.Length > 5 && text[^5] == ' ' && Digits.Four(text, text.Length - 4) >= 1970) text = text[..^5];
        return text.IsEmpty || IsName(text) || ResemblesName(text);
    }

    /// <summary>
    /// Reads a time zone after a time, with or without a space before a number, and moves after it. Does not move if there is none.
    /// </summary>
    public static Zone Read(ReadOnlySpan<byte> text, ref int at, bool anyName)
    {
        if (at >= text.Length) return default;

        var from = text[at] == ' ' ? at + 1 : at;
        if (NumericOffset.TryRead(text[from..], out var length, out var minutes) && Ends(text, from + length))
        {
            at = from + length;
            return new(minutes, IsName: false);
        }

        if (from == at) return default;
        var letters = 0;
        while (from + letters < text.Length && IsLetter(text[from + letters], anyName)) letters++;
        if (letters is 0 or > NameMax) return default;
        var end = from + letters;
        if (Ends(text, end) && Offsets.TryGetValue(Key(text[from..end]), out minutes))
        {
            at = end;
            return new(minutes, IsName: true);
        }

        if (text[from..end] is [(byte)'U', (byte)'T', (byte)'C'] or [(byte)'G', (byte)'M', (byte)'T']
            && TryReadDifference(text[end..], out length, out minutes) && Ends(text, end + length))
        {
            at = end + length;
            return new(minutes, IsName: false);
        }

        // "TZ-6" (RFC 3164 section 5.4): a name with a number, whose sign is ambiguous. "DC-1" is a host.
        var isZone = text[from..end].SequenceEqual("TZ"u8) || Offsets.ContainsKey(Key(text[from..end]));
        var signed = isZone && end < text.Length && text[end] is (byte)'+' or (byte)'-';
        var digits = signed ? Digits.Run(text, end + 1) : 0;
        if (digits is 1 or 2 && Ends(text, end + 1 + digits)) at = end + 1 + digits;
        else if (anyName && end < text.Length && text[end] == ':' && !text[from..end].ContainsAnyInRange((byte)'a', (byte)'z')) at = end;
        return default;
    }

    /// <summary>
    /// Returns whether a word of the timestamp ends here: at a space, or at a colon without text after it. So the host "2001:db8::1"
    /// does not begin with a year.
    /// </summary>
    public static bool Ends(ReadOnlySpan<byte> text, int at) =>
        at >= text.Length || text[at] == ' ' || (text[at] == ':' && (at + 1 == text.Length || text[at + 1] == ' '));

    // Java and older systems write many more abbreviations, such as BRT. HTTP methods often follow a time, too.
    private static bool ResemblesName(ReadOnlySpan<byte> word) =>
        word is [_, _, .., (byte)'T'] && word.Length <= NameMax && !word.ContainsAnyExceptInRange((byte)'A', (byte)'Z')
        && !word.SequenceEqual("GET"u8) && !word.SequenceEqual("PUT"u8) && !word.SequenceEqual("POST"u8);

    // What follows the name in "UTC+1", "GMT+5:30" and "GMT+02:00".
    private static bool TryReadDifference(ReadOnlySpan<byte> text, out int length, out short minutes)
    {
        if (NumericOffset.TryRead(text, out length, out minutes)) return true;
        if (text is not [(byte)'+' or (byte)'-', >= (byte)'0' and <= (byte)'9', ..]) return false;
        var part = text[2..].StartsWith(":"u8) ? Digits.Two(text, 3) : -1;
        length = part < 0 ? 2 : 5;
        minutes = (short)((text[0] == '-' ? -1 : 1) * (((text[1] - '0') * 60) + Math.Max(0, part)));
        return part < 60;
    }

    // A word in lower case after the time is a host, unless the format allows zones in lower case.
    private static bool IsLetter(byte c, bool anyCase) => char.IsAsciiLetterUpper((char)c) || (anyCase && char.IsAsciiLetterLower((char)c));

    private static ulong Key(ReadOnlySpan<byte> name)
    {
        var key = 0UL;
        foreach (var letter in name) key = (key << 8) | (letter & 0xDFU); // In upper case.
        return key;
    }

    private static Dictionary<ulong, short> Table(params (string Name, int Minutes)[] zones) =>
        zones.ToDictionary(zone => Key(Encoding.ASCII.GetBytes(zone.Name)), zone => (short)zone.Minutes);
}
