using System.Net;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Asks the other cores about their cold seals.</summary>
/// <param name="request">Returns their responses from a bundle on, with null for a core that does not respond.</param>
/// <param name="faults">The number of cores that may be faulty.</param>
internal sealed class ColdSealPeers(Func<long, CancellationToken, Task<ColdSealsResponse?[]>> request, int faults)
{
    private const int PageMilliseconds = 5_000;

    private (long First, long Until, List<MovedSeals>? Confirmed) _page;

    public static ColdSealPeers Of(VotingClient client, DomainDescription domain, string self) => new(
        (first, cancel) => Task.WhenAll(domain.Replicas.Where(core => core.Id != self).Select(async core =>
        {
            var response = await new BackupClient(client).GetAsync(core.Id, ColdApi.Seals.PathFor(new(first)), cancel);
            return response.Status == HttpStatusCode.NotFound ? new([], DateTimeOffset.MaxValue) : response.As<ColdSealsResponse>();
        })),
        domain.Quorums.Faults);

    /// <summary>Returns what f + 1 cores list for some seals, if anything. One caller at a time.</summary>
    /// <exception cref="LedgerGapException">More than f cores do not respond.</exception>
    public async Task<MovedSeals?> FindAsync(BundleSeals seals, CancellationToken cancel)
    {
        var (first, votes) = (seals.Bundle - (seals.Bundle % ColdApi.SealsPageSize), new Votes(faults));
        if (Environment.TickCount64 >= _page.Until || (_page.First != first && _page.Confirmed is not null))
        {
            var pages = await request(first, cancel);
            var lists = pages.Select(page => page?.Objects?.Take(ColdApi.SealsPageSize).Select(MovedSeals.Parse).OfType<MovedSeals>());
            var confirmed = votes.GroupItems(lists, moved => moved with { Version = null }) // Separate stores have different versions.
                .Select(alike => votes.Identical(alike).FirstOrDefault() ?? alike.Key);
            _page = (first, Environment.TickCount64 + PageMilliseconds, pages.Count(page => page is null) > faults ? null : [.. confirmed]);
        }

        return (_page.Confirmed ?? throw new LedgerGapException("too few cores list their cold seals"))
            .Find(moved => moved.Bundle == seals.Bundle && moved.Id == seals.Id.Hash);
    }

    /// <summary>Returns a test for whether any core needs the file that is named after the second before a time.</summary>
    /// <remarks>A core that does not respond may need all.</remarks>
    public async Task<Func<DateTimeOffset, bool>> GetNeedsAsync(ColdSealsResponse own, CancellationToken cancel)
    {
        var cores = (await request(0, cancel)).Append(own).ToList();
        var since = cores.Min(core => core?.Needs ?? DateTimeOffset.MinValue);
        var held = cores.SelectMany(core => core?.Held ?? []).OfType<ObjectPeriod>().ToList();
        return end => end > since || held.Exists(period => end > period.Since && end.AddSeconds(-1) <= period.Until);
    }
}
