using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Broadcast;

/// <content>Answers to sources that ask which of their batches are delivered (R0).</content>
public sealed partial class BroadcastProtocol
{
    private const int QuestionsPerSecond = 100; // Of one edge. An answer costs as much as some messages.

    private readonly Dictionary<ushort, (Instant Since, int Count)> _questions = []; // At most one for each edge.
    private uint _answerPath;

    private bool Answer(in Envelope envelope, Instant now)
    {
        if (Digest.Of(envelope.Body) != envelope.BodyHash) return false;
        if (DeliveredBodies.ReadQuestion(envelope.Body, out var incarnation, out var number) is not { } batches) return false;
        var isEntitled = incarnation.Stream.Source == envelope.Source.Value && _domain[envelope.Source].Role == NodeRole.Edge;
        // Batches far apart are in different pages, which would have to be read from the disk.
        if (batches.Max(one => one.Seq) - batches.Min(one => one.Seq) >= DeliveredBodies.Most) return true;
        if (!isEntitled || !MayAsk(envelope.Source.Value, now)) return true;
        var tips = new List<StreamTip>();
        Core.CopyTips(tips);
        var last = tips.Find(tip => tip.Incarnation == incarnation).Delivered;
        var answer = DeliveredBodies.BuildAnswer(number, batches.Select(batch => AnswerFor(incarnation, batch, last)));
        _kernel.SendToEdge(envelope.Source, EnvelopeContent.DeliveredAnswer, answer, _answerPath++);
        return true;
    }

    // The digests go with the journal: in a new epoch, with retention, and in the purge after an erasure.
    private DeliveredAnswer AnswerFor(StreamIncarnation incarnation, NamedBatch batch, ulong lastDelivered)
    {
        if (_payloads.HasDelivered(incarnation, batch.Seq, batch.Digest)) return DeliveredAnswer.Yes;
        var isForgotten = batch.Seq <= lastDelivered && !_payloads.TryGetDigest(incarnation, batch.Seq, out _);
        return isForgotten && _domain.Has(Feature.Erasure) ? DeliveredAnswer.Forgotten : DeliveredAnswer.No;
    }

    private bool MayAsk(ushort edge, Instant now)
    {
        var (since, count) = _questions.GetValueOrDefault(edge, (now, 0));
        if (now >= since.PlusMilliseconds(1_000)) (since, count) = (now, 0);
        _questions[edge] = (since, count + 1);
        return count < QuestionsPerSecond;
    }
}
