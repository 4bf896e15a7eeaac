using System.Text;
using Confluent.Kafka;
using Massif.Configuration;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Kafka;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Tests.Inputs.Kafka;

/// <summary>The Kafka input against the broker that librdkafka has for tests.</summary>
public sealed class KafkaInputTests : IDisposable
{
    private static readonly TopicPartition Partition = new("logs", 0);

    private readonly KafkaBrokers _brokers = new();
    private readonly MessageSink _sink = new();
    private readonly TemporaryDirectory _home = new();

    private KafkaOptions Options => new("kafka", [_brokers.Address], [Partition.Topic]) { Tls = false };

    public void Dispose()
    {
        _brokers.Dispose();
        _home.Dispose();
    }

    [Fact]
    public async Task Values_become_messages_and_a_stop_commits_them()
    {
        await ProduceAsync("a line\n", "two\n lines", null, "\uFEFF[{\"message\":\"a\",\"host\":\"web-1\"},{\"log\":\"b\"}]", "[x] y");
        await using (Start(Options)) Assert.Equal(["a line", "two\n lines", "a", "b", "[x] y"], await _sink.WaitAsync(5));
        Assert.Equal(5, Committed());
        Assert.All(_sink.Messages, message => Assert.Equal("logs", Encoding.UTF8.GetString(message.Known!.Origin.Span)));
        Assert.Equal("web-1", Encoding.UTF8.GetString(_sink.Messages[2].Known!.Host.Span));
    }

    [Fact]
    public async Task Messages_that_are_not_durable_are_not_committed()
    {
        await ProduceAsync("durable");
        await using (Start(Options))
        {
            await Wait.UntilAsync(() => Committed() == 1);
            _sink.OnDurable = () => Task.FromCanceled(new(canceled: true)); // The edge stops before the sync.
            await ProduceAsync("not durable");
            await _sink.WaitAsync(2);
        }

        Assert.Equal(1, Committed());
    }

    [Fact]
    public async Task A_full_spool_pauses_the_partitions_and_nothing_is_lost_or_repeated()
    {
        var time = new TimeoutSignal();
        var room = _sink.Block("0");
        await ProduceAsync("0");
        await using var input = new RunningInput(Options, _sink, _home["state"], time);
        await _sink.WaitAsync(1);
        var values = Enumerable.Range(0, 200).Select(i => $"{i}").ToArray();
        await ProduceAsync(values[1..]);
        await time.Expired.Task.WaitAsync(Wait.Hang);
        Assert.Equal((1, Offset.Unset.Value), (_sink.Messages.Count, Committed()));
        room.SetResult();
        await Wait.UntilAsync(() => Committed() == values.Length);
        Assert.Equal(values, _sink.Texts);
    }

    [Fact]
    public async Task From_end_skips_the_backlog_of_a_new_group()
    {
        await ProduceAsync("old");
        await using var input = Start(Options with { From = FirstRead.End });
        await Wait.UntilAsync(
            async () =>
            {
                await ProduceAsync("new");
                return _sink.Messages.Count > 0;
            },
            () => "no message");
        Assert.Equal("new", _sink.Texts[0]);
    }

