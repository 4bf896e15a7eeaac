using System.Buffers.Text;
using Massif.Events;

namespace Massif.Get.Sources;

/// <summary>The time at which an event happened, where it differs from the parsers' result or needs an explanation.</summary>
/// <param name="Time">The time, in nanoseconds since 1970 UTC.</param>
public readonly record struct TimeDecision(long Time)
{
    internal const int ZoneBytes = 14;

    private const long Second = 1_000_000_000;

    /// <summary>Gets the time of the line if it was replaced or corrected; otherwise null.</summary>
    public long? Original { get; init; }

    /// <summary>Gets whether the line's time was in the future.</summary>
    public bool IsFuture { get; init; }

    /// <summary>Gets the learned or assumed zone in minutes east of UTC; null if the line, a setting or the arrival shows it.</summary>
    public int? ZoneMinutes { get; init; }

    /// <summary>Gets whether that zone was learned from live lines.</summary>
    public bool IsZoneLearned { get; init; }

    /// <summary>Writes the time and its explanation into the event.</summary>
    public void WriteTo(EventDraft draft)
    {
        draft.Time = Time;
        if (IsFuture) draft.Flags |= EventFlags.Future;
        if (ZoneMinutes is { } minutes) draft.SetAttribute("clock_zone"u8, FormatZone(minutes, IsZoneLearned, stackalloc byte[ZoneBytes]));
        if (Original is not { } original) return;
        Span<byte> text = stackalloc byte[Rfc3339.Length];
        Rfc3339.Format(original, text);
        draft.SetAttribute("original_time"u8, text);
        draft.SetAttribute(EventTimes.OffsetLabel, (long)(((Int128)original - Time) / Second));
    }

    internal static ReadOnlySpan<byte> FormatZone(int minutes, bool isLearned, Span<byte> text)
    {
        (isLearned ? "+00:00 learned"u8 : "+00:00 assumed"u8).CopyTo(text);
        if (minutes < 0) text[0] = (byte)'-';
        Utf8Formatter.TryFormat(Math.Abs(minutes) / 60, text[1..], out _, new('D', 2));
        Utf8Formatter.TryFormat(Math.Abs(minutes) % 60, text[4..], out _, new('D', 2));
        return text;
    }
}
