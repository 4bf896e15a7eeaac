using Massif.Domain;
using Massif.Query;

namespace Massif.Client;

/// <summary>The field that tells the results of several domains apart. Stored events do not have it.</summary>
public static class DomainField
{
    /// <summary>The name of the field.</summary>
    public const string Name = DomainMark.Field;

    /// <summary>Returns a JSON object with the field as its first.</summary>
    public static string AddTo(string json, string domain) => new DomainMark(domain, 0).AddTo(json);
}

/// <summary>Searches one or several domains as one. It does not own their clients.</summary>
/// <param name="domains">The domains, which must have different names.</param>
public sealed class DomainSet(IReadOnlyList<NamedDomain> domains)
{
    /// <summary>Gets the domains.</summary>
    public IReadOnlyList<NamedDomain> Domains => domains;

    /// <summary>Returns why some directories cannot be used together; null if they can.</summary>
    public static string? FindConflict(IEnumerable<(string Directory, DomainDescription Description)> domains)
    {
        Dictionary<string, (string Directory, DomainDescription Description)> named = [];
        foreach (var (directory, domain) in domains)
        {
            if (named.TryAdd(domain.Name, (directory, domain))) continue;
            var (first, other) = named[domain.Name];
            var isSame = domain.Members.Any(node => other.Members.Any(own => own.PublicKey.Span.SequenceEqual(node.PublicKey.Span)));
            return isSame
                ? $"The domain {domain.Name} is given twice: as {first} and as {directory}."
                : $"{first} and {directory} are two domains with the name {domain.Name}, so their results could not be told apart. " +
                    "Each needs its own name from: massif init --name";
        }

        return named.Count > DomainMark.MaxDomains ? $"The limit is {DomainMark.MaxDomains} domains at once." : null;
    }

    /// <summary>Returns the text before a sentence about one of them, which is empty if there is no other.</summary>
    public string PrefixOf(string name) => domains.Count > 1 ? $"Domain {name}: " : "";

    /// <summary>Returns the answer that one domain with all their events would give, or refuses.</summary>
    /// <remarks>The result lacks the domains in <see cref="SearchAnswer.Missing"/>, which the caller must report.</remarks>
    public async Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken cancel)
    {
        if (domains is [var only] && !ReadsDomain(request))
        {
            // The scope of an earlier search that has read the field is that of a set.
            var own = request with { Scope = request.Scope?.Domains is [var known] ? known.Answer.Scope : request.Scope };
            var answer = await only.Client.SearchAsync(only.Narrow?.Invoke(own) ?? own, cancel);
            return answer with { Domains = [new(only, answer)] };
        }

        if (Subsearches.In(request.Where) is not [_, ..] subsearches) return await SearchAllAsync(request);
        return await new SubsearchRun(request, SearchAllAsync, FindLimitsAsync).RunAsync(subsearches);

        Task<SearchAnswer> SearchAllAsync(SearchRequest one) => new FederatedSearch(domains, one).RunAsync(cancel);

        async Task<List<KeptSince>> FindLimitsAsync(SearchAnswer inner) =>
        [
            .. (await Task.WhenAll(inner.Domains.Select(one => one.Domain.Client.FindLimitsAsync(one.Answer, cancel))))
                .SelectMany(limits => limits),
        ];
    }

    private static bool ReadsDomain(SearchRequest request) =>
        $"{request.Where} {request.Stages} {request.Field}".Contains(DomainField.Name, StringComparison.Ordinal);
}
