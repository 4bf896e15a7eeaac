using Massif.Reb.Protocol;

namespace Massif.Replicated.Detection;

/// <summary>The parts of T10 that depend on the feature level. A policy has no state.</summary>
internal interface IReleasePolicy
{
    /// <summary>Gets how far the time of a batch may be ahead of the agreed time of its cut, in nanoseconds.</summary>
    long LeadNanoseconds { get; }

    /// <summary>Gets how long the last time of an incarnation is kept after the frontier has passed it, in nanoseconds.</summary>
    long MemoryNanoseconds { get; }

    /// <summary>Returns the time up to which batches of a stream need not wait for the frontier.</summary>
    /// <param name="stream">The stream.</param>
    /// <param name="times">The time of the last batch of each recent incarnation.</param>
    long WatermarkFor(StreamId stream, IReadOnlyDictionary<StreamIncarnation, long> times);

    /// <summary>Returns the edge whose first batch is released when too many bytes wait; null for the first batch of all.</summary>
    /// <param name="bytes">The bytes that wait, by the node index of their edge.</param>
    ushort? EdgeToEvict(IReadOnlyDictionary<ushort, long> bytes);
}
