using System.Net;
using System.Net.Sockets;

namespace Massif.WebConsole;

/// <summary>Limits wrong passwords per account and per address, so that nobody can go on guessing. Thread-safe.</summary>
/// <remarks>
/// The memory has a limit too: every try takes a turn of <see cref="Passwords"/>, and there are a few thousand of them in a quarter of an
/// hour.
/// </remarks>
internal sealed class WrongPasswords(TimeProvider time)
{
    /// <summary>Wrong passwords for one account, from all addresses together.</summary>
    public const int AccountMax = 10;

    /// <summary>Wrong passwords from one address. Higher, because an office may share one.</summary>
    public const int AddressMax = 40;

    /// <summary>The time for which wrong passwords count.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromMinutes(15);

    private readonly Dictionary<string, (int Count, DateTimeOffset Until)> _tries = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    /// <summary>Counts a try, before its result is known. Returns when the next one is allowed; null if this one is.</summary>
    public DateTimeOffset? Begin(string name, IPAddress address)
    {
        lock (_gate)
        {
            Clean();
            var (account, place) = (_tries.GetValueOrDefault(name), _tries.GetValueOrDefault(PlaceOf(address)));
            if (account.Count >= AccountMax) return account.Until;
            if (place.Count >= AddressMax) return place.Until;
            Add(name, 1);
            Add(PlaceOf(address), 1);
            return null;
        }
    }

    /// <summary>Takes back what <see cref="Begin"/> counted, and forgets the wrong passwords of the account: its owner is here.</summary>
    public void WasRight(string name, IPAddress address)
    {
        lock (_gate)
        {
            _tries.Remove(name);
            Add(PlaceOf(address), -1);
        }
    }

    /// <summary>Forgets the wrong passwords of an account whose password has been replaced.</summary>
    public void Forget(string name)
    {
        lock (_gate) _tries.Remove(name);
    }

    /// <summary>Returns the name under which an address is limited. A provider gives each customer at least 2^64 IPv6 addresses.</summary>
    public static string PlaceOf(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6) address = address.MapToIPv4();
        var bytes = address.GetAddressBytes();
        return $"from {Convert.ToHexString(address.AddressFamily == AddressFamily.InterNetworkV6 ? bytes[..8] : bytes)}";
    }

    private void Add(string key, int count)
    {
        var before = _tries.GetValueOrDefault(key);
        _tries[key] = (before.Count + count, before.Count == 0 ? time.GetUtcNow() + Kept : before.Until);
    }

    private void Clean()
    {
        var now = time.GetUtcNow();
        foreach (var key in _tries.Where(one => one.Value.Until <= now).Select(one => one.Key).ToList()) _tries.Remove(key);
    }
}
