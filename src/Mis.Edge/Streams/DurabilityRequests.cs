using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Pairs;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Reb.Kernel;

namespace Massif.Mis.Edge;

/// <summary>The inputs' requests to be told when their messages are in the synced spool, so that they can acknowledge them.</summary>
internal sealed class DurabilityRequests(EventPath path, EdgeStreams streams, SenderConnections connections, PairHost? pair)
{
    private readonly Queue<(ulong Bulk, long? Part, ulong Urgent, long Question)> _questions = []; // The batches never go down.
    private readonly List<(PipelineMark Mark, long Question)> _positions = []; // They wait for the pipeline; one for each input.
    private readonly Queue<(long Bundle, EdgeInput Question)> _deferred = []; // They came after messages that members are parsing.

    public bool TryTakeDurable(out long question)
    {
        var isDurable = _questions.TryPeek(out var oldest)
            && (oldest.Bulk <= streams.Bulk.Source.LastDurableBatch || oldest.Part <= streams.Bulk.Parts?.Durable)
            && oldest.Urgent <= (streams.Urgent?.Source.LastDurableBatch ?? 0)
            && pair?.Has(oldest.Bulk, oldest.Urgent) != false;
        question = isDurable ? _questions.Dequeue().Question : 0;
        return isDurable;
    }

    /// <summary>A question covers the messages before it, so it waits until these have become events.</summary>
    public void AskOrDefer(in EdgeInput question, in ClockReading now)
    {
        if (path.Routed is null || (path.Routed.IsEmpty && _deferred.Count == 0)) Ask(question, now);
        else _deferred.Enqueue((path.Routed.Await(), question));
    }

    public void AskDeferred(in ClockReading now)
    {
        while (_deferred.TryPeek(out var oldest) && path.Routed!.HasPassed(oldest.Bundle)) Ask(_deferred.Dequeue().Question, now);
    }

    private void Ask(in EdgeInput question, in ClockReading now)
    {
        if (question.CanWait)
        {
            path.Inputs[question.InputNumber].IsAwaited = false; // Its first position did not wait.
            _positions.Add((new(question.InputNumber), question.Count));
            PassPositions();
            return;
        }

        if (question.InputNumber != EdgeInput.NoInput) ReleaseFor(question, now);
        streams.Bulk.OnAwaited();
        AnswerAfterSync(question.Count);
    }

    public void AnswerAfterSync(long question, long? part = null) =>
        _questions.Enqueue((streams.Bulk.LastBatch, part, streams.Urgent?.LastBatch ?? 0, question));

    public void PassPositions()
    {
        for (var i = _positions.Count - 1; i >= 0; i--)
        {
            if (path.Pipeline?.HasPassed(_positions[i].Mark) == false) continue;
            AnswerAfterSync(_positions[i].Question);
            _positions.RemoveAt(i);
        }
    }

    private void ReleaseFor(in EdgeInput question, in ClockReading now)
    {
        // What is acknowledged must not be only in memory. Before an input has asked, the pipeline does not know that a sender waits.
        var asker = question.Connection == 0 ? path.Inputs[question.InputNumber] : connections.InputOf(question.Connection);
        path.Release(now, asker is { IsAwaited: true } ? KeptEvents.Awaited : KeptEvents.All);
        if (asker is not null) asker.IsAwaited = true;
    }
}
