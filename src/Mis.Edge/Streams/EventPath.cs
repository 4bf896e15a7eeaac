using System.Globalization;
using Massif.Events;
using Massif.Get.Framing;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Hosting.Members;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Relp;
using Massif.Mis.Edge.Members;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Sources;
using Massif.Mis.Edge.Tenants;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Telemetry;

namespace Massif.Mis.Edge;

/// <summary>
/// The way of a message to its batch: parsers, sources, probes and pipeline. With access points, messages wait until the host does
/// anything else, at most until the end of the turn. With members, they wait across turns, until the reply comes or the edge makes an event
/// of its own. The events and their order are the same in all cases.
/// </summary>
internal sealed class EventPath
{
    private readonly EdgeOptions _options;
    private readonly EdgeStreams _streams;
    private readonly SourceWatch _sources;
    private readonly CommandHost _commands;
    private readonly LineDiscarder _erased;
    private readonly TenantPath _owner;
    private readonly TrustedClock _clock;
    private readonly InternalEvents _internal;
    private readonly PublishedEvents _published;
    private readonly AlertChannels _alerts;
    private readonly EventDraft _draft = new();
    private readonly EncodedEvent _event = new(); // The event of the draft.
    private readonly WaitingMessages? _waiting; // Null without access points.
    private readonly RoutedMessages? _routed; // Null if the edge cannot have members. At most one of the two has messages.
    private readonly Counters.Counter _events, _internalEvents, _parsedAhead;
    private InputState[] _inputs;
    private IReadOnlyList<StepOptions> _centralSteps = [];
    private TrustedTime _trusted;
    private ClockReading _now; // The latest reading.

    public EventPath(
        EdgeOptions options,
        SourceParts parts,
        EdgeStreams streams,
        SourceWatch sources,
        CommandHost commands,
        ErasedLineFilter erased,
        IAccessPoints? accessPoints,
        IMembers? members)
    {
        _options = options;
        _streams = streams;
        _sources = sources;
        _commands = commands;
        Parts = parts;
        _clock = new(streams.Bulk.Source.LastWallNanoseconds); // The edge's own events go there, so the last one before a stop too.
        _inputs = InputState.Of(options.Inputs, [], parts.Counters);
        Tenants = new(options, parts, sources, _commands.Demands.IsOn);
        _owner = Tenants.Owner;
        (Repeats, Records) = (new(streams), new(Parse, now => ReadClock(now)));
        Placer = new(streams, Tenants.Pauses, Repeats);
        OnRoutingChanged();
        _internal = new(parts.Domain[parts.Self].Id);
        _erased = new(erased, Placer, _internal);
        _published = new(_streams, _sources, _owner.Probes, (in trusted, time, in now) => AddAlerts(_owner, trusted, time, now));
        _alerts = new(sources);
        _events = parts.Counters.Of("massif_events_received_total");
        _internalEvents = parts.Counters.Of("massif_internal_events_total");
        _parsedAhead = parts.Counters.Of("massif_access_point_events_total");
        var bundleProbes = _owner.Probes is null ? null : new BundleProbes(sources);
        if (accessPoints is not null)
            _waiting = new(accessPoints, PassBundle, bundleProbes, sources.Failures) { Filters = () => erased.IsOn };
        if (members is not null) _routed = new(members, options.Parsers, parts.Counters, PassBundle);
    }

    public SourceParts Parts { get; set; }

    public EventPlacer Placer { get; }

    public RepeatFilter Repeats { get; }

    public HeldRecords Records { get; }

    public IReadOnlyList<InputState> Inputs => _inputs;

    public EdgeTenants Tenants { get; }

    /// <summary>Gets the owner's pipeline. Those of all tenants have the same steps.</summary>
    public EventPipeline? Pipeline => _owner.Pipeline;

    public RoutedMessages? Routed => _routed;

    public bool HasAccessPoints => _waiting is not null;

    /// <summary>Gets the latest trusted time.</summary>
    public TrustedTime Trusted => _trusted;

    /// <summary>Gets whether no message is on its way to a batch, and the streams are idle too.</summary>
    public bool IsIdle => _waiting?.IsEmpty != false && _routed?.IsEmpty != false && _streams.AreIdle;

    // The pipeline and the probes wait for the messages that members are parsing.
    // A worker has the probes only until the turn ends.
    public Instant? NextDeadline => _routed?.NextDeadline
        ?? (_waiting is { IsProbing: true }
            ? Pipeline?.NextRelease
            : Instant.Earlier(_owner.NextDeadline, Tenants.NextServedDeadline));

