using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Events;

/// <summary>
/// Events that wait for a <see cref="BatchBuilder"/>. Unlike a builder, it uses only as much memory as they need.
/// </summary>
/// <param name="freePages">The unused pages, which all queues of one thread share.</param>
public sealed class EventQueue(Stack<byte[]> freePages)
{
    /// <summary>The unit of its memory. A larger event gets an array of its own.</summary>
    public const int PageBytes = 16 * 1024;

    private static readonly int HeadBytes = Unsafe.SizeOf<Head>();

    private readonly Queue<byte[]> _pages = [];
    private byte[] _lastPage = [];
    private int _written, _read;

    /// <summary>Gets the number of events.</summary>
    public int Count { get; private set; }

    /// <summary>Gets their size in a batch, without the headers that they share there.</summary>
    public int BatchBytes { get; private set; }

    /// <summary>Gets the size of its pages.</summary>
    public int MemoryBytes { get; private set; }

    /// <summary>Adds a copy of an event.</summary>
    public void Add(in EventView view)
    {
        var head = new Head(view.FieldBytes.Length, view.Raw.Length, view.TimeObserved, view.TimeStored);
        if (head.Length > _lastPage.Length - _written) AddPage(head.Length);
        var record = _lastPage.AsSpan(_written, head.Length);
        MemoryMarshal.Write(record, head);
        view.HeaderBytes.CopyTo(record[HeadBytes..]);
        view.FieldBytes.CopyTo(record[(HeadBytes + EventFormat.HeaderLength)..]);
        view.Raw.CopyTo(record[^head.RawBytes..]);
        _written += head.Length;
        BatchBytes += head.BatchBytes;
        Count++;
    }

    /// <summary>Moves the oldest events to a batch, until that is full or this queue is empty.</summary>
    public void MoveTo(BatchBuilder batch)
    {
        for (; Count > 0; Count--)
        {
            if (IsEnd(_pages.Peek().AsSpan(_read))) FreePage();
            var rest = _pages.Peek().AsSpan(_read);
            var head = MemoryMarshal.Read<Head>(rest);
            var header = rest.Slice(HeadBytes, EventFormat.HeaderLength);
            var fields = rest.Slice(HeadBytes + header.Length, head.FieldBytes);
            var raw = rest.Slice(head.Length - head.RawBytes, head.RawBytes);
            if (!batch.TryAdd(new EventView(header, fields, raw, raw.Length, head.TimeObserved, head.Time))) return;
            _read += head.Length;
            BatchBytes -= head.BatchBytes;
        }

        if (_pages.Count > 0) FreePage();
        (_lastPage, _written) = ([], 0);
    }

    private static bool IsEnd(ReadOnlySpan<byte> rest) => rest.Length < HeadBytes || MemoryMarshal.Read<Head>(rest) == Head.End;

    private void AddPage(int length)
    {
        if (_lastPage.Length - _written >= HeadBytes) MemoryMarshal.Write(_lastPage.AsSpan(_written), Head.End);
        _lastPage = length <= PageBytes && freePages.TryPop(out var free) ? free : new byte[Math.Max(length, PageBytes)];
        _pages.Enqueue(_lastPage);
        _written = 0;
        MemoryBytes += _lastPage.Length;
    }

    private void FreePage()
    {
        var page = _pages.Dequeue();
        if (page.Length == PageBytes) freePages.Push(page);
        MemoryBytes -= page.Length;
        _read = 0;
    }

    /// <summary>Precedes the header, the fields and the raw line of an event.</summary>
    private readonly record struct Head(int FieldBytes, int RawBytes, long TimeObserved, long Time)
    {
        public static Head End => new(-1, -1, 0, 0);

        public int Length => HeadBytes + EventFormat.HeaderLength + FieldBytes + RawBytes;

        public int BatchBytes => BatchLayout.ColumnBytes + FieldBytes + RawBytes;
    }
}
