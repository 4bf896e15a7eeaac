using System.CommandLine;
using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using MQTTnet;
using MQTTnet.Formatter;

namespace Massif.Cli;

/// <summary>Where and as whom a client connects.</summary>
internal sealed record BrokerLogin(HostPort Address, MqttClientOptions Transport, string User, byte[]? Password, TimeSpan ReconnectFor);

/// <summary>The options that <c>massif pub</c> and <c>massif sub</c> share.</summary>
internal sealed class BrokerOptions
{
    private const string PasswordVariable = "MASSIF_MQTT_PASSWORD";
    private const int ReconnectSeconds = 300;

    private readonly Option<string> _user = new("--user", "-u") { Description = "The client's name.", HelpName = "NAME", Required = true };

    private readonly Option<string?> _password = TopicOptions.File(
        "--password-file", $"The file with the client's password. Default: the password in ${PasswordVariable}.");

    private readonly Option<string?> _broker = new("--broker")
    {
        Description = "The gateway's MQTT address. Default: mqtt.listen of gateway1 in the domain directory.",
        HelpName = "HOST:PORT",
    };

    private readonly Option<bool> _tls = new("--tls") { Description = "Use TLS on loopback too. Implied by --ca and --cert." };
    private readonly Option<bool> _plain = new("--no-tls") { Description = "Do not use TLS, even though the broker is not on loopback." };
    private readonly Option<string?> _ca = TopicOptions.File("--ca", "Trust the CAs in this PEM file instead of those of the system.");
    private readonly Option<string?> _cert = TopicOptions.File("--cert", "Authenticate with this TLS certificate, in PEM.");
    private readonly Option<string?> _certKey = TopicOptions.File("--cert-key", "The certificate's private key, if it is a separate file.");
    private readonly Option<string?> _keys = TopicOptions.File("--keys", "The client's private signing and encryption keys, in PEM.");

    private readonly Option<string?> _table = TopicOptions.File(
        "--table", "Take protections and public keys from this output of massif topic show, instead of from the cores.");

    private readonly Option<string> _domain = OperatorAccess.DomainOption();
    private readonly Option<int?> _reconnect = TopicOptions.Duration("--reconnect-for", "How long to try to reconnect. Default: 5m.");
    private readonly Option<bool> _once = new("--no-reconnect") { Description = "Exit with status 1 when the connection breaks." };

    /// <summary>Adds the options to a command, and sets its action. The protector is null if there is no table.</summary>
    public Command Bind(Command command, Func<ParseResult, BrokerLogin, Protector?, CancellationToken, Task<int>> run)
    {
        Option[] options = [_user, _password, _broker, _tls, _plain, _ca, _cert, _certKey, _keys, _table, _domain, _reconnect, _once];
        foreach (var option in options) command.Add(option);
        command.Exclusive(_reconnect, _once);
        command.Exclusive(_plain, _tls).Exclusive(_plain, _ca).Exclusive(_plain, _cert).SetAction(async (parse, cancel) =>
        {
            var errors = new ConfigErrors();
            var login = ReadLogin(parse, errors);
            var file = parse.GetValue(_table) is { } path ? TopicFile.Load(path, errors) : null;
            var asksCores = parse.GetValue(_table) is null && (DomainLocation.IsChosen(parse) || File.Exists("domain.yaml"));
            if (parse.GetValue(_keys) is not null && parse.GetValue(_table) is null && !asksCores)
                errors.Add(_keys.Name, 0, "", "requires --table or --domain");
            if (Report.Errors(errors.Items, parse) is not null || login is null) return ExitCodes.Usage;
            using var session = asksCores ? await OperatorAccess.OpenSessionAsync(parse, cancel) : null;
            try
            {
                if (session is not null) file = new(session.Domain.Name, await TopicOperations.ReadAsync(session, cancel));
            }
            catch (OperationException unknown)
            {
                throw unknown.With("To work without a quorum of cores, use --table with an earlier output of massif topic show.");
            }

            var keys = parse.GetValue(_keys) is { } pem ? TextEncodings.ReadFile(pem) : "";
            using var protector = file is null ? null : new Protector(new(file, session), login.User, keys);
            return await run(parse, login, protector, cancel);
        });
        return command;
    }

