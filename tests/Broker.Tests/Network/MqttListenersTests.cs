using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;
using Massif.Broker.Network;
using Massif.Domain;
using Massif.Hosting;
using Massif.Provisioning;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Broker.Tests.Network;

/// <summary>The listeners with real sockets, and with the test in the place of the host.</summary>
public sealed class MqttListenersTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("massif-test-").FullName;
    private readonly CancellationTokenSource _stop = new(Wait.Hang);
    private readonly List<Stream> _clients = [];
    private readonly Counters _counters = new();
    private readonly Recorder _host = new();
    private readonly TestCertificates _files;
    private readonly MqttOptions _options;

    public MqttListenersTests()
    {
        using var ports = new FreePorts();
        _files = new(_folder);
        _options = new()
        {
            Listen = new(OwnAddress.Value, ports.Next()),
            Tls = new(new(OwnAddress.Value, ports.Next()), new(_files.Certificate("server"), _files.Key("server"), null)),
        };
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_last_bytes_reach_a_client_that_is_still_sending(bool tls)
    {
        await StartAsync(_stop.Token);
        var client = await ConnectAsync(tls);
        var link = await NextAsync("opened");
        Assert.Equal((tls, null), (link.IsTls, link.CertificateKeySha256));
        var sending = client.WriteAsync(new byte[8 << 20]).AsTask();
        link.Send("open "u8.ToArray());
        link.Close("last"u8.ToArray());
        await sending;
        using var reader = new StreamReader(client);
        Assert.Equal("open last", await reader.ReadToEndAsync(_stop.Token));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failed_write_loses_no_input(bool tls)
    {
        await StartAsync(_stop.Token);
        var client = await ConnectAsync(tls);
        var link = await NextAsync("opened");
        await client.WriteAsync(new byte[] { 1, 2, 3 });
        await client.DisposeAsync();
        link.Send(new byte[16 << 20]);
        await NextAsync("sent");
        link.Receive();
        await NextAsync("010203");
        link.Receive();
        await NextAsync("closed");
    }

    [Theory]
    [InlineData(false, "http://broker.example", false)]
    [InlineData(true, "https://broker.example", true)]
    [InlineData(true, "https://other.example", false)]
    public async Task A_WebSocket_carries_bytes_and_no_foreign_page_can_use_the_certificate(bool tls, string origin, bool hasCertificate)
    {
        await StartAsync(_stop.Token);
        using var own = X509Certificate2.CreateFromPemFile(_files.Certificate("client"), _files.Key("client"));
        using var http = new HttpMessageInvoker(new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectCallback = async (_, _) => await ConnectAsync(tls, own),
        });
        using var client = new ClientWebSocket();
        client.Options.AddSubProtocol("mqtt");
        client.Options.SetRequestHeader("Origin", origin);
        var connecting = client.ConnectAsync(new("ws://broker.example/mqtt"), http, _stop.Token);
        var link = await NextAsync("opened");
        link.Receive();
        await Task.WhenAll(connecting, NextAsync(""));
        await client.SendAsync(new byte[] { 0x47 }, WebSocketMessageType.Binary, endOfMessage: false, _stop.Token);
        link.Receive();
        await NextAsync("47");
        link.Close("last"u8.ToArray());
        Assert.Equal(4, (await client.ReceiveAsync(new byte[9], _stop.Token)).Count);
        Assert.Equal(WebSocketMessageType.Close, (await client.ReceiveAsync(new byte[9], _stop.Token)).MessageType);
        Assert.Equal(hasCertificate, link.CertificateKeySha256 is not null);
    }

    [Fact]
    public async Task Another_HTTP_request_gets_an_error()
    {
        await StartAsync(_stop.Token);
        using var reader = new StreamReader(await ConnectAsync(tls: false));
        await reader.BaseStream.WriteAsync("GET / HTTP/1.1\r\n\r\n"u8.ToArray());
        (await NextAsync("opened")).Receive();
        Assert.Matches("(?s)^HTTP/1.1 400 .*subprotocol mqtt", await reader.ReadToEndAsync(_stop.Token));
    }

    [Fact]
    public async Task A_renewed_certificate_is_served_and_any_client_key_is_reported()
    {
        await StartAsync(_stop.Token);
        var renewed = new TestCertificates(_folder);
        using var own = X509Certificate2.CreateFromPemFile(renewed.Certificate("client"), renewed.Key("client"));
        await ConnectAsync(tls: true, own);
        using var key = own.GetECDsaPrivateKey()!;
        var link = await NextAsync("opened");
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(key.ExportSubjectPublicKeyInfo())), link.CertificateKeySha256);
    }

    [Fact]
    public async Task A_thousand_clients_get_in_and_the_port_can_be_bound_again()
    {
        using var first = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        var running = await StartAsync(first.Token);
        for (var i = 0; i < 1000; i++) await ConnectAsync(tls: false);
        for (var i = 0; i < 1000; i++) await NextAsync("opened");
        await first.CancelAsync();
        await Task.WhenAll(running).WaitAsync(Wait.Hang);
        for (var i = 0; i < 1000; i++) await NextAsync("closed");
        await StartAsync(_stop.Token);
        await ConnectAsync(tls: false);
        await NextAsync("opened");
    }

    [Fact]
    public async Task The_oldest_unauthenticated_connection_is_evicted()
    {
        _ = new ClientAdmission(2, PostAsync, _counters, NullLogger.Instance).RunAsync(new(_options.Listens.First()), null, _stop.Token);
        var links = new List<IClientLink>();
        for (var i = 0; i < 3; i++)
        {
            await ConnectAsync(tls: false);
            links.Add(await NextAsync("opened"));
            links[0].Authenticated();
        }

        await ConnectAsync(tls: false);
        await DroppedAsync("evicted");
        Assert.Same(links[1], (await _host.Events.Reader.ReadAllAsync().FirstAsync(one => one.What == "closed", _stop.Token)).Link);
    }

    [Fact]
    public async Task A_silent_handshake_times_out()
    {
        var admission = new ClientAdmission(2, PostAsync, _counters, NullLogger.Instance) { HandshakeTimeout = TimeSpan.FromSeconds(0.1) };
        _ = admission.RunAsync(new(_options.Listens.First()), new("tls", _options.Tls!.Files, NullLogger.Instance), _stop.Token);
        Assert.Equal(0, await (await ConnectAsync(tls: false)).ReadAsync(new byte[1], _stop.Token));
        await DroppedAsync("handshake_timeout");
    }

    [Fact]
    public async Task A_port_in_use_is_named_and_leaves_no_other_open()
    {
        using (new TcpAcceptor(_options.Listens.Last()))
        {
            var error = await Assert.ThrowsAsync<IOException>(() => StartAsync(_stop.Token));
            Assert.StartsWith("mqtt.tls.listen", error.Message, StringComparison.Ordinal);
        }

        await StartAsync(_stop.Token);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _clients.ForEach(client => client.Dispose());
        _stop.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private async Task<Task[]> StartAsync(CancellationToken stop) =>
        [.. (await MqttListeners.OpenAsync(_options, PostAsync, _counters, NullLogger.Instance)).Select(service => service.RunAsync(stop))];

    private ValueTask<bool> PostAsync(Action<IClientEvents> action)
    {
        action(_host);
        return new(true);
    }

    private Task DroppedAsync(string reason) =>
        Wait.UntilAsync(() => _counters.Of($"massif_mqtt_connections_dropped_total{{reason=\"{reason}\"}}").Value == 1);

    private async Task<IClientLink> NextAsync(string expected)
    {
        var (what, link) = await _host.Events.Reader.ReadAsync(_stop.Token);
        Assert.Equal(expected, what);
        return link;
    }

    private async Task<Stream> ConnectAsync(bool tls, X509Certificate2? own = null)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(tls ? _options.Tls!.Listen : _options.Listen!);
        var plain = new NetworkStream(socket, ownsSocket: true);
        _clients.Add(tls ? new SslStream(plain) : plain);
        if (_clients[^1] is not SslStream stream) return plain;
        var policy = DomainTrust.ChainPolicy();
        policy.CustomTrustStore.ImportFromPemFile(_files.Authority);
        await stream.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = TestCertificates.ServerName,
            CertificateChainPolicy = policy,
            ClientCertificateContext = own is null ? null : SslStreamCertificateContext.Create(own, [], offline: true),
        });
        return stream;
    }

    private sealed class Recorder : IClientEvents
    {
        public Channel<(string What, IClientLink Link)> Events { get; } = Channel.CreateUnbounded<(string, IClientLink)>();

        public void OnOpened(IClientLink link) => Events.Writer.TryWrite(("opened", link));

        public void OnReceived(IClientLink link, ReadOnlySpan<byte> bytes) => Events.Writer.TryWrite((Convert.ToHexString(bytes), link));

        public void OnSent(IClientLink link) => Events.Writer.TryWrite(("sent", link));

        public void OnClosed(IClientLink link) => Events.Writer.TryWrite(("closed", link));
    }
}
