using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Reb.Kernel;

/// <summary>The kernel of one replica: one journal, one outbox, one turn, and the protocols and applications that use them.</summary>
/// <remarks>
/// In a turn, the protocols process inputs. At its end, all new records are synced once, and only then are its messages sent. All
/// proofs depend on this rule, so it is implemented only here. One thread calls the kernel, and production and simulation use this
/// class. Add all protocols and applications, then call <see cref="Start"/>.
/// </remarks>
public sealed class ReplicaKernel : IKernel
{
    private const byte FirstFrameType = (byte)FrameType.Envelope + 1;
    private const byte FirstRecordKind = 16;

    private readonly List<IProtocol> _protocols = [];
    private readonly IProtocol?[] _byFrameType = new IProtocol?[256];
    private readonly IProtocol?[] _byContent = new IProtocol?[256];
    private readonly IProtocol?[] _byRecordKind = new IProtocol?[256];
    private readonly DomainDescription _domain;
    private readonly Outbox _outbox;
    private readonly EnvelopeReceiver _receiver;
    private readonly ReceiptSender? _receipts; // Null at feature level 1, as are the shards.
    private readonly ShardIntake? _shards;
    private readonly Counters.Counter _refusedFrames;

    /// <summary>Creates the kernel of a replica and opens its journal.</summary>
    /// <exception cref="StorageFormatException">The journal has another format version.</exception>
    public ReplicaKernel(ReplicaParts parts)
    {
        (Parts, _domain) = (parts, parts.Domain);
        Self = _domain.ReplicaOf(parts.Self) ?? throw new ArgumentException("The node is not a replica.", nameof(parts));
        var paths = new OverlayPaths(_domain, parts.Self, [.. _domain.Edges.Select(edge => edge.Index)]);
        var session = parts.NextNonce();
        var toEdges = new EnvelopeSender(parts.Self, session, paths, parts.Keys, _domain.Nodes.Count, parts.Counters);
        if (_domain.Has(Feature.AdaptivePaths))
            (_receipts, _shards) = (new(parts.Self, ~session, parts.Keys, parts.Links), new(_domain, parts.Counters));
        _outbox = new(parts.Links, toEdges, parts.Counters);
        _receiver = new(_domain, parts.Self, parts.Keys, parts.Counters);
        _refusedFrames = parts.Counters.Of("massif_frames_refused_total{reason=\"malformed_or_not_entitled\"}");
        Journal = new(parts.Disk, parts.JournalLimitBytes, parts.StopAtFreePercent, parts.Counters, _domain.Epoch,
            _domain.Protocol.CheckpointInterval)
        {
            SharesState = _domain.Has(Feature.SparseCheckpoints),
        };
        if (parts.BacklogDays is not null) Journal.BacklogFrom = Journal.Beginning;
        if (parts.HasArchive) Journal.UnarchivedBytes = long.MaxValue;
        Evidence = new(_domain, parts.Counters);
        Applications = new();
    }

    /// <inheritdoc />
    public ReplicaParts Parts { get; }

    /// <inheritdoc />
    public ReplicaId Self { get; }

    /// <inheritdoc />
    public Journal Journal { get; }

    /// <inheritdoc />
    public Applications Applications { get; }

    /// <inheritdoc />
    public EvidenceLog Evidence { get; }

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline
    {
        get
        {
            Instant? next = null;
            foreach (var protocol in _protocols) next = Instant.Earlier(next, protocol.NextDeadline);
            return next;
        }
    }

    /// <summary>Adds a protocol. In each turn, protocols are called in the order in which they were added.</summary>
    /// <exception cref="ArgumentException">Another protocol owns one of its frame types, envelope contents or record kinds.</exception>
    public T Add<T>(T protocol)
        where T : IProtocol
    {
        foreach (var type in protocol.FrameTypes.Concat(protocol.GatewayFrameTypes))
            Claim(_byFrameType, type, FirstFrameType, protocol, "frames of type");
        foreach (var content in protocol.Contents) Claim(_byContent, (byte)content, 1, protocol, "envelopes with content");
        foreach (var kind in protocol.RecordKinds) Claim(_byRecordKind, kind.Number, FirstRecordKind, protocol, "journal records of kind");
        _protocols.Add(protocol);
        return protocol;
    }

    /// <summary>Adds an application. Its state is a section of the snapshot, identified by its name.</summary>
    /// <exception cref="ArgumentException">Another application has the same name.</exception>
    public void Add(IApplicationState application) => Applications.Add(application);

    /// <summary>Restores everything from the journal and starts the protocols.</summary>
    /// <exception cref="StorageFormatException">The journal is damaged in the middle or has another format version.</exception>
    public void Start(in ClockReading now)
    {
        Journal.Restore(_protocols, Applications);
        foreach (var protocol in _protocols) protocol.Start(now);
        EndTurn(now);
    }

    /// <summary>Processes one input.</summary>
    public void Step(in HostInput input, in ClockReading now)
    {
        switch (input.Kind)
        {
            case HostInputKind.Frame: OnFrame(input.Node, input.Frame, now); break;
            case HostInputKind.LinkUp or HostInputKind.LinkDown:
                foreach (var protocol in _protocols) protocol.OnLink(input.Node, input.Kind == HostInputKind.LinkUp, now);
                break;
            case HostInputKind.DiskSynced: OnSynced(input.Ticket, now); break;
            case HostInputKind.Request: throw new ArgumentException("The node above the kernel answers queries.", nameof(input));
            default: throw new InvariantViolationException($"No rule for input {input.Kind}.");
        }
    }

