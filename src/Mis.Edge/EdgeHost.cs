using Massif.Events;
using Massif.Get.Audit;
using Massif.Hosting.Members;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Commands;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Members;
using Massif.Mis.Edge.Pairs;
using Massif.Mis.Edge.Parsers;
using Massif.Mis.Edge.Pipeline;
using Massif.Mis.Edge.Probes;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Mis.Edge;

/// <summary>The synchronous part of an edge, between sockets and bus: framing, translation, trusted time, batches, spool.</summary>
/// <remarks>
/// Deterministic: production and simulation use this class. It reaches the outside only through the links, the disk and the clock of
/// <see cref="SourceParts"/>. A batch is closed at its size limits, or <see cref="EdgeOptions.BatchDelayMilliseconds"/> after its
/// first event. While <see cref="Accepts"/> is false, TCP senders must wait, except as <see cref="AcceptsUrgent"/> allows.
/// </remarks>
public sealed partial class EdgeHost : IInputHost
{
    private const int LookForRoomMilliseconds = 250;

    private readonly EdgeOptions _options;
    private readonly EdgeStreams _streams;
    private readonly EventDraft _draft = new();
    private readonly EventPipeline? _pipeline; // Null if it has no steps.
    private readonly EdgeProbes? _probes; // Null if there are none.
    private readonly PairHost? _pair; // Null if the edge has one machine.
    private readonly CommandHost _commands;
    private SourceParts _parts;
    private readonly SenderConnections _connections;
    private readonly Queue<(ulong Bulk, ulong Urgent, long Question)> _questions = []; // The batches never go down.
    private readonly List<(PipelineMark Mark, long Question)> _positions = []; // They wait for the pipeline; one for each input.
    private readonly Queue<(long Bundle, EdgeInput Question)> _deferred = []; // They came after messages that members are parsing.
    private readonly InputState[] _inputs;
    private readonly TrustedClock _clock;
    private readonly InternalEvents _internal;
    private readonly SourceWatch _sources;
    private readonly PublishedEvents _published;
    private readonly Counters.Counter _events;
    private readonly Counters.Counter _internalEvents;
    private readonly Counters.Counter _holding;
    private Instant? _lookForRoom;
    private TrustedTime _trusted;

    /// <summary>Opens the spool and continues where the last run ended.</summary>
    /// <exception cref="StorageFormatException">The spool has another format version.</exception>
    public EdgeHost(EdgeOptions options, SourceParts parts, in ClockReading now)
        : this(options, parts, null, now)
    {
    }

    /// <summary>Opens the spool of one machine of a paired edge, and continues where the last run ended.</summary>
    /// <param name="options">The settings.</param>
    /// <param name="parts">Links, disk, keys and the other parts.</param>
    /// <param name="pair">The two machines; null if the edge has one.</param>
    /// <param name="now">The time.</param>
    /// <param name="enforcement">Where commands take effect; null if they only have to be reported.</param>
    /// <param name="accessPoints">Parse messages beside the host; null if it parses all of them itself.</param>
    /// <param name="members">Parse messages on other machines; null if the edge cannot have any.</param>
    /// <exception cref="StorageFormatException">The spool has another format version.</exception>
    public EdgeHost(
        EdgeOptions options,
        SourceParts parts,
        PairParts? pair,
        in ClockReading now,
        IEnforcement? enforcement = null,
        IAccessPoints? accessPoints = null,
        IMembers? members = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(parts);
        _options = options;
        _parts = parts = parts with { Machine = pair?.Machine };
        _connections = new(options.PartialFrameBytesMax, parts.Counters, ReadMessages);
        _streams = new(options, parts, now);
        if (pair is not null) _pair = new(pair, parts, () => _streams.All.Select(stream => stream.Source), now);
        _sources = new(options.Inputs, options.Parsers, parts.Counters);
        Agents = new(parts.Counters);
        _commands = CommandHost.OfEdge(options.Commands, new(options.Inputs, options.Pipeline), parts, Source, _sources, enforcement, now);
        _clock = new(Source.LastWallNanoseconds); // The edge's own events go there, so the last one before a stop too.
        _inputs = [.. options.Inputs.Select((input, number) => new InputState(input, number, parts.Counters))];
        if (options.Pipeline.Count > 0) _pipeline = new(options.Pipeline, parts.Counters) { IsDetailOn = _commands.Demands.IsOn };
        var name = parts.Domain[parts.Self].Id;
        if (options.Probes.Count > 0) _probes = new(options.Probes, options.Pipeline, name, parts.Counters);
        _internal = new(name);
        _published = new(_streams, _sources, _probes, AddAlerts);
        _events = parts.Counters.Of("massif_events_received_total");
        _internalEvents = parts.Counters.Of("massif_internal_events_total");
        _holding = parts.Counters.Of("massif_edge_holding_back");
        _parsedAhead = parts.Counters.Of("massif_access_point_events_total");
        if (accessPoints is not null) _waiting = new(accessPoints, PassBundle);
        if (members is not null) _routed = new(members, options.Parsers, parts.Counters, PassBundle);
        _trusted = Read(now);
        Report(EventActions.Started, "edge started", now);
        foreach (var damage in _streams.All.Select(stream => stream.Source.SpoolDamage).OfType<string>().ToList())
            Report(EventActions.Loss, $"the spool is corrupt ({damage}): events not yet delivered to the cores were lost", now);
        if (_commands.Damage is { } damaged)
            Report(EventActions.Loss, $"the stored commands are corrupt ({damaged}): the cores will resend them", now);
        EndTurn(now);
    }

