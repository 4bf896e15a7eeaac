using Massif.Contracts;

namespace Massif.Client;

/// <summary>Reads the agreed image pool and its draws.</summary>
public static class DiversityClient
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns the state; null if fewer than f + 1 cores agree on it.</summary>
    public static Task<DiversityState?> ReadAsync(VotingClient cores, CancellationToken cancel) =>
        cores.QueryAsync(DiversityApi.Get, Empty.Value, cancel);

    /// <summary>Waits for the image of a core whose renewal has been granted. Returns null if the pool has no candidates.</summary>
    /// <param name="cores">The cores.</param>
    /// <param name="core">The core's ID.</param>
    /// <param name="grant">The number of the grant.</param>
    /// <param name="cancel">Ends the wait. The cores themselves time out a missing coin.</param>
    public static async Task<string?> DrawAsync(VotingClient cores, string core, long grant, CancellationToken cancel)
    {
        while (true)
        {
            var state = await ReadAsync(cores, cancel);
            if (state?.Pool.Candidates.Count == 0) return null;
            if (state?.LastGrant >= grant && state.DrawOf(core) is not { Result: null })
                return state.DrawOf(core)?.Result?.Image ?? state.Pool.Candidates.FirstOrDefault(image => image == state.ImageOf(core));
            await Task.Delay(PollInterval, cancel);
        }
    }
}
