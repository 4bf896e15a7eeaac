using System.Buffers;
using System.Net;
using System.Numerics;
using System.Text;
using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Framing;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Central;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Storage;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Agent;

/// <summary>The synchronous part of an agent: it keeps what its inputs read in the queue until the edge has acknowledged it.</summary>
/// <remarks>The edge makes the events, with what the inputs know of each message. The agent parses only for probes and pipeline.</remarks>
internal sealed class AgentHost : IInputHost, ICentralHost
{
    private const int LookForRoomMilliseconds = 250;
    private const int SavePlaceMilliseconds = 250;
    private const int PurgeMilliseconds = 30_000; // Erasures wait for it, because nothing tells an agent of them.
    private const long NeverPurged = long.MinValue, Empty = long.MaxValue;
    private const int FacilitySyslog = 5; // RFC 5424 table 1.
    private const int SeverityNotice = 5;
    private const int SeverityWarning = 4;
    private const int MessageBytesMax = 64 * 1024; // What an edge takes by default, with the facts before the text.

    private static readonly byte[] Machine = Encoding.UTF8.GetBytes(Environment.MachineName);

    private readonly byte[]? _name;
    private readonly MessageQueue _queue;
    private readonly PurgeSchedule _purges;
    private readonly SenderConnections _connections;
    private readonly AgentOptions _options;
    private readonly Counters _counters;
    private readonly Queue<(long Message, long Question)> _questions = [];
    private readonly List<(PipelineMark Mark, long Question)> _positions = []; // They wait for the pipeline; one for each input.
    private readonly AuditIntake<Sender> _audit = new();
    private readonly ArrayBufferWriter<byte> _message = new();
    private readonly Counters.Counter _bytes;
    private readonly Counters.Counter _waiting;
    private readonly Counters.Counter _acknowledged;
    private readonly Counters.Counter _lost;
    private readonly Counters.Counter _repeats;
    private InputState[] _inputs;
    private AgentEvents? _events; // Null without probes and pipeline.
    private TaskCompletionSource<QueuedMessages>? _reader;
    private Instant? _lookForRoom;
    private Instant? _savePlace;
    private bool _hasLastRun; // The queue has files of the last run, and no purge has begun.
    private long _purgedBefore = NeverPurged; // Monotonic nanoseconds, for other threads.

    /// <summary>Opens the queue, and continues where the last run ended.</summary>
    /// <exception cref="StorageFormatException">The queue has another format version.</exception>
    public AgentHost(AgentOptions options, IDisk disk, Counters counters, AgentCommandStart? start = null)
    {
        _name = options.Name is { } name ? Encoding.UTF8.GetBytes(name) : null;
        _queue = new(disk, options.QueueLimitBytes, options.StopAtFreePercent);
        (_purges, _hasLastRun) = (new(_queue, PurgeMilliseconds), _queue.HasEvents);
        _connections = new(EdgeOptions.PartialFrameBytesDefault, counters, ReadMessages);
        (_options, _counters, _inputs) = (options, counters, InputState.Of(options.Inputs, [], counters));
        Demands = new(options.Inputs, options.Pipeline);
        if (options.Probes.Count + options.Pipeline.Count > 0)
            _events = new(options.Probes, options.Pipeline, Demands.IsOn, LocalParsers, counters);
        if (options.Commands is { } commands && start is not null)
        {
            Commands = new(commands, Demands, start, disk, _queue.RequestSync, counters);
            Commands.EndTurn(start.Now); // The inputs must see the stored details when they open.
        }

        _bytes = counters.Of("massif_agent_queue_bytes");
        _waiting = counters.Of("massif_agent_queue_messages");
        _acknowledged = counters.Of("massif_agent_acknowledged_messages_total");
        _lost = counters.Of("massif_agent_lost_messages_total");
        _repeats = counters.Of("massif_agent_repeated_messages_total");
        Count();
    }

    /// <summary>Gets whether the host accepts more input: the queue has room and the disk keeps up.</summary>
    public bool Accepts { get; private set; }

    /// <summary>Gets the commands; null if the agent executes none.</summary>
    public AgentCommands? Commands { get; }

    /// <summary>Gets the details and collections.</summary>
    public OnDemandCommands Demands { get; }

    /// <summary>Gets how many messages wait for the edge.</summary>
    public long Waiting => _waiting.Value;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline => Instant.Earlier(
        Instant.Earlier(Instant.Earlier(_lookForRoom, _savePlace), _purges.NextDeadline),
        Instant.Earlier(Instant.Earlier(_events?.NextDeadline, _audit.NextDeadline), Commands?.NextDeadline));

