using System.Collections.Concurrent;
using Massif.Configuration;
using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting.Members;

/// <summary>Remembers which machines showed another key than the one that is pinned, and logs each of them once in a day.</summary>
/// <param name="file">The file with the pinned keys, for the log.</param>
/// <param name="logger">The log of the node; null for none.</param>
internal sealed partial class KeyRefusals(string file, ILogger? logger)
{
    private const int Most = 64; // Anybody can connect and show some key.
    private static readonly TimeSpan Again = TimeSpan.FromDays(1);
    private static readonly TimeSpan Lately = TimeSpan.FromSeconds(30); // Whoever is refused tries again sooner.

    private readonly ConcurrentDictionary<string, DateTimeOffset> _logged = new();
    private readonly ConcurrentDictionary<HostPort, bool> _refused = new(); // Only addresses that are known.
    private readonly ConcurrentDictionary<(string Name, string Host), DateTimeOffset> _strangers = new();
    private readonly ConcurrentDictionary<HostPort, long> _met = new();

    /// <summary>Gets who connected lately with a key that nobody has in the file: the name in the certificate, and the address.</summary>
    public IReadOnlyList<(string Name, string Host)> Strangers
    {
        get
        {
            var since = TimeProvider.System.GetUtcNow() - Lately;
            return [.. _strangers.Where(one => one.Value > since).Select(one => one.Key).Order()];
        }
    }

    /// <summary>Returns whether the machine at an address showed another key when it was asked last.</summary>
    public bool Has(HostPort address) => _refused.ContainsKey(address);

    /// <summary>Returns how often the machine at an address has shown the right key to this one.</summary>
    public long Met(HostPort address) => _met.GetValueOrDefault(address);

    /// <summary>The machine at an address was believed.</summary>
    public void OnMet(HostPort address)
    {
        _met.AddOrUpdate(address, 1, static (_, before) => before + 1);
        _refused.TryRemove(address, out _);
    }

    /// <summary>A machine was refused.</summary>
    /// <param name="name">The name in its certificate, which nobody has confirmed; empty if it is no id.</param>
    /// <param name="host">Its address, without the port.</param>
    /// <param name="known">The machine that should be at this address; null if it connected from there.</param>
    public void Add(string name, string host, MemberAddress? known)
    {
        var now = TimeProvider.System.GetUtcNow();
        if (known is not null) _refused[known.Address] = true;
        else Note(_strangers, (name, host), now);
        if (logger is null) return;
        var who = name.Length == 0 ? host : $"{name} at {host}";
        if (_logged.TryGetValue(who, out var last) && now < last + Again) return;
        Note(_logged, who, now);
        if (known is null) LogStranger(logger, who, file);
        else LogRefused(logger, who, file);
    }

    private static void Note<T>(ConcurrentDictionary<T, DateTimeOffset> list, T who, DateTimeOffset now)
        where T : notnull
    {
        if (list.Count >= Most && !list.ContainsKey(who)) list.Clear();
        list[who] = now;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "key_refused",
        Message = "rejected {Who}: its key does not match the one in {File}. One of the two machines may have outdated files")]
    private static partial void LogRefused(ILogger logger, string who, string file);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "stranger_refused",
        Message = "rejected {Who}: its key is not in {File}. If it was removed, stop it. Otherwise, one of the two machines has "
            + "outdated files")]
    private static partial void LogStranger(ILogger logger, string who, string file);
}