    [Theory]
    [InlineData(FirstRead.Beginning)]
    [InlineData(FirstRead.End)]
    public async Task An_offset_that_the_broker_no_longer_has_is_a_gap_and_the_rest_is_read(FirstRead from)
    {
        await ProduceAsync("one");
        using (var other = Consumer()) other.Commit([new(Partition, 1_000)]);
        await using var input = Start(Options with { From = from });
        Assert.Equal(["one"], await _sink.WaitAsync(1));
        await Wait.UntilAsync(() => !input.Gaps.IsEmpty);
        Assert.Contains("logs [0]", Assert.Single(input.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_broker_that_is_down_is_counted_and_read_when_it_returns()
    {
        await ProduceAsync("one");
        await _brokers.StopAsync();
        await using var input = Start(Options);
        await Wait.UntilAsync(() => input.Input.Counters.Single(counter => counter.Reason == "connection").Value > 0);
        await _brokers.StartAsync();
        Assert.Equal(["one"], await _sink.WaitAsync(1));
    }

    [Fact]
    public void A_missing_file_prevents_the_start_and_is_named()
    {
        var file = Path.Combine(Path.GetTempPath(), Guid.NewGuid().ToString());
        Assert.Contains(file, FailureOf(Options with { User = "massif", PasswordFile = file }), StringComparison.Ordinal);
        Assert.Contains("ssl.ca.location", FailureOf(Options with { Tls = true, CaFile = file }), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("topic: a", null)]
    [InlineData("topics: [a, b], group: g, from: end, user: u, password_file: p, sasl: scram_sha256, ca_file: c, timeout: 5s", null)]
    [InlineData("group: g", "topics")]
    [InlineData("topics: ['^a.*']", "topics")]
    [InlineData("topic: a, user: u", "user")]
    [InlineData("topic: a, key_file: k", "certificate_file")]
    [InlineData("topic: a, tls: false, ca_file: c", "tls")]
    [InlineData("topic: a, tls: false, user: u, password_file: p, sasl: plain", "tls")]
    public void Settings_are_checked(string keys, string? wrongKey)
    {
        var errors = new ConfigErrors();
        var entry = YamlDocument.Parse("node.yaml", $"{{servers: ['kafka.example:9093'], {keys}}}", errors)!;
        KafkaOptions.Read("kafka", entry);
        entry.End();
        if (wrongKey is null) Assert.Empty(errors.Items);
        else Assert.Contains(wrongKey, Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stop_notes_the_committed_offset_so_that_a_reset_of_the_group_is_recognized()
    {
        await ProduceAsync("one", "two");
        await using (Start(Options)) await _sink.WaitAsync(2);

        Assert.Contains("\"Committed\":2", File.ReadAllText(_home["state/position"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restored_input_does_not_apply_its_marks_to_a_recreated_topic()
    {
        await ProduceAsync("one", "two");
        await using (Start(Options)) await _sink.WaitAsync(2);
        var backup = File.ReadAllText(_home["state/position"]).Replace("\"Committed\":2", "\"Committed\":1", StringComparison.Ordinal);
        Assert.Equal(_sink.Marks[1], SecondMarkAfterRestore());

        _brokers.Delete(Partition.Topic);
        await ProduceAsync("new one", "new two");

        Assert.NotEqual(_sink.Marks[1].Origin, SecondMarkAfterRestore().Origin);

        // The test broker lets a group wait 45 seconds for its second member, so this reads without the input.
        SourceMark SecondMarkAfterRestore()
        {
            File.WriteAllText(_home["state/position"], backup);
            using var consumer = new ConsumerBuilder<Ignore, byte[]>(KafkaSettings.Of(Options)).Build();
            var marks = new PartitionMarks(Options, new(0, _sink, TimeProvider.System) { StateDirectory = _home["state"] });
            consumer.Assign(new TopicPartitionOffset(Partition, 1));
            var message = consumer.Consume(Wait.Hang);
            marks.OnAssigned(Partition.Topic, TopicIds.Read(consumer, [Partition.Topic], Wait.Hang)[Partition.Topic]);
            return marks.Of(message);
        }
    }

    private RunningInput Start(KafkaOptions options) => new(options, _sink, _home["state"]);

    private string FailureOf(KafkaOptions options)
    {
        using var input = options.Create(new(0, _sink, TimeProvider.System));
        return Assert.Throws<IOException>(input.Open).Message;
    }

    private IConsumer<Ignore, Ignore> Consumer() =>
        new ConsumerBuilder<Ignore, Ignore>(new ConsumerConfig { BootstrapServers = $"{_brokers.Address}", GroupId = "massif" }).Build();

    private long Committed()
    {
        using var consumer = Consumer();
        return consumer.Committed([Partition], Wait.Hang).Single().Offset.Value;
    }

    private async Task ProduceAsync(params string?[] values)
    {
        using var producer = new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = $"{_brokers.Address}" }).Build();
        await Task.WhenAll(values.Select(value => producer.ProduceAsync(Partition, new() { Value = value! })));
    }

    /// <summary>Signals when the input has waited long enough for the sink to pause its partitions.</summary>
    private sealed class TimeoutSignal : TimeProvider
    {
        public TaskCompletionSource Expired { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) => base.CreateTimer(
            one =>
            {
                callback(one);
                Expired.TrySetResult();
            },
            state,
            dueTime,
            period);
    }
}
