using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Archive;

/// <summary>The names and lengths that a store lists, as a hash of 8 bytes each. Not thread-safe.</summary>
/// <remarks>A listing can lag or be cut short, so it only saves requests: an object that it lacks is looked up singly.</remarks>
public sealed class StoreListing
{
    /// <summary>Its most memory in bytes, including the old array while its list grows.</summary>
    public const long MaxBytes = 3L * MaxEntries * sizeof(ulong) / 2;

    // Twice the million objects of 30 TiB, because signatures and old versions are listed too.
    private const int MaxEntries = 1 << 21;

    private readonly byte[] _salt = RandomNumberGenerator.GetBytes(16); // Nobody can choose a name that passes for another.
    private readonly List<ulong> _hashes = [];
    private bool _isSorted;

    /// <summary>Gets whether it accepts no more entries, so that the store may have others.</summary>
    public bool IsFull => _hashes.Count == MaxEntries;

    /// <summary>Adds an entry, unless it is full.</summary>
    public void Add(string name, long length)
    {
        if (IsFull) return;
        _hashes.Add(HashOf(name, length));
        _isSorted = false;
    }

    /// <summary>Returns whether it has an object of a length, in any version.</summary>
    public bool Has(string name, long length)
    {
        if (!_isSorted) _hashes.Sort();
        _isSorted = true;
        return _hashes.BinarySearch(HashOf(name, length)) >= 0;
    }

    private ulong HashOf(string name, long length)
    {
        byte[] salted = [.. _salt, .. BitConverter.GetBytes(length), .. Encoding.UTF8.GetBytes(name)];
        return BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(salted));
    }
}