    /// <summary>Gets the memory that the probes, the pipeline and their parsers can use, in bytes.</summary>
    public long ProbeBytes => _events?.MemoryBytes ?? 0;

    public bool IsEdge => false;

    public ParserSet LocalParsers => _options.Parsers ?? ParserSet.Standard;

    public void Configure(CentralDocument document, IReadOnlyList<InputOptions> inputs, ClockReading now)
    {
        _audit.Records.EndAll(now.Now.Nanoseconds);
        PassRecords(now);
        Release(KeptEvents.All, now);
        _inputs = InputState.Of(inputs, _inputs, _counters);
        if (_options.Probes.Count + _options.Pipeline.Count == 0)
            _events = document.Steps.Count == 0 ? null : _events ?? new([], [], Demands.IsOn, LocalParsers, _counters);
        _events?.SetCentral(document.Steps, LocalParsers.With(document.Parsers));
    }

    public void Report(string text, bool isError, ClockReading now) => Add(new(text, isError, []), now);

    /// <summary>Processes one input.</summary>
    public void Step(in EdgeInput input, in ClockReading now)
    {
        switch (input.Kind)
        {
            case EdgeInputKind.Bus when input.Bus.Kind == HostInputKind.DiskSynced:
                _queue.OnSynced(input.Bus.Ticket);
                _purges.OnSynced(input.Bus.Ticket);
                Commands?.OnSynced(input.Bus.Ticket, now.Now);
                break;
            case EdgeInputKind.Bus when input.Bus.Kind == HostInputKind.Request: input.Bus.Request!.Answer(this); break;
            case EdgeInputKind.Opened: Open(input); break;
            case EdgeInputKind.Chunk: _connections.Take(input.Connection, input.Bytes.Span, now); break;
            case EdgeInputKind.Closed: _connections.Close(input.Connection, now); break;
            case EdgeInputKind.Datagram or EdgeInputKind.Message: TakeMessage(input, now); break;
            case EdgeInputKind.Lost: OnLost(input, now); break;
            case EdgeInputKind.Gap: ReportGap(input, now); break;
            case EdgeInputKind.Durable when AskerOf(input) is { } asker && _audit.TryDefer(input, asker.Number, now.Now): break;
            case EdgeInputKind.Durable: AskDurable(input, now); break;
            default: throw new InvariantViolationException($"No rule for input {input.Kind}.");
        }
    }

    /// <summary>Looks again whether there is room, and writes down what the edge has acknowledged.</summary>
    public void OnDeadline(in ClockReading now)
    {
        if (_savePlace > now.Now) return;
        _savePlace = null;
        _queue.SavePlace();
    }

    /// <summary>Ends a turn: everything that was added in it is synced once.</summary>
    public void EndTurn(in ClockReading now)
    {
        _audit.EndAwaited(now.Now);
        PassRecords(now);
        while (_audit.TryTakeQuestion(out var question)) AskDurable(question, now);
        if (_events?.NextDeadline <= now.Now)
        {
            _events.Advance(now.Now);
            AddAlerts(now);
        }

        Release(KeptEvents.Due, now);
        Commands?.EndTurn(now);
        while (Commands?.TakeReport() is { } report) Add(report, now);
        ReadQueue(now);
        Purge(now.Now);
        if (_queue.HasMoved) _savePlace ??= now.Now.PlusMilliseconds(SavePlaceMilliseconds);
        Accepts = !_queue.IsFull;
        _lookForRoom = Accepts ? null : now.Now.PlusMilliseconds(LookForRoomMilliseconds);
        Count();
    }

    /// <summary>Returns an age in seconds that no message on the disk exceeds; null if it is unknown. Thread-safe.</summary>
    public int? PurgedSeconds(long monotonicNanoseconds) => Volatile.Read(ref _purgedBefore) switch
    {
        NeverPurged => null,
        Empty => 0,
        var before => (int)((monotonicNanoseconds - before) / 1_000_000_000) + 1,
    };

    /// <summary>Begins to read the queue again, with the first message that the edge has not acknowledged.</summary>
    public void ReadAgain()
    {
        _reader = null; // It belongs to a connection that has ended.
        _queue.ReadAgain();
    }

