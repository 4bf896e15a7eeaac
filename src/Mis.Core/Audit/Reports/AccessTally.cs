using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Counts the audit records and decisions of one tenant by person.</summary>
/// <remarks>Every core that gets a request records it, so a request counts as often as the core with the most records says.</remarks>
internal sealed class AccessTally(DomainTenant tenant)
{
    private const string Denied = "denied", Decided = "decided", Others = "(others)", Provider = "(the provider, or a removed key)";

    // Of each claimant, so that a faulty one displaces nothing of another. Beyond the first bound, only the person and action remain.
    private const int MaxDetailed = 3_000, MaxPlain = 5_000;
    private const int MaxKeys = 100_000; // Of all claimants together, which bounds the memory.

    private static readonly string[] Described = ["route", "dashboard", "where", "stages", "sql", "id", "alarm", "address", "reason"];

    private readonly Dictionary<string, Dictionary<Key, Tally>> _byClaimant = new(StringComparer.Ordinal);
    private int _keys;
    private bool _isCondensed;

    public void Add(AuditRecord record, DateTimeOffset time)
    {
        var (details, claimant) = (record.Details ?? new Dictionary<string, string>(), record.Claimant ?? "");
        var (isDenied, client) = (details.ContainsKey(Denied), record.Client ?? claimant);
        var isOwn = tenant.IsDefault || tenant.Operators.Any(one => client.EndsWith($"/{one.Id}", StringComparison.Ordinal))
            || (!isDenied && DomainTenant.Split(record.User ?? "").Tenant == tenant.Name);
        var isInTenant = details.GetValueOrDefault("tenant", DomainTenant.DefaultName) == tenant.Name;
        // A denied request can name any tenant, and a count names none.
        if (record.Action == AuditAction.Poll || !(isDenied || record.Action == AuditAction.Omitted ? isOwn : isInTenant)) return;

        // An operator can send the name of any user to a core.
        var who = record.Client?.Split('/', 2) is [DomainTrust.OperatorRole, var id] ? id : record.User ?? record.Client ?? "(unknown)";
        var what = string.Join(' ', Described.Where(details.ContainsKey).Select(name => $"{name}={details[name]}"));
        if (!isOwn) (who, what) = (Provider, "");
        if (record.Action != AuditAction.Omitted) Add(claimant, new(who, isDenied ? Denied : record.Action, what), time, 1);
        foreach (var (action, count) in record.Counts ?? new Dictionary<string, long>())
            Add(claimant, new(who, action == AuditAction.SignInFailed ? action : AuditAction.Omitted, ""), time, count);
    }

    public void AddDecision(string who, string kind, DateTimeOffset time) => Add("", new(who, Decided, kind), time, 1);

    /// <summary>Returns the totals of each person, and the list of what they did.</summary>
    public (AuditTable People, AuditTable Actions) ToTables()
    {
        var people = new AuditTable(
            "people", "People and keys", "who sign_ins failed_sign_ins searches exports reads denied unrecorded decisions first last");
        var actions = new AuditTable("actions", "What each did", "who action what count first last recorded_by", maxBytes: 600_000);
        var merged = _byClaimant.SelectMany(own => own.Value, (own, one) => (Claimant: own.Key, one.Key, Tally: one.Value))
            .GroupBy(one => one.Key, (key, alike) => (Key: key, Claimants: alike.Count(), Tally: Merge(alike.Select(
                one => (Claim.IsCore(one.Claimant), one.Tally)).ToList())))
            .OrderBy(one => one.Key.Who, StringComparer.Ordinal).ThenBy(one => one.Tally.First).ToList();
        foreach (var own in merged.GroupBy(one => one.Key.Who))
        {
            people.Add(
                own.Key, Sum(AuditAction.SignIn), Sum(AuditAction.SignInFailed), Sum(AuditAction.Search),
                Sum(AuditAction.Export) + Sum(AuditAction.Proof), Sum(AuditAction.Read), Sum(Denied), Sum(AuditAction.Omitted),
                Sum(Decided), own.Min(one => one.Tally.First), own.Max(one => one.Tally.Last));

            long Sum(string action) => own.Where(one => one.Key.Action == action).Sum(one => one.Tally.Count);
        }

        foreach (var (key, claimants, tally) in merged.Where(one => one.Key.Action != Decided))
            actions.Add(key.Who, key.Action, key.What, tally.Count, tally.First, tally.Last, claimants);
        actions.IsCut |= _isCondensed;
        people.IsCut |= merged.Exists(one => one.Key.Who == Others);
        return (people, actions);
    }

    private static Tally Merge(List<(bool IsOfCore, Tally Tally)> all) => new(
        all.Max(one => one.IsOfCore ? one.Tally.Count : 0) + all.Sum(one => one.IsOfCore ? 0 : one.Tally.Count),
        all.Min(one => one.Tally.First),
        all.Max(one => one.Tally.Last));

    private void Add(string claimant, Key key, DateTimeOffset time, long count)
    {
        if (!_byClaimant.TryGetValue(claimant, out var own)) _byClaimant[claimant] = own = [];
        key = key with { Who = AuditTable.Shorten(key.Who), What = AuditTable.Shorten(key.What) };
        if (!own.ContainsKey(key) && (own.Count >= MaxDetailed || _keys >= MaxKeys)) (key, _isCondensed) = (key with { What = "" }, true);
        if (!own.ContainsKey(key) && (own.Count >= MaxPlain || _keys >= MaxKeys)) key = key with { Who = Others };
        if (own.TryAdd(key, new(0, time, time))) _keys++;
        own[key] = own[key] with { Count = own[key].Count + Math.Clamp(count, 0, int.MaxValue), Last = time }; // A claimant can lie.
    }

    private readonly record struct Key(string Who, string Action, string What);

    private readonly record struct Tally(long Count, DateTimeOffset First, DateTimeOffset Last);
}
