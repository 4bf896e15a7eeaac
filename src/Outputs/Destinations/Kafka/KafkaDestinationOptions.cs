using System.Text.RegularExpressions;
using Confluent.Kafka;
using Massif.Configuration;
using Massif.Outputs.Destinations.Queues;

namespace Massif.Outputs.Destinations.Kafka;

/// <summary>What decides in which partition a record is stored.</summary>
public enum KafkaKey
{
    /// <summary>The edge of an event, so that the events of an edge stay in order.</summary>
    Edge,

    /// <summary>The id of the record, so that all partitions get the same share.</summary>
    Id,
}

/// <summary>How the gateway proves who it is (SASL, RFC 4422).</summary>
public enum KafkaSasl
{
    /// <summary>The password itself (RFC 4616).</summary>
    Plain,

    /// <summary>A proof of the password with SHA-256 (RFC 7677).</summary>
    ScramSha256,

    /// <summary>A proof of the password with SHA-512.</summary>
    ScramSha512,

    /// <summary>An OAuth 2.0 token (RFC 7628), obtained with the user as client ID and the password as client secret.</summary>
    Oauthbearer,
}

/// <summary>The settings of an output to Apache Kafka.</summary>
/// <param name="Servers">Some brokers; the others are learned from them.</param>
/// <param name="Topic">The topic.</param>
public sealed partial record KafkaDestinationOptions(IReadOnlyList<HostPort> Servers, string Topic) : DestinationOptions
{
    /// <summary>Gets encryption, user and time limit.</summary>
    public QueueAccess Access { get; init; } = new();

    /// <summary>Gets how the password is used.</summary>
    public KafkaSasl Sasl { get; init; } = KafkaSasl.ScramSha512;

    /// <summary>Gets where OAuth tokens come from; null unless <see cref="Sasl"/> is <see cref="KafkaSasl.Oauthbearer"/>.</summary>
    public KafkaOAuth? OAuth { get; init; }

    /// <summary>Gets what the key of a record is.</summary>
    public KafkaKey Key { get; init; }

    /// <summary>Gets how batches are compressed.</summary>
    public CompressionType Compression { get; init; } = CompressionType.Lz4;

    /// <summary>Gets the largest record in bytes, with its key and header. Default 1,000,000: a broker takes 1,048,588.</summary>
    public int RecordBytesMax { get; init; } = 1_000_000;

    /// <summary>Gets how long a batch waits for more records. A block is handed over at once, so there is nothing to wait for.</summary>
    internal int LingerMilliseconds { get; init; } = 1;

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target => $"{string.Join(',', Servers)}/{Topic}";

    /// <summary>Reads the settings.</summary>
    public static KafkaDestinationOptions Read(YamlMap map)
    {
        var servers = map.Values<HostPort>(
            "servers", text => HostPort.TryParse(text, out var server) ? server : null, HostPort.Form, 1, 20);
        var topic = map.Value("topic", text => TopicName().IsMatch(text) ? text : null, "1 to 249 of a-z, A-Z, 0-9, '.', '_' and '-'");
        var sasl = ReadSasl(map);
        var options = new KafkaDestinationOptions(servers, topic ?? "")
        {
            Access = QueueAccess.Read(map),
            Sasl = sasl,
            OAuth = KafkaOAuth.Read(map, sasl == KafkaSasl.Oauthbearer),
            Key = map.Enum<KafkaKey>("key", KafkaKey.Edge),
            Compression = map.Enum<CompressionType>("compression", CompressionType.Lz4),
            RecordBytesMax = (int)map.Integer("record_bytes_max", 1000, 100_000_000, 1_000_000),
        };
        if (sasl is KafkaSasl.Plain or KafkaSasl.Oauthbearer) options.Access.RefuseOpenPassword(map, servers);
        return options;
    }

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new KafkaDestination(this);

    /// <summary>Returns the settings of the library.</summary>
    /// <exception cref="DestinationException">The password cannot be read.</exception>
    internal ProducerConfig Producer()
    {
        var config = CommonSettings();
        if (Access.UserName is not { } user) return config;
        if (OAuth is { } oauth) oauth.Apply(config, user, Access.Password());
        else (config.SaslUsername, config.SaslPassword) = (user, Access.Password());
        return config;
    }

    private static KafkaSasl ReadSasl(YamlMap map)
    {
        var name = "";
        map.Know(quiet => name = quiet.Text("sasl", ""));
        if (name is not ("gssapi" or "GSSAPI")) return map.Enum<KafkaSasl>("sasl", KafkaSasl.ScramSha512);
        map.Refuse("sasl", "cannot be gssapi: the bundled Kafka client is built without Kerberos; use SCRAM, OAuth or client certificates");
        return KafkaSasl.ScramSha512;
    }

    private ProducerConfig CommonSettings() => new()
    {
        BootstrapServers = string.Join(',', Servers),
        ClientId = "massif",
        EnableIdempotence = true,
        Acks = Acks.All,
        Partitioner = Partitioner.Murmur2Random, // As Java's producers, so that equal keys are in equal partitions.
        CompressionType = Compression,
        MessageMaxBytes = RecordBytesMax,
        BatchSize = RecordBytesMax,
        LingerMs = LingerMilliseconds,
        QueueBufferingMaxMessages = 0, // One block is the limit.
        MessageTimeoutMs = 0, // A record that was given up would leave a gap in the order; KafkaDestination limits the time.
        SocketTimeoutMs = (int)Math.Min(Access.Timeout.TotalMilliseconds, 60_000),
        ReconnectBackoffMaxMs = 1000,
        DeliveryReportFields = "key",
        SecurityProtocol = (Access.Tls, Access.UserName) switch
        {
            (true, null) => SecurityProtocol.Ssl,
            (true, _) => SecurityProtocol.SaslSsl,
            (false, null) => SecurityProtocol.Plaintext,
            (false, _) => SecurityProtocol.SaslPlaintext,
        },
        SslCaLocation = Access.CaFile,
        SslCertificateLocation = Access.CertificateFile,
        SslKeyLocation = Access.KeyFile,
        SaslMechanism = Access.UserName is null ? null : Sasl switch
        {
            KafkaSasl.Plain => SaslMechanism.Plain,
            KafkaSasl.ScramSha256 => SaslMechanism.ScramSha256,
            KafkaSasl.Oauthbearer => SaslMechanism.OAuthBearer,
            _ => SaslMechanism.ScramSha512,
        },
    };

    // The limits of Kafka's class Topic. "." and ".." would be folders at the broker.
    [GeneratedRegex(@"^(?!\.{1,2}\z)[A-Za-z0-9._-]{1,249}\z")]
    private static partial Regex TopicName();
}
