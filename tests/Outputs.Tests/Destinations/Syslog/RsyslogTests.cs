using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Massif.Domain;
using Massif.Outputs.Destinations.Syslog;
using Massif.Outputs.Formats;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests.Destinations.Syslog;

/// <summary>A real rsyslog as the receiver. It writes what it understood into a file.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RsyslogTests : IDisposable
{
    private const int Records = 500;

    private readonly string _folder = Directory.CreateTempSubdirectory("massif-rsyslog-").FullName;
    private readonly string _host = OwnAddress.Value.ToString();
    private readonly TestCertificates _certificates;

    public RsyslogTests() => _certificates = new(At("tls"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [ToolFact("rsyslogd")]
    public Task It_reads_datagrams() => SendAsync("imudp", new(_host, FreePort(SocketType.Dgram), SyslogProtocol.Udp), "");

    [ToolFact("rsyslogd")]
    public Task It_reads_both_framings_over_TCP() => Task.WhenAll(
        SendAsync("imtcp", new(_host, FreePort(SocketType.Stream), SyslogProtocol.Tcp), ""),
        SendAsync("imtcp", new(_host, FreePort(SocketType.Stream), SyslogProtocol.Tcp) { Framing = SyslogFraming.Newline }, ""));

    [RsyslogFact("rsyslog-gnutls")]
    public Task It_reads_TLS_and_checks_the_certificate_of_the_gateway() => SendAsync(
        "imtcp",
        new(_host, FreePort(SocketType.Stream), SyslogProtocol.Tls)
        {
            CaFile = _certificates.Authority,
            CertificateFile = _certificates.Certificate("client"),
            KeyFile = _certificates.Key("client"),
            ServerName = TestCertificates.ServerName,
        },
        """StreamDriver.Name="gtls" StreamDriver.Mode="1" StreamDriver.AuthMode="x509/name" PermittedPeer=["gateway.example"]""");

    private async Task SendAsync(string module, SyslogDestinationOptions options, string driver)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"{options.Protocol}-{options.Port}");
        using var rsyslog = Start(name, module, options.Port, driver);
        try
        {
            await Wait.UntilAsync(
                () => Task.FromResult(File.Exists(At($"{name}.pid"))),
                () => $"rsyslog does not start, ended: {rsyslog.HasExited}; {File.ReadAllText(At($"{name}.log"))}");
            await using var destination =
                options.Create(new("test", DomainTenant.Default, Path.GetTempPath(), TimeProvider.System, NullLogger.Instance));
            await Wait.UntilAsync(() => OpensAsync(destination), () => $"no connection: {File.ReadAllText(At($"{name}.log"))}");

            var format = options.Wrap(new CefFormat());
            var block = Samples.Records(format, [.. Enumerable.Repeat(Samples.FailedLogin, Records)]);
            if (options.Protocol == SyslogProtocol.Udp) await SendSlowlyAsync(destination, block, At($"{name}.out"));
            else await destination.WriteAsync(block, default);

            await Wait.UntilAsync(() => Lines(At($"{name}.out")).Length >= Records);
            var seen = Lines(At($"{name}.out"));
            var ids = Enumerable.Range(0, Records).Select(i => $"[massif@32473 id=\"edge1/7/1/{i}\"");
            Assert.Equal(ids, seen.Select(line => line.Split('~')[6].Split(" arrival=")[0]));
            Assert.Equal(["38", "2026-11-20T12:00:01.000000Z", "host1", "sshd", "42", "-"], seen[0].Split('~')[..6]);
            Assert.StartsWith("CEF:0|Massif|", seen[0].Split('~')[7].TrimStart(), StringComparison.Ordinal);
        }
        finally
        {
            if (!rsyslog.HasExited) rsyslog.Kill();
            await rsyslog.WaitForExitAsync();
        }
    }

    // A datagram for which the receiver has no room is lost. So the next one follows when the last one is in the file.
    private static async Task SendSlowlyAsync(IDestination destination, IReadOnlyList<OutputRecord> block, string file)
    {
        for (var sent = 0; sent < block.Count; sent++)
        {
            await destination.WriteAsync([block[sent]], default);
            if (sent % 50 == 49) await Wait.UntilAsync(() => Lines(file).Length > sent);
        }
    }

    private static async Task<bool> OpensAsync(IDestination destination)
    {
        try
        {
            await destination.OpenAsync(default, default);
            return true;
        }
        catch (DestinationException)
        {
            return false; // It does not listen yet.
        }
    }

    private Process Start(string name, string module, int port, string driver)
    {
        File.WriteAllText(At($"{name}.conf"), $$"""
            global(workDirectory="{{_folder}}" DefaultNetstreamDriverCAFile="{{_certificates.Authority}}"
                DefaultNetstreamDriverCertFile="{{_certificates.Certificate("server")}}"
                DefaultNetstreamDriverKeyFile="{{_certificates.Key("server")}}")
            module(load="{{module}}" {{driver}})
            template(name="fields" type="string"
                string="%pri%~%timereported:::date-rfc3339%~%hostname%~%app-name%~%procid%~%msgid%~%structured-data%~%msg%\n")
            input(type="{{module}}" address="{{_host}}" port="{{port}}")
            if $inputname == "{{module}}" then action(type="omfile" file="{{At($"{name}.out")}}" template="fields")
            else action(type="omfile" file="{{At($"{name}.log")}}")

            """);
        File.WriteAllText(At($"{name}.log"), "");
        var start = new ProcessStartInfo("/usr/sbin/rsyslogd", ["-n", "-f", At($"{name}.conf"), "-i", At($"{name}.pid")]);
        start.Environment["TZ"] = "UTC";
        return Process.Start(start)!;
    }

    private string At(string name) => Path.Combine(_folder, name);

    private static string[] Lines(string file) => File.Exists(file) ? File.ReadAllText(file).Split('\n')[..^1] : [];

    private static int FreePort(SocketType type)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, type, ProtocolType.Unspecified);
        socket.Bind(OwnAddress.AnyPort);
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }
}
