using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Counts the audit records and decisions of one tenant by person.</summary>
/// <remarks>
/// Every core that gets a request records it, so a request counts as often as f + 1 cores say. What a core has beyond that is listed
/// under its name, because it may have invented it.
/// </remarks>
internal sealed class AccessTally(DomainTenant tenant, Votes votes)
{
    private const string Denied = "denied", Decided = "decided", Provider = "(the provider)";
    private const string SearchRequest = "search_request";
    private const string Ledger = ""; // The claimant of decisions.
    private const int MaxConsoleEntries = 100_000; // Of all consoles together, which bounds the memory however many there are.
    private const int MaxUnconfirmedRows = 100; // Of each core.

    private static readonly string[] Described = ["route", "dashboard", "where", "stages", "sql", "id", "alarm", "address", "reason"];

    private readonly SortedDictionary<string, ClaimedActions> _byClaimant = new(StringComparer.Ordinal);
    private int _consoleEntries;

    public void Add(AuditRecord record, DateTimeOffset time)
    {
        var (details, claimant) = (record.Details ?? new Dictionary<string, string>(), record.Claimant ?? "");
        var isDenied = details.ContainsKey(Denied);
        var named = details.GetValueOrDefault("tenant", DomainTenant.DefaultName);
        // The provider's console knows the token of a tenant only by its short name.
        var isToken = record is { Owner: null, User: { } name } && name.StartsWith(TokenApi.UserPrefix, StringComparison.Ordinal);
        var user = isToken ? DomainTenant.Qualify(named, record.User!) : record.User;
        // A tenant's key cannot speak for another tenant.
        var isOwn = tenant.IsDefault
            || (record.Owner is { } owner ? owner == tenant.Name : !isDenied && DomainTenant.Split(user ?? "").Tenant == tenant.Name);
        var isInTenant = (record.Owner ?? named) == tenant.Name;
        // A denied request can name any tenant, and a count names none.
        if (record.Action == AuditAction.Poll || !(isDenied || record.Action == AuditAction.Omitted ? isOwn : isInTenant)) return;

        // An operator can send the name of any user to a core.
        var who = record.Client?.Split('/', 2) is [DomainTrust.OperatorRole, var id] ? id : user ?? record.Client ?? "(unknown)";
        var what = string.Join(' ', Described.Where(details.ContainsKey).Select(name => $"{name}={details[name]}"));
        if (!isOwn) (who, what) = (Provider, "");
        var isSearch = details.GetValueOrDefault("route") == SearchApi.Search.Path && record.Action == AuditAction.Read;
        var done = isDenied ? Denied : isSearch ? SearchRequest : record.Action;
        if (record.Action != AuditAction.Omitted) Add(claimant, new(who, done, what), time, 1);
        foreach (var (action, count) in record.Counts ?? new Dictionary<string, long>())
            Add(claimant, new(who, action == AuditAction.SignInFailed ? action : AuditAction.Omitted), time, count);
    }

    public void AddDecision(string who, DateTimeOffset time) => Add(Ledger, new(who, Decided), time, 1);

    /// <summary>Lists the totals of each person.</summary>
    public AuditTable ListPeople()
    {
        var table = new AuditTable("people", "People and keys", "who sign_ins failed_sign_ins console_searches console_exports "
            + "search_requests other_reads denied unrecorded decisions first last");
        foreach (var own in Confirm(claimed => claimed.Totals).GroupBy(one => one.Key.Who))
        {
            table.IsCut |= own.Key == ClaimedActions.Others;
            table.Add(
                own.Key, Sum(AuditAction.SignIn), Sum(AuditAction.SignInFailed), Sum(AuditAction.Search),
                Sum(AuditAction.Export) + Sum(AuditAction.Proof), Sum(SearchRequest), Sum(AuditAction.Read), Sum(Denied),
                Sum(AuditAction.Omitted), Sum(Decided), own.Min(one => one.Value.First), own.Max(one => one.Value.Last));

            long Sum(string action) => own.Where(one => one.Key.Action == action).Sum(one => one.Value.Count);
        }

        return table;
    }

