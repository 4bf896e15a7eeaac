using System.Globalization;
using Amazon.SQS.Model;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Reads the objects that a queue announces, and deletes each message once its records are durable.</summary>
/// <remarks>A message that fails or is not for this collector stays in the queue, which returns it later or moves it aside.</remarks>
internal sealed class QueueReader(S3CollectorOptions options, NotificationQueue queue, ObjectReader reader, TimeProvider time)
    : IObjectFinder
{
    private const int RememberedMax = 10_000; // The edge's marks catch the repeats of older objects.
    private const int FailuresMax = 1_000;
    private const int RefusalsPerHour = 20;

    private readonly HashSet<ObjectName> _read = [];
    private readonly Queue<ObjectName> _readOrder = new();
    private readonly Dictionary<string, (CollectorException Cause, long At)> _failures = []; // By the ID of the message.
    private readonly HashSet<string> _refusals = [];
    private long _refusalsSince = time.GetTimestamp();

    public async Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel)
    {
        var messages = await queue.ReceiveAsync(cancel);
        if (messages.Count > 0) await HandleBatchAsync(messages, sink, cancel);
        var isCaughtUp = messages.Count == 0 || (messages.Count < NotificationQueue.BatchSize && await IsNearlyEmptyAsync(cancel));
        if (isCaughtUp) ThrowIfAnyIsUnread();
        return isCaughtUp;
    }

    private async Task HandleBatchAsync(List<Message> messages, ICollectorSink sink, CancellationToken cancel)
    {
        using var handled = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var hiding = KeepHiddenAsync(messages, handled.Token);
        var finished = new List<Message>();
        try
        {
            foreach (var message in messages)
                if (await TryHandleAsync(message, sink, cancel)) finished.Add(message);
            await sink.CommitAsync(position: null, cancel);
        }
        catch (CollectorException failure)
        {
            // The queue looks empty while they are hidden, which must not pass for having caught up.
            foreach (var message in messages) NoteFailure(message, failure);
            throw;
        }
        finally
        {
            await handled.CancelAsync();
            await hiding;
        }

        await queue.DeleteAsync(finished, cancel);
    }

    /// <summary>Returns whether the message may be deleted once the records so far are durable.</summary>
    private async Task<bool> TryHandleAsync(Message message, ICollectorSink sink, CancellationToken cancel)
    {
        var notification = Notification.Read(message.Body, options);
        if (notification.Refusal is { } refusal) Report(refusal, sink);
        _failures.Remove(message.MessageId ?? "");
        var isComplete = notification.Refusal is null;
        foreach (var name in notification.Objects.Where(name => !_read.Contains(name)))
        {
            try
            {
                await reader.ReadAsync(name, sink, cancel);
                Remember(name);
            }
            catch (CollectorException failure) when (ObjectReader.MayConcernOneObject(failure))
            {
                NoteFailure(message, failure);
                isComplete = false;
            }
        }

        if (isComplete) notification.Skipped.ForEach(sink.CountSkipped); // Otherwise the message returns.
        return isComplete;
    }

    /// <summary>Runs while a large object is read or the edge has no room.</summary>
    private async Task KeepHiddenAsync(List<Message> messages, CancellationToken handled)
    {
        while (!handled.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(NotificationQueue.HiddenFor / 3, time, handled);
                await queue.HideAsync(messages, NotificationQueue.HiddenFor, handled);
            }
            catch (Exception failure) when (failure is CollectorException or OperationCanceledException)
            {
                // At worst the messages are delivered again. SQS hides none for more than 12 hours anyway.
            }
        }
    }

    // A busy queue is never empty, and SQS returns fewer messages than it has.
    private async Task<bool> IsNearlyEmptyAsync(CancellationToken cancel)
    {
        var waiting = await queue.ReadAttributeAsync("ApproximateNumberOfMessages", cancel);
        return long.TryParse(waiting, CultureInfo.InvariantCulture, out var count) && count < NotificationQueue.BatchSize;
    }

    private void NoteFailure(Message message, CollectorException failure)
    {
        if (_failures.Count < FailuresMax) _failures[message.MessageId ?? ""] = (failure, time.GetTimestamp());
    }

    private void Remember(ObjectName name)
    {
        if (!_read.Add(name)) return;
        _readOrder.Enqueue(name);
        if (_readOrder.Count > RememberedMax) _read.Remove(_readOrder.Dequeue());
    }

    private void Report(string refusal, ICollectorSink sink)
    {
        if (time.GetElapsedTime(_refusalsSince) > TimeSpan.FromHours(1))
        {
            _refusals.Clear();
            _refusalsSince = time.GetTimestamp();
        }

        if (_refusals.Count < RefusalsPerHour && _refusals.Add(refusal)) sink.ReportGap($"a message {refusal}, and stays in the queue");
    }

    private void ThrowIfAnyIsUnread()
    {
        // A message that does not return was taken by another edge or by the dead-letter queue.
        foreach (var (id, failure) in _failures)
            if (time.GetElapsedTime(failure.At) > 2 * NotificationQueue.HiddenFor) _failures.Remove(id);
        if (_failures.Values.FirstOrDefault().Cause is { } cause)
            throw new CollectorException(cause.Reason, $"unread messages: {_failures.Count}; {cause.Message}");
    }
}
