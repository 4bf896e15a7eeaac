using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Probes;

/// <summary>The states of all keys of a probe. Its memory is bounded: at the limit, the key that was idle longest is forgotten.</summary>
/// <remarks>Deterministic: time is an argument, in nanoseconds since any start. Not thread-safe.</remarks>
/// <param name="probe">The probe.</param>
/// <param name="bytesMax">Most memory of the keys, in bytes.</param>
public sealed class ProbeTable(Probe probe, long bytesMax)
{
    private readonly ProbeKeys _keys = new();
    private readonly ProbeDeadlines _deadlines = new();
    private readonly Queue<ProbeAlert> _alerts = [];
    private readonly byte[] _name = new byte[KeyReader.BytesMax];
    private EventDraft? _draft;
    private long _now = long.MinValue;
    private long _bytes;

    /// <summary>Gets the number of keys that are not in the first state, or count events there.</summary>
    public int Count => _keys.Count;

    /// <summary>Gets whether <see cref="TryRead"/> returns an alert.</summary>
    public bool HasAlerts => _alerts.Count > 0;

    /// <summary>Gets how many keys were forgotten because of the limit.</summary>
    public long Forgotten { get; private set; }

    /// <summary>Gets how many alerts were not raised, because their key had raised one shortly before.</summary>
    public long Suppressed { get; private set; }

    /// <summary>Gets when <see cref="Advance"/> has something to do; null if there is nothing.</summary>
    public long? NextDeadline => _deadlines.Next;

    /// <summary>Processes one event.</summary>
    /// <param name="number">Which of the events of the probe it is (<see cref="PossibleEvents"/>).</param>
    /// <param name="view">The event.</param>
    /// <param name="now">The time. If it is earlier than before, no time has passed.</param>
    /// <param name="show">Returns the event as an alert may show it; called only if it is needed. The table copies what it keeps.</param>
    public void Take(int number, in EventView view, long now, Func<EncodedEvent> show)
    {
        var length = KeyReader.Read(view, probe.Key.AsSpan(), _name);
        if (length < 0) return;
        _now = Math.Max(_now, now);
        var name = _name.AsSpan(0, length);
        var key = _keys.Find(name);
        if (key?.Deadline <= _now)
        {
            Expire(key);
            key = _keys.Find(name);
        }

        if (key is not null) _keys.Touch(key);
        var state = key?.State ?? 0;
        var step = probe.States[state].Steps[number];
        if (step is null)
        {
            Raise(key ?? Add(name), show().Copy());
        }
        else if (step.Next != state)
        {
            key ??= Add(name);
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
        while (_deadlines.TryTake(_now, out var key)) Expire(key);
    }

    /// <summary>Returns the next alert.</summary>
    public bool TryRead(out ProbeAlert alert) => _alerts.TryDequeue(out alert);

    private void Step(ProbeKey key, ProbeStep step, in EventView view, Func<EncodedEvent> show)
    {
        var isFirst = key.First is null;
        if (!IsReached(key, step, view, show)) return;
        if (step.Next != 0 && key.First is null) SetFirst(key, show());
        // Only a time-out needs the last event later.
        var needsLast = probe.States[step.Next].After is { Next: null };
        Enter(key, step.Next, !needsLast ? null : isFirst ? key.First : KeptEvent.Of(show(), ref _draft).Copy());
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
        SetDeadline(key);
        return key.Counted >= step.Times;
    }

    private void Enter(ProbeKey key, int state, EncodedEvent? last)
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
        SetDeadline(key);
    }

    /// <summary>Ends a state whose time has passed, or the time in which a key in the first state raises no alert.</summary>
    private void Expire(ProbeKey key)
    {
        var isWaiting = key.State != 0 || key.Counted > 0;
        var last = key.Last ?? key.First!; // Only waiting keys have one.
        if (!isWaiting || probe.States[key.State].After is not { } after) Rest(key);
        else if (after.Next is { } next) Enter(key, next, last);
        else Raise(key, last);
    }

    private void Raise(ProbeKey key, EncodedEvent last)
    {
        if (key.QuietUntil > _now)
        {
            Suppressed++;
        }
        else
        {
            _alerts.Enqueue(new(probe, key.First ?? last, last));
            key.QuietUntil = _now + probe.SuppressNanoseconds;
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

    private void SetDeadline(ProbeKey key)
    {
        var after = probe.States[key.State].After;
        _deadlines.Set(key, after is null ? long.MaxValue : _now + after.Nanoseconds);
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

    private ProbeKey Add(ReadOnlySpan<byte> name)
    {
        var key = _keys.Add(name);
        _bytes += key.Bytes;
        return key;
    }

    private void Remove(ProbeKey key)
    {
        _keys.Remove(key);
        _deadlines.Remove(key);
        _bytes -= key.Bytes;
    }
}
