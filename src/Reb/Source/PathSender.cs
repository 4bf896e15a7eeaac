using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Source;

/// <summary>Sends the batches of one stream over the paths that its channel asks for, and measures them. It lasts for one epoch.</summary>
internal sealed class PathSender : IPathNetwork, IFrameOutput
{
    private const int CodedBytesMin = 2_048; // The envelopes of smaller shards would cost more than coding saves.
    private const int ReportMs = 5_000, ReportCheckMs = 250;

    private readonly SourceParts _parts;
    private readonly DomainDescription _domain;
    private readonly DomainChannel _channel;
    private readonly Func<ulong, ReadOnlyMemory<byte>?> _messageOf;
    private readonly ulong _session;
    private readonly EnvelopeSender _sender;
    private readonly PathChooser? _chooser; // Null at feature level 1.
    private readonly ErasureCoder? _coder;
    private readonly int _firstCoded; // The path of shard 0. If it is 1, the direct path, which costs a frame per replica, is a reserve.
    private readonly NodeIndex[] _destinations;
    private readonly ReplicaSet _all;
    private (Instant? Check, Instant Due, PathStates[] States) _report = (null, default, []);
    private Instant _now;
    private int _turn;

    /// <summary>Creates a sender.</summary>
    /// <param name="parts">The parts of the source.</param>
    /// <param name="messageOf">Returns the INITIAL of a batch that was sent before; null if it must not be sent again.</param>
    /// <param name="earlier">The sender of the previous epoch; null if there is none.</param>
    public PathSender(SourceParts parts, Func<ulong, ReadOnlyMemory<byte>?> messageOf, PathSender? earlier)
    {
        (_parts, _domain, _channel, _messageOf) = (parts, parts.Domain, parts.Domain.Channels[parts.Channel], messageOf);
        var isCoded = _channel.Paths == ChannelPaths.Coded;
        _destinations = [.. _domain.Replicas.Select(replica => replica.Index)];
        _all = ReplicaSet.FirstOf(_destinations.Length);
        Paths = new(_domain, parts.Self, _destinations, prefersRelays: isCoded && _domain.PathFaults > 0);
        _sender = new(parts.Self, _session = parts.NextNonce(), Paths, parts.Keys, _domain.Nodes.Count, parts.Counters);
        Events = new(_domain, Paths, _channel.Class, parts.Counters) { Paranoid = earlier?.Events.Paranoid ?? [] };
        if (isCoded && Count > 1 && ShardBody.CoderOf(_domain) is var coder && coder.Total <= Count)
            (_coder, _firstCoded) = (coder, Math.Min(1, Count - coder.Total));
        if (!_domain.Has(Feature.AdaptivePaths)) return;
        var options = new PathOptions(_channel.Paths == ChannelPaths.Adaptive, _domain.DeadlineOf(_channel.Class), parts.Self.Value);
        _chooser = new(this, _domain.Quorums, options);
    }

    public OverlayPaths Paths { get; }

    public PathEvents Events { get; }

    /// <summary>Gets whether it tells the replicas about its paths.</summary>
    public bool Reports { get; init; }

    public int Count => Paths.Count;

    public Instant? NextDeadline => Instant.Earlier(_chooser?.NextDeadline, _report.Check);

    public PathEvent? TakeEvent() => Events.Take(_now);

    public bool HasPathTo(ReplicaId replica)
    {
        for (var path = 0; path < Count; path++)
            if (IsUp(path, replica)) return true;
        return false;
    }

