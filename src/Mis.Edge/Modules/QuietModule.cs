using Massif.Domain;
using Massif.Mis.Edge.Quiet;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Modules;

/// <summary>Follows the notices by which the cores allow an edge to hold small batches (docs/internals/protocols/quiet.md).</summary>
internal sealed class QuietModule : EdgeModule
{
    private readonly EdgeStreams _streams;
    private readonly Counters.Counter _malformed;
    private QuietFollower? _follower; // Null until the domain has the feature.

    public QuietModule(SourceParts parts, EdgeStreams streams)
    {
        _streams = streams;
        _malformed = parts.Counters.Of("massif_frames_refused_total{reason=\"malformed_status\"}");
        Follow(parts);
    }

    internal override void Register(EnvelopeHandlers handlers) => handlers.Add(EnvelopeContent.QuietNotice, OnNotice, Feature.QuietEdges);

    internal override void ChangeDomain(SourceParts parts, Instant now) => Follow(parts);

    private void Follow(SourceParts parts)
    {
        if (!parts.Domain.Has(Feature.QuietEdges)) return;
        var isAlone = parts.Domain.Edges.Count == 1 && parts.Machine is null;
        _follower = new(parts.Domain.Quorums, isAlone, Send);
        _streams.HoldBatches(_follower);
    }

    private void Send(QuietRequest request) => _streams.Bulk.Source.SendToReplicas(EnvelopeContent.QuietRequest, request.ToBytes());

    private void OnNotice(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        if (QuietNotice.Read(body) is { } notice) _follower?.OnNotice(from, notice, now.Now);
        else _malformed.Add();
    }
}
