using System.Collections.Concurrent;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>All users of a team console: its own, and on the provider's also the tenants', such as <c>acme/ann</c>.</summary>
internal sealed class TeamUsers(
    TeamParts team, VotingClient client, DomainDescription domain, string directory, TimeSpan pause, TimeProvider time,
    Action<string>? log)
    : BackgroundService
{
    // Without a session, a tenant's list only decides which accounts to delete, so it is read in few rounds.
    private const int IdleRounds = 15;

    private readonly HashSet<string> _tenants =
        domain.Tenant.IsDefault ? [.. domain.Tenants.Where(IsPresent).Select(one => one.Name)] : [];
    private readonly ConcurrentDictionary<string, Lazy<PeopleWatch>> _watches = new(StringComparer.Ordinal);

    /// <summary>Raised when the list of any tenant is another one.</summary>
    public event Action? Changed;

    /// <summary>Returns where a console keeps the files of a tenant.</summary>
    public static string DirectoryOf(string console, string tenant) => Path.Combine(console, "tenants", tenant);

    /// <summary>Returns the users of a tenant that the domain has.</summary>
    public PeopleWatch In(string tenant) => _watches.GetOrAdd(tenant, _ => new(() => CreateWatch(tenant))).Value;

    /// <summary>Returns the user of an account; null if that may not use this console.</summary>
    public Person? Find(string account) => WatchOf(account)?.Find(account);

    /// <summary>The same, after reading the list from the cores.</summary>
    public async Task<Person?> FindCurrentAsync(string account)
    {
        if (WatchOf(account) is not { } watch) return null;
        await watch.RefreshAsync();
        return watch.Find(account);
    }

    /// <summary>Reads an account's list unless that was done since the start. Its user may have been removed meanwhile.</summary>
    public Task CatchUpAsync(string account) =>
        WatchOf(account) is { HasAsked: false } watch ? watch.RefreshAsync() : Task.CompletedTask;

    /// <summary>Returns the users among whom an account belongs; null if the domain lacks its tenant.</summary>
    public PeopleWatch? WatchOf(string account) =>
        CurrentUser.TenantOf(account) is not { } tenant ? team.People : _tenants.Contains(tenant) ? In(tenant) : null;

    /// <inheritdoc />
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        // A tenant that is merely unknown stays: the description may be older than the accounts.
        var removed = domain.Tenants.Where(tenant => tenant.IsRemoved).Select(tenant => tenant.Name).ToHashSet();
        if (removed.Count > 0) Remove(removed);
        team.People.Changed += OnChanged;
        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc />
    public override void Dispose()
    {
        base.Dispose();
        foreach (var watch in _watches.Values.Where(watch => watch.IsValueCreated)) watch.Value.Dispose();
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var round = 0; _tenants.Count > 0; round = (round + 1) % IdleRounds)
        {
            var accounts = team.Sessions.Users.Concat(round == 0 ? team.Accounts.All.Select(one => one.Name) : []);
            var due = accounts.Select(CurrentUser.TenantOf).OfType<string>().Where(_tenants.Contains).Distinct();
            await due.Select(client.In).ToList()
                .ReadEachAsync(cores => PollAsync(cores.Options.Tenant, stoppingToken), stoppingToken);
            await Task.Delay(pause, time, stoppingToken);
        }
    }

    private static bool IsPresent(DomainTenant tenant) => !tenant.IsRemoved;

    private async Task<PeopleList?> PollAsync(string tenant, CancellationToken cancel)
    {
        await In(tenant).AskAsync(cancel);
        return In(tenant).Now;
    }

    private void OnChanged() => Changed?.Invoke();

    private PeopleWatch CreateWatch(string tenant)
    {
        var home = DirectoryOf(directory, tenant);
        PrivateFile.MakeDirectory(home);
        var watch = new PeopleWatch(client.In(tenant), team.Accounts, team.Sessions, home, pause, time, log) { Tenant = tenant };
        watch.Changed += OnChanged;
        return watch;
    }

    private void Remove(HashSet<string> tenants)
    {
        team.Sessions.EndWhere(IsRemoved);
        team.Links.RemoveWhere(link => link.Person is { } account && IsRemoved(account));
        foreach (var account in team.Accounts.All.Where(one => IsRemoved(one.Name))) team.Accounts.Remove(account.Name);
        foreach (var home in tenants.Select(tenant => DirectoryOf(directory, tenant)).Where(Directory.Exists))
            Directory.Delete(home, recursive: true);

        bool IsRemoved(string account) => CurrentUser.TenantOf(account) is { } tenant && tenants.Contains(tenant);
    }
}
