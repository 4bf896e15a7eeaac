using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

/// <summary>Posts and reads the attestations of wardens.</summary>
public static class AttestClient
{
    /// <summary>Returns null once the attestation is the node's latest in the ledger. Otherwise try again; repeats are harmless.</summary>
    public static Task<Rejection?> PostAsync(Poster warden, Attestation attestation, CancellationToken cancel) =>
        warden.PostAsync(Attestation.Topic, ApiJson.Write(attestation), cancel);

    /// <summary>Returns null once the cores have these IDs of a warden's latest starts. Otherwise try again.</summary>
    public static Task<Rejection?> AnnounceAsync(Poster warden, IEnumerable<ulong> starts, CancellationToken cancel) =>
        warden.PostAsync(StartIds.Topic, StartIds.Format(starts), cancel);

    /// <summary>Returns the latest attestation of each warded node; null if f + 1 cores do not agree.</summary>
    public static async Task<IReadOnlyList<NodeAttestation>?> ReadAsync(VotingClient cores, CancellationToken cancel) =>
        (await cores.QueryAsync(AttestationApi.Get, Empty.Value, cancel))?.Nodes;
}
