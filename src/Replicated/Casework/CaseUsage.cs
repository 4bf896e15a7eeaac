namespace Massif.Replicated.Casework;

/// <summary>The bytes of some cases, by the user who wrote them.</summary>
internal sealed class CaseUsage
{
    private readonly Dictionary<string, long> _byUser = new(StringComparer.Ordinal);

    public long Bytes { get; private set; }

    /// <summary>Adds the bytes of a user, or subtracts them if they are negative.</summary>
    public void Add(string user, long bytes)
    {
        Bytes += bytes;
        var sum = _byUser.GetValueOrDefault(user) + bytes;
        if (sum == 0) _byUser.Remove(user);
        else _byUser[user] = sum;
    }

    /// <summary>Returns the user who has more than half of all bytes; null if there is none.</summary>
    public string? FindMajority() => _byUser.FirstOrDefault(user => user.Value > Bytes / 2).Key;

    /// <summary>Returns whether a user may write beyond a limit: up to a quarter more, if another user has most of the bytes.</summary>
    public bool HasReserveFor(string user, int limit) => Bytes < limit + (limit / 4) && FindMajority() is { } other && other != user;
}
