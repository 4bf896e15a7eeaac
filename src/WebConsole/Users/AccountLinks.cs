using Massif.Contracts;
using Massif.Domain;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>Binds each link to one account, and to the administrator who made it. It ends with either.</summary>
internal sealed class AccountLinks(
    OneTimeLinks links, TeamUsers users, AccountAudit audit, TimeSpan pause, TimeProvider time, Action<string>? log)
    : BackgroundService
{
    /// <summary>Returns the links that would work now.</summary>
    public IEnumerable<OneTimeLink> Open => links.All.Where(IsValid);

    /// <summary>Makes a link for a listed user in the name of an administrator, and returns its secret.</summary>
    public string Create(string account, string creator)
    {
        var secret = links.Make(account, null, VersionOf(account), new(creator, VersionOf(creator)));
        audit.Record(creator, AccountAction.LinkCreated, account, creator);
        return secret;
    }

    /// <summary>Ends the link of an account in the name of an administrator.</summary>
    public void Withdraw(string account, string user)
    {
        Sweep();
        if (links.RemoveWhere(link => link.Person == account)) audit.Record(user, AccountAction.LinkWithdrawn, account);
    }

    /// <summary>Returns the link with a secret if it works, after reading the lists that decide that from the cores.</summary>
    public async Task<OneTimeLink?> FindAsync(string? secret)
    {
        if (links.Find(secret) is not { } link) return null;
        foreach (var watch in new[] { link.Person ?? "", link.Creator?.Account }.OfType<string>().Select(users.WatchOf).Distinct())
            await (watch?.RefreshAsync() ?? Task.CompletedTask);
        Sweep();
        return IsValid(link) ? link : null;
    }

    /// <inheritdoc />
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        // Below feature level 5, a list does not show that a name was missing from an earlier one.
        users.Changed += Sweep;
        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            Sweep();
            await Task.Delay(pause, time, stoppingToken);
        }
    }

    /// <summary>Records the links that another process has made, and deletes those that have ended.</summary>
    private void Sweep()
    {
        try
        {
            links.Audit(link => audit.Record(null, AccountAction.LinkCreated, link.Person!));
            links.RemoveWhere(link => ListOf(link.Person ?? "")?.Version >= link.ListVersion && !IsValid(link));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            log?.Invoke($"Cannot update the single-use links: {error.Message}");
        }
    }

    private bool IsValid(OneTimeLink link)
    {
        if (link.Person is not { } account) return ListOf("")?.HasAdministrator != true;
        if (Find(account) is not var (_, versions) || versions.Added > link.ListVersion) return false;
        return link.Creator is not { } creator
            || (Find(creator.Account) is ({ Role: PersonRole.Administrator }, var own) && own.Promoted <= creator.ListVersion);
    }

    private (Person User, AccountVersions Versions)? Find(string account) =>
        ListOf(account) is { } list && list.Find(DomainTenant.Split(account).Name) is { } user ? (user, list.VersionsOf(user.Name)) : null;

    private long VersionOf(string account) => ListOf(account)?.Version ?? 0;

    private PeopleList? ListOf(string account) => users.WatchOf(account)?.Now;
}
