using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Massif.Query.Stages;

/// <summary>Numbers the keys of groups in the order of their first appearance, without an object for each. Not thread-safe.</summary>
/// <remarks>The keys can fill the memory limit of a search, so they are in chunks that are never copied.</remarks>
internal sealed class GroupKeys
{
    private const int FirstChunk = 256, MaxChunk = 256 * 1024, FewGroups = 16 * 1024;
    private const int MaxSortedWords = 6, MinSortedByWords = 8;

    private readonly List<byte[]> _chunks = [new byte[FirstChunk]];
    private Entry[] _entries = new Entry[16];
    private ulong[] _slots = new ulong[32]; // The hash in the high half, and the number of an entry plus 1; 0 if it is free.
    private int _used;

    public int Count { get; private set; }

    /// <summary>Gets the length of all keys together.</summary>
    public int Bytes { get; private set; }

    public ReadOnlySpan<byte> this[int number]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _chunks[_entries[number].Chunk].AsSpan(_entries[number].At, _entries[number].Length);
    }

    /// <summary>Returns the number of a key. A new one is added, and gets the previous <see cref="Count"/>.</summary>
    public int Add(ReadOnlySpan<byte> key)
    {
        var (hash, slots) = ((uint)KeyHash.Of(key), _slots);
        var at = (int)hash & (slots.Length - 1);
        for (; slots[at] is not 0 and var slot; at = (at + 1) & (slots.Length - 1))
            if (slot >> 32 == hash && this[(int)slot - 1].SequenceEqual(key)) return (int)slot - 1;

        if (key.Length > _chunks[^1].Length - _used)
        {
            // A long key gets a chunk of its own length, which bounds the unused ends of chunks.
            _chunks.Add(new byte[key.Length > MaxChunk / 16 ? key.Length : Math.Clamp(32 * Count, key.Length, MaxChunk)]);
            _used = 0;
        }

        key.CopyTo(_chunks[^1].AsSpan(_used));
        _entries[Count] = new(_chunks.Count - 1, _used, key.Length);
        _used += key.Length;
        Bytes += key.Length;
        slots[at] = ((ulong)hash << 32) | (uint)++Count;
        if (Count == _entries.Length) Grow();
        return Count - 1;
    }

    /// <summary>Returns the numbers in the order of the keys' bytes.</summary>
    public int[] Sorted()
    {
        var numbers = new int[Count];
        for (var i = 0; i < numbers.Length; i++) numbers[i] = i;
        Sort(numbers, new ulong[Count], word: 0, (one, other) => this[one].SequenceCompareTo(this[other]));
        return numbers;
    }

    /// <summary>Sorts keys that are equal before a word of eight bytes. Integers sort much faster than comparisons do.</summary>
    private void Sort(Span<int> numbers, Span<ulong> words, int word, Comparison<int> compare)
    {
        if (word == MaxSortedWords || numbers.Length < MinSortedByWords)
        {
            numbers.Sort(compare);
            return;
        }

        for (var i = 0; i < numbers.Length; i++) words[i] = WordOf(this[numbers[i]], sizeof(ulong) * word);
        words.Sort(numbers);
        for (var (start, end) = (0, 1); start < numbers.Length; start = end++)
        {
            while (end < numbers.Length && words[end] == words[start]) end++;
            if (end - start > 1) Sort(numbers[start..end], words[start..end], word + 1, compare);
        }
    }

    private static ulong WordOf(ReadOnlySpan<byte> key, int start)
    {
        if (start + sizeof(ulong) <= key.Length) return BinaryPrimitives.ReadUInt64BigEndian(key[start..]);
        var word = 0UL;
        for (var at = start; at < start + sizeof(ulong); at++) word = (word << 8) | (at < key.Length ? key[at] : 0UL);
        return word;
    }

    private void Grow()
    {
        Array.Resize(ref _entries, (Count < FewGroups ? 4 : 2) * Count);
        var slots = new ulong[2 * _entries.Length];
        foreach (var slot in _slots)
        {
            if (slot == 0) continue;
            var at = (int)(slot >> 32) & (slots.Length - 1);
            while (slots[at] != 0) at = (at + 1) & (slots.Length - 1);
            slots[at] = slot;
        }

        _slots = slots;
    }

    private readonly record struct Entry(int Chunk, int At, int Length);
}
