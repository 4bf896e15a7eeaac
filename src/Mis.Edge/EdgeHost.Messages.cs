using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Members;
using Massif.Mis.Edge.Pipeline;
using Massif.Reb.Kernel;

namespace Massif.Mis.Edge;

/// <content>
/// The way of a message to its batch: parsers, sources, probes and pipeline. With access points, messages wait until the host does
/// anything else, at most until the end of the turn. With members, they wait across turns, until the reply comes or the edge makes an event
/// of its own. The events and their order are the same in all cases.
/// </content>
public sealed partial class EdgeHost
{
    private readonly EncodedEvent _event = new(); // The event of the draft.
    private readonly AuditRecords _audit = new();
    private readonly WaitingMessages? _waiting; // Null without access points.
    private readonly RoutedMessages? _routed; // Null if the edge cannot have members. At most one of the two has messages.
    private readonly Telemetry.Counters.Counter _parsedAhead;
    private ClockReading _now; // The latest reading.

    /// <summary>Gets why the members cannot be given the parsers; null if they can.</summary>
    public string? MemberWarning => _routed?.Warning;

    private void ReadMessages(SenderConnection connection, in ClockReading now)
    {
        var receipt = ReceiptOf(connection.Input, connection.Context, now);
        for (var isSame = false; connection.Framing.TryRead(out var frame);)
        {
            var isOfAgent = frame.IsOfAgent && TryTakeOfAgent(frame, receipt);
            if (!isOfAgent) Take(frame.Bytes, frame.Flags, (frame.Flags & EventFlags.Truncated) != 0, receipt, isSame);
            isSame = !isOfAgent;
        }
    }

    private void TakeMessage(in EdgeInput input, in ClockReading now)
    {
        var state = _inputs[input.InputNumber];
        if (input.Known is { RecordChannel.IsEmpty: false } record)
        {
            PassRecord(state, input.Bytes.Span, record, now);
            return;
        }

        var receipt = ReceiptOf(state, state.ContextOfMessage(input.Peer) with { Known = input.Known, Years = input.Known?.Years }, now);
        var text = state.Limit(input, out var isCut);
        Take(text, isCut ? EventFlags.Truncated : EventFlags.None, isCut, receipt, isSameReceipt: false);
    }

    private void TakePublished(in EdgeInput bundle, in ClockReading now)
    {
        PassWaiting();
        var input = _inputs[bundle.InputNumber];
        _events.Add(_published.Add(bundle, input, ReceiptOf(input, input.ContextOfMessage(null), now).Context, now));
        AnswerAfterSync(bundle.Count);
    }

    /// <summary>No step drops or changes a signed record. A step can move it, but only to another ledger channel.</summary>
    private void PassRecord(InputState input, ReadOnlySpan<byte> record, MessageFacts known, in ClockReading now)
    {
        _internal.FillRecord(_draft, record, known, Read(now));
        _pipeline?.ChooseChannel(_draft, now.Now);
        if (!_parts.Domain.Channels.Any(one => one.Ledger && EventChannel.Encode(one.Name).Span.SequenceEqual(_draft.Channel.Span)))
            _draft.Channel = known.RecordChannel;
        input.Count(isCut: false);
        _events.Add();
        Add(now);
    }

    private Receipt ReceiptOf(InputState input, in ReceiveContext sender, in ClockReading now) => new()
    {
        Input = input.Number,
        Now = now,
        Context = sender with
        {
            Trusted = ReadClock(now),
            ReceivedWallNanoseconds = now.WallNanoseconds,
            Failures = _sources.Failures,
            Audit = _audit,
        },
    };

    private void Take(ReadOnlySpan<byte> message, EventFlags flags, bool isCut, in Receipt receipt, bool isSameReceipt)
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

    private void PassWaiting()
    {
        _waiting?.PassAll();
        _routed?.PassAll();
    }

    /// <summary>Takes the events that an access point or a member has made by now, and makes the others.</summary>
    private void PassBundle(MessageBundle bundle)
    {
        for (var (number, read) = (0, 0); number < bundle.Count; number++)
        {
            if (number == read && (read = bundle.ParsedCount) == number) bundle.TakeBack();
            ref readonly var message = ref bundle[number];
            ref readonly var receipt = ref bundle.ReceiptOf(message);
            var parsed = number < read && !_sources.Failures.LeavesOutAny ? bundle.EventOf(number) : null;
            if (parsed is not null) _parsedAhead.Add();
            var adjustsTime = bundle.IsRouted && ParseRequest.DefersTime(receipt);
            var one = parsed is null ? Translate(bundle.BytesOf(message), message.Flags, receipt)
                : adjustsTime || AuditRecords.Completes(parsed.Dataset) ? Complete(parsed, receipt, adjustsTime)
                : parsed;
            // Batches were closed while the bundle was away, and their times must not go back.
            if (bundle.IsRouted) PassEvent(one, message.IsCut, receipt, _trusted.Nanoseconds, _now);
            else PassEvent(one, message.IsCut, receipt, receipt.Context.Trusted.Nanoseconds, receipt.Now);
        }
    }

    private EncodedEvent Translate(ReadOnlySpan<byte> message, EventFlags flags, in Receipt receipt)
    {
        _sources.Translate(message, receipt.Context, _draft, flags);
        _draft.Time ??= receipt.DefaultTime;
        _event.Set(_draft);
        return _event;
    }

    private EncodedEvent Complete(EncodedEvent parsed, in Receipt receipt, bool adjustsTime)
    {
        parsed.CopyTo(_draft);
        _audit.Complete(_draft, receipt.Context.PeerAddress);
        if (adjustsTime) EventTranslator.AdjustTime(_draft, receipt.Context);
        _draft.Time ??= receipt.DefaultTime;
        _event.Set(_draft);
        return _event;
    }

    /// <summary>Passes on an event. It needs a draft only if there are steps, which can change it.</summary>
    /// <param name="one">The event.</param>
    /// <param name="isCut">Whether the input has cut its message.</param>
    /// <param name="receipt">How the message arrived. Sources, probes and pipeline use this time.</param>
    /// <param name="batchTime">The trusted time for a batch that gets full, nanoseconds since 1970 UTC.</param>
    /// <param name="now">The time for the batch.</param>
    private void PassEvent(EncodedEvent one, bool isCut, in Receipt receipt, long batchTime, in ClockReading now)
    {
        var arrived = receipt.Now.Now;
        var input = _inputs[receipt.Input];
        input.Count(isCut);
        _events.Add();
        var view = one.View;
        var source = _sources.Take(one, view, input.Number, receipt.Context, arrived);
        _probes?.Take(one, view, arrived);
        if (_pipeline is null && _commands.Settings.Pipeline is null)
        {
            _streams.Bulk.Add(view, batchTime, now);
        }
        else
        {
            if (one != _event) one.CopyTo(_draft);
            var arrival = new Arrival(arrived, input.IsAwaited) { Source = source, Input = input.Number };
            var result = _commands.Settings.Pipeline?.Take(_draft, arrival) ?? default;
            if (result.GoesOn && _pipeline is not null) result = _pipeline.Take(_draft, arrival);
            if (result.GoesOn) Add(batchTime, now);
            else if (result.Result == StepResult.Dropped) source.Dropped++;
        }

        AddAlerts(receipt.Context.Trusted, batchTime, now);
    }

    private void AddAlerts(in TrustedTime trusted, long batchTime, in ClockReading now)
    {
        while (_probes?.TryRead(_draft, trusted) == true)
        {
            _internalEvents.Add();
            Add(batchTime, now);
        }
    }
}
