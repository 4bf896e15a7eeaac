using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Backup;

/// <summary>The positions from which f + 1 cores can search each channel.</summary>
/// <param name="Ranges">What the cores report.</param>
/// <param name="Votes">Counts them.</param>
internal sealed record SearchableFrom(IReadOnlyList<ArchiveResponse> Ranges, Votes Votes)
{
    public static async Task<SearchableFrom> ReadAsync(VotingClient client, DomainDescription domain, CancellationToken cancel) =>
        new(await new ArchiveClient(client).GetRangesAsync(cancel), new(domain.Quorums.Faults));

    /// <summary>Gets the ranges that have expired on f + 1 cores after the end of a legal hold.</summary>
    public ExpiredRanges Expired { get; } = ExpiredRanges.ClaimedBy(
        Votes.Faults + 1, [.. Ranges.Select(range => ExpiredRanges.Parse(range.Expired ?? "")).OfType<ExpiredRanges>()]);

    /// <summary>Returns the position for a channel. Null and the empty name stand for those that share files.</summary>
    public ulong Of(string? channel) =>
        Votes.Lowest(Ranges.Select(range => range.Channels?.GetValueOrDefault(channel ?? "", range.First) ?? range.First));
}
