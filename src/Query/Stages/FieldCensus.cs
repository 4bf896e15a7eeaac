using System.Buffers;
using System.Numerics;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Massif.Events;

namespace Massif.Query.Stages;

/// <summary>Finds the fields that events have, with their types and top values. The order of the events does not matter.</summary>
/// <remarks>
/// With too many label names, the first pass only counts them by hash. A second pass then keeps those with the highest such counts, so that
/// a sender's random names do not displace the common ones.
/// </remarks>
/// <param name="isSliced">Whether it makes or merges parts, which must be equal for any order of the events.</param>
public sealed class FieldCensus(bool isSliced = false)
{
    /// <summary>The most labels that are listed.</summary>
    public const int LabelsMax = 1_000;

    private static readonly EventField[] HeaderFields = [.. FieldNames.All.Where(one => (int)one >= 64 || one == EventField.Channel)];
    private static readonly EventField[] AsLabels = [EventField.Attributes, EventField.Method, EventField.InvalidUser];
    private static readonly ulong TableFields = FieldNames.All.Except([.. HeaderFields, .. AsLabels])
        .Aggregate(0UL, (all, one) => all | (1UL << (int)one));

    private readonly FieldProfile?[] _fields = new FieldProfile[byte.MaxValue + 1];
    private readonly Dictionary<byte[], FieldProfile> _labels = new(new KeyComparer());
    private readonly PriorityQueue<byte[], (long Count, ulong Hash)> _rarest = new();
    private LabelRanking? _ranking;
    private long _events;
    private bool _isSecondPass;

    /// <summary>Gets whether it may have grown beyond a few MiB.</summary>
    public bool IsLarge => _labels.Count > 64 || _ranking is not null;

    /// <summary>Gets the fields that are not listed with the labels.</summary>
    internal static EventField[] Fields { get; } = [.. FieldNames.All.Except(AsLabels)];

    internal static ReadOnlySpan<byte> MethodLabel => "method"u8;

    internal static ReadOnlySpan<byte> InvalidUserLabel => "invalid_user"u8;

    /// <summary>Gets whether it takes only labels.</summary>
    internal bool IsSecondPass => _isSecondPass;

    /// <summary>Takes an event.</summary>
    public void Add(in EventView view, FeedPlace place) =>
        Add(view, new Sighting(Count: 1, StableHash.BeginPair(place.Position).EndPair((ulong)place.Index)));

    /// <summary>Ends a pass. Returns whether it needs the same events again.</summary>
    public bool NeedsAnotherPass() => _isSecondPass = _ranking is not null && !_isSecondPass;

    /// <summary>Writes the members of the response, with at most <paramref name="top"/> values for each field.</summary>
    public void Write(Utf8JsonWriter json, int top, bool isSample)
    {
        var fields = FieldNames.All.Where(one => _fields[(int)one] is not null)
            .Select(one => (Name: FieldNames.NameOf(one), _fields[(int)one]!))
            .Concat(_labels.Select(label => (Name: $"labels.{EventText.Decode(label.Key)}", label.Value)));
        json.WriteNumber("count", _events);
        json.WriteStartArray("fields");
        foreach (var (name, profile) in fields.OrderBy(one => one.Name, StringComparer.Ordinal)) profile.Write(json, name, top);
        json.WriteEndArray();
        json.WriteBoolean("more", _ranking is not null);
        json.WriteStartArray("notes");
        if (isSample)
            StageResult.WriteNote(json, "omitted", FormattableString.Invariant($"Only the newest {_events:N0} events were read."));
        if (_ranking is not null)
            StageResult.WriteNote(json, "omitted", "The events have more than 1,000 different labels. Rare ones were left out.");
        json.WriteEndArray();
    }

    /// <summary>Returns what this pass has found, for <see cref="Merge"/>. The bytes depend on the events alone.</summary>
    public byte[] ToPart()
    {
        var part = new ArrayBufferWriter<byte>();
        part.WriteInt64(_events);
        foreach (var profile in _fields) part.WriteBytes(profile?.ToPart());
        part.WriteInt32(_labels.Count);
        foreach (var (name, profile) in _labels.OrderBy(label => label.Key, FieldProfile.ByteOrder))
        {
            part.WriteBytes(name);
            part.WriteInt64(profile.Events);
            part.WriteBytes(profile.ToPart());
        }

        if (!_isSecondPass) _ranking?.Write(part);
        return part.WrittenSpan.ToArray();
    }

    /// <summary>Adds the part of a census of other events, which is in the same pass.</summary>
    internal void Merge(ReadOnlySpan<byte> part)
    {
        var reader = new BinaryFormReader(part);
        _events += reader.ReadInt64();
        foreach (ref var profile in _fields.AsSpan())
            if (reader.ReadBytes() is [_, ..] found) (profile ??= new(isSliced)).Merge(found);
        for (var left = reader.ReadInt32(); left > 0; left--)
        {
            var profile = Find(reader.ReadBytes(), reader.ReadInt64());
            var found = reader.ReadBytes();
            profile?.Merge(found);
        }

        if (!reader.AtEnd) (_ranking ?? BeginRanking()).Merge(ref reader);
    }

    /// <summary>Writes what the census of a slice needs to take part in the current pass; nothing for the first.</summary>
    internal void WritePass(IBufferWriter<byte> destination) => _ranking?.WriteTop(destination, LabelsMax);

