using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Sources;

/// <summary>Decides when events happened, from their timestamps and the clocks of their hosts. Pure; not thread-safe.</summary>
/// <remarks>
/// A clock belongs to one input, sender and host, so no sender can change that of another. Timestamps without a zone have a clock of
/// their own, for each file, because programs on one host differ in the zone that they write.
/// </remarks>
/// <param name="limit">Most clocks.</param>
public sealed class SourceClocks(int limit)
{
    /// <summary>Most memory of a clock in bytes, with its name.</summary>
    public const int ClockBytes = 1_024;

    private const int ReportsMax = 100;
    private const long Minute = 60_000_000_000;
    private const ulong OfLocalTimes = 1;

    private readonly Dictionary<ulong, SourceClock> _clocks = [];
    private (ulong Hash, SourceClock? Clock) _last; // Lines of one host often follow each other.

    /// <summary>Gets the number of clocks that were removed to make room.</summary>
    public long Replaced { get; private set; }

    /// <summary>Gets the learned zones, in minutes east of UTC, with the arrival of each host's last line.</summary>
    public IEnumerable<(SourceName Host, int Minutes, long LastSeen)> Zones =>
        _clocks.Values.Where(clock => clock.Zone is not null).Select(clock => (clock.Name, clock.Zone!.Value, clock.LastSeen));

    /// <summary>Takes an event, once and in the order of arrival. Returns false if it stays as it is.</summary>
    /// <param name="view">The event as the parsers made it.</param>
    /// <param name="input">The number of its input.</param>
    /// <param name="context">The context in which it was parsed.</param>
    /// <param name="decision">The changes to the event.</param>
    /// <param name="ownError">How far the edge's own clock is known to be ahead, in nanoseconds.</param>
    public bool TryDecide(in EventView view, int input, in ReceiveContext context, out TimeDecision decision, long ownError = 0)
    {
        decision = default;
        var (arrival, flags) = (view.TimeObserved - ownError, view.Flags);
        var isDecided = context.IsOfService || context.Known is { Forwarded.IsEmpty: false };
        if (view.Time is not { } read)
        {
            if ((flags & EventFlags.BadTimestamp) != 0 && !isDecided && !context.Replay)
                ClockOf(view, input, context, isLocal: false).TakeInvalid(arrival);
            return false;
        }

        var isLocal = (flags & EventFlags.TimeZoneAssumed) != 0 && context.Known?.FixedTime != read;
        if (context.Replay)
        {
            decision = new(read) { ZoneMinutes = isLocal && !isDecided ? AssumedZone(view, context, read) : null };
            return decision.ZoneMinutes is not null;
        }

        if (isDecided)
        {
            decision = SourceClock.Limit(read, arrival);
            return decision.Original is not null;
        }

        var clock = ClockOf(view, input, context, isLocal);
        var time = isLocal && clock.Zone is null ? InOrder(view, context, read, clock.Previous) : read;
        clock.Previous = time;
        if (time == read && clock.TryTakePunctual(read, arrival)) return false;
        var assumed = isLocal ? AssumedZone(view, context, time) : null;

        // In the hour that the machine's zone skips in spring, the time was read with the earlier offset.
        if (time + ((assumed - clock.Zone) * Minute) > arrival + Minute) assumed = AssumedZone(view, context, time - (60 * Minute));
        decision = clock.Take(time, arrival, assumed, (flags & EventFlags.YearAssumed) != 0);
        if (assumed is not null) decision = decision with { ZoneMinutes = clock.UncertainZone, IsZoneLearned = clock.Zone is not null };
        return decision != new TimeDecision(read);
    }

    /// <summary>Returns the clocks that were found to be wrong since the last call. The last report counts those above a limit.</summary>
    public List<ClockReport> TakeReports()
    {
        var (reports, others) = (new List<ClockReport>(), 0);
        foreach (var clock in _clocks.Values)
        {
            if (clock.Report is not { } report) continue;
            clock.Report = null;
            if (reports.Count < ReportsMax) reports.Add(report);
            else others++;
        }

        if (others > 0) reports[^1] = reports[^1] with { Others = others };
        return reports;
    }