    public void Configure(IReadOnlyList<InputOptions> inputs, IReadOnlyList<StepOptions> central, in ClockReading now)
    {
        Records.Release(now, all: true);
        Read(now);
        Release(now, KeptEvents.All);
        _inputs = InputState.Of(inputs, _inputs, Parts.Counters);
        Tenants.SetCentralSteps(_centralSteps = central);
        OnRoutingChanged();
    }

    /// <summary>The domain, the steps or the parsers have changed, while no message was on its way.</summary>
    public void OnRoutingChanged() => Repeats.Configure(Parts.Domain, _options.Pipeline.Concat(_centralSteps), _sources.Parsers);

    /// <summary>Begins an event of the edge itself, after all waiting messages, and returns its draft.</summary>
    public EventDraft BeginInternal(EventWord action, string message, in ClockReading now) => BeginInternal(action, message, Read(now));

    /// <summary>Begins an event of the edge itself at a time that was read already.</summary>
    public EventDraft BeginInternal(EventWord action, string message, in TrustedTime trusted)
    {
        _internal.Fill(_draft, action, message, trusted);
        return _draft;
    }

    /// <summary>Adds the event that was begun to the stream of its channel.</summary>
    public void AddInternal(TenantPath tenant, in ClockReading now)
    {
        _internalEvents.Add();
        Add(tenant, now);
    }

    /// <summary>Adds the event that was begun to the stream in which the cores see it first.</summary>
    public void AddCommandReport(in ClockReading now)
    {
        _internalEvents.Add();
        _streams.ForReports(now).Add(_draft, _trusted.Nanoseconds, now);
    }

    /// <summary>Passes on the messages that wait for access points, but not those that members have.</summary>
    public void PassLocal() => _waiting?.PassAll();

    public void EndTurn(in ClockReading now)
    {
        _now = now;
        _waiting?.PassAll();
        _routed?.EndTurn(now.Now);
    }

    public void ReadMessages(SenderConnection connection, in ClockReading now)
    {
        var receipt = ReceiptOf(connection.Input, Tenants.Of(connection.Tenant), connection.Context, now);
        for (var isSame = false; connection.Framing.TryRead(out var frame);)
        {
            if (frame.IsOfAgent && !AgentClaims.TryAdmit(connection, frame.Mark, Repeats, out receipt.Mark)) continue;
            var isOfAgent = frame.IsOfAgent && TryTakeOfAgent(frame, receipt);
            if (!isOfAgent) Take(frame.Bytes, frame.Flags, (frame.Flags & EventFlags.Truncated) != 0, receipt, isSame);
            isSame = !frame.IsOfAgent; // Each message of an agent has its own mark.
        }
    }

    public void TakeMessage(in EdgeInput input, in ClockReading now)
    {
        var state = _inputs[input.InputNumber];
        if (input.Known is { RecordChannel.IsEmpty: false } record)
        {
            PassRecord(state, input.Bytes.Span, record, now);
            return;
        }

        var sender = state.ContextOfMessage(input.Peer) with { Known = input.Known, Years = input.Known?.Years };
        var receipt = ReceiptOf(state, Tenants.Of(state.Options.Tenant), sender, now);
        if (input.Mark.IsSet && !Repeats.TryAdmit(state, state.Options.Tenant, input.Mark, out receipt.Mark)) return;
        var text = state.Limit(input, out var isCut);
        if (MessageRecords.Split(text, isCut, input.Known) is [.. var others, var last])
        {
            foreach (var one in others) Take(one, EventFlags.None, isCut: false, receipt with { Mark = default }, isSameReceipt: false);
            text = last; // The mark covers all records, so the last one has it.
        }

        Take(text, isCut ? EventFlags.Truncated : EventFlags.None, isCut, receipt, isSameReceipt: false);
    }

    public void TakePublished(in EdgeInput bundle, in ClockReading now)
    {
        PassWaiting();
        var input = _inputs[bundle.InputNumber];
        _events.Add(_published.Add(bundle, input, ReceiptOf(input, _owner, input.ContextOfMessage(null), now).Context, now));
    }

