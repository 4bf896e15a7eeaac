namespace Massif.Reb.Protocol;

/// <summary>The memory of the objects of a broadcast core; its <see cref="Footprint"/> has their number.</summary>
/// <remarks>
/// The values are upper limits of measurements on 64-bit .NET, including spare capacity of collections. A test compares them with
/// real cores.
/// </remarks>
public static class BroadcastMemory
{
    private const int IncarnationBytes = 512;
    private const int PeerBytes = 96;
    private const int InstanceBytes = 448;
    private const int CandidateBytes = 64;
    private const int DigestBytes = Digest.Length + sizeof(int) + 1;
    private const int NameBytes = 16;

    /// <summary>Returns the memory in bytes for the given numbers of objects, without payloads, which the host stores.</summary>
    /// <param name="footprint">The numbers of objects.</param>
    /// <param name="options">The constants of the core.</param>
    /// <param name="replicas">The number of replicas.</param>
    public static long BytesOf(in Footprint footprint, BroadcastOptions options, int replicas)
    {
        var ring = 8L * System.Numerics.BitOperations.RoundUpToPowerOf2((uint)(2 * options.Window));
        var instance = InstanceBytes + (2L * 2 * replicas * CandidateBytes); // At most 2n digests, in an array that doubles.
        return (footprint.Incarnations * (IncarnationBytes + ring + ((long)replicas * PeerBytes)))
            + (footprint.Instances * instance)
            + (footprint.Digests * DigestBytes)
            + (footprint.NamedIncarnations * NameBytes);
    }
}
