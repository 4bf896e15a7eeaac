using System.Numerics;

namespace Massif.Cep;

/// <summary>
/// A pool of arrays of occurrences, with sizes that are powers of two, so that no allocation is needed in normal operation.
/// </summary>
/// <param name="occurrencesKept">Most occurrences in unused arrays; further arrays are left to the garbage collector.</param>
internal sealed class OccurrencePool(int occurrencesKept)
{
    /// <summary>Smallest array, because most windows have only a few events.</summary>
    public const int LengthMin = 2;

    private readonly Stack<Occurrence[]>[] _unused = [.. Enumerable.Range(0, 31).Select(_ => new Stack<Occurrence[]>())];
    private int _kept;

    /// <summary>Returns an array for at least this many occurrences; its contents are undefined.</summary>
    public Occurrence[] Rent(int length)
    {
        var capacity = CapacityFor(length);
        if (!_unused[BitOperations.Log2((uint)capacity)].TryPop(out var array)) return new Occurrence[capacity];
        _kept -= capacity;
        return array;
    }

    /// <summary>Returns an array to the pool.</summary>
    public void Return(Occurrence[] array)
    {
        if (_kept + array.Length > occurrencesKept) return;
        _kept += array.Length;
        _unused[BitOperations.Log2((uint)array.Length)].Push(array);
    }

    /// <summary>Returns the length of the array that <see cref="Rent"/> returns.</summary>
    public static int CapacityFor(int length) => (int)BitOperations.RoundUpToPowerOf2((uint)Math.Max(length, LengthMin));
}
