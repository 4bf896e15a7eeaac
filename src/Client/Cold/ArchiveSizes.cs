using Massif.Contracts;

namespace Massif.Client;

/// <summary>Reads the retention and the size of each channel.</summary>
public static class ArchiveSizes
{
    /// <summary>Returns the values that f + 1 cores reach, as a search needs that many. Null if fewer respond.</summary>
    public static async Task<IReadOnlyList<ChannelUsage>?> ReadAsync(VotingClient client, CancellationToken cancel)
    {
        var (timeout, votes) = (new QuorumTimeout(client.Options), client.Options.Votes);
        var lists = await Task.WhenAll(client.Connections.Select(async core =>
        {
            using var document = (await core.GetAsync(RetentionApi.Usage.Path, timeout, cancel)).Document;
            return ApiJson.TryRead<UsageResponse>(document?.RootElement)?.Channels;
        }));
        var channels = votes.GroupItems(lists, usage => usage.Channel).OrderBy(alike => alike.Key, StringComparer.Ordinal)
            .Select(alike => new ChannelUsage(
                alike.Key, votes.Highest(alike.Select(one => one.Days)), votes.Highest(alike.Select(one => one.Bytes)),
                votes.Highest(alike.Select(one => one.ColdBytes))))
            .ToList();
        return channels.Count == 0 ? null : channels;
    }
}