    /// <summary>Reads the next messages as soon as there are some. Only one reader can wait.</summary>
    public void Read(TaskCompletionSource<QueuedMessages> reader) => _reader = reader;

    /// <summary>The edge has acknowledged all messages before a number.</summary>
    public void Acknowledge(long before) => _acknowledged.Add(_queue.Acknowledge(before));

    /// <inheritdoc cref="MessageQueue.Renew" />
    public void Renew(IEnumerable<UInt128> origins) => _queue.Renew(origins);

    /// <inheritdoc />
    public long StoredNumber(int input, UInt128 origin) => _queue.NumberOf(origin);

    /// <inheritdoc />
    public bool TryTakeDropped(out long connection) => _connections.TryTakeDropped(out connection);

    /// <summary>Returns the number of an <see cref="EdgeInputKind.Durable"/> whose answer is yes.</summary>
    public bool TryTakeDurable(out long question)
    {
        var isDurable = _questions.TryPeek(out var oldest) && oldest.Message <= _queue.Durable;
        question = isDurable ? _questions.Dequeue().Question : 0;
        return isDurable;
    }

    /// <summary>Writes everything to the disk, because the agent stops.</summary>
    public void Flush(in ClockReading now)
    {
        _connections.CloseAll(now);
        _audit.Records.EndAll(now.Now.Nanoseconds);
        PassRecords(now);
        Release(KeptEvents.All, now);
        _queue.Flush();
    }

    /// <summary>Ends the queue's turn. The first one also deletes the acknowledged messages of the last run.</summary>
    private void Purge(Instant now)
    {
        if (_hasLastRun) _purges.Request(before: now, now);
        _hasLastRun = false;
        _purges.EndTurn(now);
        _queue.EndTurn();
        _purges.EndTurn(now); // The queue may just have deleted the last file.
        var known = _purgedBefore == Empty ? now.Nanoseconds : _purgedBefore;
        Volatile.Write(ref _purgedBefore, _purges.IsEmpty ? Empty : Math.Max(known, _purges.PurgedBefore?.Nanoseconds ?? NeverPurged));
    }

    /// <summary>A read position waits for the messages that the pipeline holds. For a waiting sender, they are released early.</summary>
    private void AskDurable(in EdgeInput question, in ClockReading now)
    {
        if (question.InputNumber != EdgeInput.NoInput)
        {
            // Before an input has asked, the pipeline does not know that a sender waits.
            var asker = AskerOf(question);
            if (!question.CanWait) Release(asker is { IsAwaited: true } ? KeptEvents.Awaited : KeptEvents.All, now);
            asker?.IsAwaited = !question.CanWait;
        }

        if (question.CanWait) _positions.Add((new(question.InputNumber), question.Count));
        else _questions.Enqueue((_queue.Next, question.Count));
    }

    private InputState? AskerOf(in EdgeInput question) => question.InputNumber == EdgeInput.NoInput ? null
        : question.Connection == 0 ? _inputs[question.InputNumber]
        : _connections.InputOf(question.Connection);

    private void Release(KeptEvents which, in ClockReading now)
    {
        while (_events is not null && _events.TryRelease(which, now, out var text, out var known))
            Write(text, known, _inputs.Aggregate(MessageBytesMax, (max, input) => Math.Max(max, input.Options.Messages.BytesMax)));
        for (var i = _positions.Count - 1; i >= 0; i--)
        {
            if (_events?.Pipeline.HasPassed(_positions[i].Mark) == false) continue;
            _questions.Enqueue((_queue.Next, _positions[i].Question));
            _positions.RemoveAt(i);
        }
    }

    private void ReadQueue(in ClockReading now)
    {
        if (_reader is not { } reader) return;
        var before = _queue.Lost;
        var messages = _queue.Read();
        if (_queue.Lost - before is > 0 and var lost)
            ReportLoss($"the agent's queue is corrupt: {lost} messages were lost", lost, now);
        if (messages is null) return;
        _reader = null;
        reader.TrySetResult(messages);
    }

    private void Open(in EdgeInput input)
    {
        var state = _inputs[input.InputNumber];
        _connections.Open(new(input.Connection, state, state.Options.NewFraming(), state.ContextOf(input.Peer, input.Subject))
        {
            Tenant = null,
            Facts = FactsOf(input.Peer, input.Subject),
        });
    }

