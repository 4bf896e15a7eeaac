using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Probes;

/// <summary>The states of all keys of a probe. Its memory is bounded: at the limit, the key that was idle longest is forgotten.</summary>
/// <remarks>
/// Each key has its own clock: the time of its newest event, plus the time since that arrived. Events that are much older than the
/// newest have a second state, so that they neither count as a burst nor disturb the first one.
/// Deterministic: the time of arrival is an argument, in nanoseconds since any start. Not thread-safe.
/// </remarks>
/// <param name="probe">The probe.</param>
/// <param name="bytesMax">Most memory of the keys, in bytes.</param>
public sealed class ProbeTable(Probe probe, long bytesMax)
{
    private const long BehindMax = 120_000_000_000; // An event that is up to so much older counts as if it happened with the newest.
    private const int TimeoutsMax = 2 * Probe.StatesMax; // In a row. Time-outs can form a cycle, and a log can have a gap of years.

    private readonly ProbeKeys _keys = new();
    private readonly ProbeDeadlines _deadlines = new();
    private readonly Queue<ProbeAlert> _alerts = [];
    private readonly byte[] _name = new byte[KeyReader.BytesMax + 1];
    private EventDraft? _draft;
    private long _now = long.MinValue;
    private long _bytes;
    private int _seconds; // Keys with IsSecond.

    /// <summary>Gets the number of keys that are not in the first state, or count events there.</summary>
    public int Count => _keys.Count;

    /// <summary>Gets whether <see cref="TryRead"/> returns an alert.</summary>
    public bool HasAlerts => _alerts.Count > 0;

    /// <summary>Gets how many keys were forgotten because of the limit, or for events of a third time.</summary>
    public long Forgotten { get; private set; }

    /// <summary>Gets how many alerts were not raised, because their key had raised one shortly before.</summary>
    public long Suppressed { get; private set; }

    /// <summary>Gets when <see cref="Advance"/> has something to do; null if there is nothing.</summary>
    public long? NextDeadline => _deadlines.Next;

    /// <summary>Processes one event.</summary>
    /// <param name="number">Which of the events of the probe it is (<see cref="PossibleEvents"/>).</param>
    /// <param name="view">The event.</param>
    /// <param name="now">When it arrived. If that is earlier than before, no time has passed.</param>
    /// <param name="show">Returns the event as an alert may show it; called only if it is needed. The table copies what it keeps.</param>
    public void Take(int number, in EventView view, long now, Func<EncodedEvent> show)
    {
        var length = KeyReader.Read(view, probe.Key.AsSpan(), _name);
        if (length < 0) return;
        _now = Math.Max(_now, now);
        var time = Math.Max(0, EventTime.Of(view));
        var key = Choose(length, time, out var isSecond);
        if (key is not null && !MoveClock(key, time)) key = null;
        if (key is not null) _keys.Touch(key);
        var state = key?.State ?? 0;
        var step = probe.States[state].Steps[number];
        if (step is null)
        {
            Raise(key ?? Add(length, isSecond, time), show().Copy(), _now, time);
        }
        else if (step.Next != state)
        {
            key ??= Add(length, isSecond, time);
            Step(key, step, view, show);
        }

        while (_bytes > bytesMax && _keys.Oldest is { } idle)
        {
            Remove(idle);
            Forgotten++;
        }
    }

    /// <summary>Ends the states whose time has passed.</summary>
    public void Advance(long now)
    {
        _now = Math.Max(_now, now);
        while (_deadlines.TryTake(_now, out var key)) PassTime(key);
    }

    /// <summary>Returns the next alert.</summary>
    public bool TryRead(out ProbeAlert alert) => _alerts.TryDequeue(out alert);

    /// <summary>Returns the newest state of the key that an event can continue; null if the event needs a new one.</summary>
    private ProbeKey? Choose(int length, long time, out bool isSecond)
    {
        var (first, second) = (_keys.Find(NameOf(length, isSecond: false)), _seconds > 0 ? _keys.Find(NameOf(length, true)) : null);
        var (newer, older) = first is null || second?.Happened > first.Happened ? (second, first) : (first, second);
        var key = newer?.Happened - BehindMax <= time ? newer : older?.Happened - BehindMax <= time ? older : null;
        isSecond = key?.IsSecond ?? newer is { IsSecond: false };
        if (key is not null || older is null) return key;
        Remove(older);
        Forgotten++;
        return null;
    }

    private ReadOnlySpan<byte> NameOf(int length, bool isSecond)
    {
        _name[length] = 0;
        return _name.AsSpan(0, isSecond ? length + 1 : length);
    }

    /// <summary>Sets the clock of a key to a newer event, and ends the states before it. Returns whether the key remains.</summary>
    private bool MoveClock(ProbeKey key, long time)
    {
        if (time > key.Happened)
        {
            var shift = _now - key.Arrived - (time - key.Happened);
            (key.Happened, key.Arrived) = (time, _now);
            if (key.QuietUntil != long.MinValue) key.QuietUntil += shift;
            if (key.Deadline != long.MaxValue) _deadlines.Set(key, key.Deadline + shift);
        }

        return key.Deadline > _now || PassTime(key);
    }

