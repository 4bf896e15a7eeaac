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
        if (lower.TrueForAll(one => ReadsLess(one.Domain.Client.Options, upper.Domain.Client.Options)))
        {
            throw new SearchException(
                $"domain {upper.Name} has events from {lower[0].Name}, where you read another tenant or fewer channels. Leave one out");
        }

        var since = DateTimeOffset.MaxValue;
        foreach (var one in lower)
        {
            if (!_keptSince.TryGetValue(one.Name, out var own)) _keptSince[one.Name] = own = await KeptSinceAsync(one, upper, cancel);
            if (own < since) since = own;
        }

        return new(path, since == DateTimeOffset.MinValue ? null : since);
    }

    private static bool ReadsLess(ClientOptions lower, ClientOptions upper) =>
        lower.Tenant != upper.Tenant || (lower.IsRestricted && !upper.IsRestricted);

    // Of channels with different retentions the longest decides, so that nothing counts twice.
    private static async Task<DateTimeOffset> KeptSinceAsync(DomainSearch lower, DomainSearch upper, CancellationToken cancel)
    {
        var (answer, scope) = (lower.Answer, lower.Answer.Scope);
        if (scope.First > scope.Last) return TimeProvider.System.GetUtcNow();
        var limits = await lower.Domain.Client.KeptSinceAsync(answer, cancel);
        if (limits.Any(limit => limit.IsWrittenOff && limit.Concerns(answer.Since)))
        {
            throw new SearchException(
                $"domain {lower.Name} has lost events in the time range, and {upper.Name} may have the only copies. Search them apart");
        }

        if (scope.First <= 1 || scope.Channels.Values.Any(first => first <= 1)) return DateTimeOffset.MinValue;
        return limits.Where(limit => !limit.IsWrittenOff).Min(limit => limit.Time) ?? DateTimeOffset.MinValue;
    }
}
