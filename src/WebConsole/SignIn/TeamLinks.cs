using System.Globalization;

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
    public static (Uri? Link, string? Error) Make(string directory, string person)
    {
        var address = AddressFileIn(directory);
        if (!File.Exists(address) || PeopleWatch.ReadKept(directory) is not { } people)
            return (null, $"No team console has run in {directory} yet.");
        if (people.Find(person) is null)
            return (null, $"The domain has no user {person}. See: massif user ls");
        return (Of(new(File.ReadAllText(address)), new OneTimeLinks(directory, TimeProvider.System).Make(person)), null);
    }

    /// <summary>Returns the link for the first administrator whose secret is in a file; null if that is missing or too old.</summary>
    public static Uri? First(Uri console, string file) => SecretIn(file) is { } secret ? Of(console, secret) : null;

    internal static string? SecretIn(string file) =>
        File.GetLastWriteTimeUtc(file) + OneTimeLinks.Kept > TimeProvider.System.GetUtcNow() ? File.ReadAllText(file) : null;

    internal static string AddressFileIn(string directory) => Path.Combine(directory, "address");

    internal static Uri Of(Uri console, string secret) => new(console, $"{SignInRoutes.Join}?key={secret}");
}
