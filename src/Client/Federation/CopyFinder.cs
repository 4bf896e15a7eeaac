using Massif.Query;
using Massif.Query.Results;

namespace Massif.Client;

/// <summary>Finds the forwarded events that a search would otherwise count twice. They count in the domain that had them first.</summary>
/// <remarks>An upper domain may keep them longer, and those that the lower one has deleted are no copies any more.</remarks>
internal sealed class CopyFinder(List<DomainSearch> domains)
{
    private readonly Dictionary<string, DateTimeOffset> _keptSince = [];

    /// <summary>Sets <see cref="DomainSearch.Copies"/>.</summary>
    /// <exception cref="SearchException">Copies cannot be told from the other events.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        Dictionary<string, string> holders = []; // By the first domains that are not searched.
        foreach (var upper in domains)
        {
            List<ForwardedCopies> copies = [];
            foreach (var path in upper.State.Origins)
            {
                var names = path.Split('/');
                var lower = domains.FindAll(one => one != upper && names.Contains(one.Name));
                if (lower is not []) copies.Add(await CopiesOfAsync(path, upper, lower, cancel));
                else if (!holders.TryAdd(names[^1], upper.Name) && holders[names[^1]] is var other && other != upper.Name)
                    throw new SearchException($"domains {other} and {upper.Name} both have events from {names[^1]}. Leave one out");
            }

            upper.Copies = copies;
        }
    }

    private async Task<ForwardedCopies> CopiesOfAsync(string path, DomainSearch upper, List<DomainSearch> lower, CancellationToken cancel)
    {
        if (!upper.Domain.Client.Options.IsRestricted && lower.TrueForAll(one => one.Domain.Client.Options.IsRestricted))
        {
            throw new SearchException(
                $"domain {upper.Name} has events from {lower[0].Name}, where you can read only some channels. Leave one out");
        }

        var since = DateTimeOffset.MaxValue;
        foreach (var one in lower)
        {
            if (!_keptSince.TryGetValue(one.Name, out var own)) _keptSince[one.Name] = own = await KeptSinceAsync(one, cancel);
            if (own < since) since = own;
        }

        return new(path, since == DateTimeOffset.MinValue ? null : since);
    }

    // Of channels with different retentions the longest decides, so that nothing counts twice.
    private static async Task<DateTimeOffset> KeptSinceAsync(DomainSearch domain, CancellationToken cancel)
    {
        var scope = domain.Answer.Scope;
        if (scope.First > scope.Last) return TimeProvider.System.GetUtcNow();
        if (scope.First <= 1 || scope.Channels.Values.Any(first => first <= 1)) return DateTimeOffset.MinValue;
        var limits = await domain.Domain.Client.FindLimitsAsync(domain.Answer, cancel);
        return limits.Min(limit => limit.Time) ?? DateTimeOffset.MinValue;
    }
}
