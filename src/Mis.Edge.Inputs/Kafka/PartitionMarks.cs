using System.Text.Json;
using System.Text.Json.Serialization;
using Confluent.Kafka;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;
using Microsoft.Extensions.Logging;
using static System.FormattableString;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>One pass over a partition.</summary>
/// <param name="Id">Distinguishes it from all others.</param>
/// <param name="FirstOffset">The offset of its first message.</param>
/// <param name="FirstTime">The timestamp of that message, milliseconds since 1970 UTC.</param>
/// <param name="Committed">The highest offset that the group is known to have committed, or the first one.</param>
internal sealed record PartitionPass(string Id, long FirstOffset, long FirstTime, long Committed);

/// <summary>Gives the records of a Kafka input their marks. Any thread may call it.</summary>
/// <remarks>
/// After a crash, the group resumes at its committed offset. An earlier offset means that somebody has reset the group or recreated the
/// topic. That begins a new pass, whose origins have no stored marks. The leader epoch is part of an origin too, because a new leader
/// can give the offsets that it lacks to other messages. So is the ID of the topic, because a restored edge has forgotten the later passes.
/// </remarks>
/// <param name="options">The settings of the input.</param>
/// <param name="context">The input.</param>
internal sealed partial class PartitionMarks(KafkaOptions options, InputContext context)
{
    private const int RecordBits = 20; // A value can have several records. Those beyond the limits get no marks.
    private const long OffsetMax = (long.MaxValue >> RecordBits) - 1;

    private readonly StateFile _file = new(context.StateDirectory);
    private readonly Lock _lock = new();
    private readonly Dictionary<(string Topic, int Partition), Reading> _readings = [];
    private readonly Dictionary<string, string> _topicIds = [];
    private Dictionary<string, PartitionPass>? _passes; // One for each partition of the configured topics.
    private bool _fails;

    private Dictionary<string, PartitionPass> Passes => _passes ??= Load();

    /// <summary>Returns the mark of a later record of a value.</summary>
    /// <param name="first">The mark of the value.</param>
    /// <param name="index">The index of the record.</param>
    public static SourceMark OfRecord(in SourceMark first, int index) =>
        first.IsSet && index < 1 << RecordBits ? first with { Number = first.Number + index } : default;

    /// <summary>Returns the mark of the first record of a message.</summary>
    public SourceMark Of(ConsumeResult<Ignore, byte[]> message)
    {
        var (partition, offset) = ((message.Topic, message.Partition.Value), message.Offset.Value);
        lock (_lock)
        {
            var isNext = _readings.TryGetValue(partition, out var last) && offset > last.Offset && message.LeaderEpoch == last.Epoch;
            var origin = isNext ? last.Origin : OriginOf(message);
            _readings[partition] = new(origin, message.LeaderEpoch, offset);
            return offset > OffsetMax ? default : new(origin, (offset + 1) << RecordBits);
        }
    }

    /// <summary>Notes the ID of a topic whose partitions were assigned. If it is null, no stored mark counts for them.</summary>
    public void OnAssigned(string topic, string? id)
    {
        lock (_lock)
        {
            _topicIds[topic] = id ?? InputOrigins.NewId();
            _readings.Clear();
        }
    }

    /// <summary>Notes the offsets that the group has committed.</summary>
    public void OnCommitted(CommittedOffsets result)
    {
        if (result.Error.IsError) return;
        lock (_lock)
        {
            var hasMoved = false;
            foreach (var one in result.Offsets.Where(one => !one.Error.IsError))
            {
                var key = KeyOf(one.TopicPartition);
                if (!Passes.TryGetValue(key, out var pass) || one.Offset.Value <= pass.Committed) continue;
                Passes[key] = pass with { Committed = one.Offset.Value };
                hasMoved = true;
            }

            if (hasMoved) Save();
        }
    }

    private static string KeyOf(TopicPartition partition) => Invariant($"{partition.Topic}/{partition.Partition.Value}");

    private UInt128 OriginOf(ConsumeResult<Ignore, byte[]> message)
    {
        var (key, offset, time) = (KeyOf(message.TopicPartition), message.Offset.Value, message.Message.Timestamp.UnixTimestampMs);
        if (!Passes.TryGetValue(key, out var pass) || offset < pass.Committed || (offset == pass.FirstOffset && time != pass.FirstTime))
        {
            Passes[key] = pass = new(InputOrigins.NewId(), offset, time, Committed: offset);
            Save();
        }

        var cluster = string.Join(',', options.Servers);
        var topicId = _topicIds.GetValueOrDefault(message.Topic);
        return SourceMark.OriginOf(options.Name, Invariant($"{cluster} {options.Group} {key} {topicId} {pass.Id} {message.LeaderEpoch}"));
    }

    /// <summary>The group has the real position, so a file that cannot be read costs only the protection against repeats.</summary>
    private Dictionary<string, PartitionPass> Load()
    {
        try
        {
            var saved = _file.Read() is { } bytes ? JsonSerializer.Deserialize(bytes, PassesJson.Default.Passes) : null;
            return (saved ?? []).Where(one => one.Value is not null && options.Topics.Contains(one.Key.Split('/')[0])).ToDictionary();
        }
        catch (Exception failure) when (failure is IOException or JsonException)
        {
            LogFailure(context.Logger, "read", _file.Path, failure.Message);
            return [];
        }
    }

    private void Save()
    {
        try
        {
            _file.Write(JsonSerializer.SerializeToUtf8Bytes(Passes, PassesJson.Default.Passes));
            _fails = false;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (!_fails) LogFailure(context.Logger, "write", _file.Path, failure.Message);
            _fails = true;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "cannot {Action} {File}: {Reason}. After a crash, some events may be stored twice")]
    private static partial void LogFailure(ILogger logger, string action, string file, string reason);

    /// <summary>The last message of a partition in this run.</summary>
    private readonly record struct Reading(UInt128 Origin, int? Epoch, long Offset);
}

[JsonSerializable(typeof(Dictionary<string, PartitionPass>), TypeInfoPropertyName = "Passes")]
internal sealed partial class PassesJson : JsonSerializerContext;
