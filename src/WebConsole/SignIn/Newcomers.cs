using System.Security.Cryptography;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.SignIn;

/// <summary>Gives a person who has a one-time link a way to sign in.</summary>
internal sealed class Newcomers(
    TeamParts team, AccountLinks links, TeamUsers users, WrongPasswords wrong, VotingClient client, SigningKey key)
{
    /// <summary>The error for a link that does not work.</summary>
    public const string Over = "This link has been used or withdrawn, or has expired. Ask an administrator for a new one.";

    /// <summary>Makes a new account for the person of a link. Returns the person, or why there is no account.</summary>
    /// <param name="secret">The secret of the link.</param>
    /// <param name="name">The name that the first administrator has chosen.</param>
    /// <param name="way">Adds the way to sign in.</param>
    /// <remarks>All earlier ways of the person end: the reason for a new link may be that a stranger knows one of them.</remarks>
    public async Task<(string? Person, string? Error)> JoinAsync(string? secret, string? name, Func<Account, Account> way)
    {
        using var taken = await links.FindAsync(secret) is null ? null : team.Links.Take(secret);
        if (taken is not { Link: var link }) return (null, Over);
        var person = link.Person ?? name ?? "";
        if (link.Person is null && !Person.IsName(person)) return (null, $"A user name must have {Person.NameForm}.");
        if (link.Person is null && await MakeFirstAdministratorAsync(person) is { } error) return (null, error);
        if (link.Person is null) await team.People.AskAsync(default);
        var (list, user) = (users.WatchOf(person)?.Now, DomainTenant.Split(person).Name);
        if (list?.Find(user) is null) return (null, Over);
        var account = new Account(person, RandomNumberGenerator.GetHexString(32, lowercase: true)) { Added = list.VersionsOf(user).Added };
        if (link.Person is not null && account.Added > link.ListVersion) return (null, Over); // The list has changed just now.
        team.Accounts.Change(person, _ => way(account));
        taken.Use();
        team.Sessions.EndAll(person);
        wrong.Forget(person);
        team.Audit.Record(person, AccountAction.LinkUsed, person, link.Creator?.Account);
        return (person, null);
    }

    private Task<string?> MakeFirstAdministratorAsync(string name) =>
        new ConsoleContext(client, key, new FirstAdministrator($"{key.Id}/{name}")).TryAsync(context => UserOperations.ChangeAsync(
            context,
            users => users.HasAdministrator
                ? throw Failure.NotDone("The domain already has an administrator. Ask them to add you.")
                : users.With(new(name, PersonRole.Administrator)),
            default));

    /// <summary>A user without a role, from whom the cores accept one decision while the domain has no administrator.</summary>
    private sealed class FirstAdministrator(string signer) : CurrentUser
    {
        public override IReadOnlyList<string>? Channels => null;

        public override string Signer => signer;

        public override bool MayDecide(string kind) => kind == DecisionKind.People;
    }
}
