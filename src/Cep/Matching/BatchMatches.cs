using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events;

namespace Massif.Cep;

/// <summary>
/// What the rules remember of one batch: which event counts for which rule, under which key. A pure function of the rules and the batch,
/// so any thread or machine can find it, also long before the engine takes it.
/// </summary>
/// <remarks>It is used again for the next batch, so that no allocation is needed.</remarks>
public sealed class BatchMatches
{
    private const int HeadBytes = 2 + (3 * sizeof(int));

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
        ArgumentNullException.ThrowIfNull(destination);
        if (_undecided is not null) return;
        var head = destination.GetSpan(HeadBytes);
        (head[0], head[1]) = (IsReadable ? (byte)1 : (byte)0, Quality is { } quality ? (byte)(1 + (byte)quality) : (byte)0);
        BinaryPrimitives.WriteInt32LittleEndian(head[2..], Events);
        BinaryPrimitives.WriteInt32LittleEndian(head[6..], _items.Count);
        BinaryPrimitives.WriteInt32LittleEndian(head[10..], _replayed.Count);
        destination.Advance(HeadBytes);
        foreach (ref readonly var item in Items)
        {
            item.Write(destination.GetSpan(RuleMatch.Bytes));
            destination.Advance(RuleMatch.Bytes);
        }

        foreach (var time in _replayed) destination.WriteInt64(time);
        destination.Write(_keys.AsSpan(0, _keyBytes));
        if (UnusableValues > 0 || !Sightings.Bytes.IsEmpty) destination.WriteInt32(UnusableValues);
        destination.Write(Sightings.Bytes);
    }

    /// <summary>Reads what <see cref="Write"/> wrote; null if it is something else, or does not fit the rules.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <param name="rules">The rules.</param>
    /// <param name="channels">How many channels the domain has.</param>
    public static BatchMatches? Read(ReadOnlySpan<byte> bytes, RuleSet rules, int channels)
    {
        ArgumentNullException.ThrowIfNull(rules);
        if (bytes.Length < HeadBytes || bytes[0] > 1 || bytes[1] > 1 + (byte)TimeQuality.Unsync) return null;
        var found = new BatchMatches
        {
            IsReadable = bytes[0] == 1,
            Quality = bytes[1] == 0 ? null : (TimeQuality)(bytes[1] - 1),
            Events = BinaryPrimitives.ReadInt32LittleEndian(bytes[2..]),
        };
        var (items, replayed) = (BinaryPrimitives.ReadInt32LittleEndian(bytes[6..]), BinaryPrimitives.ReadInt32LittleEndian(bytes[10..]));
        bytes = bytes[HeadBytes..];
        if (found.Events is < 0 or > BatchBuilder.EventsMax || items < 0 || replayed < 0 || replayed > found.Events) return null;
        var keysAt = ((long)items * RuleMatch.Bytes) + ((long)replayed * sizeof(long));
        if (bytes.Length < keysAt) return null;
        found._keys = bytes[(int)keysAt..].ToArray();
        for (; items > 0; items--, bytes = bytes[RuleMatch.Bytes..])
        {
            var item = RuleMatch.Read(bytes) with { KeyAt = found._keyBytes };
            if (!item.Fits(rules, channels, found.Events) || item.KeyLength > found._keys.Length - found._keyBytes) return null;
            if (!KeyReader.IsKey(found.KeyOf(item), rules.Rules[item.Rule].KeyNames.Length)) return null;
            found.Add(item);
        }

        for (; replayed > 0; replayed--, bytes = bytes[sizeof(long)..]) found._replayed.Add(BinaryPrimitives.ReadInt64LittleEndian(bytes));
        var rest = bytes[found._keyBytes..];
        if (!BinaryPrimitives.TryReadInt32LittleEndian(rest, out var unusable)) return rest.IsEmpty ? found : null;
        rest = rest[sizeof(int)..];
        (found.UnusableValues, found.Sightings) = (unusable, Sightings.Of(rest));
        var isValid = unusable >= (rest.IsEmpty ? 1 : 0);
        while (Sightings.TryTake(ref rest, out var seen, out _)) isValid &= seen.Time is >= EventTime.Min and <= EventTime.Max;
        return isValid && rest.IsEmpty ? found : null;
    }
}

/// <summary>A rule for which the fuel did not suffice in a batch.</summary>
/// <param name="Rule">Index of the rule.</param>
/// <param name="FirstEvent">Index of the first such event in the batch.</param>
/// <param name="Events">The number of such events.</param>
public readonly record struct UndecidedRule(int Rule, int FirstEvent, int Events);

/// <summary>An event that counts for a rule.</summary>
/// <param name="Time">Its time, before any limit.</param>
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
    /// <summary>Gets where the key begins.</summary>
    public int KeyAt { get; init; }

    /// <summary>Gets the hash of the key, which is valid only in this process.</summary>
    public int KeyHash { get; init; }

    /// <summary>Length of its binary form, without the key.</summary>
    public const int Bytes = 8 + 8 + 4 + 2 + 2 + 4 + 2 + 1;

    /// <summary>Writes it.</summary>
    public void Write(Span<byte> destination)
    {
        BinaryPrimitives.WriteInt64LittleEndian(destination, Time);
        BinaryPrimitives.WriteInt64LittleEndian(destination[8..], Value);
        BinaryPrimitives.WriteInt32LittleEndian(destination[16..], Rule);
        BinaryPrimitives.WriteInt16LittleEndian(destination[20..], (short)Index);
        BinaryPrimitives.WriteInt16LittleEndian(destination[22..], (short)KeyLength);
        BinaryPrimitives.WriteUInt32LittleEndian(destination[24..], Count);
        BinaryPrimitives.WriteInt16LittleEndian(destination[28..], Channel);
        destination[30] = IsReplayed ? (byte)1 : (byte)0;
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static RuleMatch Read(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadInt64LittleEndian(bytes),
        BinaryPrimitives.ReadInt64LittleEndian(bytes[8..]),
        BinaryPrimitives.ReadInt32LittleEndian(bytes[16..]),
        BinaryPrimitives.ReadInt16LittleEndian(bytes[20..]),
        BinaryPrimitives.ReadUInt32LittleEndian(bytes[24..]),
        BinaryPrimitives.ReadInt16LittleEndian(bytes[28..]),
        bytes[30] != 0,
        BinaryPrimitives.ReadInt16LittleEndian(bytes[22..]));

    /// <summary>Returns whether it can be a match of these rules in a batch with so many events.</summary>
    public bool Fits(RuleSet rules, int channels, int events) =>
        (uint)Rule < (uint)rules.Rules.Length && (uint)Index < (uint)events && Channel >= -1 && Channel < channels && Count > 0
        && KeyLength >= 0 && KeyLength <= rules.Rules[Rule].KeyBytesMax && Time is >= EventTime.Min and <= EventTime.Max
        && (rules.Rules[Rule].Model is not { } model || (byte)Value < model.Activities.Length);
}
