using System.Diagnostics.CodeAnalysis;
using Massif.Query;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>One window of time of one key.</summary>
/// <param name="key">The key.</param>
/// <param name="end">When it ends.</param>
/// <param name="value">What is known of its events.</param>
internal sealed class TimeWindow<T>(byte[] key, Instant end, T value)
{
    public byte[] Key => key;

    public Instant End => end;

    public T Value => value;

    /// <summary>Gets or sets the size of the value in bytes.</summary>
    public int ValueBytes { get; set; }
}

/// <summary>The open windows of a step: one per key, all of the same length. Their memory is bounded.</summary>
/// <param name="milliseconds">How long a window is open.</param>
internal sealed class TimeWindows<T>(long milliseconds)
{
    /// <summary>Most memory of all windows: 16 MiB.</summary>
    public const long BytesMax = 16 * 1024 * 1024;

    private const int WindowBytes = 256; // Entries of the table and the list, and the objects themselves.

    private readonly Dictionary<byte[], LinkedListNode<TimeWindow<T>>> _byKey = new(new KeyComparer());
    private readonly LinkedList<TimeWindow<T>> _inOrder = []; // The oldest first, which also ends first.
    private long _bytes;

    /// <summary>Gets the oldest window; null if none is open.</summary>
    public TimeWindow<T>? Oldest => _inOrder.First?.Value;

    /// <summary>Gets whether the oldest window must end early, because all use too much memory.</summary>
    public bool IsFull => _bytes > BytesMax;

    /// <summary>Returns the open window of a key.</summary>
    public bool TryGet(ReadOnlySpan<byte> key, [NotNullWhen(true)] out TimeWindow<T>? window)
    {
        window = _byKey.GetAlternateLookup<ReadOnlySpan<byte>>().TryGetValue(key, out var node) ? node.Value : null;
        return window is not null;
    }

    /// <summary>Opens the window of a key that has none.</summary>
    public TimeWindow<T> Open(ReadOnlySpan<byte> key, Instant now, T value)
    {
        var window = new TimeWindow<T>(key.ToArray(), now.PlusMilliseconds(milliseconds), value);
        _byKey.Add(window.Key, _inOrder.AddLast(window));
        _bytes += BytesOf(window);
        return window;
    }

    /// <summary>Notes that the value of a window now has this size in bytes.</summary>
    public void Resize(TimeWindow<T> window, int valueBytes)
    {
        _bytes += valueBytes - window.ValueBytes;
        window.ValueBytes = valueBytes;
    }

    /// <summary>Ends a window.</summary>
    public void Close(TimeWindow<T> window)
    {
        if (!_byKey.Remove(window.Key, out var node)) return;
        _inOrder.Remove(node);
        _bytes -= BytesOf(window);
    }

    private static int BytesOf(TimeWindow<T> window) => WindowBytes + window.Key.Length + window.ValueBytes;
}