    /// <summary>Returns a function that gives the error of a source's clock, and its learned or assumed zone, as they are now.</summary>
    public Func<SourceName, (long OffsetSeconds, string? Zone)> Describe()
    {
        var newest = new Dictionary<((int, IpAddress, string) Host, string Origin), SourceClock>();
        foreach (var clock in _clocks.Values.OrderBy(one => one.LastSeen)) newest[(clock.Name.OfHost(), OriginOf(clock.Name))] = clock;
        return source =>
        {
            var host = source.OfHost();
            if (!newest.TryGetValue((host, OriginOf(source)), out var clock) && !newest.TryGetValue((host, ""), out clock)) return default;
            return (clock.OffsetSeconds, clock.UncertainZone is { } zone
                ? EventText.Decode(TimeDecision.FormatZone(zone, clock.Zone is not null, new byte[TimeDecision.ZoneBytes]))
                : null);
        };

        static string OriginOf(SourceName name) => Convert.ToHexString(name.Key.Origin);
    }

    /// <summary>Restores one of the <see cref="Zones"/> of an earlier run.</summary>
    public void Restore(in SourceKey host, int minutes, long lastSeen)
    {
        if (minutes is < -14 * 60 or > 14 * 60) return;
        var clock = Find(host, isLocal: true);
        (clock.Zone, clock.LastSeen) = (minutes, lastSeen);
    }

    /// <summary>Removes the clocks, and so the names, of the hosts that have not sent since a trusted time.</summary>
    public void RemoveIdle(long since) => Remove(_clocks.Where(one => one.Value.LastSeen <= since));

    /// <summary>Returns the offset of the machine's zone at a time; null if a setting names the sender's zone.</summary>
    private static int? AssumedZone(in EventView view, in ReceiveContext context, long time)
    {
        if (!context.IsZoneAssumed || context.Zones?.OfSender(context.PeerAddress, view.Stored(EventField.Host)) is not null) return null;
        return context.Zones?.Zone is { } zone ? LogZones.OffsetMinutes(zone, time) : context.DefaultOffsetMinutes;
    }

    /// <summary>A backlog whose times step back within the hour that daylight saving time repeats has reached its second pass.</summary>
    private static long InOrder(in EventView view, in ReceiveContext context, long read, long previous)
    {
        if (read >= previous - Minute || read < previous - (120 * Minute)) return read;
        if (context.Zones?.ZoneOf(context.PeerAddress, view.Stored(EventField.Host)) is not { } zone) return read;
        var second = LogZones.LastOccurrence(zone, read);
        return second <= view.TimeObserved ? second : read;
    }

    /// <summary>Returns the sender behind an agent, or else the subject of the sender's certificate.</summary>
    private static ReadOnlySpan<byte> SenderOf(in ReceiveContext context)
    {
        if (context.Known is not { } known) return context.PeerSubject.Span;
        for (var i = 0; i < known.Labels.Count; i++)
            if (known.Labels[i].Name.Span.SequenceEqual("sender"u8)) return known.Labels[i].Value.Span;
        return known.PeerSubject.IsEmpty ? context.PeerSubject.Span : known.PeerSubject.Span;
    }

    private SourceClock ClockOf(in EventView view, int input, in ReceiveContext context, bool isLocal)
    {
        var origin = isLocal && context.Known is { } known ? known.Origin.Span : default;
        var key = new SourceKey(input, context.PeerAddress.GetValueOrDefault(), origin, view.Stored(EventField.Host), SenderOf(context));
        var clock = Find(key, isLocal);
        clock.LastSeen = view.TimeObserved;
        return clock;
    }

    private SourceClock Find(in SourceKey key, bool isLocal)
    {
        var hash = key.Hash() ^ (isLocal ? OfLocalTimes : 0);
        if (_last.Hash == hash && _last.Clock is { } last) return last;
        if (!_clocks.TryGetValue(hash, out var clock))
        {
            if (_clocks.Count >= limit) MakeRoom();
            _clocks.Add(hash, clock = new(new(key)));
        }

        _last = (hash, clock);
        return clock;
    }

    /// <summary>Removes a tenth: first clocks that have nothing to lose, and first those of the senders with the most.</summary>
    private void MakeRoom()
    {
        var count = Math.Max(1, limit / 10);
        Remove(_clocks.GroupBy(one => one.Value.Name.Address)
            .SelectMany(sender => sender.OrderByDescending(one => one.Value.LastSeen).Index())
            .OrderBy(one => one.Item.Value.HasLearned || one.Item.Value.Report is not null)
            .ThenByDescending(one => one.Index).ThenBy(one => one.Item.Value.LastSeen).Take(count).Select(one => one.Item));
        Replaced += count;
    }

    private void Remove(IEnumerable<KeyValuePair<ulong, SourceClock>> clocks)
    {
        _last = default;
        foreach (var (hash, _) in clocks.ToList()) _clocks.Remove(hash);
    }
}
