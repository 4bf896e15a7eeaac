using System.Globalization;

namespace Massif.Client.Queries;

/// <summary>A part of a search's time range that was not searched, or that lacks confirmation.</summary>
/// <param name="Sentence">What is missing, and why.</param>
/// <param name="IsError">False if retention is the cause, which is intended, or if a single faulty core can be.</param>
public sealed record SearchGap(string Sentence, bool IsError)
{
    /// <summary>Returns the gaps of a page. Later pages with the same scope have the same.</summary>
    public static async Task<IReadOnlyList<SearchGap>> FindAsync(
        VotingClient cores, SearchRequest request, SearchAnswer answer, CancellationToken cancel)
    {
        var gaps = new List<SearchGap>();
        if (await cores.GetLagAsync(answer, request.Until, cancel) is { } lag) // Its count includes all channels.
            gaps.Add(new((cores.Options.IsRestricted ? lag with { Events = null } : lag).Message, IsError: true));
        foreach (var limit in (await cores.KeptSinceAsync(answer, cancel)).Where(limit => limit.Concerns(request.Since)))
            gaps.Add(new(limit.Sentence(Format), limit.IsIncomplete || limit.IsLost || limit.IsEvicted));
        if (await new ArchiveClient(cores).FindSingleCoreEventsAsync(answer, request.Since, cancel) is { } single)
            gaps.Add(new(single.Sentence(Format), IsError: false));
        return gaps;
    }

    /// <summary>Returns the same for a search in any number of domains. One that is missing is an error.</summary>
    public static async Task<IReadOnlyList<SearchGap>> FindAsync(
        DomainSet domains, SearchRequest request, SearchAnswer answer, CancellationToken cancel)
    {
        var own = await Task.WhenAll(answer.Domains.Select(async one =>
            (await FindAsync(one.Domain.Client, request, one.Answer, cancel))
            .Select(gap => gap with { Sentence = domains.PrefixOf(one.Domain.Name) + gap.Sentence })));
        return [.. answer.Missing.Select(missing => new SearchGap(missing.Sentence, IsError: true)), .. own.SelectMany(gaps => gaps)];
    }

    private static string Format(DateTimeOffset time) => time.ToString("u", CultureInfo.InvariantCulture);
}
