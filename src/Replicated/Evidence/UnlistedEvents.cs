using System.Buffers;
using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Evidence;

/// <summary>The events that the next revision of a kept alarm will count but not list, so that its record gets them (E12).</summary>
internal sealed class UnlistedEvents(DomainDescription domain)
    : StoredState("unlisted-events", Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>The most ranges of a tenant's alarms. One alarm gets half, so that a flood leaves room for the others.</summary>
    public const int MaxRanges = 32_768;

    // A revision is due within 10 minutes. An alarm can also end without one, when its rule is replaced.
    private const long Lifetime = 20 * 60 * AgreedEvidence.Second;

    private static readonly StateFormat Format = new StateFormat().With<State>("alarms").With<StoredAlarm>("id since events");

    private readonly SortedDictionary<string, (long Since, List<EventRange> Ranges)> _alarms = new(StringComparer.Ordinal);
    private readonly int _maxRanges = MaxRangesOf(domain.Tenant);
    private (AlarmId Alarm, List<EventRange>? Ranges) _last; // Spares most events the lookup.
    private int _ranges;

    /// <summary>Returns a tenant's part of <see cref="MaxRanges"/>.</summary>
    public static int MaxRangesOf(DomainTenant tenant) => (int)tenant.Scale(MaxRanges);

    /// <summary>Adds an event, unless there is no room. Its record then shows that it lacks some.</summary>
    public void Add(AlarmId alarm, in EventId id, long time)
    {
        var ranges = _last.Alarm == alarm ? _last.Ranges : null;
        ranges ??= _alarms.GetValueOrDefault($"{alarm}").Ranges;
        if (ranges is [.., var last] && last.Last with { Index = last.Last.Index + 1 } == id)
        {
            ranges[^1] = last with { Last = id };
        }
        else if (_ranges < _maxRanges && !(ranges?.Count >= _maxRanges / 2))
        {
            if (ranges is null) _alarms.Add($"{alarm}", (time, ranges = []));
            ranges.Add(new(id, id));
            _ranges++;
        }

        _last = (alarm, ranges);
    }

    /// <summary>Removes the events of an alarm, and returns them. No range spans batches.</summary>
    public IReadOnlyList<EventRange> Take(AlarmId alarm) => _alarms.Count == 0 ? [] : Take($"{alarm}");

    public void BeginCut(long time)
    {
        if (_alarms.Count == 0) return;
        foreach (var (id, _) in _alarms.Where(one => Math.Abs(time - one.Value.Since) > Lifetime).ToList()) Take(id);
    }

    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_alarms.Count == 0) return;
        var alarms = _alarms.Select(one => new StoredAlarm(one.Key, one.Value.Since, one.Value.Ranges.ConvertAll(range => $"{range}")));
        Json.Write(destination, new State([.. alarms]));
    }

    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _alarms.Clear();
        _last = default;
        foreach (var (id, since, events) in state.IsEmpty ? [] : json.Read<State>(state).Alarms)
            _alarms.Add(id, (since, [.. events.Select(RangeOf)]));
        _ranges = _alarms.Values.Sum(one => one.Ranges.Count);
    }

    private static EventRange RangeOf(string text) => EventRange.Parse(text) ?? throw new FormatException("A range of events is invalid.");

    private List<EventRange> Take(string alarm)
    {
        if (!_alarms.Remove(alarm, out var taken)) return [];
        _last = default;
        _ranges -= taken.Ranges.Count;
        return taken.Ranges;
    }

    private sealed record State(IReadOnlyList<StoredAlarm> Alarms);

    private sealed record StoredAlarm(string Id, long Since, IReadOnlyList<string> Events);
}
