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
    private readonly VerifiedObjects _verified;
    private bool _isSorted;

    internal StoreListing(VerifiedObjects verified) => _verified = verified;

    /// <summary>Gets whether it accepts no more entries, so that the store may have others.</summary>
    public bool IsFull => _hashes.Count == MaxEntries;

    /// <summary>Adds an entry, unless it is full, or the object is archived.</summary>
    public void Add(ListedObject listed)
    {
        if (IsFull || listed.IsArchived) return;
        var isVerified = !_verified.IsNew(listed.Name) && !_verified.HasChanged(listed.Name, listed.Version, listed.Stamp);
        _hashes.Add(HashOf(listed.Name, listed.Length, isVerified));
        _isSorted = false;
    }

    /// <summary>Returns whether it has an object of a length, in any version.</summary>
    public bool Has(string name, long length) => HasVerified(name, length) || Contains(HashOf(name, length, isVerified: false));

    /// <summary>Returns whether one of those versions has not been written since it was verified.</summary>
    public bool HasVerified(string name, long length) => Contains(HashOf(name, length, isVerified: true));

    private bool Contains(ulong hash)
    {
        if (!_isSorted) _hashes.Sort();
        _isSorted = true;
        return _hashes.BinarySearch(hash) >= 0;
    }

    private ulong HashOf(string name, long length, bool isVerified)
    {
        byte[] salted = [.. _salt, Convert.ToByte(isVerified), .. BitConverter.GetBytes(length), .. Encoding.UTF8.GetBytes(name)];
        return BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(salted));
    }
}
