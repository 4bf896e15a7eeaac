using Massif.Domain;

namespace Massif.Mis.Core.Renewals;

/// <summary>The digests of a core's state that it compares with those of the other cores (W3).</summary>
/// <remarks>Digests are comparable only for the same cut, so all cores hash the first cut of each interval of agreed time.</remarks>
/// <param name="interval">The interval, in nanoseconds.</param>
public sealed class StateSamples(long interval)
{
    /// <summary>The largest number of digests in <see cref="All"/>.</summary>
    public const int MaxCount = 4;

    private readonly Queue<StateDigest> _samples = [];
    private long? _sampled;

    /// <summary>Gets or sets the newest digest that the core has otherwise. It is comparable in a domain without new cuts.</summary>
    public StateDigest? Latest { get; set; }

    /// <summary>Gets the digests, oldest first.</summary>
    public IEnumerable<StateDigest> All => _samples.Append(Latest).OfType<StateDigest>().OrderBy(digest => digest.Batches);

    /// <summary>Samples the state if a cut begins an interval. A core that is catching up skips old intervals.</summary>
    /// <param name="time">The agreed time of the cut.</param>
    /// <param name="wall">The core's own time.</param>
    /// <param name="hash">Hashes the state after the cut.</param>
    public void OnCut(long time, long wall, Func<StateDigest?> hash)
    {
        var isFirst = time / interval > _sampled;
        _sampled = time / interval;
        if (!isFirst || wall - time > interval || hash() is not { } digest) return;
        _samples.Enqueue(digest);
        if (_samples.Count == MaxCount) _samples.Dequeue();
    }
}
