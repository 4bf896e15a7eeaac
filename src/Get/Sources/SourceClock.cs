using Massif.Events;

namespace Massif.Get.Sources;

/// <summary>The zone and the error of one host's clock, as its live lines show them. Times are in nanoseconds.</summary>
/// <remarks>
/// Only a steady offset from arrival proves anything: the offsets of a draining queue shrink, those of batches scatter, those of a
/// fixed timestamp grow, and a relay with queued lines also has punctual ones.
/// </remarks>
internal sealed class SourceClock(SourceName name)
{
    private const long Second = 1_000_000_000, Minute = 60 * Second, Hour = 60 * Minute;
    private const long ReportPause = 6 * Hour;
    private const long MoveShown = 15 * Minute; // So long do lines state a change of their zone, which lets rules move the earlier ones.
    private const int ImpossibleMin = 3;
    private const int Easternmost = 14 * 60;

    // 1980. Devices without a clock count from 1970.
    private const long Earliest = 315_532_800 * Second;

    private SteadyRun _offsets, _stamps;
    private (long Offset, long Arrival) _earlier; // A line of the last second.
    private long _drainsUntil;
    private long _moved, _movedAt; // How far the last change of the zone has moved times forward, and when.
    private long _skew; // The distance by which the clock is ahead.
    private long? _reportedAt;
    private long _lastPunctual; // The arrival of the last punctual line; 0 if there was none.
    private int? _assumed;
    private int _impossible; // The lines since then that no queue can explain.

    public SourceName Name => name;

    /// <summary>Gets or sets the learned zone in minutes east of UTC; null if that of the reading machine applies.</summary>
    public int? Zone { get; set; }

    /// <summary>Gets or sets the arrival of the last line.</summary>
    public long LastSeen { get; set; }

    /// <summary>Gets or sets the time of the last line as read in the input's zone.</summary>
    public long Previous { get; set; }

    /// <summary>Gets or sets the report that is not sent yet.</summary>
    public ClockReport? Report { get; set; }

    /// <summary>Gets the zone of the last line if it is learned or only assumed, in minutes east of UTC; otherwise null.</summary>
    public int? UncertainZone => Zone ?? (IsConfirmed ? null : _assumed);

    /// <summary>Gets how far the clock is ahead; negative if it is behind.</summary>
    public long OffsetSeconds => _skew / Second;

    public bool HasLearned => Zone is not null || _skew != 0;

    /// <summary>Gets whether a live line has confirmed the zone.</summary>
    private bool IsConfirmed => _lastPunctual != 0;

    /// <summary>Returns the decision for a time that is not corrected: only an impossible one is replaced.</summary>
    public static TimeDecision Limit(long time, long arrival) =>
        time < Earliest || EventTimes.Of(time, arrival) != time
            ? new(arrival) { Original = time, IsFuture = time > arrival }
            : new(time);

    /// <summary>Takes a line whose time is punctual as read, if nothing else is known. This is the usual case.</summary>
    public bool TryTakePunctual(long time, long arrival)
    {
        if (Zone is not null || time < arrival - Minute || time > arrival + EventTimes.AheadMax) return false;
        OnPunctual(arrival, skew: 0);
        _stamps.End();
        return true;
    }

    /// <summary>Takes a line whose timestamp is no date that an event can have.</summary>
    public void TakeInvalid(long arrival) => OnImpossible(offset: null, arrival);

    /// <summary>Takes a line, and returns its time.</summary>
    /// <param name="read">Its time as read.</param>
    /// <param name="arrival">Its arrival.</param>
    /// <param name="assumed">The zone in which it was read, in minutes east of UTC; null if the line or a setting names the zone.</param>
    /// <param name="isYearAssumed">Whether it has no year, so that an old line can seem to be in the future.</param>
    public TimeDecision Take(long read, long arrival, int? assumed, bool isYearAssumed)
    {
        _assumed = assumed;
        if (read < Earliest || read - arrival > Earliest)
        {
            OnImpossible(offset: null, arrival);
            return Limit(read, arrival);
        }

        var offset = InZone(read, assumed) - arrival;
        NoteDraining(offset, arrival);

        // At their arrival, the lines of many hours would be one burst. No zone is further east, so this one puts them in the past.
        if (offset > Minute && !IsConfirmed && arrival < _drainsUntil && read - ((Easternmost - assumed) * Minute) is { } eastern
            && eastern <= arrival && Zone is null)
        {
            _assumed = Easternmost;
            return new(eastern);
        }

        if (HasStopped(read, offset, arrival)) return new(arrival) { Original = arrival + offset };
        if (Math.Abs(offset) <= Minute) OnPunctual(arrival, skew: 0);
        else if (_skew != 0 && Math.Abs(offset - _skew) <= Minute) OnPunctual(arrival, _skew);
        else Observe(offset, arrival, assumed, isYearAssumed);

        var time = InZone(read, assumed);
        if (_skew == 0 && arrival < _movedAt + MoveShown && _moved > 0) return Limit(time, arrival) with { Original = time - _moved };
        if (_skew == 0) return Limit(time, arrival);
        return new(Math.Min(Limit(time - _skew, arrival).Time, arrival)) { Original = time, IsFuture = time - arrival > Minute };
    }

