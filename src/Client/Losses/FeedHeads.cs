using Massif.Contracts;

namespace Massif.Client;

/// <summary>Reads how far the cores have applied the total order.</summary>
public static class FeedHeads
{
    /// <summary>Returns the last position of each core that responds in time, except for one.</summary>
    public static async Task<IReadOnlyList<ulong>> ReadAsync(VotingClient client, string except, CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(client.Options with { OnSlow = null });
        var heads = await Task.WhenAll(client.Connections.Select(async core =>
        {
            using var document = (await core.GetAsync(FeedApi.Head.Path, timeout, cancel)).Document;
            return core.Address.Id == except ? null : ApiJson.TryRead<FeedHead>(document?.RootElement);
        }));
        return [.. heads.OfType<FeedHead>().Select(head => head.Position)];
    }
}
