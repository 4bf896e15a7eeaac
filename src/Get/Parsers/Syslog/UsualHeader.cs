using System.Numerics;
using System.Runtime.Intrinsics;
using Massif.Events;

namespace Massif.Get.Parsers.Syslog;

/// <summary>
/// Shortcuts for the most common header, <c>Dec 01 10:00:00 web-1 sshd[81]: </c>. They give the same result as the general code in
/// <see cref="BsdTimestamp"/> and <see cref="Rfc3164Parser"/>, which reads everything else.
/// </summary>
internal static class UsualHeader
{
    /// <summary>The length of <c>Mmm dd hh:mm:ss</c>.</summary>
    public const int TimeLength = 15;

    private const int Width = 16;
    private const int NameMax = 32;

    /// <summary>Reads <c>Mmm dd hh:mm:ss</c> before a space.</summary>
    public static bool TryReadTime(ReadOnlySpan<byte> text, ref CivilTime time)
    {
        if (text.Length < Width) return false;
        text = text[..Width];
        var (lowest, highest) = (Vector128.Create("Aaa  0 00:00:00 "u8), Vector128.Create("Zzz 99 99:99:99 "u8));
        if (!Vector128.LessThanOrEqualAll(Vector128.Create(text) - lowest, highest - lowest)) return false;
        if (text[4] is not ((byte)' ' or >= (byte)'0') || BsdTimestamp.MonthOf(text) is not (> 0 and var month)) return false;
        (time.Month, time.Day, time.Hour, time.Minute, time.Second) = (month, Two(text, 4), Two(text, 7), Two(text, 10), Two(text, 13));
        return true;
    }

    /// <summary>Takes <c>HOST NAME: </c> or <c>HOST NAME[PID]: </c> if both names are plain.</summary>
    public static bool TryTakeHostAndTag(ref ReadOnlySpan<byte> text, EventDraft draft)
    {
        var host = EndOfName(text, 0);
        if (host is < 2 or > byte.MaxValue || text[host] != ' ') return false;
        var name = EndOfName(text, host + 1);
        if (name - host - 1 is < 1 or > NameMax) return false;
        var digits = text[name] == '[' ? Digits.Run(text, name + 1) : 0;
        var colon = digits == 0 ? name : name + digits + 2;
        if (colon + 2 > text.Length || text[colon] != ':' || text[colon + 1] != ' ') return false;
        if (digits > 0 && text[colon - 1] != ']') return false;
        var app = text[(host + 1)..name];
        if (SyslogTag.IsBodyMark(app) || HeaderWords.IsPriority(text[..host])) return false;
        draft.SetText(EventField.Host, text[..host]);
        draft.SetText(EventField.App, app);
        if (digits > 0) draft.SetText(EventField.ProcId, text.Slice(name + 1, digits));
        text = text[(colon + 2)..];
        return true;
    }

    // A space counts as 0.
    private static int Two(ReadOnlySpan<byte> text, int at) => ((text[at] & 15) * 10) + (text[at + 1] & 15);

    // Returns the position of the first byte that is not a letter, a digit or one of "-./_"; -1 if that is near the end of the text.
    private static int EndOfName(ReadOnlySpan<byte> text, int at)
    {
        for (; at + Width <= text.Length; at += Width)
        {
            var bytes = Vector128.Create(text.Slice(at, Width));
            var isName = IsInRange(bytes | Vector128.Create((byte)0x20), 'a', 'z') | IsInRange(bytes, '-', '9')
                | Vector128.Equals(bytes, Vector128.Create((byte)'_'));
            if ((~isName).ExtractMostSignificantBits() is not 0 and var others) return at + BitOperations.TrailingZeroCount(others);
        }

        return -1;
    }

    private static Vector128<byte> IsInRange(Vector128<byte> bytes, char first, char last) =>
        Vector128.LessThanOrEqual(bytes - Vector128.Create((byte)first), Vector128.Create((byte)(last - first)));
}