    /// <summary>No step drops or changes a signed record. A step can move it, but only to another ledger channel.</summary>
    private void PassRecord(InputState input, ReadOnlySpan<byte> record, MessageFacts known, in ClockReading now)
    {
        _internal.FillRecord(_draft, record, known, Read(now));
        Pipeline?.ChooseChannel(_draft, now.Now);
        if (!Parts.Domain.Channels.Any(one => one.Ledger && EventChannel.Encode(one.Name).Span.SequenceEqual(_draft.Channel.Span)))
            _draft.Channel = known.RecordChannel;
        input.Count(isCut: false);
        _events.Add();
        Add(Tenants.Of(input.Options.Tenant), now);
    }

    private Receipt ReceiptOf(InputState input, TenantPath tenant, in ReceiveContext sender, in ClockReading now) => new()
    {
        Input = input.Number,
        Tenant = tenant,
        Now = now,
        Context = sender with
        {
            Trusted = ReadClock(now),
            ReceivedWallNanoseconds = now.WallNanoseconds,
            Failures = _sources.Failures,
            Earlier = tenant.Earlier,
        },
    };

    private void Take(ReadOnlySpan<byte> message, EventFlags flags, bool isCut, in Receipt receipt, bool isSameReceipt) =>
        Records.Take(message, flags, isCut, receipt, isSameReceipt, _inputs[receipt.Input]);

    private void Parse(ReadOnlySpan<byte> message, EventFlags flags, bool isCut, in Receipt receipt, bool isSameReceipt)
    {
        // The year of a line of an old log depends on the line before it.
        if (receipt.Context.Years is not null || _sources.Failures.LeavesOutAny)
        {
            PassWaiting();
        }
        else if (_routed is { IsUsed: true }
            ? _routed.TryAdd(message, flags, isCut, receipt, isSameReceipt)
            : _waiting?.TryAdd(message, flags, isCut, receipt, isSameReceipt, _sources.Parsers.Translator) == true)
        {
            return;
        }

        PassEvent(Translate(message, flags, receipt), isCut, receipt, receipt.Context.Trusted.Nanoseconds, receipt.Now);
    }

    public void PassWaiting()
    {
        _waiting?.PassAll();
        _routed?.PassAll();
    }

    /// <summary>Takes the events that an access point or a member has made by now, and makes the others.</summary>
    private void PassBundle(MessageBundle bundle)
    {
        if (bundle.IsForProbes)
        {
            PassProbed(bundle);
            return;
        }

        for (var (number, read) = (0, 0); number < bundle.Count; number++)
        {
            if (number == read && (read = bundle.ParsedCount) == number) bundle.TakeBack();
            ref readonly var message = ref bundle[number];
            ref readonly var receipt = ref bundle.ReceiptOf(message);
            var parsed = number < read && !_sources.Failures.LeavesOutAny ? bundle.EventOf(number) : null;
            if (parsed is not null) _parsedAhead.Add();
            var adjustsTime = bundle.IsRouted && ParseRequest.DefersTime(receipt);
            var one = parsed is null ? Translate(bundle.BytesOf(message), message.Flags, receipt)
                : adjustsTime || EventMemory.Completes(parsed) ? Complete(parsed, receipt, adjustsTime)
                : parsed;
            // Batches were closed while the bundle was away, and their times must not go back.
            if (bundle.IsRouted) PassEvent(one, message.IsCut, receipt, _trusted.Nanoseconds, _now);
            else PassEvent(one, message.IsCut, receipt, receipt.Context.Trusted.Nanoseconds, receipt.Now);
        }
    }

    private void PassProbed(MessageBundle bundle)
    {
        _parsedAhead.Add(bundle.Count);
        for (var number = 0; number < bundle.Count; number++)
        {
            ref readonly var message = ref bundle[number];
            ref readonly var receipt = ref bundle.ReceiptOf(message);
            var one = bundle.EventOf(number)!;
            var trusted = receipt.Context.Trusted;
            AddEvent(one, one.View, message.IsCut, receipt, trusted.Nanoseconds, receipt.Now);
            while (bundle.Alerts.TryPeek(out var next) && next.After == number)
            {
                receipt.Tenant.Probes!.Fill(_draft, bundle.Alerts.Dequeue().Alert, trusted);
                _internalEvents.Add();
                Add(receipt.Tenant, trusted.Nanoseconds, receipt.Now);
            }
        }
    }

    private EncodedEvent Translate(ReadOnlySpan<byte> message, EventFlags flags, in Receipt receipt)
    {
        _sources.Translate(message, receipt.Context, _draft, flags);
        _draft.Time ??= receipt.DefaultTime;
        return Encode();
    }

