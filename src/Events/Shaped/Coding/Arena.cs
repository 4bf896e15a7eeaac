namespace Massif.Events.Shaped;

/// <summary>Hands out arrays of numbers with undefined contents, and takes them back in reverse order. Not thread-safe.</summary>
internal sealed class Arena
{
    private const int FirstChunk = 4 * 1024, DoublingsMax = 5; // Chunks stay below the threshold of the large-object heap.

    private readonly List<long[]> _chunks = [];
    private (int Chunk, int Used) _top;

    public ArraySegment<long> Rent(int length)
    {
        for (; ; _top = (_top.Chunk + 1, 0))
        {
            if (_top.Chunk == _chunks.Count)
                _chunks.Add(GC.AllocateUninitializedArray<long>(Math.Max(length, FirstChunk << Math.Min(_chunks.Count, DoublingsMax))));
            if (_chunks[_top.Chunk].Length - _top.Used >= length) return new(_chunks[_top.Chunk], (_top.Used += length) - length, length);
        }
    }

    public Span<long> Filled(int length, long value)
    {
        Span<long> numbers = Rent(length);
        numbers.Fill(value);
        return numbers;
    }

    /// <summary>Starts a scope whose end takes back what was rented in it.</summary>
    public Scope Enter() => new(this, _top);

    public void Clear() => _top = default;

    public readonly ref struct Scope(Arena arena, (int, int) top)
    {
        public void Dispose() => arena._top = top;
    }
}
