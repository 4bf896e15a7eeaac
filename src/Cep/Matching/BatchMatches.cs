using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>
/// What the rules remember of one batch: which event counts for which rule, under which key. A pure function of the rules and the batch,
/// so any thread or machine can find it, also long before the engine takes it.
/// </summary>
/// <remarks>It is used again for the next batch, so that no allocation is needed.</remarks>
public sealed class BatchMatches
{
    private List<RuleMatch> _items = [];
    private List<long> _replayed = [];
    private byte[] _keys = new byte[1_024];
    private int _keyBytes;
    private Dictionary<int, UndecidedRule>? _undecided; // By the index of the rule. Null in nearly all batches.

    /// <summary>Gets whether it was a valid batch.</summary>
    public bool IsReadable { get; internal set; }

    /// <summary>Gets how many events it had.</summary>
    public int Events { get; internal set; }

    /// <summary>Gets how many values of sums, averages and percentiles were no numbers or out of range. Needs typed rules.</summary>
    public int UnusableValues { get; internal set; }

    /// <summary>Gets the number of matches.</summary>
    public int Count => _items.Count;

    /// <summary>Gets the steps that <see cref="EventMatcher.Own"/> rules took. They are not written.</summary>
    public long OwnSteps { get; internal set; }

    /// <summary>Gets the rules that ran out of fuel, in no particular order.</summary>
    public IReadOnlyCollection<UndecidedRule> Undecided => _undecided?.Values ?? (IReadOnlyCollection<UndecidedRule>)[];

    /// <summary>Gets the quality of the edge's clock at its last events; null without events.</summary>
    public TimeQuality? Quality { get; internal set; }

    /// <summary>Gets about how much memory it holds, in bytes.</summary>
    public long MemoryBytes =>
        _keys.Length + Sightings.Bytes.Length + ((long)Unsafe.SizeOf<RuleMatch>() * _items.Capacity) + (8L * _replayed.Capacity)
        + (32L * Undecided.Count);

    /// <summary>Gets the matches, in the order of the events, and for each event in the order of the rules.</summary>
    internal ReadOnlySpan<RuleMatch> Items => CollectionsMarshal.AsSpan(_items);

    /// <summary>Gets the times of replayed events, if a rule waits for events that do not come.</summary>
    internal ReadOnlySpan<long> Replayed => CollectionsMarshal.AsSpan(_replayed);

    /// <summary>Gets the links between names and addresses that the events show. Needs typed rules.</summary>
    internal Sightings Sightings { get; private set; } = new();

    /// <summary>Returns the key of a match.</summary>
    internal ReadOnlySpan<byte> KeyOf(in RuleMatch match) => _keys.AsSpan(match.KeyAt, match.KeyLength);

    /// <summary>Returns a copy without spare capacity.</summary>
    public BatchMatches Copy()
    {
        var copy = (BatchMatches)MemberwiseClone();
        (copy._items, copy._replayed, copy._keys) = ([.. _items], [.. _replayed], _keys[.._keyBytes]);
        copy.Sightings = Sightings.Of(Sightings.Bytes);
        copy._undecided = _undecided is null ? null : new(_undecided);
        return copy;
    }

    internal void Clear()
    {
        _items.Clear();
        _replayed.Clear();
        Sightings.Clear();
        _undecided = null;
        OwnSteps = 0;
        (_keyBytes, IsReadable, Events, Quality, UnusableValues) = (0, false, 0, null, 0);
    }

    /// <summary>Returns the place for the next key.</summary>
    internal Span<byte> NextKey()
    {
        if (_keys.Length < _keyBytes + KeyReader.BytesMax) Array.Resize(ref _keys, (2 * _keys.Length) + KeyReader.BytesMax);
        return _keys.AsSpan(_keyBytes, KeyReader.BytesMax);
    }

    /// <summary>Adds a match, whose key was written into <see cref="NextKey"/>.</summary>
    internal void Add(in RuleMatch match)
    {
        _items.Add(match with { KeyAt = _keyBytes, KeyHash = KeyHash.Of(_keys.AsSpan(_keyBytes, match.KeyLength)) });
        _keyBytes += match.KeyLength;
    }

    /// <summary>Adds a match for each combination of several keys and values.</summary>
    internal void Add(in RuleMatch match, List<byte[]> keys, long[] values)
    {
        foreach (var (key, value) in values.SelectMany(_ => keys, (value, key) => (key, value)).Take(RuleKey.MaxKeysOfEvent))
        {
            key.CopyTo(NextKey());
            Add(match with { KeyLength = key.Length, Value = value });
        }
    }

    /// <summary>Adds the matches that some other rules have in the same batch. The result cannot be written.</summary>
    internal void Merge(BatchMatches other, Predicate<int> isWantedRule)
    {
        UnusableValues += other.UnusableValues;
        var needsSort = _items.Count > 0;
        foreach (ref readonly var match in other.Items)
        {
            if (!isWantedRule(match.Rule)) continue;
            other.KeyOf(match).CopyTo(NextKey());
            Add(match);
        }

        // A stable sort, because one event can match several parts of a rule.
        if (needsSort) _items.OrderBy(match => (match.Index, match.Rule)).ToArray().CopyTo(CollectionsMarshal.AsSpan(_items));
    }

