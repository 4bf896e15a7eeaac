using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Replicated.Preparation;
using static System.Runtime.InteropServices.CollectionsMarshal;

namespace Massif.Mis.Core.Feeds;

/// <summary>A replica's part in sending outputs to gateways (docs/internals/protocols/forwarding.md).</summary>
/// <remarks>
/// It has no journal records: what it sends follows from the feed. What gateways have acknowledged stands in the log of the feed, for a
/// gateway that loses its own state.
/// </remarks>
public sealed class OutputProtocol : IProtocol
{
    private const int NoteMs = 1_000;

    private readonly IKernel _kernel;
    private readonly Feed _feed;
    private readonly Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> _read;
    private readonly HashSet<NodeIndex> _up = [];
    private readonly VerdictCounters _onAck, _onQuestion;
    private readonly List<OutputFilter> _filters = [];
    private List<OutputSession> _sessions = [];
    private Dictionary<ushort, byte[]> _lists = []; // As frames, by tenant.
    private long _changes = -1;
    private uint _restart; // The epoch of the last restart that the gateways were told.
    private Instant? _noteAt;

    /// <summary>Makes the protocol of one replica.</summary>
    /// <param name="kernel">The kernel.</param>
    /// <param name="feed">The feed of the replica.</param>
    /// <param name="read">Returns the packed payload of an ordered batch; null when it is not here any more.</param>
    public OutputProtocol(IKernel kernel, Feed feed, Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> read)
    {
        (_kernel, _feed, _read) = (kernel, feed, read);
        Entries = new(feed, read, kernel.Parts.Domain.FeatureLevel);
        (_onAck, _onQuestion) = (kernel.VerdictsOn("output_ack"), kernel.VerdictsOn("output_question"));
    }

    /// <inheritdoc />
    public string Name => "outputs";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> GatewayFrameTypes { get; } =
        [(byte)FrameType.OutputAck, (byte)FrameType.OutputFetch, (byte)FrameType.OutputQuestion, (byte)FrameType.OutputFind];

    /// <inheritdoc />
    public bool ServesGatewaysOfTenants => true;

    /// <inheritdoc />
    public Instant? NextDeadline
    {
        get
        {
            var next = _noteAt;
            foreach (var session in _sessions)
                if (session.MaySend) next = Instant.Earlier(next, session.Sender.NextDeadline(_feed.Head));
            return next;
        }
    }

    /// <summary>Gets the outputs that operators have defined, as this replica sees them.</summary>
    internal IEnumerable<OutputSession> Sessions => _sessions.Where(session => !session.Definition.IsOfBroker);

    /// <summary>Gets the reader of the outputs' entries.</summary>
    internal OutputEntries Entries { get; }

    private bool HasTopics => _feed.Topics?.Table.Version > 0;

    private IEnumerable<OutputSession> Readers => HasTopics ? _sessions : Sessions;

    private IEnumerable<IOutputStore> Stores => _feed.OutputsOfTenants.Where(store => store.OutputsVersion > 0).Prepend(_feed);

