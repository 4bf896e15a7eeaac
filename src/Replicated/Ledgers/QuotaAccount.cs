using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Ledgers;

/// <summary>A token bucket that holds one day's quota, with one for each of the members that share it.</summary>
/// <remarks>An entry is admitted while the buckets are not empty, so the last one may overdraw them.</remarks>
internal sealed class QuotaAccount
{
    /// <summary>The kinds of accounts, with which their names begin.</summary>
    public const string Events = "events", Records = "records", Alarms = "alarms", Changes = "changes", Evidence = "evidence";

    /// <summary>The kinds of accounts for what a key signs.</summary>
    public const string Decisions = "decisions", Users = "users", Epochs = "epochs";

    /// <summary>Further members share one bucket.</summary>
    public const int MaxMembers = 256;

    public const long Day = 86_400;

    private const string Others = "*";
    private const long Mebibyte = 1024 * 1024;

    public long Used { get; set; }

    public SortedDictionary<string, long> Members { get; set => field = new(value, StringComparer.Ordinal); } = new(StringComparer.Ordinal);

    /// <summary>Returns the name of the account of an edge or signer. Each tenant has accounts of its own.</summary>
    public static string NameOf(string kind, string tenant, string owner) => $"{kind}/{DomainTenant.Qualify(tenant, owner)}";

    /// <summary>Returns the bytes per day of an account, and of each of its members.</summary>
    public static (long Total, long Share) LimitsOf(string account, LedgerLimits limits)
    {
        var kind = account.AsSpan(0, account.IndexOf('/', StringComparison.Ordinal));
        var share = Mebibyte * kind switch
        {
            Events => limits.Source,
            Records => limits.Records,
            Alarms or Changes or Evidence => limits.Alarms,
            _ => limits.Signer,
        };
        return (kind is Events ? Mebibyte * limits.Edge : 2 * share, share);
    }

    /// <summary>Returns the bucket of a member.</summary>
    public string BucketOf(string member) => Members.Count < MaxMembers || Members.ContainsKey(member) ? member : Others;

    /// <summary>Returns whether a bucket may add an entry. The last quarter is reserved for members that have added little.</summary>
    public bool Admits(string bucket, (long Total, long Share) limits) => Used < limits.Total
        && Members.GetValueOrDefault(bucket) is var used && used < limits.Share
        && (!IsInReserve(limits.Total) || used < limits.Total / 4 / MaxMembers);

    public void Charge(string bucket, long bytes)
    {
        Used += bytes;
        Members[bucket] = Members.GetValueOrDefault(bucket) + bytes;
    }

    /// <summary>Returns the account after some seconds. In the reserve, its members together regain less than it does.</summary>
    public QuotaAccount After(long seconds, (long Total, long Share) limits)
    {
        var share = IsInReserve(limits.Total) ? Math.Min(limits.Share, limits.Total / (Members.Count + 1)) : limits.Share;
        var later = new QuotaAccount { Used = Math.Max(0, Used - (limits.Total * seconds / Day)) };
        foreach (var (member, used) in Members)
            if (used - (share * seconds / Day) is > 0 and var left) later.Members.Add(member, left);
        return later;
    }

    private bool IsInReserve(long total) => Used >= total / 4 * 3;
}
