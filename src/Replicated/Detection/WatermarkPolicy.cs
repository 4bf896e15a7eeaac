using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Detection;

/// <summary>Releases a batch as soon as the total order shows that no edge has an earlier one (T10, from feature level 2).</summary>
/// <remarks>
/// The watermark of an edge is the time of its last ordered bulk batch. Urgent batches do not count, because they overtake. A paired edge
/// has one bulk incarnation per machine, so the lowest of the recent incarnations counts. An edge without a recent one has no watermark.
/// A promise raises the watermark of its whole edge.
/// </remarks>
internal sealed class WatermarkPolicy(DomainDescription domain) : IReleasePolicy
{
    // No batch has this class, so promises can be stored among the times of incarnations.
    private const StreamClass PromiseClass = (StreamClass)byte.MaxValue;

    /// <inheritdoc />
    /// <remarks>A batch is closed before the cut that orders it, so a later time comes from a wrong clock.</remarks>
    public long LeadNanoseconds => 0;

    /// <inheritdoc />
    public long MemoryNanoseconds => 60_000_000_000;

    /// <summary>Returns the key under which the time of a promise is stored.</summary>
    public static StreamIncarnation KeyOf(IdlePromise promise) => new(new(promise.Edge, PromiseClass), 0);

    /// <inheritdoc />
    public long WatermarkFor(StreamId stream, IReadOnlyDictionary<StreamIncarnation, long> times)
    {
        var ofEdges = new Dictionary<ushort, long>();
        foreach (var (incarnation, time) in times)
        {
            var (edge, isBulk) = (incarnation.Stream.Source, incarnation.Stream.Class == StreamClass.Bulk);
            if (isBulk) ofEdges[edge] = Math.Min(time, ofEdges.GetValueOrDefault(edge, long.MaxValue));
        }

        foreach (var (key, promised) in times)
        {
            var (edge, isPromise) = (key.Stream.Source, key.Stream.Class == PromiseClass);
            if (isPromise) ofEdges[edge] = Math.Max(promised, ofEdges.GetValueOrDefault(edge, long.MinValue));
        }

        if (stream.Class == StreamClass.Urgent) ofEdges[stream.Source] = long.MaxValue; // It may overtake its own edge's bulk batches.
        var watermark = long.MaxValue;
        foreach (var edge in domain.SourceEdges)
            watermark = Math.Min(watermark, ofEdges.GetValueOrDefault(edge.Index.Value, long.MinValue));
        return watermark;
    }

    /// <inheritdoc />
    /// <remarks>An edge that floods the queue loses its own place in the time order.</remarks>
    public ushort? EdgeToEvict(IReadOnlyDictionary<ushort, long> bytes) => bytes.MaxBy(edge => (edge.Value, edge.Key)).Key;
}
