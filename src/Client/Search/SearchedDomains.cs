using System.Text.Json;

namespace Massif.Client;

/// <summary>One of the domains of a search.</summary>
/// <param name="Name">The name in its description.</param>
/// <param name="Client">Its cores, with the caller's rights there.</param>
public sealed record NamedDomain(string Name, VotingClient Client)
{
    /// <summary>Gets the function that adds the caller's limits here to a request; null if the cores alone apply them.</summary>
    public Func<SearchRequest, SearchRequest>? Narrow { get; init; }
}

/// <summary>A domain that was searched.</summary>
/// <param name="Domain">The domain.</param>
/// <param name="Answer">Its scope and its cores, from which its client finds the gaps of the search.</param>
public sealed record DomainAnswer(NamedDomain Domain, SearchAnswer Answer);

/// <summary>A domain whose cores have confirmed no result.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Error">The reason.</param>
public sealed record MissingDomain(string Name, string Error)
{
    /// <summary>Gets the sentence for people.</summary>
    public string Sentence => $"Domain {Name} was not searched: {Error.TrimEnd('.')}.";
}

/// <summary>What later pages and further searches keep of one domain.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Answer">Its last answer, without the result. One with an error makes the domain missing.</param>
internal sealed record DomainScope(string Name, SearchAnswer Answer)
{
    /// <summary>Gets its active feature level.</summary>
    public int Level { get; init; }

    /// <summary>Gets the time range for which <see cref="Origins"/> are known; null for none.</summary>
    public (SearchClock, DateTimeOffset?, DateTimeOffset?)? Range { get; init; }

    /// <summary>Gets the paths over which other domains have forwarded events to it.</summary>
    public IReadOnlyList<string> Origins { get; init; } = [];

    /// <summary>Gets its page of events that was not used up, with the request for it.</summary>
    public (SearchRequest Request, JsonElement Json)? Page { get; init; }
}
