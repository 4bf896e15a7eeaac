using System.Collections.Concurrent;
using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting.Clustering;

/// <summary>Counts the connections and messages that a cluster rejects, and logs each cause once a day. Thread-safe.</summary>
/// <param name="file">The file with the pinned keys, for the log.</param>
/// <param name="logger">The log.</param>
internal sealed partial class Rejections(string file, ILogger logger)
{
    private const int RememberedMax = 64; // Anybody can connect and present some key.
    private static readonly TimeSpan LogAgainAfter = TimeSpan.FromDays(1);
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(30); // A rejected member retries sooner.

    private readonly ConcurrentDictionary<string, long> _counts = new();
    private readonly ConcurrentDictionary<string, DateTimeOffset> _logged = new();
    private readonly ConcurrentDictionary<(string Name, string Host), DateTimeOffset> _strangers = new();

    /// <summary>Gets the name of the file with the pinned keys.</summary>
    public string File => file;

    /// <summary>Gets the number of rejections by reason.</summary>
    public IReadOnlyDictionary<string, long> Counts => _counts;

    /// <summary>Gets who connected recently with an unlisted key: the unverified name in the certificate, and the address.</summary>
    public IReadOnlyList<(string Name, string Host)> Strangers
    {
        get
        {
            var since = TimeProvider.System.GetUtcNow() - Recent;
            return [.. _strangers.Where(one => one.Value > since).Select(one => one.Key).Order()];
        }
    }

    /// <summary>Counts a rejection that is not worth a log line.</summary>
    public void Count(string reason) => _counts.AddOrUpdate(reason, 1, static (_, count) => count + 1);

    /// <summary>Counts and logs a rejection.</summary>
    public void Add(string reason, string what)
    {
        Count(reason);
        var text = string.Concat(what.Take(300).Select(c => char.IsControl(c) ? ' ' : c)); // The peer chooses a part of it.
        if (IsNew(text)) LogRejected(logger, text);
    }

    /// <summary>Records that a machine presented a key that is not pinned for it.</summary>
    /// <param name="name">The name in its certificate.</param>
    /// <param name="host">Its address, without the port.</param>
    /// <param name="isInbound">Whether it connected; otherwise it answered at the address of a listed machine.</param>
    public void AddKey(string name, string host, bool isInbound)
    {
        Count("key");
        if (!MemberAddress.IsId(name)) name = "";
        if (isInbound) Remember(_strangers, (name, host));
        var who = name.Length == 0 ? host : $"{name} at {host}";
        if (!IsNew($"{isInbound} {who}")) return;
        if (isInbound) LogStranger(logger, who, file);
        else LogOtherKey(logger, who, file);
    }

    /// <summary>Forgets that a machine was rejected, because its key has been listed since.</summary>
    public void OnAccepted(string name)
    {
        foreach (var stranger in _strangers.Keys.Where(one => one.Name == name)) _strangers.TryRemove(stranger, out _);
    }

    private static void Remember<T>(ConcurrentDictionary<T, DateTimeOffset> list, T who)
        where T : notnull
    {
        if (list.Count >= RememberedMax && !list.ContainsKey(who)) list.Clear();
        list[who] = TimeProvider.System.GetUtcNow();
    }

    private bool IsNew(string cause)
    {
        if (_logged.TryGetValue(cause, out var last) && TimeProvider.System.GetUtcNow() < last + LogAgainAfter) return false;
        Remember(_logged, cause);
        return true;
    }

    [LoggerMessage(Level = LogLevel.Warning, EventName = "cluster_rejected", Message = "rejected {What}")]
    private static partial void LogRejected(ILogger logger, string what);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "key_refused",
        Message = "rejected {Who}: its key does not match the one in {File}. One of the two machines may have outdated files")]
    private static partial void LogOtherKey(ILogger logger, string who, string file);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "stranger_refused",
        Message = "rejected {Who}: its key is not in {File}. If it was removed, stop it. Otherwise, one of the two machines has "
            + "outdated files")]
    private static partial void LogStranger(ILogger logger, string who, string file);
}
