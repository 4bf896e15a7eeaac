using System.Text.Json;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Overlay;

/// <summary>Rebuilds the INITIALs that edges send as shards (O7). Each edge has its own share of the memory.</summary>
internal sealed class ShardIntake(DomainDescription domain, Counters counters)
{
    private const long TotalBytes = 64 * 1024 * 1024;

    private readonly ErasureCoder _coder = ShardBody.CoderOf(domain);
    private readonly Dictionary<NodeIndex, ShardAssembler> _sources = [];

    /// <summary>Gets the most memory for the shards of one edge.</summary>
    public long BytesPerEdge { get; } = Math.Max(TotalBytes / Math.Max(1, domain.Edges.Count), 2 * Frames.MaxLength);

    /// <summary>Takes an authentic envelope with an intact shard. Returns the frame of its INITIAL, if the shard completes that.</summary>
    public byte[]? Take(in Envelope envelope, ReadOnlyMemory<byte> frame)
    {
        var source = envelope.Source;
        if (domain[source].Role != NodeRole.Edge || ShardBody.Read(frame[envelope.BodyOffset..]) is not { } shard)
        {
            Reject(source, "malformed");
            return null;
        }

        if (!_sources.TryGetValue(source, out var assembler))
            _sources.Add(source, assembler = new(_coder, Frames.MaxLength - Envelope.HeadLengthMax, BytesPerEdge));
        var dropped = assembler.Dropped;
        var verdict = assembler.Add(shard, out var shards);
        if (assembler.Dropped > dropped) Reject(source, "incomplete", assembler.Dropped - dropped);
        if (verdict > ShardVerdict.Surplus) Reject(source, JsonNamingPolicy.SnakeCaseLower.ConvertName(verdict.ToString()));
        if (verdict != ShardVerdict.Complete) return null;
        var rebuilt = envelope.WithBody(EnvelopeContent.Initial, shard.Message, shard.Length);
        _coder.Decode(shards, rebuilt.AsSpan(envelope.BodyOffset));
        return rebuilt;
    }

    /// <summary>Counts shards against their source. A path cannot be the cause, because each shard has a MAC.</summary>
    public void Reject(NodeIndex source, string reason, long count = 1) =>
        counters.Of($"massif_shards_rejected_total{{source=\"{domain[source].Id}\",reason=\"{reason}\"}}").Add(count);
}
