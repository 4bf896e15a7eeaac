using Confluent.Kafka;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>Translates the settings of a Kafka input for librdkafka.</summary>
internal static class KafkaSettings
{
    /// <summary>An estimate of the memory in bytes: the prefetch queue, a decompressed response, and the batch being stored.</summary>
    public const long MemoryBytes = 96L * 1024 * 1024;

    private const int PrefetchKibibytes = 16 * 1024;
    private const int FetchBytes = 4 * 1024 * 1024;
    private const int PasswordBytesMax = 16 * 1024;

    /// <summary>Returns the configuration of a consumer.</summary>
    /// <exception cref="IOException">The password cannot be read.</exception>
    public static ConsumerConfig Of(KafkaOptions options) => new()
    {
        BootstrapServers = string.Join(',', options.Servers),
        ClientId = "massif",
        GroupId = options.Group,
        AutoOffsetReset = AutoOffsetReset.Earliest, // It also applies when retention overtakes the committed offset.

        // The library commits in the background, before a rebalance and on close, but only offsets that the input has stored.
        EnableAutoOffsetStore = false,
        EnableAutoCommit = true,
        AutoCommitIntervalMs = 1_000,
        QueuedMaxMessagesKbytes = PrefetchKibibytes,
        FetchMaxBytes = FetchBytes,
        FetchQueueBackoffMs = 10, // With the default of a second, a small prefetch queue would limit throughput.
        TopicMetadataRefreshIntervalMs = 30_000, // Finds new topics and partitions.
        SocketTimeoutMs = (int)options.Timeout.TotalMilliseconds,
        SocketConnectionSetupTimeoutMs = (int)options.Timeout.TotalMilliseconds,
        SocketKeepaliveEnable = true,
        SecurityProtocol = (options.Tls, options.User) switch
        {
            (true, null) => SecurityProtocol.Ssl,
            (true, _) => SecurityProtocol.SaslSsl,
            (false, null) => SecurityProtocol.Plaintext,
            (false, _) => SecurityProtocol.SaslPlaintext,
        },
        SslCaLocation = options.CaFile,
        SslCertificateLocation = options.CertificateFile,
        SslKeyLocation = options.KeyFile,
        SaslMechanism = options.User is null ? null : options.Sasl switch
        {
            KafkaAuthentication.Plain => SaslMechanism.Plain,
            KafkaAuthentication.ScramSha256 => SaslMechanism.ScramSha256,
            _ => SaslMechanism.ScramSha512,
        },
        SaslUsername = options.User,
        SaslPassword = options.PasswordFile is { } file ? ReadPassword(file) : null,
    };

    private static string ReadPassword(string file)
    {
        string text;
        try
        {
            text = new FileInfo(file).Length > PasswordBytesMax ? "" : File.ReadAllText(file).TrimEnd('\r', '\n');
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"cannot read the password_file of a Kafka input: {failure.Message}", failure);
        }

        return text.Length > 0 ? text : throw new IOException($"the password_file {file} is empty or too large");
    }
}