    private void ReadMessages(SenderConnection connection, in ClockReading now)
    {
        while (connection.Framing.TryRead(out var frame))
        {
            var isCut = (frame.Flags & EventFlags.Truncated) != 0;
            if (!frame.IsOfAgent || !TryAddOfAgent(connection, frame.Bytes, isCut, now))
                Add(connection.Input, frame.Bytes, connection.Facts!, connection.Context.PeerAddress, isCut, now);
        }
    }

    private void TakeMessage(in EdgeInput input, in ClockReading now)
    {
        if (input.Mark.IsSet && input.Mark.Number <= _queue.NumberOf(input.Mark.Origin))
        {
            _repeats.Add();
            return;
        }

        var state = _inputs[input.InputNumber];
        var text = state.Limit(input, out var isCut);
        var (known, subject) = (input.Known, input.Known?.PeerSubject ?? default);
        var facts = FactsOf(input.Peer, subject.IsEmpty ? null : Encoding.UTF8.GetString(subject.Span));
        if (known is not null) facts = known with { PeerSubject = default, Labels = [.. facts.Labels, .. known.Labels] };
        if (MessageRecords.Split(text, isCut, known) is [.. var others, var last])
        {
            foreach (var one in others) Add(state, one, facts, InputState.AddressOf(input.Peer), isCut: false, now);
            text = last; // The mark covers all records, so the last one has it.
        }

        Add(state, text, facts, InputState.AddressOf(input.Peer), isCut, now, input.Mark);
    }

    private void OnLost(in EdgeInput input, in ClockReading now)
    {
        var state = _inputs[input.InputNumber];
        state.Lost.Add(input.Count);
        ReportLoss($"listener {state.Options.Name} lost {input.Count} messages before they could be read", input.Count, now);
    }

    private void ReportLoss(string text, long lost, in ClockReading now) =>
        Write(Encoding.UTF8.GetBytes(text), AgentReport.OfLoss(Machine, lost, now.WallNanoseconds), MessageBytesMax);

    private void ReportGap(in EdgeInput gap, in ClockReading now) => Write(
        Encoding.UTF8.GetBytes(_inputs[gap.InputNumber].TakeGap(gap)),
        AgentReport.OfGap(Machine, gap.Known!.Labels, now.WallNanoseconds),
        MessageBytesMax);

    private void Add(AgentCommandReport report, in ClockReading now)
    {
        var facts = new MessageFacts
        {
            Host = Machine,
            App = "massif-agent"u8.ToArray(),
            Time = now.WallNanoseconds,
            Facility = FacilitySyslog,
            Severity = report.IsWarning ? SeverityWarning : SeverityNotice,
            Labels = report.Labels,
        };
        Write(Encoding.UTF8.GetBytes(report.Text), new(facts) { Report = [MessageLabel.Of("kind", "notice")] }, MessageBytesMax);
    }

    private void AddAlerts(in ClockReading now)
    {
        while (_events?.NextAlert(now) is { } alert)
            Write(alert.View.Text(EventField.Message), AgentReport.OfAlert(Machine, alert.View), MessageBytesMax);
    }

    /// <summary>Passes on a message of another agent with its facts. It is a matter for the probes of that agent.</summary>
    /// <remarks>
    /// Every sender can call itself an agent, and the edge credits all messages to this one. So the true sender is added, and for a loss or
    /// an alert the result is false: it becomes an ordinary message.
    /// </remarks>
    private bool TryAddOfAgent(SenderConnection connection, ReadOnlySpan<byte> message, bool isCut, in ClockReading now)
    {
        if (!AgentMessage.TryRead(message, out var text, out var known) || known.Report is not null) return false;
        var facts = known.Facts with { Labels = [.. connection.Facts!.Labels, .. known.Facts.Labels.Select(label => label.AsStated())] };
        facts = facts with { Forbidden = facts.Forbidden.With(connection.Input.Options.Messages.Forbidden) };
        connection.Input.Count(isCut);
        var most = Math.Max(connection.Input.Options.Messages.BytesMax, MessageBytesMax);
        known = known with { Facts = facts, IsCut = known.IsCut || isCut };
        if (_events is not { Pipeline.Hides: true } || _events.Take(ref text, ref known, connection.Input, isOwn: false, now))
            Write(text, known, most);
        return true;
    }