    private EncodedEvent Complete(EncodedEvent parsed, in Receipt receipt, bool adjustsTime)
    {
        parsed.CopyTo(_draft);
        receipt.Tenant.Earlier.Complete(_draft, receipt.Context.PeerAddress);
        ForbiddenFields.Enforce(_draft, receipt.Context);
        if (adjustsTime) EventTranslator.AdjustTime(_draft, receipt.Context);
        _draft.Time ??= receipt.DefaultTime;
        return Encode();
    }

    private EncodedEvent Encode()
    {
        _event.Set(_draft);
        return _event;
    }

    /// <summary>Passes on an event, and after it the alerts that it raises.</summary>
    /// <param name="one">The event.</param>
    /// <param name="isCut">Whether the input has cut its message.</param>
    /// <param name="receipt">How the message arrived. Sources, probes and pipeline use this time.</param>
    /// <param name="batchTime">The trusted time for a batch that gets full, nanoseconds since 1970 UTC.</param>
    /// <param name="now">The time for the batch.</param>
    private void PassEvent(EncodedEvent one, bool isCut, in Receipt receipt, long batchTime, in ClockReading now)
    {
        var view = one.View;
        if (_sources.DecideTime(receipt.Tenant.Sources, ref one, view, receipt.Input, receipt.Context)) view = one.View;
        if (_erased.IsOn && _erased.TryDiscard(view, _inputs[receipt.Input], receipt, batchTime, now)) return;
        receipt.Tenant.Probes?.Take(one, view, receipt.Now.Now, receipt.Tenant.ScopeOf(receipt.Context));
        AddEvent(one, view, isCut, receipt, batchTime, now);
        AddAlerts(receipt.Tenant, receipt.Context.Trusted, batchTime, now);
    }

    /// <summary>Adds an event that the probes have seen. It needs a draft only if there are steps, which can change it.</summary>
    private void AddEvent(
        EncodedEvent one, in EventView view, bool isCut, in Receipt receipt, long batchTime, in ClockReading now)
    {
        var arrived = receipt.Now.Now;
        var input = _inputs[receipt.Input];
        input.Count(isCut);
        _events.Add();
        var tenant = receipt.Tenant;
        if (one != _event) tenant.Earlier.Observe(one, view);
        var source = _sources.Take(tenant.Sources, one, view, input.Number, receipt.Context, arrived);
        var commanded = tenant.IsOwner ? _commands.Settings.Pipeline : null; // The owner's commands affect only its own events.
        if (!tenant.IsOwner) Tenants.Touch(tenant);
        if (tenant.Pipeline is null && commanded is null)
        {
            Placer.AddBulk(tenant, view, input, receipt.Mark, batchTime, now);
        }
        else
        {
            if (one != _event) one.CopyTo(_draft);
            var arrival = new Arrival(arrived, input.IsAwaited) { Source = source, Input = input.Number, IsReport = receipt.IsReport };
            var result = commanded?.Take(_draft, arrival) ?? default;
            if (result.GoesOn && tenant.Pipeline is not null)
                result = tenant.Pipeline.Take(_draft, arrival with { Scope = tenant.ScopeOf(receipt.Context) });
            // The erased event is what the steps had made of its line.
            if (result.GoesOn && _erased.IsOn && _erased.TryDiscard(Encode().View, input, receipt, batchTime, now)) return;
            if (result.GoesOn) Placer.AddOfMessage(tenant, _draft, input, receipt.Mark, batchTime, now);
            else if (result.Result == StepResult.Dropped) source.Dropped++;
            else if (receipt.Mark.IsSet) Repeats.OnKept(receipt.Mark, input.Number);
        }
    }

    private void AddAlerts(TenantPath tenant, in TrustedTime trusted, long batchTime, in ClockReading now)
    {
        while (tenant.Probes?.TryRead(_draft, trusted) == true)
        {
            _internalEvents.Add();
            Add(tenant, batchTime, now);
        }
    }

