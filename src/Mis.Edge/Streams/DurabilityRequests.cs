using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Pairs;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tenants;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge;

/// <summary>The inputs' requests to be told when their messages are in the synced spool, so that they can acknowledge them.</summary>
internal sealed class DurabilityRequests(EventPath path, EdgeStreams streams, SenderConnections connections, PairHost? pair)
{
    private readonly Queue<Question> _questions = [], _patient = []; // Each is answered in its order. The second awaits rounds.
    private readonly List<(PipelineMark Mark, TenantPath Tenant, long Question)> _positions = []; // For the pipeline; one per input.
    private readonly Queue<(long Bundle, TenantPath Tenant, EdgeInput Question)> _deferred = []; // Behind messages at members.

    public bool TryTakeDurable(out long question) => TryTake(_questions, out question) || TryTake(_patient, out question);

    /// <summary>A question covers the messages before it, so it waits until these have become events.</summary>
    public void AskOrDefer(in EdgeInput question, in ClockReading now)
    {
        var tenant = path.Tenants.Of(TenantOf(question));
        var asker = question.InputNumber == EdgeInput.NoInput ? null : AskerOf(question);
        if (asker is null || !path.Records.TryDefer(tenant, question, asker.Number, now.Now)) AskBehindMembers(question, tenant, now);
    }

    /// <summary>Passes on the audit events that wait no longer, and then the questions that have waited for them.</summary>
    public void PassRecords(in ClockReading now)
    {
        path.Records.Release(now);
        while (path.Records.TryTakeQuestion(out var tenant, out var question))
        {
            path.PassLocal();
            AskBehindMembers(question, tenant, now);
        }
    }

    private void AskBehindMembers(in EdgeInput question, TenantPath tenant, in ClockReading now)
    {
        if (path.Routed is null || (path.Routed.IsEmpty && _deferred.Count == 0)) Ask(question, tenant, now);
        else _deferred.Enqueue((path.Routed.Await(), tenant, question));
    }

    public void AskDeferred(in ClockReading now)
    {
        while (_deferred.TryPeek(out var oldest) && path.Routed!.HasPassed(oldest.Bundle))
            Ask(_deferred.Dequeue().Question, oldest.Tenant, now);
    }

    private void Ask(in EdgeInput question, TenantPath tenant, in ClockReading now)
    {
        if (question.CanWait)
        {
            path.Inputs[question.InputNumber].IsAwaited = false; // Its first position did not wait.
            _positions.Add((new(question.InputNumber), tenant, question.Count));
            PassPositions(now.Now);
            return;
        }

        var isOfSender = question.InputNumber != EdgeInput.NoInput;
        if (isOfSender) ReleaseFor(question, tenant, now);
        if (connections.Find(question.Connection)?.CanWaitFor(streams.Bulk.LastClosedBatch + 1) == true)
            Answer(new(tenant, question.Count, IsAwaited: false), now.Now);
        else if (tenant.IsOwner)
            AnswerSoon(question, hasMarks: !isOfSender || AskerOf(question)?.HasMarks != false, now.Now);
        else
            Answer(new(tenant, question.Count, isOfSender), now.Now);
    }

    private void AnswerSoon(in EdgeInput question, bool hasMarks, Instant now)
    {
        var part = hasMarks ? null : streams.Bulk.AwaitPart(question.IsPrompt, now);
        if (part is null) streams.Bulk.OnAwaited();
        if (part is null && question.IsPrompt) streams.Bulk.ClosePromptly();
        AnswerAfterSync(question.Count, part);
    }

    /// <summary>Answers a question about the owner's events.</summary>
    public void AnswerAfterSync(long question, long? part) => _questions.Enqueue(Reserve(question, part));

    public void PassPositions(Instant now)
    {
        for (var i = _positions.Count - 1; i >= 0; i--)
        {
            var (mark, tenant, question) = _positions[i];
            if (tenant.Pipeline?.HasPassed(mark) == false) continue;
            Answer(new(tenant, question, IsAwaited: false), now);
            _positions.RemoveAt(i);
        }
    }

    /// <summary>Goes on with the questions of served tenants whose batches were closed.</summary>
    public void PassServed(Instant now)
    {
        while (streams.Bulk.Served?.TryTakeCovered(out var question) == true) AwaitUrgent(question, now);
        while (streams.Urgent?.Served?.TryTakeCovered(out var question) == true) AwaitSync(question);
    }

    private bool TryTake(Queue<Question> questions, out long number)
    {
        var isDurable = questions.TryPeek(out var oldest)
            && (oldest.Bulk <= streams.Bulk.Source.LastDurableBatch || oldest.Part <= streams.Bulk.Parts?.Durable)
            && oldest.Urgent <= (streams.Urgent?.Source.LastDurableBatch ?? 0)
            && pair?.Has(oldest.Bulk, oldest.Urgent) != false;
        number = isDurable ? questions.Dequeue().Number : 0;
        return isDurable;
    }

    private Question Reserve(long number, long? part) =>
        new(streams.Bulk.ReserveLastBatch(), part, streams.Urgent?.ReserveLastBatch() ?? 0, number);

    private InputState? AskerOf(in EdgeInput question) =>
        question.Connection == 0 ? path.Inputs[question.InputNumber] : connections.InputOf(question.Connection);

    private string? TenantOf(in EdgeInput question)
    {
        if (question.Connection != 0) return connections.TenantOf(question.Connection);
        return path.Inputs[question.InputNumber == EdgeInput.NoInput ? question.LossInput : question.InputNumber].Options.Tenant;
    }

    /// <summary>
    /// A served tenant's batch has no number until it is closed, so its questions wait for that in each stream.
    /// </summary>
    private void Answer(in ServedQuestion question, Instant now)
    {
        if (question.Tenant.IsOwner) _patient.Enqueue(Reserve(question.Number, part: null));
        else if (streams.Bulk.Served?.TryDefer(question, now) != true) AwaitUrgent(question, now);
    }

    private void AwaitUrgent(in ServedQuestion question, Instant now)
    {
        if (streams.Urgent?.Served?.TryDefer(question, now) != true) AwaitSync(question);
    }

    private void AwaitSync(in ServedQuestion question)
    {
        question.Tenant.HasLostEvents |= question.Tenant.IsCutOff;
        if (question.Tenant.IsCutOff) return; // Its events are dropped, so its senders must keep them.
        _questions.Enqueue(new(streams.Bulk.LastClosedBatch, null, streams.Urgent?.LastClosedBatch ?? 0, question.Number));
    }

    private void ReleaseFor(in EdgeInput question, TenantPath tenant, in ClockReading now)
    {
        // What is acknowledged must not be only in memory. Before an input has asked, the pipeline does not know that a sender waits.
        var asker = AskerOf(question);
        path.Release(tenant, now, asker is { IsAwaited: true } ? KeptEvents.Awaited : KeptEvents.All);
        if (asker is null) return;
        // A listener for agents has several tenants, whose pipelines have kept events for which nobody seemed to wait.
        if (!asker.IsAwaited && asker.Options is RelpOptions { IsForEnrolled: true }) path.Release(now, KeptEvents.All);
        asker.IsAwaited = true;
    }

    private readonly record struct Question(ulong Bulk, long? Part, ulong Urgent, long Number);
}
