using System.Runtime.CompilerServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>A Bloom filter of the values in a window, so that a new value is not compared with all the others.</summary>
/// <remarks>It is not part of the state. The default instance is unbuilt, and may contain any value.</remarks>
internal readonly struct ValueFilter
{
    // Two bits in one word for each value. A full window then has about one false positive in 50 values.
    private const int ValuesPerWord = 4;

    private readonly ulong[]? _words;

    /// <summary>Builds one.</summary>
    /// <param name="items">The events of the window.</param>
    /// <param name="capacity">The most events that the window can hold: a power of two, and at least 4.</param>
    public ValueFilter(ReadOnlySpan<Occurrence> items, int capacity)
    {
        _words = new ulong[capacity / ValuesPerWord];
        foreach (ref readonly var item in items) Add(item.Value);
    }

    public bool IsBuilt => _words is not null;

    public void Add(long value)
    {
        if (_words is not null) WordOf(_words, value, out var bits) |= bits;
    }

    public bool MayContain(long value) => _words is null || (WordOf(_words, value, out var bits) & bits) == bits;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref ulong WordOf(ulong[] words, long value, out ulong bits)
    {
        const int BitIndexBits = 6;
        var hash = KeyHash.Of(value);
        bits = (1UL << hash) | (1UL << (hash >> BitIndexBits)); // A shift uses the low six bits of its count.
        return ref words[(hash >> (2 * BitIndexBits)) & (words.Length - 1)];
    }
}
