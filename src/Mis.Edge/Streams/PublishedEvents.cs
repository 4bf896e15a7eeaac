using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Processing.Probes;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Kernel;

namespace Massif.Mis.Edge;

/// <summary>Turns published messages into events. They skip the pipeline, because subscribers must get all of them unchanged.</summary>
/// <remarks>Only Massif's own secrets are masked, because whoever can search sees the payload.</remarks>
internal sealed class PublishedEvents(EdgeStreams streams, SourceWatch sources, EdgeProbes? probes, PublishedEvents.AlertWriter addAlerts)
{
    private readonly EventDraft _draft = new();
    private readonly EncodedEvent _event = new();

    /// <summary>Adds the pending alerts of the probes to their batches.</summary>
    public delegate void AlertWriter(in TrustedTime trusted, long batchTime, in ClockReading now);

    /// <summary>Adds the messages of a valid bundle to their batches, and returns their number.</summary>
    public int Add(in EdgeInput bundle, InputState input, ReceiveContext context, in ClockReading now)
    {
        var (count, trusted) = (0, context.Trusted);
        streams.Bulk.OnPublishing();
        for (var rest = bundle.Bytes.Span; PublishedMessage.TryRead(ref rest, out var message); count++)
        {
            message = message with { Payload = SecretMask.Apply(message.Payload) };
            context = context with
            {
                PeerAddress = IpAddress.TryRead(message.Address, out var address) ? address : null,
                PeerPort = message.Port,
                Transport = message.IsTls ? EventTransport.Tls : EventTransport.Tcp,
            };
            sources.Parsers.Translator.TranslatePublished(message, context, _draft);
            if (bundle.IsResent) _draft.Flags |= EventFlags.PossibleDuplicate;
            (_draft.Channel, var stream) = streams.Resolve(message.Channel, now);
            _event.Set(_draft);
            var one = _event;
            sources.DecideTime(sources.Own, ref one, one.View, input.Number, context);
            var view = one.View;
            input.Count(isCut: false);
            sources.Take(sources.Own, one, view, input.Number, context, now.Now);
            probes?.Take(one, view, now.Now);
            if (message.Payload.Length > EventDraft.RawBytesMax) stream.Close(trusted.Nanoseconds, now); // Its parts must share a batch.
            stream.Add(view, trusted.Nanoseconds, now);
            for (var (at, channel) = (EventDraft.RawBytesMax, _draft.Channel); at < message.Payload.Length; at += EventDraft.RawBytesMax)
            {
                sources.Parsers.Translator.TranslatePublished(message.PartAt(at), context, _draft);
                _draft.Channel = channel;
                stream.Add(_draft, trusted.Nanoseconds, now);
            }

            stream.ClosePromptly();
            addAlerts(trusted, trusted.Nanoseconds, now);
        }

        streams.Bulk.OnPublished(); // The acknowledgment covers both streams.
        return count;
    }
}
