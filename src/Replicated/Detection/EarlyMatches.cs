using Massif.Cep;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Detection;

/// <summary>The matches of batches that wait for correlation. It is only a cache: what is missing is matched at its release.</summary>
internal sealed class EarlyMatches
{
    public const long BytesMax = 8 * 1024 * 1024;

    private readonly Dictionary<InstanceId, BatchMatches> _found = [];
    private readonly BatchMatches _scratch = new();
    private long _bytes;

    public void Add(in InstanceId instance, ReadOnlySpan<byte> batch, CorrelationEngine engine)
    {
        if (_bytes >= BytesMax) return;
        engine.Find(batch, _scratch);
        var matches = _found[instance] = _scratch.Copy(); // A busy core's cuts are long, and what does not fit here is unpacked twice.
        _bytes += matches.MemoryBytes;
    }

    /// <summary>Returns the matches of a batch; null if they are not here.</summary>
    public BatchMatches? Take(in InstanceId instance)
    {
        if (!_found.Remove(instance, out var matches)) return null;
        _bytes -= matches.MemoryBytes;
        return matches;
    }

    public void Clear()
    {
        _found.Clear();
        _bytes = 0;
    }
}