    private void Add(
        InputState input, ReadOnlySpan<byte> text, MessageFacts facts, IpAddress? peer, bool isCut, in ClockReading now,
        SourceMark mark = default)
    {
        const int FactsBytes = 4 * 1024; // They are sent before the text.
        var sequence = mark.IsSet ? mark.Origin : (UInt128?)null;
        var bytesMax = Math.Max(input.Options.Messages.BytesMax, MessageBytesMax) - FactsBytes;
        var sender = new Sender(input, facts, peer, mark);
        var from = new AuditSender(input.Number, peer, facts) { Sequence = sequence, BytesMax = bytesMax };
        var result = _audit.Records.Take(text, isCut, from, sender, now.Now.Nanoseconds);
        if (result == JoinResult.Repeated) _repeats.Add();
        if (result != JoinResult.Passed) PassRecords(now);
        else Store(text, isCut, sequence is { } held && _audit.Records.HoldsOf(held) ? sender with { Mark = default } : sender, now);
    }

    private void PassRecords(in ClockReading now)
    {
        while (_audit.Records.TryRelease(now.Now.Nanoseconds, out var joined))
            Store(joined.Text, joined.IsCut, joined.CoversEarlier ? joined.Receipt : joined.Receipt with { Mark = default }, now);
    }

    private void Store(ReadOnlySpan<byte> text, bool isCut, in Sender sender, in ClockReading now)
    {
        var (input, facts, peer, mark) = sender;
        input.Count(isCut);
        facts = Renamed(facts);
        if (input.Options.Messages.Forbidden is { IsEmpty: false } forbidden)
            facts = facts with { Forbidden = facts.Forbidden.With(forbidden) };
        var zones = input.Options.Messages.Zones?.ForMessage(peer, facts.Host.Span, text);
        // An edge that does not know the zone uses the offset, which is right for all lines since the last clock change.
        var offset = zones?.Zone is { } zone
            ? LogZones.OffsetMinutes(zone, now.WallNanoseconds)
            : input.Options.Messages.DefaultTimezoneMinutes;
        var isAssumed = input.Options.Messages.IsZoneAssumed && input.Options.Messages.Zones?.OfSender(peer, host: []) is null;
        var known = new AgentFacts(facts, offset, isCut) { ReadAt = now.WallNanoseconds, Zones = zones, IsZoneAssumed = isAssumed };
        // A mark also covers the earlier messages, which a crash would lose while the pipeline keeps them.
        if (_events?.Pipeline.NextRelease is not null) mark = default;
        if (_events?.Take(ref text, ref known, input, isOwn: true, now) != false)
            Write(text, known, Math.Max(input.Options.Messages.BytesMax, MessageBytesMax), mark);
        AddAlerts(now);
    }

    private MessageFacts Renamed(MessageFacts facts) =>
        _name is not null && facts.Host.Span.SequenceEqual(Machine) ? facts with { Host = _name } : facts;

    private void Write(ReadOnlySpan<byte> text, AgentFacts known, int most, SourceMark mark = default)
    {
        known = known with { Facts = Renamed(known.Facts) };
        _message.ResetWrittenCount();
        AgentMessage.Write(_message, text, known);
        if (_message.WrittenCount > most)
        {
            _message.ResetWrittenCount();
            AgentMessage.Write(_message, [], known with { IsCut = true });
            _message.Write(text[..Math.Clamp(most - _message.WrittenCount, 0, text.Length)]);
        }

        var message = SecretMask.Apply(_message.WrittenSpan);
        if (mark.IsSet) _queue.Add(message, mark, BitOperations.Crc32C(Crc32C.Of(text), (ulong)(known.Facts.Time ?? 0)));
        else _queue.Add(message);
    }

    /// <summary>Returns what is known of a sender's messages. Another machine is named, because the edge sees only the agent.</summary>
    private static MessageFacts FactsOf(IPEndPoint? peer, string? subject)
    {
        var isOwn = peer is null || IPAddress.IsLoopback(peer.Address);
        return new()
        {
            MayHaveHeader = true,
            Host = isOwn ? Machine : default,
            Labels =
            [
                .. isOwn ? Array.Empty<MessageLabel>() : [MessageLabel.Of("sender", peer!.Address.ToString())],
                .. subject is null ? Array.Empty<MessageLabel>() : [MessageLabel.Of("sender_subject", subject)],
            ],
        };
    }

    private void Count()
    {
        (_bytes.Value, _waiting.Value, _lost.Value) = (_queue.Bytes, _queue.Next - _queue.Acknowledged, _queue.Lost);
    }

    private readonly record struct Sender(InputState Input, MessageFacts Facts, IpAddress? Peer, SourceMark Mark);
}
