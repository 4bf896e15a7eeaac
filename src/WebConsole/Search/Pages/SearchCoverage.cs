using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Search.Pages;

/// <summary>The reasons why a search may not cover its whole time range.</summary>
/// <param name="Limits">The limits of the searched history within the range.</param>
/// <param name="SingleCore">The events that only one core vouches for.</param>
/// <param name="Lag">Why recent events may be missing.</param>
public sealed record SearchCoverage(IReadOnlyList<KeptSince> Limits, SingleCoreEvents? SingleCore, SearchLag? Lag)
{
    /// <summary>Gets the domain, in a search over several.</summary>
    public string? Domain { get; private init; }

    /// <summary>Gets whether events exist that too few cores returned.</summary>
    public bool IsIncomplete => Limits.Any(limit => limit.IsIncomplete);

    /// <summary>Gets whether part of the range was not searched, for any reason.</summary>
    public bool HasGaps => Limits.Count > 0 || Lag is not null;

    internal static async Task<SearchCoverage> OfAsync(UserClient client, SearchAnswer first, SearchSpan span, CancellationToken cancel)
    {
        var lag = client.GetLagAsync(first, span.Until, cancel);
        var limits = await client.KeptSinceAsync(first, cancel);
        var singleCore = await client.FindSingleCoreEventsAsync(first, span.Since, cancel);
        return new([.. limits.Where(limit => limit.Concerns(span.Since))], singleCore, await lag);
    }

    /// <summary>Returns the coverage of each domain that has answered.</summary>
    internal static Task<SearchCoverage[]> OfAsync(
        SearchedDomains domains, SearchAnswer first, SearchSpan span, CancellationToken cancel) =>
        Task.WhenAll(domains.PartsOf(first)
            .Select(async part => await OfAsync(part.Client, part.Answer, span, cancel) with { Domain = part.Name }));

    /// <summary>Returns why a page of an export lacks events that exist; null if it does not.</summary>
    internal static async Task<string?> WhyNotExportAsync(
        SearchedDomains domains, SearchRequest request, SearchAnswer answer, SearchSpan span, CancellationToken cancel)
    {
        if (answer.Missing is [_, ..] missing)
            return $"{string.Join(' ', missing.Select(one => one.Sentence))} Try again, or leave out the missing domains.";
        foreach (var (name, client, part) in domains.PartsOf(answer))
        {
            if (await FindGapAsync(client, part, request.Scope is null, request.Scope != answer.Scope, span, cancel) is { } gap)
                return name is null ? gap : $"Domain {name}: {gap}";
        }

        return null;
    }

    private static async Task<string?> FindGapAsync(
        UserClient client, SearchAnswer answer, bool isFirstPage, bool isNewScope, SearchSpan span, CancellationToken cancel)
    {
        var limits = isNewScope ? await client.KeptSinceAsync(answer, cancel) : [];
        if (limits.FirstOrDefault(kept => kept.IsIncomplete && kept.Concerns(span.Since)) is { } gap) return gap.Sentence(Text.Utc);
        var lag = isFirstPage ? await client.GetLagAsync(answer, span.Until, cancel) : null;
        return lag is { Reason: SearchLagReason.ArchiveBehind } ? $"{lag.Message} Try again, or choose an earlier end." : null;
    }
}
