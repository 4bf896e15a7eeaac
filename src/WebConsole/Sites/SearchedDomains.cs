using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>The domains of one search, each with the user's rights there.</summary>
internal sealed class SearchedDomains
{
    private readonly List<UserDomain> _asked;
    private readonly List<MissingDomain> _missing = [];

    /// <summary>Creates it for a page that has no choice.</summary>
    public SearchedDomains(UserDomain only) => (_asked, Names, IsLocal) = ([only], [only.Name], true);

    /// <summary>Creates it for some of the console's domains.</summary>
    /// <param name="all">The domains, beginning with that of the page.</param>
    /// <param name="names">The URL parameter.</param>
    public SearchedDomains(IReadOnlyList<UserDomain> all, string? names)
    {
        var wanted = (names ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var allowed = all.Where(one => !one.IsDenied).ToList();
        var chosen = allowed.FindAll(one => wanted is [] || wanted.Contains(one.Name));
        (_asked, _missing) = (chosen.FindAll(one => one.Missing is null), [.. chosen.Select(one => one.Missing).OfType<MissingDomain>()]);
        (Names, Choices) = (chosen.ConvertAll(one => one.Name), allowed.ConvertAll(one => one.Name));
        Denied = [.. all.Select(one => one.Name).Except(Choices)];
        IsLocal = chosen is [var only] && only.Name == all[0].Name;
        Parameter = wanted is [] ? "" : string.Join(',', Names);
        if (wanted.Except(Choices).FirstOrDefault() is { } other)
            Error = Denied.Contains(other) ? $"You have no access to the domain {other}." : $"This console has no domain '{other}'.";
    }

    /// <summary>Gets the domains that a complete result covers.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>Gets the domains that the user can choose; none if the page has only its own.</summary>
    public IReadOnlyList<string> Choices { get; } = [];

    /// <summary>Gets the domains that give the user no access.</summary>
    public IReadOnlyList<string> Denied { get; } = [];

    /// <summary>Gets whether it is only the domain of the page.</summary>
    public bool IsLocal { get; }

    /// <summary>Gets the value of the URL parameter that keeps the choice; null if the page has none.</summary>
    public string? Parameter { get; }

    /// <summary>Gets why the URL parameter is invalid; null if it is valid.</summary>
    public string? Error { get; }

    /// <summary>Returns the domain of an event; null if that is unknown.</summary>
    /// <param name="name">The event's <see cref="DomainField"/>, which it lacks if only one domain was asked.</param>
    public UserDomain? Find(string? name) => _asked is [var only] ? only : _asked.Find(one => one.Name == name);

    /// <summary>Records an action in the ledger of each domain.</summary>
    public void Record(string action, params (string Name, string? Value)[] details)
    {
        foreach (var domain in _asked) domain.Audit.Record(domain.User, action, details);
    }

    /// <summary>Searches. The caller must show <see cref="SearchAnswer.Missing"/>.</summary>
    public async Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken cancel)
    {
        var set = new DomainSet(_asked.ConvertAll(one => one.Client.Named));
        var answer = _asked is []
            ? new(null, new(0, 0), [], string.Join(' ', _missing.Select(one => one.Sentence)))
            : await Task.Run(() => set.SearchAsync(request, cancel), cancel);
        return _missing is [] ? answer : answer with { Missing = [.. answer.Missing, .. _missing] };
    }

    /// <summary>Returns each domain's part of an answer. The name is null unless the search is for several domains.</summary>
    public IEnumerable<(string? Name, UserClient Client, SearchAnswer Answer)> PartsOf(SearchAnswer answer) =>
        answer.Domains.Select(part => (Names.Count > 1 ? part.Domain.Name : null, Find(part.Domain.Name)!.Client, part.Answer));
}
