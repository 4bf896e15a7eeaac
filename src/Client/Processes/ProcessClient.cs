using Massif.Contracts;

namespace Massif.Client;

/// <summary>Reads the counts of process models.</summary>
public static class ProcessClient
{
    /// <summary>Returns how many cases each process has; null if too few cores respond.</summary>
    public static Task<ProcessesResponse?> GetProcessesAsync(this VotingClient client, CancellationToken cancel) =>
        client.VoteAsync(ProcessApi.List.Path, responses => ProcessVote.Count(client.Options, [.. responses]), cancel);
}