    /// <summary>Gets the source of the bus for ordinary events, which may be read between turns.</summary>
    public SourceHost Source => _streams.Bulk.Source;

    /// <summary>Gets the source for events of urgent channels; null while there is none.</summary>
    public SourceHost? UrgentSource => _streams.Urgent?.Source;

    /// <summary>Gets who sends events to this edge, which may be read between turns.</summary>
    public SourceWatch Sources => _sources;

    /// <summary>Gets whether the host accepts more input: the spool has room and the disk keeps up.</summary>
    public bool Accepts { get; private set; }

    /// <inheritdoc />
    /// <remarks>The channel depends on the content of an event, so a sender counts as urgent until it sends a bulk event.</remarks>
    public bool AcceptsUrgent { get; private set; }

    /// <inheritdoc />
    public bool Overflowed { get; private set; }

    /// <summary>Gets the commands of the cores that this edge accepted last.</summary>
    public CommandState AcceptedCommands => _commands.State;

    /// <summary>Gets whether the cores have told this edge their time since it started.</summary>
    public bool HasAgreedTime => _commands.HasAgreedTime;

    /// <summary>Gets whether this machine runs the inputs that must run once.</summary>
    public bool HoldsTurn => _pair?.HoldsTurn != false;

    /// <summary>Gets why the machines of a pair do not work together; null if they do, or if the edge has one machine.</summary>
    public string? PairTrouble => _pair?.Trouble;

    /// <summary>Gets why only this machine of a pair has what it acknowledges; null if both have it, or if there is one.</summary>
    public string? PairWarning => _pair?.Warning;

    /// <summary>Gets why this edge does not block what the cores order; null if it does.</summary>
    public string? BlockingTrouble => _commands.Trouble;

    /// <summary>Gets how the clock of this edge differs from the time of the cores; null unless it is skewed.</summary>
    public string? ClockWarning => _commands.Clock.Warning;

    /// <summary>Gets the memory for incomplete frames of all connections, in bytes.</summary>
    public long PartialFrameBytes => _connections.Bytes;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline => Instant.Earlier(
        Instant.Earlier(
            Instant.Earlier(_lookForRoom, _sources.NextCheck),
            _routed?.NextDeadline ?? Instant.Earlier(_pipeline?.NextRelease, _probes?.NextDeadline)), // These wait for the messages.
        Instant.Earlier(
            Instant.Earlier(_streams.Bulk.NextDeadline, _streams.Urgent?.NextDeadline),
            Instant.Earlier(
                Instant.Earlier(_pair?.NextDeadline, _commands.NextDeadline),
                Instant.Earlier(Agents.NextCheck, _status.NextCheck))));