    /// <summary>Lists the texts of the actions. If they do not fit, each person and action gets an equal share of the rows.</summary>
    public AuditTable ListActions()
    {
        var table = new AuditTable("actions", "What each did", "who action what count first last", maxBytes: 600_000) { IsExcerpt = true };
        var inTurns = Confirm(claimed => claimed.Details).Where(one => one.Key.Action != Decided)
            .GroupBy(one => (one.Key.Who, one.Key.Action)).SelectMany(alike => alike.Index()).OrderBy(one => one.Index);
        foreach (var (_, (key, counted)) in inTurns) table.Add(key.Who, key.Action, key.What, counted.Count, counted.First, counted.Last);
        table.SortBy("who", "first");
        table.IsCut |= _byClaimant.Values.Any(claimed => claimed.LacksDetails);
        return table;
    }

    /// <summary>Lists what a core has recorded more often than f + 1 cores have, the largest differences first.</summary>
    public AuditTable ListUnconfirmed()
    {
        var table = new AuditTable("unconfirmed", "Requests that fewer than f + 1 cores recorded", "claimed_by who action count")
        {
            IsExcerpt = true,
        };
        var cores = _byClaimant.Where(one => Claim.IsCore(one.Key)).ToList();
        var inTurns = cores.SelectMany(core => ListSurplus(core.Value).Index(), (core, row) => (Core: core.Key, row.Index, row.Item));
        foreach (var (core, rank, (key, count)) in inTurns.OrderBy(one => one.Index))
        {
            if (rank < MaxUnconfirmedRows) table.Add(core, key.Who, key.Action, count);
            else table.IsCut = true;
        }

        table.SortBy("claimed_by", "who");
        return table;

        IEnumerable<(ActionKey Key, long Count)> ListSurplus(ClaimedActions claimed) =>
            from total in claimed.Totals
            let surplus = total.Value.Count - votes.Highest(cores.Select(core => core.Value.Totals.GetValueOrDefault(total.Key).Count))
            where surplus > 0
            orderby surplus descending
            select (total.Key, surplus);
    }

    /// <summary>Returns the counts of the consoles plus those that f + 1 cores reach, by person and time.</summary>
    private IEnumerable<KeyValuePair<ActionKey, ActionCount>> Confirm(Func<ClaimedActions, Dictionary<ActionKey, ActionCount>> countsOf)
    {
        var ofCores = _byClaimant.Where(one => Claim.IsCore(one.Key)).Select(one => countsOf(one.Value));
        var voted = votes.GroupItems(ofCores, one => one.Key).Select(alike => KeyValuePair.Create(alike.Key, new ActionCount(
            votes.Highest(alike.Select(one => one.Value.Count)),
            votes.Lowest(alike.Select(one => one.Value.First)),
            votes.Highest(alike.Select(one => one.Value.Last)))));
        var ofOthers = _byClaimant.Where(one => !Claim.IsCore(one.Key)).SelectMany(one => countsOf(one.Value));
        return voted.Concat(ofOthers)
            .GroupBy(one => one.Key, one => one.Value, (key, alike) => KeyValuePair.Create(key, alike.Aggregate(Sum)))
            .OrderBy(one => one.Key.Who, StringComparer.Ordinal).ThenBy(one => one.Value.First);

        static ActionCount Sum(ActionCount one, ActionCount other) =>
            new(one.Count + other.Count, new[] { one.First, other.First }.Min(), new[] { one.Last, other.Last }.Max());
    }

    private void Add(string claimant, ActionKey key, DateTimeOffset time, long count)
    {
        if (!_byClaimant.TryGetValue(claimant, out var own)) _byClaimant[claimant] = own = new();
        if (claimant == Ledger || Claim.IsCore(claimant)) own.Add(key, time, count, hasRoom: true);
        else _consoleEntries += own.Add(key, time, count, hasRoom: _consoleEntries < MaxConsoleEntries);
    }
}