    /// <summary>Removes some matches, except for what they mean to <c>unless</c>.</summary>
    internal void Suppress(RuleSet rules, Predicate<RuleMatch> isUnwanted)
    {
        foreach (ref var match in CollectionsMarshal.AsSpan(_items))
            if (isUnwanted(match)) match = match with { Value = rules.Rules[match.Rule].UnlessOf(match.Value) };
        _items.RemoveAll(match => match.Value == 0 && isUnwanted(match));
    }

    internal void AddReplayed(long time) => _replayed.Add(time);

    internal void AddUndecided(int rule, int index)
    {
        _undecided ??= [];
        _undecided[rule] = _undecided.TryGetValue(rule, out var known) ? known with { Events = known.Events + 1 } : new(rule, index, 1);
    }

    /// <summary>Writes them for another machine; nothing if a rule is undecided, because it may have more fuel there.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        if (_undecided is not null) return;
        destination.WriteFlag(IsReadable);
        destination.WriteByte(Quality is { } quality ? (byte)(1 + (byte)quality) : (byte)0);
        destination.WriteInt32(Events);
        destination.WriteInt32(UnusableValues);
        destination.WriteList(_replayed, destination.WriteInt64);
        destination.WriteBytes(Sightings.Bytes);
        MatchFormat.Write(destination, this);
    }

    /// <summary>Reads what <see cref="Write"/> wrote; null if it is something else, or does not fit the rules.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <param name="rules">The rules.</param>
    /// <param name="channels">How many channels the domain has.</param>
    public static BatchMatches? Read(ReadOnlySpan<byte> bytes, RuleSet rules, int channels)
    {
        if (bytes.IsEmpty) return null;
        try
        {
            var found = Read(bytes);
            return found.Fits(rules, channels) ? found : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static BatchMatches Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new BinaryFormReader(bytes);
        var found = new BatchMatches
        {
            IsReadable = reader.ReadFlag(),
            Quality = reader.ReadByte() is > 0 and var quality ? (TimeQuality)(quality - 1) : null,
            Events = reader.ReadInt32(),
            UnusableValues = reader.ReadInt32(),
            _replayed = [.. reader.ReadList((ref from) => from.ReadInt64())],
            Sightings = Sightings.Of(reader.ReadBytes()),
            _keys = bytes[^reader.Remaining..].ToArray(),
        };
        found._keyBytes = found._keys.Length;
        found._items = MatchFormat.Read(ref reader);
        return reader.AtEnd ? found : throw new FormatException("Bytes follow the matches.");
    }

    /// <summary>Returns whether the engine can process them safely, wherever they came from.</summary>
    private bool Fits(RuleSet rules, int channels)
    {
        if (Events is < 0 or > BatchBuilder.EventsMax || UnusableValues < 0) return false;
        if (_replayed.Count > Events || Quality > TimeQuality.Unsync) return false;
        foreach (ref readonly var match in Items)
        {
            if (!match.Fits(rules, channels, Events)) return false;
            if (!KeyReader.IsKey(KeyOf(match), rules.Rules[match.Rule].KeyNames.Length)) return false;
        }

        var rest = Sightings.Bytes;
        while (Sightings.TryTake(ref rest, out var seen, out _))
            if (seen.Time is < EventTime.Min or > EventTime.Max || seen.Arrival is < EventTime.Min or > EventTime.Max) return false;
        return rest.IsEmpty;
    }
}

/// <summary>A rule for which the fuel did not suffice in a batch.</summary>
/// <param name="Rule">Index of the rule.</param>
/// <param name="FirstEvent">Index of the first such event in the batch.</param>
/// <param name="Events">The number of such events.</param>
public readonly record struct UndecidedRule(int Rule, int FirstEvent, int Events);

/// <summary>An event that counts for a rule.</summary>
/// <param name="Time">When it happened, before any limit.</param>
/// <param name="Value">What the rule remembers of it.</param>
/// <param name="Rule">Index of the rule.</param>
/// <param name="Index">Index of the event in the batch.</param>
/// <param name="Count">How many events it represents.</param>
/// <param name="Channel">Index of its channel in the domain; -1 for one that the domain does not have.</param>
/// <param name="IsReplayed">Whether it is a replayed event.</param>
/// <param name="KeyLength">Length of the key.</param>
internal readonly record struct RuleMatch(
    long Time, long Value, int Rule, int Index, uint Count, short Channel, bool IsReplayed, int KeyLength)
{
    /// <summary>Gets the trusted time of the edge, before any limit.</summary>
    public long Arrival { get; init; }

    /// <inheritdoc cref="EventTimes.CorrectionOf"/>
    public int CorrectedSeconds { get; init; }

    /// <inheritdoc cref="TextNumbers.FoldsNames"/>
    public bool FoldsNames { get; init; }

    /// <summary>Gets where the key begins.</summary>
    public int KeyAt { get; init; }

    /// <summary>Gets the hash of the key, which is valid only in this process.</summary>
    public int KeyHash { get; init; }

    /// <summary>Returns whether it can be a match of these rules in a batch with so many events.</summary>
    public bool Fits(RuleSet rules, int channels, int events) =>
        (uint)Rule < (uint)rules.Rules.Length && (uint)Index < (uint)events && Channel >= -1 && Channel < channels && Count > 0
        && KeyLength >= 0 && KeyLength <= rules.Rules[Rule].KeyBytesMax && Time is >= EventTime.Min and <= EventTime.Max
        && Arrival is >= EventTime.Min and <= EventTime.Max
        && (rules.Rules[Rule].Model is not { } model || (byte)Value < model.Activities.Length);
}
