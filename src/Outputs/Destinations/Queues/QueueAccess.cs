using System.Net;
using Massif.Configuration;
using Massif.Events;

namespace Massif.Outputs.Destinations.Queues;

/// <summary>How a queue is reached: encryption, user and time limit. The destinations for queues have these settings in common.</summary>
public sealed record QueueAccess
{
    private const int PasswordBytesMax = 16 * 1024;
    private const int ReasonLengthMax = 300;

    /// <summary>Gets whether the connection uses TLS.</summary>
    public bool Tls { get; init; } = true;

    /// <summary>Gets the file with the authorities that may sign the certificate of the server; null for those of the system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the file with the gateway's own certificate in PEM; null if it shows none.</summary>
    public string? CertificateFile { get; init; }

    /// <summary>Gets the file with the key of <see cref="CertificateFile"/>.</summary>
    public string? KeyFile { get; init; }

    /// <summary>Gets the user name; null if there is none.</summary>
    public string? UserName { get; init; }

    /// <summary>Gets the file with the password of <see cref="UserName"/>.</summary>
    public string? PasswordFile { get; init; }

    /// <summary>Gets how long the server may take to connect or to confirm a block.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Reads the settings.</summary>
    public static QueueAccess Read(YamlMap map)
    {
        var access = new QueueAccess
        {
            Tls = map.Flag("tls", true),
            CaFile = FileOf(map, "ca_file"),
            CertificateFile = FileOf(map, "certificate_file"),
            KeyFile = FileOf(map, "key_file"),
            UserName = map.Value("user", static text => text.Length is > 0 and <= 255 ? text : null, "1 to 255 characters", false),
            PasswordFile = FileOf(map, "password_file"),
            Timeout = map.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(30)),
        };
        if (access.CertificateFile is null != access.KeyFile is null) map.Error("certificate_file", "must be set together with key_file");
        if (access.UserName is null != access.PasswordFile is null) map.Error("user", "must be set together with password_file");
        if (!access.Tls && (access.CaFile ?? access.CertificateFile) is not null)
            map.Error("tls", "is false, but certificates are configured", "true, or no ca_file and certificate_file");
        return access;
    }

    /// <summary>Reports a password that would cross the network without encryption.</summary>
    public void RefuseOpenPassword(YamlMap map, IEnumerable<HostPort> servers)
    {
        if (Tls || PasswordFile is null || servers.All(IsHere)) return;
        map.Error("tls", "is false, so the password would be sent without encryption", "true, or a server on a loopback address");
    }

    /// <summary>Reads the password.</summary>
    /// <exception cref="DestinationException">The file cannot be used.</exception>
    internal string Password()
    {
        try
        {
            var text = new FileInfo(PasswordFile!).Length > PasswordBytesMax ? "" : File.ReadAllText(PasswordFile!).TrimEnd('\r', '\n');
            return text.Length > 0 ? text : throw new DestinationException($"{PasswordFile} is empty or too large for a password.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DestinationException($"The password cannot be read: {failure.Message}", failure);
        }
    }

    /// <summary>Returns a text of the server in a form that can be shown: one line of at most 300 characters.</summary>
    internal static string Shown(string text) => EventText.Printable(text.Length > ReasonLengthMax ? text[..ReasonLengthMax] : text);

    private static bool IsHere(HostPort server) =>
        server.Host == "localhost" || (server.Address is { } address && IPAddress.IsLoopback(address));

    /// <summary>Reads an optional absolute path.</summary>
    internal static string? FileOf(YamlMap map, string key) =>
        map.Value(key, path => path.StartsWith('/') && !path.EndsWith('/') ? path : null, "an absolute file path", required: false);
}
