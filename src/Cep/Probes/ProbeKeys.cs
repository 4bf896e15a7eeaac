using Massif.Query;

namespace Massif.Cep.Probes;

/// <summary>The keys of a probe, by name and in the order of use.</summary>
/// <remarks>
/// A full table removes a key for each one that it adds. Reusing the removed key avoids allocations that would live just long enough to be
/// promoted by the garbage collector.
/// </remarks>
internal sealed class ProbeKeys
{
    private const int SparesMax = 16;

    private readonly HashSet<ProbeKey>.AlternateLookup<ReadOnlySpan<byte>> _byName =
        new HashSet<ProbeKey>(new NameComparer()).GetAlternateLookup<ReadOnlySpan<byte>>();

    private readonly Stack<ProbeKey> _spares = [];
    private ProbeKey? _newest;

    /// <summary>Gets the number of keys.</summary>
    public int Count => _byName.Set.Count;

    /// <summary>Gets the least recently used key; null if there is none.</summary>
    public ProbeKey? Oldest { get; private set; }

    /// <summary>Returns the key with a name; null if there is none.</summary>
    public ProbeKey? Find(ReadOnlySpan<byte> name) => _byName.TryGetValue(name, out var key) ? key : null;

    /// <summary>Adds a key with a new name as the most recently used one.</summary>
    public ProbeKey Add(ReadOnlySpan<byte> name)
    {
        var key = _spares.TryPop(out var spare) ? spare : new();
        key.Reset(name);
        _byName.Set.Add(key);
        Append(key);
        return key;
    }

    /// <summary>Makes a key the most recently used one.</summary>
    public void Touch(ProbeKey key)
    {
        if (key == _newest) return;
        Unlink(key);
        Append(key);
    }

    /// <summary>Removes a key. The next <see cref="Add"/> may overwrite it.</summary>
    public void Remove(ProbeKey key)
    {
        _byName.Set.Remove(key);
        Unlink(key);
        if (_spares.Count < SparesMax) _spares.Push(key);
    }

    private void Append(ProbeKey key)
    {
        key.Older = _newest;
        if (_newest is null) Oldest = key;
        else _newest.Newer = key;
        _newest = key;
    }

    private void Unlink(ProbeKey key)
    {
        if (key.Older is null) Oldest = key.Newer;
        else key.Older.Newer = key.Newer;
        if (key.Newer is null) _newest = key.Older;
        else key.Newer.Older = key.Older;
        key.Older = key.Newer = null;
    }

    private sealed class NameComparer : IEqualityComparer<ProbeKey>, IAlternateEqualityComparer<ReadOnlySpan<byte>, ProbeKey>
    {
        public bool Equals(ProbeKey? x, ProbeKey? y) => x == y; // No two keys have the same name.

        public bool Equals(ReadOnlySpan<byte> alternate, ProbeKey other) => alternate.SequenceEqual(other.Name);

        public int GetHashCode(ProbeKey obj) => obj.Hash;

        public int GetHashCode(ReadOnlySpan<byte> alternate) => KeyHash.Of(alternate);

        public ProbeKey Create(ReadOnlySpan<byte> alternate)
        {
            var key = new ProbeKey();
            key.Reset(alternate);
            return key;
        }
    }
}
