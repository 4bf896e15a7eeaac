using System.Net;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>How the connection to the mail server is encrypted.</summary>
public enum MailTls : byte
{
    /// <summary>It begins in plain text and is encrypted before anything else (RFC 3207).</summary>
    Starttls,

    /// <summary>It is encrypted from the beginning (RFC 8314).</summary>
    Tls,

    /// <summary>It is not encrypted.</summary>
    None,
}

/// <summary>The settings of notifications by mail.</summary>
/// <param name="Settings">What all kinds have.</param>
/// <param name="Addresses">Who gets the mails.</param>
public sealed partial record MailOptions(NotificationSettings Settings, IReadOnlyList<string> Addresses) : NotificationOptions(Settings)
{
    private const string ServerForm = "a host with an optional port, such as mail.example.org:587";

    /// <summary>Gets the host of the mail server.</summary>
    public string Server { get; init; } = "localhost";

    /// <summary>Gets its port.</summary>
    public int Port { get; init; } = 25;

    /// <summary>Gets how the connection is encrypted.</summary>
    public MailTls Tls { get; init; } = MailTls.None;

    /// <summary>Gets the address of the sender; null for the one that <see cref="MailNames"/> chooses.</summary>
    public string? Sender { get; init; }

    /// <summary>Gets the user name; null if the server demands none.</summary>
    public string? UserName { get; init; }

    /// <summary>Gets the file with the password of <see cref="UserName"/>.</summary>
    public string? PasswordFile { get; init; }

    /// <summary>Gets where the tokens of <see cref="UserName"/> come from; null without OAuth.</summary>
    public MailOAuth? OAuth { get; init; }

    /// <summary>Gets the file with the authorities that sign the certificate of the server; null for those of the system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets how long an attempt may take until the server accepts the recipients.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <inheritdoc />
    public override string Target => $"{string.Join(", ", Addresses)} through {Server}:{Port}";

    /// <summary>Reads the settings.</summary>
    public static MailOptions Read(YamlMap map) => Read(map, NotificationSettings.Read);

    /// <summary>Reads the recipients and the server, and leaves the other settings to a function.</summary>
    internal static MailOptions Read(YamlMap map, Func<YamlMap, NotificationSettings> readSettings)
    {
        var addresses = map.Value("address", MailAddresses.Parse, MailAddresses.ListForm) ?? [];
        var oauth = MailOAuth.Read(map);
        var (host, port) = map.Value("server", ServerOf, ServerForm, required: oauth is not null) ?? new("localhost", null);
        var isHere = IsHere(host);
        var tls = map.Enum<MailTls>("tls", isHere ? MailTls.None : MailTls.Starttls);
        var options = new MailOptions(readSettings(map), addresses)
        {
            Server = host,
            Port = port ?? tls switch { MailTls.Starttls => 587, MailTls.Tls => 465, _ => 25 },
            Tls = tls,
            Sender = map.Value(
                "sender", text => MailAddresses.IsValid(text) ? text : null, "an address such as massif@example.org", false),
            UserName = map.Has("user") ? map.Text("user") : null,
            PasswordFile = HttpSettings.FileOf(map, "password_file"),
            OAuth = oauth,
            CaFile = HttpSettings.FileOf(map, "ca_file"),
            Timeout = map.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(30)),
        };
        var hasSecret = options.PasswordFile is not null || oauth is not null;
        if (options.UserName is null == hasSecret)
            map.Error("user", "must be set together with password_file, client_secret_file or key_file");
        if (options.PasswordFile is not null && oauth is not null) map.Error("password_file", "cannot be used together with OAuth");
        if (hasSecret && tls == MailTls.None && !isHere)
            map.Error("tls", $"would send the {(oauth is null ? "password" : "token")} without encryption", "starttls, tls");
        return options;
    }

    /// <inheritdoc />
    internal override ITransport CreateTransport(DestinationContext context) => new MailTransport(this, context);

    private static bool IsHere(string host) => host == "localhost" || (IPAddress.TryParse(host, out var ip) && IPAddress.IsLoopback(ip));

    private static MailServer? ServerOf(string text)
    {
        if (ServerAndPort().Match(text) is not { Success: true } match) return null;
        if (!match.Groups[2].Success) return new(match.Groups[1].Value, null);
        return int.TryParse(match.Groups[2].ValueSpan, out var port) && port is > 0 and <= 65_535 ? new(match.Groups[1].Value, port) : null;
    }

    [GeneratedRegex(@"^([A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:.]+\])(?::([0-9]{1,5}))?\z")]
    private static partial Regex ServerAndPort();

    private sealed record MailServer(string Host, int? Port);
}
