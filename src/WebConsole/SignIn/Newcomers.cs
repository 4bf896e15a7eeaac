using System.Security.Cryptography;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.SignIn;

/// <summary>Gives a person who has a one-time link a way to sign in.</summary>
internal sealed class Newcomers(
    OneTimeLinks links, AccountStore accounts, Sessions sessions, TeamUsers users, VotingClient client, SigningKey key)
{
    private const string Over = "This link has already been used or has expired. Ask an administrator for a new one.";

    /// <summary>Makes a new account for the person of a link. Returns the person, or why there is no account.</summary>
    /// <param name="secret">The secret of the link.</param>
    /// <param name="name">The name that the first administrator has chosen.</param>
    /// <param name="way">Adds the way to sign in.</param>
    /// <remarks>All earlier ways of the person end: the reason for a new link may be that a stranger knows one of them.</remarks>
    public async Task<(string? Person, string? Error)> JoinAsync(string? secret, string? name, Func<Account, Account> way)
    {
        using var link = links.Take(secret);
        if (link is null) return (null, Over);
        var person = link.Person ?? name ?? "";
        if (link.Person is null && !Person.IsName(person)) return (null, $"A user name must have {Person.NameForm}.");
        if (link.Person is null && await MakeFirstAdministratorAsync(person) is { } error) return (null, error);
        if (await users.FindCurrentAsync(person) is null) return (null, Over);
        accounts.Change(person, _ => way(new(person, RandomNumberGenerator.GetHexString(32, lowercase: true))));
        link.Use();
        sessions.EndAll(person);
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
