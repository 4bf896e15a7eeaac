using Massif.Contracts;

namespace Massif.Client;

/// <summary>Fetches the pieces of a record in resilient storage.</summary>
public static class PieceClient
{
    /// <summary>Returns the unverified piece of one core; null if it provides none.</summary>
    public static async Task<byte[]?> GetAsync(VotingClient client, string core, string id, CancellationToken cancel) =>
        (await client.Connections.Single(one => one.Address.Id == core).GetBytesAsync(EvidenceApi.Piece.PathFor(new(id)), cancel)).Bytes;
}
