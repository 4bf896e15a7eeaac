using System.Globalization;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.SignIn;

/// <summary>Makes one-time links from outside of a running console, for example if the only administrator has no way in.</summary>
public static class TeamLinks
{
    /// <summary>What an operator should know of a link.</summary>
    public static string Conditions { get; } = string.Create(
        CultureInfo.InvariantCulture, $"It works once and expires in {OneTimeLinks.Kept.TotalDays:0} days:");

    /// <summary>Makes a link for a person. Returns it, or why there is none.</summary>
    /// <param name="directory">The directory of a console that was started at least once.</param>
    /// <param name="person">The name of the person.</param>
    /// <param name="current">The users as the cores report them; null to rely on the console's copy.</param>
    public static (Uri? Link, string? Error) Make(string directory, string person, PeopleList? current = null)
    {
        if (PeopleWatch.ReadKept(directory) is not { } kept) return NeverRun(directory);
        var people = current?.Version > kept.Version ? current : kept;
        if (people.Find(person) is null)
            return (null, $"The domain has no user {person}. See: massif user ls");
        return Create(directory, person, people);
    }

    /// <summary>The same, for a user of a tenant on the provider's console.</summary>
    /// <param name="directory">The directory of a console that was started at least once.</param>
    /// <param name="tenant">The name of the tenant.</param>
    /// <param name="users">The tenant's users, as the cores report them.</param>
    /// <param name="user">The name of the user within the tenant.</param>
    public static (Uri? Link, string? Error) Make(string directory, string tenant, PeopleList users, string user)
    {
        return users.Find(user) is null
            ? (null, $"The tenant {tenant} has no user {user}. See: massif user ls --tenant {tenant}")
            : Create(directory, DomainTenant.Qualify(tenant, user), users);
    }

    /// <summary>Returns the link for the first administrator whose secret is in a file; null if that is missing or too old.</summary>
    public static Uri? First(Uri console, string file) => SecretIn(file) is { } secret ? Of(console, secret) : null;

    internal static string? SecretIn(string file) =>
        File.GetLastWriteTimeUtc(file) + OneTimeLinks.Kept > TimeProvider.System.GetUtcNow() ? File.ReadAllText(file) : null;

    internal static string AddressFileIn(string directory) => Path.Combine(directory, "address");

    internal static Uri Of(Uri console, string secret) => new(console, $"{SignInRoutes.Join}?key={secret}");

    private static (Uri? Link, string? Error) NeverRun(string directory) =>
        (null, $"No team console has run in {directory} yet.");

    private static (Uri? Link, string? Error) Create(string directory, string account, PeopleList users)
    {
        var address = AddressFileIn(directory);
        if (!File.Exists(address)) return NeverRun(directory);
        var secret = new OneTimeLinks(directory, TimeProvider.System).Make(account, listVersion: users.Version);
        return (Of(new(File.ReadAllText(address)), secret), null);
    }
}
