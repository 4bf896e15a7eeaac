using System.CommandLine;
using Massif.Admin;
using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Cli;

/// <summary>A cold store that a command reads without a running domain.</summary>
/// <param name="options">The store and its keys.</param>
/// <param name="timeline">The cores whose signatures count; null if none are known.</param>
internal sealed class OfflineColdStore(ColdOptions options, ColdTimeline? timeline) : IDisposable
{
    /// <summary>Gets whether signatures can be checked.</summary>
    public bool KnowsCores => timeline is not null;

    public string Url => options.Store.Url;

    public ColdInventory CreateInventory(bool readsAll, DateTimeOffset? since = null) => new(options)
    {
        IsAscending = true,
        ReadsAll = readsAll,
        Since = since ?? DateTimeOffset.UnixEpoch,
        IsKnown = signature => timeline?.Knows(signature) is true,
    };

    /// <summary>Returns the period of a readable object, with the best entry that is known.</summary>
    public (ColdPeriod Period, ColdObject Entry) Judge(FoundObject found)
    {
        if (timeline?.Judge(found) is { Standing: ColdStanding.Vouched } judgment)
            return (ColdPeriod.Of(judgment.Entry, judgment.Origin, isVouched: true), judgment.Entry);

        // An unconfirmed signature still shows where the objects of a channel join.
        var claim = found.Signatures is [var first, ..] ? first : null;
        var entry = found.Entry! with { First = Math.Min(found.Entry.First, claim?.Entry.First ?? ulong.MaxValue) };
        return (ColdPeriod.Of(entry, claim?.Origin, isVouched: false), found.Entry);
    }

    /// <summary>Fails if a scan has seen nothing, because a wrong path or an unmounted directory looks like an empty store.</summary>
    public void RequireNotEmpty(ParseResult parse, ColdInventory inventory)
    {
        if (inventory.HasTenants)
            parse.InvocationConfiguration.Error.WriteLine("The store also has tenants. Read each with its key and --tenant NAME.");
        if (inventory.Names == 0) throw Failure.NotDone($"{Url} is not the top of a cold store, is empty, or does not exist.");
    }

    public void Dispose() => options.Store.Dispose();
}

/// <summary>The options of the commands that read a cold store without a running domain.</summary>
internal sealed class OfflineColdOptions
{
    private readonly ColdStoreOptions _store = new(isRequired: true);
    private readonly Option<string[]> _descriptions = new("--description")
    {
        Description = "A domain.yaml whose cores' signatures count, like those of the later descriptions in the store. Repeatable. "
            + "Without it, nothing is vouched for.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _name = new("--name")
    {
        Description = "Read only the objects of the domain with this name. Default: that of --description, or all.",
        HelpName = "DOMAIN",
    };

    private readonly TenantOption _tenant = new();

    /// <summary>Returns the part of a store that has a tenant's objects. It disposes of the whole.</summary>
    public static IColdStore PartOf(IColdStore store, string tenant) =>
        tenant == DomainTenant.DefaultName ? store : new TenantStore(store, tenant);

    public void AddTo(Command command)
    {
        _store.AddTo(command);
        command.Add(_descriptions);
        command.Add(_name);
        command.Add(_tenant);
    }

    public async Task<OfflineColdStore> OpenAsync(ParseResult parse, CancellationToken cancel)
    {
        var descriptions = (parse.GetValue(_descriptions) ?? []).Select(Load).ToList();
        var names = descriptions.Select(description => description.Name).Append(parse.GetValue(_name)).OfType<string>().Distinct().ToList();
        if (names.Count > 1) throw Failure.Invalid($"--name and --description must be of one domain, but name {string.Join(", ", names)}.");
        var keys = _store.ReadKeys(parse);
        var options = new ColdOptions(ColdStores.Open(_store.Read(parse)!), () => keys) { Domain = names.SingleOrDefault("") };
        var tenant = parse.GetValue(_tenant) ?? DomainTenant.DefaultName;
        var own = options with { Store = PartOf(options.Store, tenant) };
        if (descriptions.Count == 0) return new(own, null);
        var later = await StoredChain.FollowAsync(descriptions, present => StoredChain.ReadFollowersAsync(options, present, cancel));
        return new(own, ColdTimeline.Of(descriptions, origin: null).With(later.Signers).For(tenant));
    }

    public static DomainDescription Load(string file)
    {
        var (domain, errors) = DomainDescription.Load(file);
        return domain ?? throw Failure.Of(errors);
    }
}
