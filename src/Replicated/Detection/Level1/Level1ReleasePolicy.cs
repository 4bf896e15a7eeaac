using Massif.Reb.Protocol;

namespace Massif.Replicated.Detection;

/// <summary>T10 as in release 0.1.0: every batch waits for the frontier.</summary>
internal sealed class Level1ReleasePolicy(long delayNanoseconds) : IReleasePolicy
{
    /// <inheritdoc />
    public long LeadNanoseconds => delayNanoseconds;

    /// <inheritdoc />
    public long MemoryNanoseconds => 0;

    /// <inheritdoc />
    public long WatermarkFor(StreamId stream, IReadOnlyDictionary<StreamIncarnation, long> times) => long.MinValue;

    /// <inheritdoc />
    public ushort? EdgeToEvict(IReadOnlyDictionary<ushort, long> bytes) => null;
}
