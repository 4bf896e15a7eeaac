using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs;

public sealed class UdpCollectorTests : IAsyncDisposable
{
    private readonly RecordingSink _sink = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Socket _sender = new(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
    private UdpCollector? _collector;
    private Task _run = Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _collector?.Dispose();
        _sender.Dispose();
        _stop.Dispose();
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::")]
    public async Task Datagrams_come_whole_with_their_senders_address(string address)
    {
        Bind(new() { ListenerId = 3, EndPoint = new(IPAddress.Parse(address), 0) });
        Run();
        var sizes = new[] { 1, 0, 200, 8192, 8193, 65_507, 40_000, 5 };
        foreach (var size in sizes)
        {
            var sent = new byte[size];
            new Random(size).NextBytes(sent);
            Send(sent);
            var (listener, datagram) = await _sink.NextDatagram();
            Assert.Equal(3, listener);
            Assert.Equal(new IPEndPoint(IPAddress.Loopback, ((IPEndPoint)_sender.LocalEndPoint!).Port), datagram.Peer);
            Assert.Equal(sent, datagram.Bytes.ToArray());
        }

        await Wait.UntilAsync(() => _collector!.Counters.Bytes == sizes.Sum()); // Counted after they were passed on.
        Assert.Equal(sizes.Length, _collector!.Counters.Datagrams);
    }

    [Fact]
    public async Task A_rest_that_never_ends_loses_and_keeps_no_datagram()
    {
        _sink.Rested = new TaskCompletionSource().Task;
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        Run();
        const int Count = 150;
        for (var i = 0; i < Count; i++) Send(BitConverter.GetBytes(i));
        for (var i = 0; i < Count; i++) Assert.Equal(i, BitConverter.ToInt32((await _sink.NextDatagram()).Datagram.Bytes.Span));
    }

    [Fact]
    public async Task Datagrams_that_wait_come_in_batches_and_stay_what_they_were()
    {
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        const int Count = 500;
        for (var i = 0; i < Count; i++) Send(BitConverter.GetBytes(i)); // Sent before the start, so they wait in the kernel.
        Run();

        var received = new List<Datagram>();
        while (received.Count < Count) received.Add((await _sink.NextDatagram()).Datagram);
        Assert.Equal(Enumerable.Range(0, Count), received.Select(datagram => BitConverter.ToInt32(datagram.Bytes.Span)));
        Assert.Contains(64, _sink.BatchSizes);
        Assert.DoesNotContain(_sink.BatchSizes, size => size is < 1 or > 64);
    }

    [Theory]
    [InlineData(1 << 20)]
    [InlineData(16 << 20)]
    public async Task The_thread_pauses_only_when_it_has_emptied_a_large_buffer(int bufferBytes)
    {
        if (!OperatingSystem.IsLinux()) return;
        var pauses = new ConcurrentQueue<int>(); // After how many datagrams.
        Bind(new()
        {
            ListenerId = 0,
            EndPoint = OwnAddress.AnyPort,
            ReceiveBufferBytes = bufferBytes,
            Pause = () => pauses.Enqueue(_sink.BatchSizes.Sum()),
        });
        for (var i = 0; i < 130; i++) Send([1]); // Two full batches and a rest.
        Run();
        for (var i = 0; i < 130; i++) await _sink.NextDatagram();
        Send([2]);
        await _sink.NextDatagram();
        var isLarge = _collector!.Counters.ReceiveBufferBytes >= 4 << 20; // The system may allow less.
        Assert.Equal(isLarge ? [130] : [], pauses.Where(count => count <= 130));
    }

    [Fact]
    public async Task A_listener_that_is_opened_again_goes_on_with_its_port_and_counters()
    {
        Bind(new() { ListenerId = 0, EndPoint = new(IPAddress.Loopback, 0) });
        for (var run = 1; run <= 2; run++)
        {
            using var stop = new CancellationTokenSource();
            var running = _collector!.RunAsync(stop.Token);
            Send([(byte)run]);
            Assert.Equal([(byte)run], (await _sink.NextDatagram()).Datagram.Bytes.ToArray());
            await stop.CancelAsync();
            await running;
            if (run == 1) _collector.Reopen();
        }

        Assert.Equal(2, _collector!.Counters.Datagrams);
    }

    [Fact]
    public async Task A_sender_that_is_not_allowed_is_counted_and_ignored()
    {
        var other = new IPEndPoint(IPAddress.Parse("127.0.0.2"), 0);
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort, AllowedSenders = AllowedSenders.Parse(["127.0.0.2"]) });
        Run();
        using var allowed = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        allowed.Bind(other);
        Send("no"u8.ToArray());
        Send("no"u8.ToArray());
        allowed.SendTo("yes"u8.ToArray(), _collector!.LocalEndPoint);

