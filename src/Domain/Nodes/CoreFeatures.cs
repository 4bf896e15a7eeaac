namespace Massif.Domain;

/// <summary>The response of <c>GET /v1/features</c>. It describes one core and differs from core to core.</summary>
/// <param name="SupportedLevel">The highest feature level that the core's program supports.</param>
/// <param name="FeatureLevel">The active feature level in the core's current epoch.</param>
/// <param name="Epoch">The core's current epoch.</param>
/// <param name="Peers">The nodes that are connected to the core.</param>
/// <param name="States">Digests of the replicated state in this epoch, oldest first: up to 8 checkpoints and 8 idle states.</param>
public sealed record CoreFeatures(
    int SupportedLevel, int FeatureLevel, uint Epoch, IReadOnlyList<PeerFeatures> Peers, IReadOnlyList<StateDigest> States);

/// <summary>What a core learned about a connected node during the TLS handshake.</summary>
/// <param name="Id">The node's ID.</param>
/// <param name="SupportedLevel">The highest level that both support. For a paired edge, the lower level of its two machines.</param>
/// <param name="MissingMachine">The machine of a paired edge that is not connected (1 or 2). Absent if none is missing.</param>
public sealed record PeerFeatures(string Id, int SupportedLevel, int? MissingMachine = null);

/// <summary>The digest of the replicated state after a cut. Within an epoch, correct cores have one digest per chain.</summary>
/// <param name="Batches">The number of ordered batches. For a checkpoint, it is rounded down to the checkpoint interval.</param>
/// <param name="Chain">The chained digest of the total order in hex, which identifies the cut.</param>
/// <param name="Digest">The SHA-256 of the state in hex.</param>
public sealed record StateDigest(ulong Batches, string Chain, string Digest);