    /// <summary>Sends one attempt of a batch.</summary>
    public void SendInitial(in SourceEffect effect, ReadOnlySpan<byte> message, Instant now)
    {
        _now = now;
        var hash = HashOf(message);
        var coded = _coder is not null && effect.Attempt == 0 && message.Length >= CodedBytesMin ? WithEnoughPaths(effect.To) : default;
        for (var turn = 0; turn < Count; turn++)
        {
            var path = (effect.Attempt + turn) % Count;
            var copies = Over(path, new(effect.To.Bits & ~coded.Bits), effect.Attempt);
            Send(EnvelopeContent.Initial, hash, message, path, copies, effect.Seq);
            if (coded.IsEmpty || path < _firstCoded || path - _firstCoded >= _coder!.Total) continue;
            var shard = ShardBody.Build(_coder, hash, message, path - _firstCoded);
            Send(EnvelopeContent.Shard, Digest.Of(shard), shard, path, coded, effect.Seq);
        }
    }

    /// <summary>Sends a body to all replicas over one path. Each call takes another path, if possible one that works.</summary>
    public void SendToAll(EnvelopeContent content, ReadOnlySpan<byte> body)
    {
        for (var skipped = 0; _chooser is not null && skipped < Count && !Works(_turn % Count); skipped++) _turn++;
        Send(content, Digest.Of(body), body, _turn++ % Count, _all, null);

        bool Works(int path) => Enumerable.Range(0, _all.Count).Any(i => _chooser!.StatisticsOf(path, new((byte)i)).IsWorking);
    }

    /// <summary>Sends a body to one replica over every path.</summary>
    public void SendOverAll(EnvelopeContent content, ReadOnlySpan<byte> body, ReplicaId to)
    {
        for (var path = 0; path < Count; path++) Send(content, Digest.Of(body), body, path, ReplicaSet.Of(to), null);
    }

    /// <summary>Takes an authentic receipt, which may be for another stream or machine of this edge.</summary>
    public void OnReceipt(ReplicaId from, in Envelope receipt, Instant now)
    {
        var reader = new WireReader(receipt.Body);
        if (reader.UInt64() != _session) return;
        _now = now;
        for (var i = 1; i < receipt.Body.Length / sizeof(ulong); i++) _chooser!.OnReceipt(receipt.Path, from, reader.UInt64(), now);
    }

    public void OnLinkChange(Instant now)
    {
        _chooser?.OnLinkChange(_now = now);
        if (_chooser is not null && Reports) _report.Check ??= now.PlusMilliseconds(ReportCheckMs);
    }

    public void OnDeadline(in ClockReading now)
    {
        _chooser?.OnDeadline(_now = now.Now);
        if (_now >= _report.Check) SendReport(now.WallNanoseconds);
    }

    /// <summary>A new incarnation numbers its batches from 1 again.</summary>
    public void ForgetBatches() => _chooser?.ForgetBatches();

    public bool IsUp(int path, ReplicaId replica) => Paths.FirstHop(path, _domain.NodeOf(replica)) is { } hop && _parts.Links.IsUp(hop);

    public int CostOf(int path, ReplicaId replica) =>
        Paths.FirstHop(path, _domain.NodeOf(replica)) is { } hop ? _parts.Links.CostOf(hop) : 1;

    bool IPathNetwork.IsRelayed(int path) => Paths.Route(path, _domain.Replicas[0].Index) is { IsEmpty: false };

    bool IPathNetwork.IsBusy(int path) =>
        _channel.Class == StreamClass.Urgent && _parts.Beside?.Epoch.Sender._chooser?.HadQueue(path, _now) == true;

    void IPathNetwork.SendProbe(int path, ReplicaSet to) => Send(EnvelopeContent.PathProbe, Digest.Of([]), [], path, to, 0);

    void IPathNetwork.Resend(ulong seq, int path, ReplicaSet to)
    {
        if (_messageOf(seq) is { } message) Send(EnvelopeContent.Initial, HashOf(message.Span), message.Span, path, to, seq);
    }

    void IPathNetwork.Report(ReplicaId replica, int path, PathNews news) => Events.Add(replica, path, news, _now);

    bool IFrameOutput.TrySend(NodeIndex to, ReadOnlyMemory<byte> frame) => _parts.Links.TrySend(to, frame);

    private Digest HashOf(ReadOnlySpan<byte> initial) => Digest.Of(initial[..InitialMessage.PrefixLength(_destinations.Length)]);