    /// <summary>Ends the states of a key whose time has passed. Returns whether the key remains.</summary>
    private bool PassTime(ProbeKey key)
    {
        var keys = _keys.Count;
        for (var ended = 0; key.Deadline <= _now && _keys.Count == keys; ended++) Expire(key, ended < TimeoutsMax ? key.Deadline : _now);
        return _keys.Count == keys;
    }

    private void Step(ProbeKey key, ProbeStep step, in EventView view, Func<EncodedEvent> show)
    {
        var isFirst = key.First is null;
        if (!IsReached(key, step, view, show)) return;
        if (step.Next != 0 && key.First is null) SetFirst(key, show());
        // Only a time-out needs the last event later.
        var needsLast = probe.States[step.Next].After is { Next: null };
        Enter(key, step.Next, !needsLast ? null : isFirst ? key.First : KeptEvent.Of(show(), ref _draft).Copy(), _now);
    }

    /// <summary>Counts an event that leads on only after some others, and returns whether it is the last of them.</summary>
    private bool IsReached(ProbeKey key, ProbeStep step, in EventView view, Func<EncodedEvent> show)
    {
        if (step.Times == 1) return true;
        var isFirst = key.State == 0 && key.Counted == 0;
        if (step.Different is { } field)
        {
            Span<byte> value = stackalloc byte[1 + KeyReader.ValueBytesMax];
            var length = KeyReader.Read(view, [field], value); // Without the field, the event differs from none.
            if (length >= 0 && key.Count(value[..length])) _bytes += ProbeKey.ValueBytes;
        }
        else
        {
            key.Counted += view.Count;
        }

        if (!isFirst) return key.Counted >= step.Times;
        if (key.Counted == 0)
        {
            Rest(key);
            return false;
        }

        SetFirst(key, show());
        SetDeadline(key, _now);
        return key.Counted >= step.Times;
    }

    private void Enter(ProbeKey key, int state, EncodedEvent? last, long at)
    {
        _bytes -= key.Bytes;
        key.Enter(state);
        _bytes += key.Bytes;
        if (state == 0)
        {
            Rest(key);
            return;
        }

        if (probe.States[state].After is { Next: null }) SetLast(key, last!);
        SetDeadline(key, at);
    }

    /// <summary>Ends a state whose time has passed, or the time in which a key in the first state raises no alert.</summary>
    private void Expire(ProbeKey key, long at)
    {
        var isWaiting = key.State != 0 || key.Counted > 0;
        var last = key.Last ?? key.First!; // Only waiting keys have one.
        if (!isWaiting || probe.States[key.State].After is not { } after) Rest(key);
        else if (after.Next is { } next) Enter(key, next, last, at);
        else Raise(key, last, at, key.Happened + (at - key.Arrived));
    }

    private void Raise(ProbeKey key, EncodedEvent last, long at, long happened)
    {
        if (key.QuietUntil > at)
        {
            Suppressed++;
        }
        else
        {
            _alerts.Enqueue(new(probe, key.First ?? last, last, happened));
            key.QuietUntil = at + probe.SuppressNanoseconds;
        }

        _bytes -= key.Bytes;
        key.Enter(0);
        key.ReleaseBuffer(); // The alert may refer to it.
        _bytes += key.Bytes;
        Rest(key);
    }

    /// <summary>Removes a key that is as new. One that has raised an alert stays until it can raise the next one.</summary>
    private void Rest(ProbeKey key)
    {
        if (key.QuietUntil <= _now)
        {
            Remove(key);
            return;
        }

        key.ReleaseBuffer();
        _deadlines.Set(key, key.QuietUntil);
    }

    private void SetDeadline(ProbeKey key, long from)
    {
        var after = probe.States[key.State].After;
        _deadlines.Set(key, after is null ? long.MaxValue : from + after.Nanoseconds);
    }

    private void SetFirst(ProbeKey key, EncodedEvent first)
    {
        key.SetFirst(KeptEvent.Of(first, ref _draft));
        _bytes += key.First!.Length;
    }

    private void SetLast(ProbeKey key, EncodedEvent last)
    {
        key.Last = last;
        _bytes += last.Length;
    }

    private ProbeKey Add(int length, bool isSecond, long time)
    {
        var key = _keys.Add(NameOf(length, isSecond));
        (key.IsSecond, key.Happened, key.Arrived) = (isSecond, time, _now);
        if (isSecond) _seconds++;
        _bytes += key.Bytes;
        return key;
    }

    private void Remove(ProbeKey key)
    {
        _keys.Remove(key);
        if (key.IsSecond) _seconds--;
        _deadlines.Remove(key);
        _bytes -= key.Bytes;
    }
}