    /// <summary>Returns an empty census for the pass that <see cref="WritePass"/> has described.</summary>
    internal static FieldCensus ForPass(ref BinaryFormReader reader) =>
        reader.AtEnd ? new(isSliced: true) : new(isSliced: true) { _ranking = LabelRanking.ReadTop(ref reader), _isSecondPass = true };

    internal static bool Has(in EventView view, EventField field) => field == EventField.Flags ? EventTags.Any(view) : view.Has(field);

    /// <summary>Returns the type of a field with one value that is no time.</summary>
    internal static FieldType TypeOf(EventField field) => FieldNames.KindOf(field) switch
    {
        FieldKind.Number => FieldType.Number,
        FieldKind.Address => FieldType.Address,
        _ => FieldType.Text,
    };

    internal FieldProfile ProfileOf(EventField field) => _fields[(int)field] ??= new(isSliced);

    /// <summary>Returns the profile of a label that has been added; null if it is not listed.</summary>
    internal FieldProfile? ProfileOf(ReadOnlySpan<byte> label) => Find(label, events: 0);

    internal void CountEvents(long events) => _events += events;

    internal void Add(in EventView view, Sighting seen)
    {
        if (!_isSecondPass)
        {
            CountEvents(seen.Count);
            foreach (var field in HeaderFields) AddField(view, field, seen);
            for (var rest = view.Mask & TableFields; rest != 0; rest &= rest - 1)
                AddField(view, (EventField)BitOperations.TrailingZeroCount(rest), seen);
        }

        AddMethod(view, seen);
        AddInvalidUser(view, seen);
        AddAttributes(view, seen);
    }

    internal void AddMethod(in EventView view, Sighting seen)
    {
        if (view.Has(EventField.Method)) Find(MethodLabel, seen.Count)?.Add(FieldType.Text, view.Text(EventField.Method), seen);
    }

    internal void AddInvalidUser(in EventView view, Sighting seen)
    {
        if (view.TryGetNumber(EventField.InvalidUser, out var flag)) Find(InvalidUserLabel, seen.Count)?.Add(FieldType.Number, flag, seen);
    }

    internal void AddAttributes(in EventView view, Sighting seen)
    {
        for (var labels = view.Attributes; labels.MoveNext();)
        {
            if (labels.IsNumber) Find(labels.Name, seen.Count)?.Add(FieldType.Number, labels.Number, seen);
            else Find(labels.Name, seen.Count)?.Add(FieldValue.TypeOf(labels.Value), labels.Value, seen);
        }
    }

    internal void AddLate(long milliseconds, Sighting seen)
    {
        if (!_isSecondPass) ProfileOf(EventField.Late).Add(FieldType.Number, milliseconds, seen);
    }

    internal void AddField(in EventView view, EventField field, Sighting seen)
    {
        if (!Has(view, field)) return;
        var profile = ProfileOf(field);
        switch (FieldNames.KindOf(field))
        {
            case FieldKind.Time: profile.Count(FieldType.Time, seen.Count); break;
            case FieldKind.Number when view.TryGetNumber(field, out var number): profile.Add(FieldType.Number, number, seen); break;
            case FieldKind.Address:
                Span<byte> text = stackalloc byte[IpAddress.TextLengthMax];
                view.TryFormat(field, text, out var length);
                profile.Add(FieldType.Address, text[..length], seen);
                break;
            case FieldKind.Set:
                profile.Count(FieldType.Array, seen.Count);
                foreach (var (index, tag) in EventTags.NamesOf(view).Index()) profile.AddItem(Encoding.UTF8.GetBytes(tag), index, ref seen);
                break;
            default: profile.Add(FieldType.Text, view.Text(field), seen); break;
        }
    }

    private FieldProfile? Find(ReadOnlySpan<byte> name, long events)
    {
        var labels = _labels.GetAlternateLookup<ReadOnlySpan<byte>>();
        if (labels.TryGetValue(name, out var known)) return known;
        if (!Utf8.IsValid(name)) return Find(Encoding.UTF8.GetBytes(EventText.Decode(name)), events);
        if (_ranking is null && _labels.Count < LabelsMax) return labels[name] = new(isSliced);
        var (ranking, hash) = (_ranking ?? BeginRanking(), StableHash.Of(name));
        if (_isSecondPass) return ranking.RankOf(hash) is { Count: > 0 } rank ? Admit(name, rank) : null;
        ranking.Add(hash, events);
        return null;
    }

    private LabelRanking BeginRanking()
    {
        _ranking = new();
        foreach (var (name, profile) in _labels) _ranking.Add(StableHash.Of(name), profile.Events);
        _labels.Clear();
        return _ranking;
    }

    // A name's rank is fixed, so one that is listed in the end was never displaced, and its counts are exact.
    private FieldProfile? Admit(ReadOnlySpan<byte> name, (long, ulong) rank)
    {
        if (_labels.Count == LabelsMax && _rarest.TryPeek(out _, out var lowest))
        {
            if (rank.CompareTo(lowest) <= 0) return null;
            _labels.Remove(_rarest.Dequeue());
        }

        var key = name.ToArray();
        _rarest.Enqueue(key, rank);
        return _labels[key] = new(isSliced);
    }
}
