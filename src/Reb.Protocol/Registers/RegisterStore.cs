namespace Massif.Reb.Protocol;

/// <summary>A value at a replica.</summary>
/// <param name="Value">The value.</param>
/// <param name="KeepUntil">When the replica deletes it, in nanoseconds since 1970 UTC (Q10).</param>
public sealed record StoredRegister(SignedRegister Value, long KeepUntil);

/// <summary>The registers of a replica, in memory.</summary>
/// <param name="capacity">The maximum number of registers.</param>
public sealed class RegisterStore(int capacity = RegisterStore.DefaultCapacity)
{
    /// <summary>The capacity of a core.</summary>
    public const int DefaultCapacity = 20_000;

    /// <summary>How long a value is kept at most after it was stored: 32 days.</summary>
    public const long LifetimeNanosecondsMax = 32 * 86_400 * 1_000_000_000L;

    private static readonly Digest LastKey = new(ulong.MaxValue, ulong.MaxValue, ulong.MaxValue, ulong.MaxValue);

    private readonly Dictionary<Digest, StoredRegister> _values = [];
    private readonly SortedSet<Digest> _keys = new(SignedRegister.DigestOrder);
    private readonly Dictionary<ushort, int> _bySigner = [];

    /// <summary>Gets the maximum number of registers.</summary>
    public int Capacity => capacity;

    /// <summary>Gets the number of registers.</summary>
    public int Count => _values.Count;

    /// <summary>Returns the value of a register; null if it has none.</summary>
    public SignedRegister? Find(Digest key) => _values.GetValueOrDefault(key)?.Value;

    /// <summary>Sets a register to a value from the disk.</summary>
    public void Restore(StoredRegister stored)
    {
        var value = stored.Value;
        if (Find(value.Key) is { } replaced) _bySigner[replaced.Signer]--;
        else _keys.Add(value.Key);
        _values[value.Key] = stored;
        _bySigner[value.Signer] = CountOf(value.Signer) + 1;
    }

    /// <summary>Deletes expired registers and returns their keys (Q10).</summary>
    public IReadOnlyList<Digest> Expire(long wall)
    {
        var expired = _values.Values.Where(stored => stored.KeepUntil <= wall).Select(stored => stored.Value).ToList();
        foreach (var value in expired)
        {
            _values.Remove(value.Key);
            _keys.Remove(value.Key);
            _bySigner[value.Signer]--;
        }

        return expired.ConvertAll(value => value.Key);
    }

    internal int CountOf(ushort signer) => _bySigner.GetValueOrDefault(signer);

    internal StoredRegister Put(SignedRegister value, long wall)
    {
        // Q10: a value outlives those it replaced. Otherwise a stale replica could bring back one that has not expired.
        var expires = Math.Max(value.Value.Expires, _values.GetValueOrDefault(value.Key)?.KeepUntil ?? 0);
        var stored = new StoredRegister(value, Math.Min(expires, wall + LifetimeNanosecondsMax));
        Restore(stored);
        return stored;
    }

    internal SignedRegister[] PageAfter(Digest? after) =>
    [
        .. _keys.GetViewBetween(after ?? default, LastKey).Where(key => key != after).Take(RegisterPage.ValuesMax)
            .Select(key => _values[key].Value),
    ];
}
