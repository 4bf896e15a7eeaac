using Massif.Events;
using Massif.Query;
using Massif.Query.Intel;

namespace Massif.Cep;

/// <summary>Finds the target of a new alarm whose key names none: the destination, or else the host, of the event that raised it.</summary>
/// <remarks>
/// Putting the host in the key would instead count each host separately, and miss an address that tries a few passwords on each. The result
/// is replicated state from feature level 2 on. The batch is unpacked at most once, and only if it raises an alarm.
/// </remarks>
public sealed class AlarmTargets
{
    private readonly BatchUnpacker _unpacker = new();
    private (SourceStream Stream, ulong Seq, ReadOnlyMemory<byte> Payload, int UnpackedLength) _batch;
    private byte[] _unpacked = [];
    private int? _unpackedLength;
    private bool _isByTime;

    /// <summary>Gets the edge of the current batch; empty between batches.</summary>
    public string Edge => _batch.Stream.Edge ?? "";

    /// <summary>Sets the batch that the rules evaluate next, packed or not.</summary>
    /// <remarks>If events count by time, from feature level 5 on, a batch can complete an alarm that ends in another stream.</remarks>
    public void BeginBatch(SourceStream stream, ulong seq, ReadOnlyMemory<byte> payload, int unpackedLength, bool isByTime = true) =>
        (_batch, _unpackedLength, _isByTime) = ((stream, seq, payload, unpackedLength), null, isByTime);

    /// <summary>Forgets the batch, so that a later alarm does not depend on it: a restored replica would not have it.</summary>
    public void EndBatch() => _batch = default;

    /// <summary>Returns the target; null if the key has one, or if the batch has no event of the alarm that names one.</summary>
    public AlarmKeyField? Find(Alarm alarm)
    {
        if (AlarmRoles.TargetOf(alarm.Key) is not null || !TryFindEvent(alarm, out var view)) return null;
        return RaisingEvent.Read(view, EventField.DestinationAddress) ?? RaisingEvent.Read(view, EventField.Host);
    }

    /// <summary>Describes the event that raised an alarm.</summary>
    /// <param name="alarm">The alarm.</param>
    /// <param name="matcher">Knows the channels.</param>
    /// <param name="links">Receives the links that the event shows, because the sample of its batch may lack it.</param>
    public RaisingEvent FindRaising(Alarm alarm, EventMatcher matcher, BatchMatches links)
    {
        if (!TryFindEvent(alarm, out var view)) return RaisingEvent.Unknown;
        links.Sightings.Read(view, Sightings.SourceOf(view), matcher.ChannelOf(view), isSample: true);
        var all = RaisingEvent.Of(view);
        var related = all.Related.RemoveAll(one => !alarm.KeyValue(one.Field).IsEmpty);
        if (!_isByTime || alarm.EventsOmitted > 0 || IsInBatch(alarm.Events[^1])) return all with { Related = related };

        // A late event only stands in for the last one, which may be the successful login of another account.
        return all with { Related = related.RemoveAll(one => Entity.Of(one)?.Role is EntityRole.User or EntityRole.TargetUser) };
    }

    /// <summary>Describes an event of the current batch, with all its entities.</summary>
    public RaisingEvent Describe(int index) => TryRead(index, out var view) ? RaisingEvent.Of(view) : RaisingEvent.Unknown;

    /// <summary>Returns the lists that the alarm's events in the batch match, or else those of its rule that contain its key.</summary>
    public IReadOnlyCollection<string> FindLists(Alarm alarm, EventMatcher matcher)
    {
        if (matcher.FindListRule(alarm.RuleId) is not { } rule) return [];
        var (names, time) = (new List<string>(), alarm.Last / 1_000_000_000);
        if (MayBeInBatch(alarm) && BatchReader.TryOpenStart(Unpack(), out var events))
        {
            var fuel = matcher.HasFuel ? new Fuel() : null;
            foreach (var id in alarm.Events.Where(IsInBatch))
            {
                if (id.Index >= events.Count) continue;
                var view = events[id.Index];
                if (!view.IsValid) continue;
                fuel?.Fill(view);
                ListedIn.Collect(rule.Where, view, names, fuel);
            }
        }

        if (names.Count > 0 || !alarm.Lists.IsEmpty) return names;
        return [.. from list in matcher.Lists
                   where time < list.Expires && rule.Lists.Any(name => IndicatorList.Selects(name, list.Name))
                   where alarm.Key.Any(part => list.Entries.Find(alarm.KeyValue(part.Field), time) is not null)
                   select list.Name];
    }

    private bool TryFindEvent(Alarm alarm, out EventView view) =>
        TryRead(MayBeInBatch(alarm) ? alarm.Events.Where(IsInBatch).Select(id => id.Index).LastOrDefault(-1) : -1, out view);

    private bool MayBeInBatch(Alarm alarm) => alarm.Stream == _batch.Stream || (_isByTime && alarm.Events.Any(IsInBatch));

    private bool TryRead(int index, out EventView view)
    {
        view = default;
        if (index < 0 || !BatchReader.TryOpenStart(Unpack(), out var events) || index >= events.Count) return false;
        view = events[index];
        return view.IsValid;
    }

    private bool IsInBatch(EventId id) => (id.Edge, id.Incarnation, id.Seq) == (_batch.Stream.Edge, _batch.Stream.Incarnation, _batch.Seq);

    /// <summary>Returns the current batch, unpacked.</summary>
    public ReadOnlySpan<byte> Unpack()
    {
        if (_unpackedLength is { } length) return _unpacked.AsSpan(0, length);
        if (_batch.Payload.Length == _batch.UnpackedLength) return _batch.Payload.Span;
        var batch = _unpacker.Unpack(_batch.Payload.Span, _batch.UnpackedLength);
        if (_unpacked.Length < batch.Length) _unpacked = new byte[batch.Length];
        batch.CopyTo(_unpacked);
        _unpackedLength = batch.Length;
        return batch;
    }
}
