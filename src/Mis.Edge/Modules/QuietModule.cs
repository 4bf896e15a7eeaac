using Massif.Domain;
using Massif.Mis.Edge.Quiet;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Modules;

/// <summary>Follows the notices by which the cores request promises (docs/internals/protocols/quiet.md).</summary>
internal sealed class QuietModule : EdgeModule
{
    private readonly EdgeStreams _streams;
    private readonly Counters.Counter _malformed;
    private QuietFollower? _follower; // Null while the domain has no promises.
    private PromiseTimer _promises = new();

    public QuietModule(SourceParts parts, EdgeStreams streams)
    {
        _streams = streams;
        _malformed = parts.Counters.Of("massif_frames_refused_total{reason=\"malformed_status\"}");
        Follow(parts);
    }

    internal override Instant? NextDeadline => _promises.Due;

    /// <summary>Sends a promise if one is due and the edge is idle. It has the current time, so it restricts no later event.</summary>
    /// <remarks>
    /// A shared edge promises up to its oldest waiting event, so that one busy tenant does not stall the others.
    /// </remarks>
    public void Promise(EventPath path, in ClockReading now)
    {
        if (!(_promises.Due <= now.Now)) return;
        var source = _streams.Bulk.Source;
        if (path.IsIdle) path.Read(now); // A step of the clock becomes an event, which ends the idleness.
        long? promised = path.IsIdle ? _streams.OldestServedTime ?? path.Trusted.Nanoseconds : null;
        if (promised is { } time) Send(new PromiseBody(source.Incarnation.Number, source.NextSeq - 1, time, source.Machine is not null));
        _promises.OnDue(promised, now.Now);
    }

    internal override void Register(EnvelopeHandlers handlers) => handlers.Add(EnvelopeContent.QuietNotice, OnNotice, Feature.QuietEdges);

    internal override void ChangeDomain(SourceParts parts, Instant now) => Follow(parts);

    private void Follow(SourceParts parts)
    {
        var isAlone = parts.Domain.Edges.Count == 1 && parts.Machine is null;
        _follower = PromiseBody.IsUsedIn(parts.Domain) ? new(parts.Domain.Quorums, isAlone, Send) : null;
        _promises = new();
        _streams.RequestWatermarksFrom(_follower);
    }

    private void Send(QuietRequest request) => _streams.Bulk.Source.SendToReplicas(EnvelopeContent.QuietRequest, request.ToBytes());

    private void Send(PromiseBody promise) => _streams.Bulk.Source.SendToReplicas(EnvelopeContent.IdlePromise, promise.ToBytes());

    private void OnNotice(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        if (QuietNotice.Read(body) is { } notice) _follower?.OnNotice(from, notice);
        else _malformed.Add();
        if (_follower is not null) _promises.OnRequested(_follower.ConfirmedWatermark(), now.Now);
    }
}
