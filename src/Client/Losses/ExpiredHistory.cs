using Massif.Contracts;

namespace Massif.Client;

/// <summary>How far the history has expired on f + 1 cores.</summary>
/// <remarks>A new core cannot tell that from its own retention, which may have been raised since.</remarks>
/// <param name="votes">The number of faults.</param>
/// <param name="claims">The <see cref="LossesResponse.Expired"/> of each core that has sent it.</param>
public sealed class ExpiredHistory(Votes votes, IReadOnlyList<IReadOnlyDictionary<string, ulong>> claims)
{
    /// <summary>Asks all cores. One that does not respond in time claims nothing.</summary>
    public static async Task<ExpiredHistory> ReadAsync(VotingClient client, CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(client.Options with { OnSlow = null });
        var claims = await Task.WhenAll(client.Connections.Select(async core =>
        {
            using var document = (await core.GetAsync(LossApi.Losses.Path, timeout, cancel)).Document;
            return ApiJson.TryRead<LossesResponse>(document?.RootElement)?.Expired;
        }));
        return new(client.Options.Votes, [.. claims.OfType<IReadOnlyDictionary<string, ulong>>()]);
    }

    /// <summary>Returns the last expired position of a channel. Where it has no own files, it expires with the others.</summary>
    public ulong LastOf(string channel) =>
        votes.Highest(claims.Select(core => core.GetValueOrDefault(channel, core.GetValueOrDefault(""))));
}