    private BrokerLogin? ReadLogin(ParseResult parse, ConfigErrors errors)
    {
        var password = parse.GetValue(_password) is { } file
            ? TextEncodings.ReadFile(file).Trim()
            : Environment.GetEnvironmentVariable(PasswordVariable) ?? "";
        if (password.Length == 0 && parse.GetValue(_cert) is null)
            errors.Add(_user.Name, 0, "", $"needs a password in --password-file or ${PasswordVariable}, or --cert");
        if (!password.All(character => char.IsAsciiLetterOrDigit(character) || character == '_'))
            errors.Add(parse.GetValue(_password) ?? PasswordVariable, 0, "", "must contain only the password: letters, digits and _");
        if (parse.GetValue(_certKey) is not null && parse.GetValue(_cert) is null) errors.Add(_certKey.Name, 0, "", "requires --cert");
        var wantsTls = parse.GetValue(_tls) || (parse.GetValue(_ca) ?? parse.GetValue(_cert)) is not null;
        if (ReadAddress(parse, wantsTls, errors) is not { } address) return null;
        var transport = new MqttClientOptionsBuilder().WithProtocolVersion(MqttProtocolVersion.V500).WithoutPacketFragmentation()
            .WithTcpServer(tcp => tcp.BufferSize = 256 * 1024)
            .WithEndPoint(address.Address is { } ip ? new IPEndPoint(ip, address.Port) : new DnsEndPoint(address.Host, address.Port));
        var isLoopback = address.Address is { } known ? IPAddress.IsLoopback(known) : address.Host == "localhost";
        if (wantsTls || !(isLoopback || parse.GetValue(_plain))) transport.WithTlsOptions(ReadTls(parse, address.Host, errors));
        return new(
            address, transport.Build(), parse.GetValue(_user)!, password.Length == 0 ? null : Encoding.UTF8.GetBytes(password),
            TimeSpan.FromSeconds(parse.GetValue(_once) ? 0 : parse.GetValue(_reconnect) ?? ReconnectSeconds));
    }

    private HostPort? ReadAddress(ParseResult parse, bool wantsTls, ConfigErrors errors)
    {
        if (parse.GetValue(_broker) is { } text)
        {
            if (HostPort.TryParse(text, out var address)) return address;
            errors.Add(_broker.Name, 0, "", $"is {text}", "HOST:PORT, as in gateway.example.org:8883");
            return null;
        }

        var file = Path.Combine(parse.GetValue(_domain)!, "nodes", "gateway1", "node.yaml");
        var mqtt = NodeOptions.Load(file, EdgeOptions.Read).Options?.Mqtt;
        if ((wantsTls ? mqtt?.Tls?.Listen : mqtt?.Listen) is { } listen)
        {
            var address = new HostPort(listen.Address.ToString(), listen.Port);
            return address.IsAny ? address with { Host = "localhost" } : address;
        }

        errors.Add(_broker.Name, 0, "", $"is required, because {(wantsTls ? "mqtt.tls" : "mqtt")}.listen cannot be read from {file}");
        return null;
    }

    private MqttClientTlsOptions ReadTls(ParseResult parse, string host, ConfigErrors errors)
    {
        var tls = new MqttClientTlsOptionsBuilder().UseTls().WithTargetHost(host).WithRevocationMode(X509RevocationMode.NoCheck)
            .WithCertificateValidationHandler(check => check.SslPolicyErrors switch
            {
                SslPolicyErrors.None => true,
                SslPolicyErrors.RemoteCertificateNameMismatch => throw new AuthenticationException($"its certificate is not for {host}"),
                _ => throw new AuthenticationException(
                    $"its certificate is not trusted ({check.Chain?.ChainStatus.FirstOrDefault().StatusInformation}); see --ca"),
            });
        var file = parse.GetValue(_ca);
        try
        {
            if (file is not null)
            {
                var authorities = new X509Certificate2Collection();
                authorities.ImportFromPemFile(file);
                if (authorities.Count == 0) errors.Add(file, 0, "", "has no certificate in PEM");
                tls.WithTrustChain(authorities);
            }

            file = parse.GetValue(_cert);
            if (file is not null)
                tls.WithClientCertificates(new[] { X509Certificate2.CreateFromPemFile(file, parse.GetValue(_certKey)) });
        }
        catch (Exception invalid) when (invalid is CryptographicException or ArgumentException)
        {
            errors.Add(file!, 0, "", $"cannot be read: {invalid.Message.TrimEnd('.')}");
        }

        return tls.Build();
    }
}