    /// <summary>Makes the event that an input of this edge would have made. False if the message has another form.</summary>
    private bool TryTakeOfAgent(in MessageFrame frame, in Receipt connection)
    {
        if (!AgentMessage.TryRead(SecretMask.Apply(frame.Bytes), out var text, out var known)) return false;
        var isCut = (frame.Flags & EventFlags.Truncated) != 0;
        if (known.Report is not null)
        {
            PassWaiting();
            if (_inputs[connection.Input].Options is RelpOptions { IsForEnrolled: true })
            {
                var name = connection.Context.PeerSubject[EnrolledInput.SubjectPrefix.Length..];
                known = known with { Facts = known.Facts with { Host = name } };
            }

            // The steps see only the fields of an alert, so they cannot tell what they would hide of its lines.
            if (AgentReport.TryFill(text, known, connection.Context, withLines: Pipeline?.Hides != true, _draft))
            {
                _draft.Flags |= frame.Flags;
                if (_draft.Dataset != Datasets.Massif) ForbiddenFields.Enforce(_draft, connection.Context);
                if (_draft.Dataset != Datasets.Massif && Pipeline is { } steps) _alerts.Choose(_draft, known, connection.Context, steps);
                PassReport(connection, isCut);
                return true;
            }
        }

        // The message may have waited for days.
        var receipt = connection with { Context = known.ContextAt(connection.Context), DefaultTime = known.ReadAt };
        receipt.IsReport = known.Report is not null;
        Take(text, known.IsCut ? frame.Flags | EventFlags.Truncated : frame.Flags, isCut, receipt, isSameReceipt: false);
        return true;
    }

    /// <summary>No step drops a report, as with those of the edge. It is no source, because it has no rhythm.</summary>
    private void PassReport(in Receipt receipt, bool isCut)
    {
        var (input, now) = (_inputs[receipt.Input], receipt.Now);
        input.Count(isCut);
        _events.Add();
        Pipeline?.Anonymise(_draft);
        Placer.AddOfMessage(receipt.Tenant, _draft, input, receipt.Mark, _trusted.Nanoseconds, now);
    }

    /// <summary>Adds the events that the pipeline has kept until now, and the alerts of probes whose time has passed.</summary>
    public void Release(in ClockReading now, KeptEvents which = KeptEvents.Due)
    {
        Release(_owner, now, which);
        if (which == KeptEvents.Due && !(Tenants.NextServedDeadline <= now.Now)) return;
        foreach (var tenant in Tenants.Served) Release(tenant, now, which);
        Tenants.ResetDeadline();
    }

    /// <summary>Does the same for one tenant.</summary>
    public void Release(TenantPath tenant, in ClockReading now, KeptEvents which)
    {
        if (!tenant.IsOwner) Tenants.Touch(tenant); // A later step can keep what an earlier one releases.
        // For probes and pipeline, time stops at the oldest message that they have not seen.
        var oldest = _routed?.Oldest;
        var until = oldest?.Arrived ?? now.Now;
        if (tenant.Probes is { } probes && probes.NextDeadline <= until)
        {
            var alerted = oldest?.Trusted ?? Read(now);
            probes.Advance(until);
            AddAlerts(tenant, alerted, _trusted.Nanoseconds, now);
        }

        if (tenant.Pipeline is not { NextRelease: { } next } pipeline || (next > until && which == KeptEvents.Due)) return;
        var trusted = oldest?.Trusted ?? Read(now);
        while (pipeline.TryRelease(_draft, until, which))
        {
            // They were made now; their first and last time are those of the messages.
            (_draft.TimeObserved, _draft.Quality, _draft.ErrorMicros) = (trusted.Nanoseconds, trusted.Quality, trusted.ErrorMicros);
            Add(tenant, _trusted.Nanoseconds, now);
        }
    }

    /// <summary>Adds an event that is not that of a waiting message, and so must not overtake one.</summary>
    private void Add(TenantPath tenant, in ClockReading now)
    {
        Invariant.Holds(_waiting?.IsEmpty != false && _routed?.IsEmpty != false);
        Add(tenant, _trusted.Nanoseconds, now);
    }

    private void Add(TenantPath tenant, long batchTime, in ClockReading now) => Placer.Add(tenant, _draft, batchTime, now);

    /// <summary>Returns the time for an event of the edge itself. The waiting messages are earlier, so they are passed on first.</summary>
    public TrustedTime Read(in ClockReading now)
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

    private void ReportStep(long nanoseconds, in ClockReading now)
    {
        _waiting?.PassAll(); // They arrived before the step.
        var seconds = Math.Abs(nanoseconds / 1e9).ToString("0.000", CultureInfo.InvariantCulture);
        var where = nanoseconds < 0 ? "back" : "forward";
        _internal.Fill(_draft, EventActions.ClockStepped, $"the system clock was stepped {where} by {seconds} s", _trusted);
        _draft.AddAttribute("step_ms"u8, nanoseconds / 1_000_000);
        AddInternal(Tenants.Owner, now);
    }
}
