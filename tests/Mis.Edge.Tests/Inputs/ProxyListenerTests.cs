using System.Collections.Concurrent;
using System.Net.Sockets;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs;

/// <summary>A listener behind a proxy that says who the sender is.</summary>
public sealed class ProxyListenerTests : IAsyncDisposable
{
    private readonly RecordingSink _sink = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Socket> _senders = [];
    private readonly ConcurrentQueue<string> _refused = [];
    private TcpListenerCollector? _collector;
    private Task _run = Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        foreach (var sender in _senders) sender.Dispose();
        await _run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _collector?.Dispose();
        _stop.Dispose();
    }

    public static TheoryData<string, string> Headers => new()
    {
        { "PROXY TCP4 198.51.100.22 203.0.113.7 35646 514\r\n", "198.51.100.22:35646" },
        { "PROXY TCP6 2001:db8::22 2001:db8::7 35646 514\r\n", "[2001:db8::22]:35646" },
        { "\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x0c\xc6\x33\x64\x16\xcb\0\x71\x07\x8b\x3e\x02\x02", "198.51.100.22:35646" },
        { "PROXY UNKNOWN\r\n", "" },
        { "\r\n\r\n\0\r\nQUIT\n\x20\0\0\0", "" }, // LOCAL, for example a health check of the proxy.
    };

    [Theory]
    [MemberData(nameof(Headers))]
    public async Task The_sender_is_the_one_behind_the_proxy_and_the_header_is_no_data(string header, string sender)
    {
        Start(["127.0.0.0/8"], ["0.0.0.0/0", "::/0"]);
        var proxy = await ConnectAsync();
        var bytes = System.Text.Encoding.Latin1.GetBytes(header + "<13>hello");
        foreach (var one in bytes) await proxy.SendAsync(new[] { one });
        var (_, connection, peer) = await _sink.NextOpened();
        Assert.Equal(sender.Length > 0 ? sender : proxy.LocalEndPoint!.ToString(), peer.ToString());
        Assert.Equal("<13>hello"u8.ToArray(), await _sink.Bytes(connection, 9));
    }

    [Fact]
    public async Task Only_allowed_proxies_are_believed()
    {
        Start(["192.0.2.1"], ["0.0.0.0/0"]);
        await ConnectAsync();
        await Wait.UntilAsync(() => _collector!.Closed(CloseReason.ProxyNotAllowed) == 1);
    }

    [Fact]
    public async Task Allowed_senders_are_those_behind_the_proxy()
    {
        Start(["127.0.0.0/8"], ["198.51.100.0/24"]);
        await (await ConnectAsync()).SendAsync("PROXY TCP4 203.0.113.9 203.0.113.7 1 514\r\n<13>no"u8.ToArray());
        await Wait.UntilAsync(() => !_refused.IsEmpty);
        Assert.Equal(["NotAllowed 203.0.113.9"], _refused); // Not the proxy.
        await (await ConnectAsync()).SendAsync("PROXY TCP4 198.51.100.9 203.0.113.7 1 514\r\n<13>yes"u8.ToArray());
        Assert.Equal("<13>yes"u8.ToArray(), await _sink.Bytes((await _sink.NextOpened()).Connection, 7));
    }

    [Theory]
    [InlineData("<13>a line without a header\n")]
    [InlineData("PROXY TCP4 198.51.100.22 203.0.113.7 99999 514\r\n")]
    [InlineData("PROXY TCP4 2001:db8::1 203.0.113.7 1 514\r\n")]
    [InlineData("PROXY TCP4 198.51.100.22\r\n<13>hello\n")]
    public async Task Without_a_valid_header_a_connection_is_refused(string start)
    {
        Start(["127.0.0.0/8"], ["0.0.0.0/0"]);
        await (await ConnectAsync()).SendAsync(System.Text.Encoding.Latin1.GetBytes(start));
        await Wait.UntilAsync(() => _collector!.Closed(CloseReason.NoProxyHeader) == 1);
        Assert.False(_sink.HasChunk);
    }

    private void Start(string[] proxies, string[] senders)
    {
        var options = new TcpListenerOptions
        {
            ListenerId = 0,
            EndPoint = OwnAddress.AnyPort,
            AllowedProxies = AllowedSenders.Parse(proxies),
            AllowedSenders = AllowedSenders.Parse(senders),
            Refused = (reason, sender, _) => _refused.Enqueue($"{reason} {sender}"),
        };
        _collector = TcpListenerCollector.Bind(options, _sink, TimeProvider.System);
        _run = _collector.RunAsync(_stop.Token);
    }

    private async Task<Socket> ConnectAsync()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        _senders.Add(socket);
        await socket.ConnectAsync(_collector!.LocalEndPoint);
        return socket;
    }
}