    /// <summary>Returns the replicas that get a whole copy over a path.</summary>
    private ReplicaSet Over(int path, ReplicaSet to, int attempt)
    {
        if (_channel.Paths == ChannelPaths.Adaptive) return _chooser!.Over(path, to, attempt);
        if (path < _firstCoded && attempt == 0) return new(to.Bits & ~WithEnoughPaths(to).Bits);
        if (_channel.Paths != ChannelPaths.One) return to;

        // Each replica gets the first path whose first link is up, beginning with that of the attempt.
        foreach (var replica in to)
        {
            var turn = 0;
            while (turn < Count && !IsUp((attempt + turn) % Count, replica)) turn++;
            if (turn == Count || (attempt + turn) % Count != path) to = to.Without(replica);
        }

        return to;
    }

    private ReplicaSet WithEnoughPaths(ReplicaSet replicas)
    {
        foreach (var replica in replicas)
        {
            var up = Enumerable.Range(_firstCoded, _coder!.Total).Count(path => IsUp(path, replica));
            if (up < _coder.Needed) replicas = replicas.Without(replica);
        }

        return replicas;
    }

    /// <summary>Sends a body. With a seq, which is 0 for a probe, the replicas return a receipt.</summary>
    private void Send(EnvelopeContent content, in Digest hash, ReadOnlySpan<byte> body, int path, ReplicaSet to, ulong? seq)
    {
        var count = 0;
        foreach (var replica in to) _destinations[count++] = _domain.NodeOf(replica);
        if (count == 0) return;
        var isAccepted = _sender.Send(content, hash, body, _destinations.AsSpan(0, count), path, this);
        if (_chooser is null || seq is null) return;
        foreach (var replica in to)
        {
            var sent = new SentEnvelope(_sender.LastNumberFor(_domain.NodeOf(replica)), seq.Value, body.Length, _now, isAccepted);
            if (IsUp(path, replica)) _chooser.OnSent(path, replica, sent);
        }
    }

    private void SendReport(long time)
    {
        List<PathRow> rows = [];
        foreach (var replica in _all) rows.AddRange(Enumerable.Range(0, Count).Select(path => RowOf(path, replica)));
        var states = rows.Select(row => row.States).ToArray();
        var isSettled = states.SequenceEqual(_report.States);
        _report.Check = isSettled ? _now.NextBeat(4 * ReportCheckMs) : _now.PlusMilliseconds(ReportCheckMs);
        if (isSettled && _now < _report.Due) return;
        (_report.Due, _report.States) = (_now.PlusMilliseconds(ReportMs), states);
        var body = new PathReport(_parts.Machine ?? 0, _channel.Class, time, rows).Build();
        for (var path = 0; path < Count; path++)
            Send(EnvelopeContent.PathReport, Digest.Of(body), body, path, _chooser!.Over(path, _all, attempt: 0), null);
    }

    private PathRow RowOf(int path, ReplicaId replica)
    {
        var measured = _chooser!.StatisticsOf(path, replica);
        var isCalm = Count == 1 || _channel.Paths == ChannelPaths.One || _chooser.IsCalm(replica);
        var states = (measured.IsWorking ? PathStates.Working : 0)
            | (IsUp(path, replica) && Over(path, ReplicaSet.Of(replica), attempt: 0).Count > 0 ? PathStates.InUse : 0)
            | (isCalm ? 0 : PathStates.Paranoid)
            | (_now < measured.BlamedUntil ? PathStates.Blamed : 0);
        return new(
            replica,
            Paths.Route(path, _domain.NodeOf(replica)) is { IsEmpty: false } route ? route.Span[0] : null,
            states,
            measured.RoundTrip is { } time ? uint.CreateSaturating(Math.Max(1, time / 1_000)) : 0,
            (ushort)(measured.LossPerMillion / 1_000),
            ushort.CreateSaturating(measured.Faults),
            ushort.CreateSaturating(CostOf(path, replica)));
    }
}