    /// <summary>Adds the memory that senders and the bus can make the edge use.</summary>
    public void AddTo(MemoryBound bound)
    {
        ArgumentNullException.ThrowIfNull(bound);
        var largest = _options.Inputs.Max(input => input.Messages.BytesMax);
        var partial = _options.PartialFrameBytesMax + (4L * (largest + TcpConnection.ChunkBytes));
        bound.Add("incomplete messages (partial_frames_mib)", partial);
        foreach (var input in _options.Inputs) bound.Add($"connections, buffers and known senders of {input.Name}", input.MemoryBytes);
        if (_waiting is not null) bound.Add("messages queued for parser workers", WaitingMessages.MemoryBytes);
        if (_routed is { HasMembers: true }) bound.Add("messages sent to members", RoutedMessages.MemoryBytes);
        bound.Add("sources", SourceWatch.MemoryBytes);
        bound.Add("watched agents", AgentWatch.MemoryBytes);
        bound.Add("audit records", AuditRecords.MemoryBytes);
        var threads = _waiting is null ? 1 : 1 + AccessPointActors.Most; // The host reads lines too.
        if (_options.Parsers.PluginBytes(threads) is > 0 and var bytes) bound.Add("OSSIM plugin expressions", bytes);
        if (_pipeline is not null) bound.Add("pipeline windows", _pipeline.MemoryBytes);
        if (_probes is not null) bound.Add("probe state", _probes.MemoryBytes);
        foreach (var stream in _streams.All) stream.AddTo(bound);
    }

    /// <summary>Processes one input.</summary>
    public void Step(in EdgeInput input, in ClockReading now)
    {
        if (!input.IsOfSender) _waiting?.PassAll();
        if (!Accepts && AcceptsUrgent) PassWaiting();
        Overflowed = false;
        switch (input.Kind)
        {
            case EdgeInputKind.Bus: OnBus(input.Bus, now); break;
            case EdgeInputKind.Opened: Open(input); break;
            case EdgeInputKind.Chunk: OnChunk(input, now); break;
            case EdgeInputKind.Closed: _connections.Close(input.Connection, now); break;
            case EdgeInputKind.Datagram or EdgeInputKind.Message: TakeMessage(input, now); break;
            case EdgeInputKind.Published: TakePublished(input, now); break;
            case EdgeInputKind.Lost: OnLost(input, now); break;
            case EdgeInputKind.Gap: ReportGap(input, now); break;
            case EdgeInputKind.Durable: AskOrDefer(input, now); break;
            case EdgeInputKind.Partner when input.InputNumber == (int)PairMessageKind.Agent: OnAgentAtPartner(input, now); break;
            case EdgeInputKind.Partner: _pair?.Take((PairMessageKind)input.InputNumber, (ulong)input.Count, input.Bytes, now); break;
            default: throw new InvariantViolationException($"No rule for input {input.Kind}.");
        }

        if (!Accepts && AcceptsUrgent) PassWaiting(); // Overflowed must refer to this sender.
    }

    /// <summary>
    /// Closes a batch that has waited long enough, repeats messages that were not confirmed, and reports sources that are silent.
    /// </summary>
    public void OnDeadline(in ClockReading now)
    {
        _waiting?.PassAll();
        Release(now);
        if (_sources.NextCheck <= now.Now) ReportSources(now);
        if (Agents.NextCheck <= now.Now) ReportSilentAgents(now);
        foreach (var stream in _streams.All)
        {
            stream.CloseIfDue(_trusted.Nanoseconds, now);
            stream.Source.OnDeadline(now);
        }

        foreach (var source in Copies) source.OnDeadline(now);
    }

    /// <summary>Takes the result of an enforcement or new surroundings, which the turn processes at its end.</summary>
    public void Post(object message) => _commands.Post(message);

    /// <summary>Ends a turn: everything published in it is synced once.</summary>
    public void EndTurn(in ClockReading now)
    {
        _now = now;
        _waiting?.PassAll();
        _routed?.EndTurn(now.Now);
        AskDeferred(now);
        Release(now);
        PassPositions();
        _commands.EndTurn(now);
        ReportCommands(now);
        ReportClock(now);
        Accepts = true;
        foreach (var stream in _streams.All)
        {
            stream.CloseIfDue(_trusted.Nanoseconds, now);
            stream.Source.EndTurn(now);
            Accepts &= !stream.Source.IsFull;
            if (stream.Source.Lost is { } lost) ReportLost(stream.Source, lost, now);
            if (stream.Source.Repeated > 0) ReportRepeated(stream.Source, now);
            while (stream.Source.TakePathEvent() is { } news) Report(news, now);
        }

        AcceptsUrgent = Accepts || (_streams.HasUrgentEvents && UrgentSource is { IsFull: false } && Source.HasReserve);
        foreach (var source in Copies) source.EndTurn(now);
        _pair?.EndTurn(now);
        while (_pair?.TakeNews() is { } news) Report(EventActions.PairChanged, news, now);
        ReportStatus(now);
        _holding.Value = Source.IsHoldingBack ? 1 : 0;
        _sources.Listen(Accepts, now.Now);
        // Room on the disk comes without an input, and while senders wait there may be no other.
        _lookForRoom = Accepts ? null : now.Now.PlusMilliseconds(LookForRoomMilliseconds);
    }

