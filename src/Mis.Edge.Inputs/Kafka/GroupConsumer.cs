using Confluent.Kafka;
using Massif.Mis.Edge.Settings;
using KafkaMessage = Confluent.Kafka.ConsumeResult<Confluent.Kafka.Ignore, byte[]>;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>One membership in a consumer group. It reads batches, and lets their offsets be committed once they are durable.</summary>
internal sealed class GroupConsumer : IDisposable
{
    private const int BatchMessagesMax = 10_000;
    private const int BatchBytesMax = 4 * 1024 * 1024;

    private static readonly TimeSpan PollTimeout = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PauseAfter = TimeSpan.FromSeconds(1); // Pausing discards the prefetched messages.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly KafkaOptions _options;
    private readonly KafkaErrors _errors;
    private readonly TimeProvider _time;
    private readonly IConsumer<Ignore, byte[]> _consumer;
    private List<KafkaMessage> _next = [];
    private volatile Error? _failure;

    /// <summary>Creates the client. It does not wait for a broker.</summary>
    /// <exception cref="IOException">A certificate, the password or the library is not available.</exception>
    public GroupConsumer(KafkaOptions options, KafkaErrors errors, PartitionMarks marks, TimeProvider time)
    {
        (_options, _errors, _time) = (options, errors, time);
        try
        {
            _consumer = new ConsumerBuilder<Ignore, byte[]>(KafkaSettings.Of(options))
                .SetErrorHandler((_, error) => OnError(error))
                .SetLogHandler((_, entry) => errors.Add(entry))
                .SetOffsetsCommittedHandler((_, result) =>
                {
                    errors.Add(result);
                    marks.OnCommitted(result);
                })
                .SetPartitionsAssignedHandler((_, partitions) =>
                {
                    IdentifyTopics(partitions, marks);
                    return StartOffsets(partitions);
                })
                .Build();
        }
        catch (Exception failure) when (failure is InvalidOperationException or ArgumentException)
        {
            throw new IOException($"cannot start the Kafka input {options.Name}: {KafkaErrors.Printable(failure.Message)}", failure);
        }
        catch (DllNotFoundException missing)
        {
            throw new IOException($"the Kafka input {options.Name} needs librdkafka, which only the package massif includes", missing);
        }
    }

    /// <summary>Consumes until canceled. Blocks the calling thread.</summary>
    /// <param name="store">Makes a batch durable.</param>
    /// <param name="cancel">Stops consuming.</param>
    /// <exception cref="IOException">The client has to be created again.</exception>
    public void Run(Func<IReadOnlyList<KafkaMessage>, CancellationToken, Task> store, CancellationToken cancel)
    {
        _consumer.Subscribe(_options.Topics);
        while (!cancel.IsCancellationRequested)
        {
            if (_failure is { } failure)
                throw new IOException($"the Kafka input {_options.Name} failed: {KafkaErrors.Printable(failure.Reason)}");
            var batch = ReadBatch();
            if (batch.Count == 0) continue;
            var storing = store(batch, cancel);
            if (!Completes(storing, PauseAfter)) PollPaused(storing, cancel);
            if (!Completes(storing, StopTimeout) || storing.IsCanceled) return; // The group reads this batch again.
            storing.GetAwaiter().GetResult();
            StoreOffsets(batch);
        }
    }

    /// <summary>Commits, leaves the group and frees the client. Without a broker, that continues in the background.</summary>
    public async Task CloseAsync()
    {
        var closing = Task.Factory.StartNew(Close, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await closing.WaitAsync(StopTimeout, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose() => _consumer.Dispose();

    private bool Completes(Task task, TimeSpan timeout)
    {
        task.WaitAsync(timeout, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        return task.IsCompleted;
    }

    private void Close()
    {
        try
        {
            _consumer.Close();
        }
        catch (KafkaException failure)
        {
            _errors.Add(failure.Error);
        }
        finally
        {
            Dispose();
        }
    }

    private void OnError(Error error)
    {
        _errors.Add(error);
        if (error.IsFatal || error.Code == ErrorCode.Local_Authentication) _failure = error; // A new client rereads the password.
    }

    private void IdentifyTopics(List<TopicPartition> partitions, PartitionMarks marks)
    {
        var topics = partitions.Select(partition => partition.Topic).Distinct().ToList();
        Dictionary<string, string> ids = [];
        try
        {
            if (topics.Count > 0) ids = TopicIds.Read(_consumer, topics, _options.Timeout);
        }
        catch (KafkaException failure)
        {
            _errors.Add(failure.Error);
        }

        foreach (var topic in topics) marks.OnAssigned(topic, ids.GetValueOrDefault(topic));
    }

    /// <summary>Starts at the end only where the settings ask for it and the group has no offset.</summary>
    private List<TopicPartitionOffset> StartOffsets(List<TopicPartition> partitions)
    {
        if (_options.From != FirstRead.End || partitions.Count == 0) return partitions.ConvertAll(one => At(one, Offset.Unset));
        try
        {
            return _consumer.Committed(partitions, _options.Timeout)
                .ConvertAll(one => At(one.TopicPartition, one.Offset == Offset.Unset ? Offset.End : Offset.Unset));
        }
        catch (KafkaException failure)
        {
            _errors.Add(failure.Error);
            _failure = failure.Error; // A guess could skip messages, so a new client asks again.
            return [];
        }

        static TopicPartitionOffset At(TopicPartition partition, Offset offset) => new(partition, offset);
    }

    private List<KafkaMessage> ReadBatch()
    {
        (var batch, _next) = (_next, []);
        var bytes = 0L;
        while (batch.Count < BatchMessagesMax && bytes < BatchBytesMax && Poll(batch.Count == 0 ? PollTimeout : default) is { } message)
        {
            batch.Add(message);
            bytes += message.Message.Value?.Length ?? 0;
        }

        return batch;
    }

    private KafkaMessage? Poll(TimeSpan timeout)
    {
        try
        {
            return _consumer.Consume(timeout);
        }
        catch (ConsumeException failure)
        {
            OnError(failure.Error);
            return null;
        }
    }

    /// <summary>Waits for a slow sink. A member that stops polling would be removed from the group.</summary>
    private void PollPaused(Task storing, CancellationToken cancel)
    {
        HashSet<TopicPartition> paused = [];
        while (!storing.IsCompleted && !cancel.IsCancellationRequested)
        {
            var assigned = _consumer.Assignment;
            _consumer.Pause(assigned);
            paused.UnionWith(assigned);

            // A rebalance during the call can assign a partition that is not paused yet.
            if (Poll(PollTimeout) is { } early && !_next.Exists(one => one.TopicPartitionOffset == early.TopicPartitionOffset))
                _next.Add(early);
        }

        _consumer.Resume(paused); // Revoked partitions too, because they would still be paused when they come back.
    }

    private void StoreOffsets(List<KafkaMessage> batch)
    {
        foreach (var last in Enumerable.Reverse(batch).DistinctBy(message => (message.Topic, message.Partition.Value)))
        {
            try
            {
                _consumer.StoreOffset(last);
            }
            catch (KafkaException revoked) when (revoked.Error.Code is ErrorCode.Local_State or ErrorCode.Local_UnknownPartition)
            {
                // The partition's new owner reads these messages again.
            }
        }
    }
}