    /// <inheritdoc />
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (_kernel.Parts.Domain[node].Role != NodeRole.Gateway) return;
        if (BrokerOf(node) is { } broker && _sessions.Remove(broker)) broker.End();
        foreach (var session in SessionsOf(node)) session.Sender.OnLink();
        if (isUp) _up.Add(node);
        else _up.Remove(node);
        if (!isUp) return;
        foreach (var store in Stores) SendList(node, store.Agreed.Tenant, OutputFrames.Build(store.Agreed));
    }

    /// <inheritdoc />
    public bool OnGatewayFrame(NodeIndex from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        if ((FrameType)Frames.TypeOf(frame.Span) == FrameType.OutputAck)
        {
            if (OutputFrames.ReadAck(body) is not { } ack) return false;
            if (ack.Sorted is not null && !_kernel.Parts.Domain.Has(Feature.TimeOrderedOutputs)) return false;
            if (ack.Counts != default && !_kernel.Parts.Domain.Has(Feature.OutputCounts)) return false;
            if (ack.Output == OutputKey.OfBroker(from) && BrokerOf(from) is null) AddBroker(from, now);
            _onAck.Count(TakeAck(from, ack, now.Now));
            return true;
        }

        if (!OutputFrames.TryReadPosition(body, out var output, out var position)) return false;
        if (SessionsOf(from).FirstOrDefault(one => one.Key == output) is not { MaySend: true } session) return true;
        if (!session.MayAsk(now.Now))
        {
            _onQuestion.Count(Verdict.Refused);
            return true;
        }

        session.Wanted = position;
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.OutputFetch: session.Sender.OnFetch(position, _feed.Head, session); break;
            case FrameType.OutputFind: session.Sender.OnFind(position, _feed.Head, session); break;
            default: session.Sender.OnQuestion(position, _feed.Head, session); break;
        }

        return true;
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        if (_changes != _feed.OutputChanges || _restart != _feed.Agreed.RestartEpoch) Renew();
        foreach (var session in _sessions)
        {
            if (session.MaySend) session.Sender.Advance(_feed.Head, now.Now, session);
            session.Look(now.Now);
        }

        RequestSelections();
        if (_feed.Backlog.Last is > 0 and var last && _feed.Head >= last + RecentEntries.MaxEntries && FindLastUnneeded() >= last)
            _feed.Backlog.Clear();
        if (_noteAt is not { } due || now.Now < due) return;
        _noteAt = null;
        _feed.Log.Note();
    }

    /// <inheritdoc />
    public void BeforeSnapshot() => _feed.Log.Flush();

    /// <inheritdoc />
    public void AddTo(Telemetry.MemoryBound bound)
    {
        if (!_kernel.Parts.Domain.Has(Feature.Erasure)) return;
        const int Carried = OutputBacklog.MaxEntries + RecentEntries.MaxEntries;
        bound.Add("index of the outputs' backlog, with a copy", Carried, OutputBacklog.IndexBytes);
    }

    /// <summary>Returns a broker, or one of some outputs, that has not acknowledged a position; null if all have.</summary>
    internal string? FindBehind(ulong position, Func<OutputSession, bool> counts)
    {
        if (Readers.FirstOrDefault(session => session.Position < position && counts(session))?.Definition is { } behind)
            return behind.IsOfBroker ? $"the broker on {behind.Gateway}" : $"the output {behind.Name}";
        return FindAbsentBroker() is { } gateway ? $"the broker on {gateway.Id}" : null;
    }

    /// <summary>Returns the position up to which all outputs and brokers have everything.</summary>
    internal ulong FindLastUnneeded() =>
        FindAbsentBroker() is not null ? 0 : Readers.Select(session => session.Position).DefaultIfEmpty(_feed.Head).Min();

    /// <summary>Returns the <see cref="OutputSession.Reader"/> of each output that has not acknowledged a position.</summary>
    internal long[] ListBehind(ulong position) => [.. Sessions.Where(one => one.Position < position).Select(one => one.Reader)];

    /// <summary>Returns whether a broker, or an output that is not cut off, may still need an entry.</summary>
    internal bool IsNeeded(ulong position, FeedEntry entry, IReadOnlySet<long> cutOff) =>
        Readers.Any(session => session.Needs(position, entry) && !cutOff.Contains(session.Reader))
        || (!entry.Data.IsEmpty && FindAbsentBroker() is not null);

    // A gateway without a link may have subscribers that wait for their messages.
    private DomainNode? FindAbsentBroker() => HasTopics
        ? _kernel.Parts.Domain.Members.FirstOrDefault(node => node.Role == NodeRole.Gateway && !_up.Contains(node.Index))
        : null;

    /// <summary>Has the events for outputs selected while a batch is unpacked anyway, and frees what the gateways have.</summary>
    private void RequestSelections()
    {
        var needed = ulong.MaxValue;
        _filters.Clear();
        foreach (var session in _sessions)
        {
            if (!session.Definition.Tenant.IsDefault || session.ActiveFilter is not { } filter) continue;
            _filters.Add(filter);
            needed = Math.Min(needed, session.Consumed);
        }

        _feed.Selections.RemoveThrough(needed);
        if (_feed.Selector is { } prepared && !prepared.Outputs.AsSpan().SequenceEqual(AsSpan(_filters)))
            prepared.Outputs = [.. _filters];
    }

    private Verdict TakeAck(NodeIndex from, OutputAck ack, Instant now)
    {
        // A gateway may still use an earlier revision, and then learns the present one.
        if (SessionsOf(from).FirstOrDefault(one => one.Key.Number == ack.Output.Number) is not { } session)
            return VerdictOnOther(ack.Output);
        if (ack.Consumed > _feed.Head && ack.Life > 0) return Verdict.Early; // This replica is behind.
        if (ack.Life == ulong.MaxValue) return Verdict.NotEntitled; // No later life could follow.
        if (ack.Life > session.Sender.Life && !session.MayAsk(now)) return Verdict.Refused; // It would get everything again.
        var before = session.Memory;
        session.OnAck(ack, now);
        var after = session.Memory;
        if (before == after) return Verdict.Duplicate;
        if (session.Definition.IsOfBroker) return Verdict.Accepted;
        _feed.Gateways.Set(ack.Output.Number, after.Life, after.Position, after.Sorted);
        _noteAt ??= now.PlusMilliseconds(NoteMs);
        return Verdict.Accepted;
    }

    /// <summary>
    /// Judges the acknowledgement of an output that this gateway does not have here. That is normal while gateway and replica learn at
    /// different times that it was added, removed, or given to another gateway.
    /// </summary>
    private Verdict VerdictOnOther(OutputKey output)
    {
        if (_sessions.Find(one => one.Key.Number == output.Number) is not { Key: var present })
            return output.Number < _feed.NumberNext ? Verdict.Old : Verdict.Early;
        if (output.Revision == present.Revision) return Verdict.NotEntitled;
        return output.Revision < present.Revision ? Verdict.Old : Verdict.Early;
    }

    private OutputSession? BrokerOf(NodeIndex gateway) => _sessions.Find(session => session.Key == OutputKey.OfBroker(gateway));

    /// <summary>The output of a broker lasts as long as its link. A broker without state starts at the oldest unexpired entry.</summary>
    private void AddBroker(NodeIndex gateway, in ClockReading now)
    {
        if (_feed.Topics is not { } topics || _kernel.Parts.Domain[gateway].Tenant != DomainTenant.DefaultName) return;
        var definition = OutputDefinition.OfBroker(_kernel.Parts.Domain[gateway].Id);
        var start = Math.Min(_feed.Head, _feed.Log.PositionBefore(now.WallNanoseconds - topics.Table.KeepNanoseconds));
        var maker = new ItemMaker(definition, _read, _kernel.Parts.Domain.FeatureLevel);
        _sessions.Add(new(_kernel, _feed, definition, OutputKey.OfBroker(gateway), start, maker, Entries));
    }

    private IEnumerable<OutputSession> SessionsOf(NodeIndex gateway) =>
        _sessions.Where(session => session.Definition.Gateway == _kernel.Parts.Domain[gateway].Id);

    /// <summary>The outputs have changed. What did not change goes on as it is.</summary>
    private void Renew()
    {
        (_changes, _restart) = (_feed.OutputChanges, _feed.Agreed.RestartEpoch);
        var sessions = _sessions.FindAll(session => session.Definition.IsOfBroker);
        var lists = new Dictionary<ushort, byte[]>();
        foreach (var store in Stores)
        {
            var agreed = store.Agreed;
            var tenant = _kernel.Parts.Domain.TenantAt(agreed.Tenant)!;
            foreach (var ((key, start), definition) in agreed.Keys.Zip(store.Outputs.Outputs))
                sessions.Add(SessionFor(definition.In(tenant), key, start));
            var frame = lists[agreed.Tenant] = OutputFrames.Build(agreed);
            if (frame.AsSpan().SequenceEqual(_lists.GetValueOrDefault(agreed.Tenant))) continue;
            foreach (var gateway in _up) SendList(gateway, agreed.Tenant, frame);
        }

        foreach (var gone in _sessions.ExceptBy(sessions.Select(one => one.Key.Number), one => one.Key.Number)) gone.End();
        (_sessions, _lists) = (sessions, lists);
    }

    private OutputSession SessionFor(TenantOutput definition, OutputKey key, ulong start)
    {
        if (_sessions.Find(one => one.Key == key && one.Definition.IsEqualTo(definition)) is { } same) return same;
        var maker = new ItemMaker(definition, _read, _kernel.Parts.Domain.FeatureLevel) { Prepared = _feed.Selections };
        var session = new OutputSession(_kernel, _feed, definition, key, start, maker, Entries);

        // A gateway that was replaced with this epoch begins with a life of its own, whatever the old one had said.
        var isNew = _kernel.Parts.Domain.Find(definition.Gateway)?.Since == _kernel.Parts.Domain.Epoch;
        if (_feed.Gateways[key.Number] is var (life, position, sorted)) session.Restore(isNew ? 0 : life, position, sorted);
        return session;
    }

    /// <summary>A gateway of the provider gets the lists of all tenants, and any other only that of its own.</summary>
    private void SendList(NodeIndex gateway, ushort tenant, byte[] frame)
    {
        var owner = _kernel.Parts.Domain.OwnerOf(gateway.Value);
        if (owner == 0 || owner == tenant) _kernel.Parts.Links.TrySend(gateway, frame);
    }
}