    /// <summary>Continues in the next epoch. Senders and their connections notice nothing.</summary>
    public void ChangeDomain(SourceParts parts, in ClockReading now)
    {
        PassWaiting();
        parts = parts with { Machine = Source.Machine };
        _streams.ChangeDomain(parts, now);
        _commands.ChangeDomain((_parts = parts).Domain, now.Now);
        _pair?.ChangeDomain(parts);
    }

    /// <summary>Reads the next messages with other parsers, and reports it as an event.</summary>
    public void ChangeParsers(ParserChange change, in ClockReading now)
    {
        ArgumentNullException.ThrowIfNull(change);
        _trusted = Read(now);
        _sources.ChangeParsers(change);
        _routed?.ChangeParsers(change.Parsers);
        Report(EventActions.ConfigurationChanged, change.Text, now);
    }

    /// <summary>Reports that new parsers were refused, so that the ones before go on.</summary>
    public void RefuseParsers(string reason, in ClockReading now)
    {
        _trusted = Read(now);
        Report(EventActions.Refused, reason, now);
    }

    /// <inheritdoc />
    public bool TryTakeDropped(out long connection) => _connections.TryTakeDropped(out connection);

    /// <summary>
    /// Returns the number of an <see cref="EdgeInputKind.Durable"/> whose answer is yes: a sync of the spool covers every event that was
    /// made before it. Call it at the end of each turn.
    /// </summary>
    public bool TryTakeDurable(out long question)
    {
        var isDurable = _questions.TryPeek(out var oldest)
            && oldest.Bulk <= Source.LastDurableBatch && oldest.Urgent <= (UrgentSource?.LastDurableBatch ?? 0)
            && _pair?.Has(oldest.Bulk, oldest.Urgent) != false;
        question = isDurable ? _questions.Dequeue().Question : 0;
        return isDurable;
    }

    /// <summary>Closes the open batch, so that no event is left behind when the node stops.</summary>
    public void Flush(in ClockReading now)
    {
        _connections.CloseAll(now);
        PassWaiting();
        AskDeferred(now);
        Release(now, KeptEvents.All);
        Report(EventActions.Stopped, "edge stopped", now);
        foreach (var stream in _streams.All) stream.Close(_trusted.Nanoseconds, now);
        EndTurn(now);
    }

    private IEnumerable<SourceHost> Copies => _pair?.Publishers ?? [];

    private void OnBus(in HostInput input, in ClockReading now)
    {
        if (input.Kind == HostInputKind.Request)
        {
            input.Request!.Answer(this);
            return;
        }

        if (input.Kind == HostInputKind.DiskSynced)
        {
            _pair?.OnSynced(input.Ticket);
            _commands.OnSynced(input.Ticket, now.Now);
        }

        if (input.Kind == HostInputKind.LinkUp) _commands.OnLinkChange(now.Now);
        if (input.Kind == HostInputKind.LinkUp) _status.OnLinkUp();
        foreach (var source in _streams.All.Select(stream => stream.Source).Concat(Copies))
        {
            switch (input.Kind)
            {
                case HostInputKind.Frame: source.OnFrame(input.Node, input.Frame.Span, now); break;
                case HostInputKind.LinkUp or HostInputKind.LinkDown: source.OnLinkChange(now); break;
                case HostInputKind.DiskSynced: source.OnSynced(input.Ticket, now); break;
                default: throw new InvariantViolationException($"No rule for input {input.Kind}.");
            }
        }
    }

    private void Open(in EdgeInput input)
    {
        var state = _inputs[input.InputNumber];
        var context = state.ContextOf(input.Peer, input.Subject) with { Years = state.Options.Messages.NewYears() };
        _connections.Open(new(input.Connection, state, state.Options.NewFraming(), context));
    }