    /// <summary>Returns the zone that explains an offset from UTC; null if no country has such a zone.</summary>
    private static int? ZoneNear(long offset)
    {
        var minutes = (long)Math.Round((double)offset / (15 * Minute)) * 15;
        var exists = minutes is >= -720 and <= 840
            && (minutes % 60 == 0 || minutes is -570 or -210 or -150 or 210 or 270 or 330 or 345 or 390 or 525 or 570 or 630 or 765 or 825);
        return exists && Math.Abs(offset - (minutes * Minute)) <= Minute ? (int)minutes : null;
    }

    /// <summary>Returns whether a host that was punctual keeps sending one timestamp.</summary>
    private bool HasStopped(long read, long offset, long arrival)
    {
        if (!IsConfirmed || !_stamps.Add(read, arrival) || !_stamps.Lasts(5, 30 * Second) || Math.Abs(offset - _skew) <= Minute)
            return false;
        OnWrong(offset, arrival);
        return true;
    }

    /// <summary>Lines are a backlog while their times advance much faster than their arrival.</summary>
    private void NoteDraining(long offset, long arrival)
    {
        if (arrival - _earlier.Arrival > Second || offset < _earlier.Offset) _earlier = (offset, arrival);
        else if (offset - _earlier.Offset > 30 * Second) _drainsUntil = arrival + (2 * Second);
    }

    private long InZone(long read, int? assumed) => read + ((assumed - Zone ?? 0) * Minute);

    private void OnPunctual(long arrival, long skew)
    {
        (_skew, _impossible) = (skew, 0);
        if (IsConfirmed || skew != 0 || arrival >= _drainsUntil) _lastPunctual = arrival; // A backlog from the east passes the present.
        _offsets.End();
    }

    private void Observe(long offset, long arrival, int? assumed, bool isYearAssumed)
    {
        var zone = assumed is null ? null : NewZone(offset, assumed.Value);
        var isAhead = offset - _skew > 0;
        var hasJumped = IsConfirmed && (isAhead || arrival + offset - _skew < _lastPunctual - Minute); // A queue keeps its order.
        if (_skew < 0 && isAhead) _skew = 0; // It was the constant delay of a queue, or the clock has been set again.

        // No queue holds lines of the future, but the backlog of a host in an unknown zone or year can look like that.
        if (offset > 0 && zone is null && (IsConfirmed || (!isYearAssumed && (assumed is null || offset > 27 * Hour))))
            OnImpossible(offset, arrival);

        if (!_offsets.Add(offset, arrival)) return;

        // A queue that drains slowly looks steady for a while. It is the likely cause if the lines follow punctual ones in order.
        var (moments, seconds) = hasJumped || offset > 0 ? (3, 3) : IsConfirmed ? (5, 600) : zone is null ? (5, 30) : (4, 5);
        if (!_offsets.Lasts(moments, seconds * Second)) return;
        if (zone is not null)
        {
            (_moved, _movedAt) = (((Zone ?? assumed!.Value) - zone.Value) * Minute, arrival);
            Zone = zone == assumed ? null : zone;
        }

        OnPunctual(arrival, zone is null ? (long)Math.Round((double)_offsets.Greatest / Second) * Second : 0);
        if (zone is null) OnWrong(_skew, arrival);
    }

    /// <summary>A confirmed zone changes only by daylight saving time, or back to that of the reading machine.</summary>
    private int? NewZone(long offset, int assumed)
    {
        var present = Zone ?? assumed;
        var zone = ZoneNear(offset + (present * Minute));
        return !IsConfirmed || _skew != 0 || zone == assumed || zone - present is >= -60 and <= 60 ? zone : null;
    }

    private void OnImpossible(long? offset, long arrival)
    {
        _impossible = Math.Min(_impossible + 1, ImpossibleMin);
        if (_impossible == ImpossibleMin) OnWrong(offset, arrival);
    }

    private void OnWrong(long? offset, long arrival)
    {
        if (arrival - _reportedAt < ReportPause) return;
        (_reportedAt, Report) = (arrival, new(name, offset / Second));
    }
}
