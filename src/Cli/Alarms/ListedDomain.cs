using System.CommandLine;
using System.Text.Json;
using Massif.Client;

namespace Massif.Cli;

/// <summary>A domain whose alarms or incidents a command lists.</summary>
/// <param name="Name">Its name; empty if it is the only one, because nothing then names it.</param>
/// <param name="Directory">Its directory.</param>
/// <param name="Client">Its cores.</param>
internal sealed record ListedDomain(string Name, string Directory, VotingClient Client)
{
    /// <summary>Returns the domains of a command line.</summary>
    public static IReadOnlyList<ListedDomain> AllOf(ParseResult parse, DomainSet set) =>
    [
        .. set.Domains.Zip(
            DomainLocation.AllOf(parse),
            (one, directory) => new ListedDomain(set.Domains.Count > 1 ? one.Name : "", directory, one.Client)),
    ];

    /// <summary>Returns a message about this domain.</summary>
    public string Qualify(string message) => Name == "" ? message : $"Domain {Name}: {message}";

    /// <summary>Returns a JSON object of this domain with the field <c>domain</c>.</summary>
    public string AddTo(string json) => Name == "" ? json : $"{json[..^1]},\"domain\":\"{JsonEncodedText.Encode(Name)}\"}}";
}