    /// <summary>A question covers the messages before it, so it waits until these have become events.</summary>
    private void AskOrDefer(in EdgeInput question, in ClockReading now)
    {
        if (_routed is null || (_routed.IsEmpty && _deferred.Count == 0)) Ask(question, now);
        else _deferred.Enqueue((_routed.Await(), question));
    }

    private void AskDeferred(in ClockReading now)
    {
        while (_deferred.TryPeek(out var oldest) && _routed!.HasPassed(oldest.Bundle)) Ask(_deferred.Dequeue().Question, now);
    }

    private void Ask(in EdgeInput question, in ClockReading now)
    {
        if (question.CanWait)
        {
            _inputs[question.InputNumber].IsAwaited = false; // Its first position did not wait.
            _positions.Add((new(question.InputNumber), question.Count));
            PassPositions();
            return;
        }

        if (question.InputNumber != EdgeInput.NoInput) ReleaseFor(question, now);
        _streams.Bulk.OnAwaited();
        AnswerAfterSync(question.Count);
    }

    private void AnswerAfterSync(long question) => _questions.Enqueue((_streams.Bulk.LastBatch, _streams.Urgent?.LastBatch ?? 0, question));

    private void PassPositions()
    {
        for (var i = _positions.Count - 1; i >= 0; i--)
        {
            if (_pipeline?.HasPassed(_positions[i].Mark) == false) continue;
            AnswerAfterSync(_positions[i].Question);
            _positions.RemoveAt(i);
        }
    }

    private void ReleaseFor(in EdgeInput question, in ClockReading now)
    {
        // What is acknowledged must not be only in memory. Before an input has asked, the pipeline does not know that a sender waits.
        var asker = question.Connection == 0 ? _inputs[question.InputNumber] : _connections.InputOf(question.Connection);
        Release(now, asker is { IsAwaited: true } ? KeptEvents.Awaited : KeptEvents.All);
        if (asker is not null) asker.IsAwaited = true;
    }

    /// <summary>Adds the events that the pipeline has kept until now, and the alerts of probes whose time has passed.</summary>
    private void Release(in ClockReading now, KeptEvents which = KeptEvents.Due)
    {
        // For probes and pipeline, time stops at the oldest message that they have not seen.
        var oldest = _routed?.Oldest;
        var until = oldest?.Arrived ?? now.Now;
        if (_probes?.NextDeadline <= until)
        {
            var alerted = oldest?.Trusted ?? Read(now);
            _probes.Advance(until);
            AddAlerts(alerted, _trusted.Nanoseconds, now);
        }

        if (_pipeline?.NextRelease is not { } next || (next > until && which == KeptEvents.Due)) return;
        var trusted = oldest?.Trusted ?? Read(now);
        while (_pipeline.TryRelease(_draft, until, which))
        {
            // They were made now; their first and last time are those of the messages.
            (_draft.TimeObserved, _draft.Quality, _draft.ErrorMicros) = (trusted.Nanoseconds, trusted.Quality, trusted.ErrorMicros);
            Add(_trusted.Nanoseconds, now);
        }
    }

    /// <summary>Adds an event that is not that of a waiting message, and so must not overtake one.</summary>
    private void Add(in ClockReading now)
    {
        Invariant.Holds(_waiting?.IsEmpty != false && _routed?.IsEmpty != false);
        Add(_trusted.Nanoseconds, now);
    }

    private void Add(long batchTime, in ClockReading now)
    {
        var stream = _streams.Of(_draft.Channel);
        Overflowed |= !Accepts && stream == _streams.Bulk;
        stream.Add(_draft, batchTime, now);
    }

    /// <summary>Returns the time for an event of the edge itself. The waiting messages are earlier, so they are passed on first.</summary>
    private TrustedTime Read(in ClockReading now)
    {
        PassWaiting();
        return ReadClock(now);
    }

    private TrustedTime ReadClock(in ClockReading now)
    {
        _now = now;
        _trusted = _clock.Read(now.WallNanoseconds, now.Now.Nanoseconds, (TimeQuality)now.Quality, now.ErrorMicroseconds);
        _trusted = _commands.Clock.Mark(_trusted);
        if (_clock.StepNanoseconds == 0) return _trusted;
        _routed?.PassAll();
        ReportStep(_clock.StepNanoseconds, now);
        return _trusted;
    }
}
