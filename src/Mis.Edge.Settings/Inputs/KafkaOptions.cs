using System.Net;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The SASL mechanism of a Kafka input.</summary>
public enum KafkaAuthentication
{
    /// <summary>The password itself (RFC 4616).</summary>
    Plain,

    /// <summary>SCRAM with SHA-256 (RFC 7677).</summary>
    ScramSha256,

    /// <summary>SCRAM with SHA-512.</summary>
    ScramSha512,
}

/// <summary>The settings of an input that consumes Apache Kafka topics. The connection keys are those of the Kafka output.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Servers">The bootstrap brokers.</param>
/// <param name="Topics">The topics.</param>
public sealed partial record KafkaOptions(string Name, IReadOnlyList<HostPort> Servers, IReadOnlyList<string> Topics) : InputOptions(Name)
{
    private const string GroupDefault = "massif";
    private const string NameForm = "1 to 249 of a-z, A-Z, 0-9, '.', '_' and '-'";

    /// <summary>Gets the consumer group.</summary>
    public string Group { get; init; } = GroupDefault;

    /// <summary>Gets where to start in a partition for which the group has no valid offset.</summary>
    public FirstRead From { get; init; }

    /// <summary>Gets whether the connections use TLS.</summary>
    public bool Tls { get; init; } = true;

    /// <summary>Gets the file with the CAs that verify the brokers; null for the system's.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the file with the client certificate; null for none.</summary>
    public string? CertificateFile { get; init; }

    /// <summary>Gets the file with the key of <see cref="CertificateFile"/>.</summary>
    public string? KeyFile { get; init; }

    /// <summary>Gets the SASL user; null for no SASL.</summary>
    public string? User { get; init; }

    /// <summary>Gets the file with the password of <see cref="User"/>.</summary>
    public string? PasswordFile { get; init; }

    /// <summary>Gets the SASL mechanism.</summary>
    public KafkaAuthentication Sasl { get; init; } = KafkaAuthentication.ScramSha512;

    /// <summary>Gets the timeout for connecting and for requests.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <inheritdoc />
    public override bool HasMarks => true;

    /// <summary>Reads an entry of <c>edge.kafka</c>.</summary>
    public static KafkaOptions Read(string name, YamlMap entry)
    {
        var servers = entry.Values<HostPort>("servers", text => HostPort.TryParse(text, out var one) ? one : null, HostPort.Form, 1, 20);
        var topic = entry.Value("topic", NameOf, NameForm, required: false);
        var topics = entry.Values<TopicName>(
            "topics", text => NameOf(text) is null ? null : new(text), NameForm, entry.Has("topic") ? 0 : 1, 100).Select(one => one.Text);
        var options = new KafkaOptions(name, servers, [.. topics.Append(topic).OfType<string>().Distinct()])
        {
            Messages = MessageOptions.Read(entry),
            Group = entry.Value("group", NameOf, NameForm, required: false) ?? GroupDefault,
            From = FirstReads.Read(entry),
            Tls = entry.Flag("tls", true),
            CaFile = FileOf(entry, "ca_file"),
            CertificateFile = FileOf(entry, "certificate_file"),
            KeyFile = FileOf(entry, "key_file"),
            User = entry.Value("user", static text => text.Length is > 0 and <= 255 ? text : null, "1 to 255 characters", required: false),
            PasswordFile = FileOf(entry, "password_file"),
            Sasl = entry.Enum<KafkaAuthentication>("sasl", KafkaAuthentication.ScramSha512),
            Timeout = entry.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(30), isLocal: true),
        };
        options.Check(entry);
        return options;
    }

    private static string? NameOf(string text) => KafkaName().IsMatch(text) ? text : null;

    private static string? FileOf(YamlMap entry, string key) => entry.Value(
        key,
        text => text.Length == 0 ? null : Path.GetFullPath(text, Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/"),
        "a file",
        required: false);

    private static bool IsLoopback(HostPort server) =>
        server.Host == "localhost" || (server.Address is { } address && IPAddress.IsLoopback(address));

    [GeneratedRegex(@"^(?!\.{1,2}\z)[A-Za-z0-9._-]{1,249}\z")]
    private static partial Regex KafkaName();

    private void Check(YamlMap entry)
    {
        if (CertificateFile is null != KeyFile is null) entry.Error("certificate_file", "must be set together with key_file");
        if (User is null != PasswordFile is null) entry.Error("user", "must be set together with password_file");
        if (Tls) return;
        if ((CaFile ?? CertificateFile) is not null)
            entry.Error("tls", "is false, but certificates are configured", "true, or no ca_file and certificate_file");
        if (User is not null && Sasl == KafkaAuthentication.Plain && !Servers.All(IsLoopback))
            entry.Error("tls", "is false, so the password would be sent without encryption", "true, or a server on a loopback address");
    }

    private readonly record struct TopicName(string Text);
}
