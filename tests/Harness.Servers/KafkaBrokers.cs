using System.Runtime.InteropServices;
using System.Text;
using Confluent.Kafka;
using Massif.Configuration;

namespace Massif.Tests.Support;

/// <summary>A broker for tests, which librdkafka has inside. It listens on a port of its own and can be stopped and started.</summary>
public sealed class KafkaBrokers : IDisposable
{
    private const int Producer = 0;
    private const int ProduceRequest = 0;
    private const int Broker = 1;

    private readonly nint _client;
    private readonly nint _cluster;

    public KafkaBrokers()
    {
        var configuration = Native.rd_kafka_conf_new();
        var error = new byte[512];
        Assert.Equal(0, Native.rd_kafka_conf_set(configuration, "log_level\0"u8.ToArray(), "0\0"u8.ToArray(), error, error.Length));
        _client = Native.rd_kafka_new(Producer, configuration, error, error.Length);
        _cluster = Native.rd_kafka_mock_cluster_new(_client, 1);
        Native.rd_kafka_mock_group_initial_rebalance_delay_ms(_cluster, 10); // By default a group waits 3 s for more consumers.
        Native.rd_kafka_mock_set_controller_id(_cluster, Broker); // Otherwise nobody describes topics.
        Assert.True(HostPort.TryParse(Marshal.PtrToStringUTF8(Native.rd_kafka_mock_cluster_bootstraps(_cluster))!, out var address));
        Address = address;
    }

    public HostPort Address { get; }

    public void Dispose()
    {
        Native.rd_kafka_mock_cluster_destroy(_cluster);
        Native.rd_kafka_destroy(_client);
    }

    public Task StopAsync() => Task.Run(() => Assert.Equal(0, Native.rd_kafka_mock_broker_set_down(_cluster, Broker)));

    public Task StartAsync() => Task.Run(() => Assert.Equal(0, Native.rd_kafka_mock_broker_set_up(_cluster, Broker)));

    /// <summary>Deletes a topic. The next producer creates it again.</summary>
    public void Delete(string topic) => Assert.Equal(0, Native.rd_kafka_mock_topic_delete(_cluster, Encoding.UTF8.GetBytes($"{topic}\0")));

    /// <summary>Makes the broker answer the next requests to store a batch with these errors.</summary>
    public void Refuse(params ErrorCode[] errors) =>
        Native.rd_kafka_mock_push_request_errors_array(_cluster, ProduceRequest, errors.Length, [.. errors.Select(error => (int)error)]);

    /// <summary>Returns all messages of a topic until the last id has arrived.</summary>
    public IReadOnlyList<(string Key, string Id, string Value)> Read(string topic, string lastId)
    {
        var options = new ConsumerConfig { BootstrapServers = Address.ToString(), GroupId = "test" };
        using var consumer = new ConsumerBuilder<string, string>(options).Build();
        using var admin = new DependentAdminClientBuilder(consumer.Handle).Build();
        var partitions = admin.GetMetadata(topic, Wait.Hang).Topics.Single().Partitions;
        consumer.Assign(partitions.Select(partition => new TopicPartitionOffset(topic, partition.PartitionId, Offset.Beginning)));
        var messages = new List<(string Key, string Id, string Value)>();
        while (messages.Count == 0 || messages[^1].Id != lastId)
        {
            var message = consumer.Consume(Wait.Hang)?.Message;
            Assert.True(message is not null, $"{lastId} never came");
            messages.Add((message.Key, Encoding.UTF8.GetString(message.Headers.GetLastBytes("event.id")), message.Value));
        }

        return messages;
    }

    /// <summary>The functions of rdkafka.h and rdkafka_mock.h that Confluent.Kafka does not offer.</summary>
    private static class Native
    {
        private const string Library = "librdkafka";

        // On x64 the library has another name, see Directory.Build.targets.
        static Native() => NativeLibrary.SetDllImportResolver(typeof(Native).Assembly, static (name, assembly, path) =>
            NativeLibrary.TryLoad("centos8-" + name, assembly, path, out var library) ? library : NativeLibrary.Load(name, assembly, path));

        [DllImport(Library)]
        public static extern nint rd_kafka_conf_new();

        [DllImport(Library)]
        public static extern int rd_kafka_conf_set(nint configuration, byte[] name, byte[] value, byte[] error, nint errorBytes);

        [DllImport(Library)]
        public static extern nint rd_kafka_new(int type, nint configuration, byte[] error, nint errorBytes);

        [DllImport(Library)]
        public static extern void rd_kafka_destroy(nint client);

        [DllImport(Library)]
        public static extern nint rd_kafka_mock_cluster_new(nint client, int brokers);

        [DllImport(Library)]
        public static extern void rd_kafka_mock_cluster_destroy(nint cluster);

        [DllImport(Library)]
        public static extern void rd_kafka_mock_group_initial_rebalance_delay_ms(nint cluster, int milliseconds);

        [DllImport(Library)]
        public static extern nint rd_kafka_mock_cluster_bootstraps(nint cluster);

        [DllImport(Library)]
        public static extern void rd_kafka_mock_set_controller_id(nint cluster, int broker);

        [DllImport(Library)]
        public static extern int rd_kafka_mock_topic_delete(nint cluster, byte[] topic);

        [DllImport(Library)]
        public static extern int rd_kafka_mock_broker_set_down(nint cluster, int broker);

        [DllImport(Library)]
        public static extern int rd_kafka_mock_broker_set_up(nint cluster, int broker);

        [DllImport(Library)]
        public static extern void rd_kafka_mock_push_request_errors_array(nint cluster, short request, nint count, int[] errors);
    }
}
