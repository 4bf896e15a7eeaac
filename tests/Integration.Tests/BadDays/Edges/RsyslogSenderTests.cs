using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using Massif.Provisioning;
using Massif.Telemetry;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A real rsyslog sends to an edge that crashes or is stopped, and to the next run of this edge.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RsyslogSenderTests : IAsyncLifetime, IAsyncDisposable
{
    private const int Lines = 10_000;
    private const int Few = 500;
    // The default window of omrelp, and the message that rsyslog was handing to it when the connection broke.
    private const int RelpWindow = 128 + 1;

    private static readonly string[] WithoutAnswers = ["tcp", "tls", "tls12", "openssl"];
    private static readonly string[] WithAnswers = ["relp", "relp-tls"];

    private readonly LiveDomain _domain;
    private readonly TestCertificates _certificates;
    private readonly Dictionary<string, (Process Process, ConcurrentQueue<string?> Errors)> _senders = [];

    public RsyslogSenderTests()
    {
        var certificates = default(TestCertificates);
        _domain = new(edit: domain =>
        {
            using var ports = new FreePorts();
            certificates = new(domain.At("tls"));
            var tls = $"certificate: {domain.At("tls/server.pem")}, key: {domain.At("tls/server.key")}";
            File.AppendAllText(domain.NodeFile("edge1"), $$"""
                    - {name: tls, protocol: tls, address: "{{Next()}}", {{tls}}, client_ca: {{domain.At("tls/ca.pem")}} }
                  relp:
                    - {name: relp, address: "{{Next()}}"}
                    - {name: relp-tls, address: "{{Next()}}", {{tls}}}

                """);
            string Next() => new IPEndPoint(OwnAddress.Value, ports.Next()).ToString();
        });
        _certificates = certificates!;
    }

    public Task InitializeAsync() => Task.CompletedTask;

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask(); // The other interface alone is not called.

    public async ValueTask DisposeAsync()
    {
        foreach (var (process, _) in _senders.Values)
        {
            if (!process.HasExited) process.Kill();
            process.Dispose();
        }

        await _domain.DisposeAsync();
    }

    [RsyslogFact("rsyslog-gnutls", "rsyslog-openssl", "rsyslog-relp")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task After_a_crash_of_the_edge_RELP_repeats_only_what_was_not_acknowledged()
    {
        var edge = _domain.StartProcess("edge1");
        foreach (var name in WithAnswers) await StartRsyslogAsync(name);
        await SendAsync(0, Lines);
        await _domain.MetricAsync("edge1", metrics => Acknowledged(metrics) > 0, "acknowledges nothing");
        edge.Kill();
        await SendAsync(Lines, Lines);
        _domain.StartProcess("edge1");
        foreach (var name in WithAnswers)
        {
            var lines = await StoredAsync(name);
            Assert.InRange(lines.Count - (2 * Lines), 0, RelpWindow);
        }
    }

    [RsyslogFact("rsyslog-gnutls", "rsyslog-openssl", "rsyslog-relp")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_clean_stop_of_the_edge_loses_nothing_that_rsyslog_has_written()
    {
        var edge = _domain.StartProcess("edge1");
        foreach (var name in WithoutAnswers.Concat(WithAnswers)) await StartRsyslogAsync(name);
        // A stop has a time limit. So all handshakes are over before it, and few lines are on their way during it.
        await SendAsync(0, Lines);
        foreach (var name in _senders.Keys) await StoredAsync(name, Lines);
        await SendAsync(Lines, Few);
        Assert.Equal(0, await edge.TerminateAsync());
        await SendAsync(Lines + Few, Lines - Few);
        _domain.StartProcess("edge1");
        // Without acknowledgements rsyslog repeats the last line when it connects again.
        foreach (var name in WithoutAnswers) Assert.InRange((await StoredAsync(name)).Count - (2 * Lines), 0, 1);
        foreach (var name in WithAnswers) Assert.InRange((await StoredAsync(name)).Count - (2 * Lines), 0, RelpWindow);
    }

    private static double Acknowledged(MetricsText metrics) => metrics.Sum("massif_listener_acknowledged_messages_total");

    /// <summary>Waits until every line is in the spool at least once, and returns all that are there.</summary>
    private async Task<List<string>> StoredAsync(string name, int count = 2 * Lines)
    {
        var (lines, missing) = (new List<string>(), 0);
        await Wait.UntilAsync(
            () =>
            {
                lines = EventLines.InSpool(_domain.DataOf("edge1"), $"over {name}.");
                missing = count - lines.Select(line => line[(line.IndexOf("line-", StringComparison.Ordinal))..]).Distinct().Count();
                return Task.FromResult(missing == 0);
            },
            () => $"{missing} lines over {name} are missing. {string.Join('\n', _senders[name].Errors.Distinct())}\n"
                + _domain.LastWords("edge1"));
        return lines;
    }

    private async Task SendAsync(int first, int count)
    {
        var file = _domain.At($"lines-{first}");
        var lines = Enumerable.Range(first, count).Select(i => string.Create(CultureInfo.InvariantCulture, $"line-{i:D6}"));
        await File.WriteAllLinesAsync(file, lines);
        var results = await Task.WhenAll(_senders.Keys.Select(
            name => Shell.RunAsync("logger", ["--socket", _domain.At($"{name}.socket"), "--tag", "massif-test", "--file", file])));
        Assert.All(results, result => Assert.True(result.Code == 0, result.Error));
    }

    /// <summary>Starts an rsyslog that sends in one way, and opens no other socket.</summary>
    /// <remarks>
    /// When the edge ends a connection, rsyslog 8.2302 closes the descriptor first and ends TLS on its number afterwards. If another thread
    /// has got this number in between, the driver ossl reads from that socket and never returns. Other actions open sockets, and so do
    /// the messages of rsyslog about itself unless it processes them internally.
    /// </remarks>
    private async Task StartRsyslogAsync(string name)
    {
        var (settings, socket) = (_domain.At($"{name}.conf"), _domain.At($"{name}.socket"));
        await File.WriteAllTextAsync(settings, $"""
            global(workDirectory="{_domain.At(".")}" processInternalMessages="on" DefaultNetstreamDriverCAFile="{_certificates.Authority}"
                DefaultNetstreamDriverCertFile="{_certificates.Certificate("client")}"
                DefaultNetstreamDriverKeyFile="{_certificates.Key("client")}")
            module(load="imuxsock" SysSock.Use="off")
            module(load="omrelp")
            input(type="imuxsock" Socket="{socket}" CreatePath="off" RateLimit.Interval="0")
            template(name="line" type="string"
                string="<%PRI%>1 %TIMESTAMP:::date-rfc3339% %HOSTNAME% %APP-NAME% - - - %msg:2:$% over {name}.")
            if $syslogtag != "massif-test:" then stop
            action({ActionOf(name)} template="line"
                queue.type="LinkedList" queue.size="100000" action.resumeRetryCount="-1" action.resumeInterval="1")

            """);
        var rsyslog = Shell.Start("/usr/sbin/rsyslogd", ["-n", "-f", settings, "-i", _domain.At($"{name}.pid")]);
        var errors = new ConcurrentQueue<string?>();
        _senders.Add(name, (rsyslog, errors));
        rsyslog.ErrorDataReceived += (_, line) => errors.Enqueue(line.Data);
        rsyslog.BeginErrorReadLine();
        await Wait.UntilAsync(() => Task.FromResult(File.Exists(socket)), () => $"rsyslog does not run: {string.Join('\n', errors)}");
    }

    private string ActionOf(string name)
    {
        return name switch
        {
            "tcp" => $"""type="omfwd" {To("syslog-tcp")} protocol="tcp" """,
            "tls" => OverTls("gtls"), // rsyslog takes TLS 1.3 by default.
            "tls12" => $"""{OverTls("gtls")} gnutlsPriorityString="NORMAL:-VERS-ALL:+VERS-TLS1.2" """,
            "openssl" => OverTls("ossl"),
            "relp" => $"""type="omrelp" {To("relp")}""",
            "relp-tls" => $"""
                type="omrelp" {To("relp-tls")} tls="on" tls.cacert="{_certificates.Authority}"
                    tls.mycert="{_certificates.Certificate("client")}" tls.myprivkey="{_certificates.Key("client")}"
                    tls.authmode="name" tls.permittedpeer="{TestCertificates.ServerName}"
                """,
            _ => throw new ArgumentOutOfRangeException(nameof(name)),
        };

        string OverTls(string driver) => $"""
            type="omfwd" {To("tls")} protocol="tcp" tcp_framing="octet-counted"
                StreamDriver="{driver}" StreamDriverMode="1" StreamDriverAuthMode="x509/name"
                StreamDriverPermittedPeers="{TestCertificates.ServerName}"
            """;

        string To(string listenerName)
        {
            var listener = _domain.Listener(listenerName);
            return string.Create(CultureInfo.InvariantCulture, $"target=\"{listener.Address}\" port=\"{listener.Port}\"");
        }
    }
}
