using System.Text;
using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>The time zones of an input, with daylight saving time, for timestamps that name none.</summary>
/// <param name="zone">The zone of the input; null if the context's fixed offset applies.</param>
/// <param name="senders">The zones of particular senders, which take precedence.</param>
public sealed class LogZones(TimeZoneInfo? zone, IEnumerable<SenderZone>? senders = null)
{
    /// <summary>The most host entries that an agent sends with one message.</summary>
    internal const int ForwardedHostsMax = 8;

    private const long Minute = 60_000_000_000;
    private const long Hour = 60 * Minute;
    private const long Day = 24 * Hour;
    private const int HeaderBytesMax = 512;

    [ThreadStatic]
    private static OffsetsAround? _around; // The lookups cost as much as parsing a line.

    private readonly SenderZone[] _senders = [.. (senders ?? []).OrderBy(sender => sender.Rank)];
    private long? _previous;

    /// <summary>Gets the zone of the input; null if the context's fixed offset applies.</summary>
    public TimeZoneInfo? Zone => zone;

    /// <summary>Gets the zones of particular senders, in the order of precedence.</summary>
    public IReadOnlyList<SenderZone> Senders => _senders;

    /// <summary>
    /// Gets whether the instance serves one log that one thread reads in order. The previous line then decides which of the two
    /// occurrences of a repeated hour a time is in.
    /// </summary>
    public bool IsSequential { get; init; }

    /// <summary>Gets the zones of the senders without that of the input; null if there are none.</summary>
    internal LogZones? OfSenders => _senders.Length == 0 ? null : zone is null ? this : field ??= new(null, _senders);

    private LogZones? Receiver { get; init; }

    /// <summary>Returns the offset of a zone in minutes east of UTC at a time in nanoseconds since 1970 UTC.</summary>
    public static int OffsetMinutes(TimeZoneInfo zone, long time) =>
        (int)zone.GetUtcOffset(DateTime.UnixEpoch.AddTicks(time / 100)).TotalMinutes;

    /// <summary>Returns the zones that can apply to one message, for an agent, which forwards it without parsing it.</summary>
    /// <param name="peer">The address of its sender.</param>
    /// <param name="host">The host that the input knows; empty if it knows none.</param>
    /// <param name="text">The message.</param>
    public LogZones ForMessage(IpAddress? peer, ReadOnlySpan<byte> host, ReadOnlySpan<byte> text)
    {
        if (_senders.Length == 0) return this;
        var header = $"{Encoding.Latin1.GetString(host)} {Encoding.Latin1.GetString(text[..Math.Min(text.Length, HeaderBytesMax)])}";
        return new(ZoneOf(peer, host: []), _senders.Where(sender => sender.OccursIn(header)).Take(ForwardedHostsMax));
    }

    /// <summary>Returns the zone of a sender; null if the context's fixed offset applies.</summary>
    internal TimeZoneInfo? ZoneOf(IpAddress? peer, ReadOnlySpan<byte> host) => OfSender(peer, host) ?? zone;

    /// <summary>Returns the zone that a setting names for a sender; null if there is none.</summary>
    public TimeZoneInfo? OfSender(IpAddress? peer, ReadOnlySpan<byte> host)
    {
        foreach (var sender in _senders)
        {
            if (sender.Matches(peer, host)) return sender.TimeZone;
        }

        return Receiver?.OfSender(peer, host);
    }

    /// <summary>Returns these zones of an agent, with the senders of an edge's listener ahead of the agent's default.</summary>
    internal LogZones Before(LogZones? receiver) => receiver is null ? this : new(zone, _senders) { Receiver = receiver };

    /// <summary>Returns the last time at which the clocks of a zone showed what they showed at a time.</summary>
    internal static long LastOccurrence(TimeZoneInfo zone, long time) =>
        Occurrences(zone, time + (OffsetMinutes(zone, time) * Minute)).Second;

    /// <summary>Corrects the time of a finished event, which the parsers have read with the context's fixed offset.</summary>
    internal void Apply(EventDraft draft, in ReceiveContext context)
    {
        if ((draft.Flags & EventFlags.TimeZoneAssumed) == 0 || draft.Time is not { } time || context.Known?.FixedTime == time) return;
        if (ZoneOf(context.PeerAddress, draft.Text(EventField.Host)) is not { } chosen) return;
        var (first, second) = Occurrences(chosen, time + (context.DefaultOffsetMinutes * Minute));
        var previous = IsSequential ? _previous : context.Years?.Nearest;
        // Lines can be slightly out of order. A message that comes as it is written is close to the time of its receipt.
        var isSecond = previous is { } before
            ? first < before - Minute
            : Int128.Abs((Int128)context.ReceivedWallNanoseconds - second) < 30 * Minute;
        draft.Time = isSecond ? second : first;
        if (IsSequential) _previous = draft.Time;
    }

    /// <summary>
    /// Returns when the clocks of a zone showed a time. The two differ only in a repeated hour. A time in a skipped hour is from a clock
    /// that was not changed yet.
    /// </summary>
    private static (long First, long Second) Occurrences(TimeZoneInfo zone, long local)
    {
        var (hour, around) = (local / Hour, _around);
        if (around is null || !ReferenceEquals(around.Zone, zone) || around.Hour != hour)
            _around = around = new(zone, hour, OffsetMinutes(zone, (hour * Hour) - Day), OffsetMinutes(zone, (hour * Hour) + Day));
        var (before, after) = (around.Before, around.After);
        var (early, late) = (local - (before * Minute), local - (after * Minute));
        if (before == after || OffsetMinutes(zone, late) != after) return (early, early);
        return (OffsetMinutes(zone, early) == before ? early : late, late);
    }

    /// <summary>The offsets of a zone a day before and after an hour.</summary>
    private sealed record OffsetsAround(TimeZoneInfo Zone, long Hour, int Before, int After);
}