        Assert.Equal("yes"u8.ToArray(), (await _sink.NextDatagram()).Datagram.Bytes.ToArray());
        await Wait.UntilAsync(() => _collector.Counters.Datagrams == 1);
        Assert.Equal(2, _collector.Counters.RefusedSender);
    }

    [Fact]
    public async Task What_the_sink_does_not_take_is_counted_as_dropped()
    {
        var left = 100;
        _sink.OnDatagrams = count =>
        {
            var taken = Math.Min(count, left);
            left -= taken;
            return taken;
        };
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        for (var i = 0; i < 130; i++) Send([1, 2]);
        Run();
        for (var i = 0; i < 100; i++) await _sink.NextDatagram();
        await Wait.UntilAsync(() => _collector!.Counters.DroppedSinkFull == 30); // Otherwise one of these could take the last place.
        left = 1;
        Send("last"u8.ToArray());
        Assert.Equal("last"u8.ToArray(), (await _sink.NextDatagram()).Datagram.Bytes.ToArray());
        await Wait.UntilAsync(() => _collector!.Counters.Datagrams == 101); // Counted after it was passed on.
        Assert.Equal(30, _collector!.Counters.DroppedSinkFull);
    }

    [Fact]
    public async Task A_refused_datagram_does_not_cost_those_of_another_address_in_its_batch()
    {
        _sink.OnDatagrams = count => count == 3 ? 0 : count;
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        using var other = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        other.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.2"), 0));
        Send("flood"u8.ToArray());
        other.SendTo("quiet"u8.ToArray(), _collector!.LocalEndPoint);
        Send("flood"u8.ToArray());
        Run();

        Assert.Equal("quiet"u8.ToArray(), (await _sink.NextDatagram()).Datagram.Bytes.ToArray());
        await Wait.UntilAsync(() => _collector.Counters.DroppedSinkFull == 2);
    }

    [Fact]
    public async Task What_the_kernel_drops_is_counted_as_the_kernel_counts_it()
    {
        if (!OperatingSystem.IsLinux()) return;
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort, ReceiveBufferBytes = 4096 });
        Assert.Equal(0, _collector!.Counters.DroppedKernel);
        for (var i = 0; i < 1000; i++) Send(new byte[500]); // They are not read.

        var dropped = _collector.Counters.DroppedKernel;
        Assert.InRange(dropped!.Value, 900, 999);
        await Wait.UntilAsync(() => DropsInProc(_collector.LocalEndPoint) == dropped);
        _collector.Dispose();
        Assert.Equal(dropped, _collector.Counters.DroppedKernel);
    }

    [Fact]
    public void The_receive_buffer_is_as_large_as_the_system_allows_and_told()
    {
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort, ReceiveBufferBytes = 64 * 1024 });
        Assert.InRange(_collector!.Counters.ReceiveBufferBytes, 64 * 1024, 2 * 64 * 1024); // Linux doubles the requested size.
    }

    [Fact]
    public async Task A_stop_reads_what_has_already_arrived()
    {
        var refusals = 3;
        _sink.OnDatagrams = count =>
        {
            _stop.Cancel();
            return refusals-- > 0 ? 0 : count; // The sink has no room at first.
        };
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        for (var i = 0; i < 500; i++) Send(BitConverter.GetBytes(i));
        await _collector!.RunAsync(_stop.Token).WaitAsync(Wait.Hang);
        for (var i = 0; i < 500; i++) Assert.Equal(i, BitConverter.ToInt32((await _sink.NextDatagram()).Datagram.Bytes.Span));
        Assert.Equal(0, _collector.Counters.DroppedSinkFull);
    }

    [Fact]
    public async Task A_stop_ends_the_waiting_and_frees_the_port()
    {
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        Run();
        Send([1]);
        await _sink.NextDatagram();
        await _stop.CancelAsync();
        await _run.WaitAsync(Wait.Hang);
        using var next = UdpCollector.Bind(new() { ListenerId = 0, EndPoint = _collector!.LocalEndPoint }, _sink);
    }

    [Fact]
    public void A_port_in_use_is_named_with_what_to_do()
    {
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        var refusal = Assert.Throws<ListenerException>(() =>
            UdpCollector.Bind(new() { ListenerId = 1, EndPoint = _collector!.LocalEndPoint }, _sink));
        Assert.StartsWith(
            $"Cannot listen on UDP {_collector!.LocalEndPoint}: Address already in use.", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failing_sink_ends_the_collector_with_its_exception()
    {
        _sink.OnDatagrams = _ => throw new InvalidOperationException("broken sink");
        Bind(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        Run();
        Send([1]);
        await Assert.ThrowsAsync<InvalidOperationException>(() => _run.WaitAsync(Wait.Hang));
    }

    /// <summary>While other processes open and close sockets, a row can come twice or be missing.</summary>
    private static long? DropsInProc(IPEndPoint endpoint)
    {
        var address = BitConverter.ToUInt32(endpoint.Address.GetAddressBytes());
        var local = string.Create(CultureInfo.InvariantCulture, $"{address:X8}:{endpoint.Port:X4}");
        var row = File.ReadLines("/proc/net/udp").Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .FirstOrDefault(columns => columns[1] == local);
        return row is null ? null : long.Parse(row[^1], CultureInfo.InvariantCulture);
    }

    private void Bind(UdpListenerOptions options) => _collector = UdpCollector.Bind(options, _sink);

    private void Run() => _run = _collector!.RunAsync(_stop.Token);

    private void Send(byte[] datagram)
    {
        var to = _collector!.LocalEndPoint;
        _sender.SendTo(datagram, to.AddressFamily == AddressFamily.InterNetwork ? to : new IPEndPoint(IPAddress.Loopback, to.Port));
    }
}