    /// <summary>Processes expired deadlines.</summary>
    public void OnDeadline(in ClockReading now)
    {
        foreach (var protocol in _protocols) protocol.OnDeadline(now);
    }

    /// <summary>Ends a turn: its records are synced once, and its messages are sent after that.</summary>
    public void EndTurn(in ClockReading now)
    {
        _receipts?.Flush();
        foreach (var protocol in _protocols) protocol.EndTurn(now);
        // In reverse, so that the journal mark of the first protocol covers the records of all others.
        for (var i = _protocols.Count - 1; i >= 0 && Journal.EndsRound; i--) _protocols[i].EndRound(now);
        Journal.RollIfDue(_protocols, Applications);
        Journal.KeepToLimit(_protocols);
        _outbox.EndTurn(Journal.EndTurn());
    }

    /// <summary>Deletes the files of the journal that <see cref="Journal.BeginPurge"/> has marked.</summary>
    public void Purge() => Journal.Purge(_protocols);

    /// <summary>Adds the memory that others can make the kernel and its protocols use.</summary>
    public void AddTo(MemoryBound bound)
    {
        foreach (var protocol in _protocols) protocol.AddTo(bound);
        bound.Add("journal records that are not durable yet", Journal.UnsyncedBytesMax + Frames.MaxLength);
        bound.Add("frames waiting for a journal sync", Outbox.MaxBytes);
        if (_shards is not null) bound.Add("shards of incomplete batches", _domain.Edges.Count, _shards.BytesPerEdge);
    }

    /// <inheritdoc />
    public void Send(ReplicaId to, ReadOnlyMemory<byte> frame) => _outbox.Add(_domain.NodeOf(to), frame);

    /// <inheritdoc />
    public void SendLowPriority(NodeIndex to, ReadOnlyMemory<byte> frame) => _outbox.AddLowPriority(to, frame);

    /// <inheritdoc />
    public void SendAtOnce(ReplicaId to, ReadOnlyMemory<byte> frame) => Parts.Links.TrySend(_domain.NodeOf(to), frame);

    /// <inheritdoc />
    public void SendToEdge(NodeIndex edge, EnvelopeContent content, ReadOnlySpan<byte> body, uint path) =>
        _outbox.AddEnvelope(edge, content, body, path);

    /// <inheritdoc />
    public VerdictCounters VerdictsOn(string input) => new(input, Parts.Counters);

    private static void Claim(IProtocol?[] owners, byte number, byte first, IProtocol protocol, string what)
    {
        if (number < first) throw new ArgumentException($"{protocol.Name} cannot own {what} {number}; protocols begin at {first}.");
        if (owners[number] is { } owner) throw new ArgumentException($"{protocol.Name} and {owner.Name} both own {what} {number}.");
        owners[number] = protocol;
    }

    private void OnFrame(NodeIndex from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var type = Frames.TypeOf(frame.Span);
        if (type == (byte)FrameType.Envelope)
        {
            if (!_receiver.TryOpen(from, frame.Span, out var envelope, out var decrypted)) return;
            if (!IsTaken(envelope, decrypted ?? frame, now)) _receiver.Blame(from, PathFault.BadBody);
            else if (envelope.Content is EnvelopeContent.Initial or EnvelopeContent.Shard or EnvelopeContent.PathProbe)
                _receipts?.Add(envelope);
            return;
        }

        if (_byFrameType[type] is { } owner && IsTaken(owner, type, from, frame, now)) return;
        _refusedFrames.Add();
        Parts.Links.Close(from, $"frame of type {type} is malformed, or this node may not send it");
    }

    private bool IsTaken(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (envelope.Content != EnvelopeContent.Shard || _shards is null)
            return _byContent[(byte)envelope.Content]?.OnEnvelope(envelope, frame, now) == true;
        if (Digest.Of(envelope.Body) != envelope.BodyHash) return false;
        if (_shards.Take(envelope, frame) is { } rebuilt && !(Envelope.TryOpen(rebuilt, out var initial) && IsTaken(initial, rebuilt, now)))
            _shards.Reject(envelope.Source, "inconsistent");
        return true;
    }

    private bool IsTaken(IProtocol owner, byte type, NodeIndex from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (owner.GatewayFrameTypes.Contains(type))
        {
            var isAllowed = _domain[from].Tenant == DomainTenant.DefaultName || owner.ServesGatewaysOfTenants;
            return _domain[from].Role == NodeRole.Gateway && isAllowed && owner.OnGatewayFrame(from, frame, now);
        }

        return _domain.ReplicaOf(from) is { } peer && owner.OnFrame(peer, frame, now);
    }

    private void OnSynced(long ticket, in ClockReading now)
    {
        Journal.OnSynced(ticket);
        foreach (var protocol in _protocols) protocol.OnDurable(Journal.DurableRecord, now);
        _outbox.OnSynced(ticket);
    }
}
