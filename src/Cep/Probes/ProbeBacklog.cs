using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Probes;

/// <summary>Collects late events briefly, and gives them to a probe in the order of time, because an alert cannot be retracted.</summary>
/// <remarks>Deterministic: the time of arrival is an argument, in nanoseconds since any start. Not thread-safe.</remarks>
/// <param name="probe">The probe.</param>
/// <param name="bytesMax">Most memory of the keys, in bytes. The collected events can take half as much again.</param>
public sealed class ProbeBacklog(Probe probe, long bytesMax)
{
    private const long Second = 1_000_000_000;
    private const long PauseMax = 5 * Second, WaitMax = 60 * Second;
    private const int EntryBytes = 200;

    private readonly List<Entry> _held = [];
    private readonly HashSet<int> _keys = []; // The hashes of their keys.
    private readonly byte[] _name = new byte[KeyReader.BytesMax];
    private readonly Queue<EncodedEvent> _spare = []; // While a flood lasts. New copies would live long enough to cause full collections.
    private long _began, _due, _bytes, _spareBytes;

    /// <summary>Gets the states and the alerts.</summary>
    public ProbeTable Table { get; } = new(probe, bytesMax);

    /// <summary>Gets when <see cref="Advance"/> has something to do; null if there is nothing.</summary>
    public long? NextDeadline => _held.Count > 0 ? _due : Table.NextDeadline;

    /// <summary>Processes a punctual event, or collects a late one.</summary>
    /// <param name="number">Which of the events of the probe it is.</param>
    /// <param name="one">The event.</param>
    /// <param name="view">Its view.</param>
    /// <param name="now">When it arrived.</param>
    /// <param name="show">Returns the event as an alert may show it.</param>
    public void Take(int number, EncodedEvent one, in EventView view, long now, Func<EncodedEvent> show)
    {
        var time = EventTime.Of(view);
        if (time > view.TimeObserved - (AlarmTiming.LateSecondsMin * Second))
        {
            if (_held.Count > 0 && _keys.Contains(HashOf(view))) Release(now);
            Table.Take(number, view, now, show);
            return;
        }

        if (_held.Count == 0) _began = now;
        var (copy, shown) = (Copy(one), show());
        _held.Add(new(time, number, copy, shown == one ? copy : shown.Copy()));
        _keys.Add(HashOf(view));
        _bytes += EntryBytes + copy.Length + (shown == one ? 0 : shown.Length);
        _due = Math.Min(now + PauseMax, _began + WaitMax);
        while (_bytes + _spareBytes > bytesMax / 2 && _spare.Count > 0) TakeSpare();
        if (_bytes > bytesMax / 2 || _due <= now) Release(now);
    }

    /// <summary>Ends the states whose time has passed. That waits while collected events may continue them.</summary>
    public void Advance(long now)
    {
        if (_held.Count > 0 && _due > now) return;
        Release(now);
        Table.Advance(now);
    }

    private void Release(long now)
    {
        _spare.Clear();
        _spareBytes = 0;
        if (_held.Count == 0) return;
        foreach (var entry in _held.OrderBy(entry => entry.Time)) Table.Take(entry.Number, entry.Event.View, now, () => entry.Shown);
        foreach (var entry in _bytes > bytesMax / 2 ? _held : [])
        {
            _spare.Enqueue(entry.Event);
            _spareBytes += EntryBytes + entry.Event.Length;
        }

        _held.Clear();
        _keys.Clear();
        _bytes = 0;
    }

    private EncodedEvent Copy(EncodedEvent one)
    {
        var copy = _spare.Count > 0 ? TakeSpare() : new();
        copy.Set(one);
        return copy;
    }

    private EncodedEvent TakeSpare()
    {
        _spareBytes -= EntryBytes + _spare.Peek().Length;
        return _spare.Dequeue();
    }

    private int HashOf(in EventView view) => KeyHash.Of(_name.AsSpan(0, Math.Max(0, KeyReader.Read(view, probe.Key.AsSpan(), _name))));

    private readonly record struct Entry(long Time, int Number, EncodedEvent Event, EncodedEvent Shown);
}
