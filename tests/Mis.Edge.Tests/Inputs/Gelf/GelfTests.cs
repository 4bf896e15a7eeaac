using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Gelf;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Gelf;

/// <summary>Listeners for GELF, on real sockets.</summary>
public sealed class GelfTests : IAsyncDisposable
{
    private const string Sent = """
        {"version":"1.1","host":"web1","short_message":"disk full","timestamp":1795176001.25,"level":3,
         "_app":"shop","_region":"eu","_host":"x"}
        """;

    private readonly MessageSink _sink = new();
    private readonly CancellationTokenSource _stop = new();
    private IInput? _input;
    private Task _run = Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run.WaitAsync(Wait.Hang);
        _input?.Dispose();
        _stop.Dispose();
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("gzip")]
    [InlineData("zlib")]
    [InlineData("chunks")]
    public async Task A_datagram_is_a_message_with_facts(string form)
    {
        using var sender = Start(port => new GelfUdpOptions("gelf", new(OwnAddress.Value, port)), SocketType.Dgram);
        foreach (var datagram in Datagrams(Encoding.UTF8.GetBytes(Sent), form)) await sender.SendAsync(datagram);
        await ExpectMessageAsync();
    }

    [Theory]
    [InlineData(" \r\n", true)]
    [InlineData("\0", true)]
    [InlineData("more", false)]
    [InlineData("\n" + Sent, false)]
    public async Task An_object_with_more_after_it_is_kept_as_a_text(string rest, bool isGelf)
    {
        using var sender = Start(port => new GelfUdpOptions("gelf", new(OwnAddress.Value, port)), SocketType.Dgram);
        await sender.SendAsync(Encoding.UTF8.GetBytes(Sent + rest));
        await Wait.UntilAsync(() => _sink.Messages.Count > 0);
        Assert.Equal([isGelf ? "disk full" : Sent + rest], _sink.Texts);
    }

    [Fact]
    public async Task Over_TCP_lines_without_a_zero_byte_are_kept_or_counted()
    {
        var streams = new GelfStreams(new(0, _sink, TimeProvider.System), 1_024);
        var line = "{\"short_message\":\"disk full\"}\n"u8.ToArray();
        await streams.Opened(0, 1, new(IPAddress.Loopback, 1));
        for (var i = 0; i < 5_000; i++) await streams.Chunk(1, line);
        await streams.Closed(1, default);
        Assert.Equal(5_000 * line.Length, _sink.Texts.Sum(text => text.Length) + _sink.Messages.Sum(one => one.Known?.LeftOutBytes ?? 0));
    }

    [Fact]
    public async Task Over_TCP_a_zero_byte_ends_a_message()
    {
        using var sender = Start(port => new GelfTcpOptions("gelf", new(OwnAddress.Value, port)), SocketType.Stream);
        var bytes = Encoding.UTF8.GetBytes(Sent);
        await sender.SendAsync(bytes.AsMemory(0, 40));
        await sender.SendAsync((byte[])[.. bytes[40..], 0, .. "second"u8, 0, .. "last"u8]);
        await Wait.UntilAsync(() => _sink.Messages.Count == 2);
        sender.Shutdown(SocketShutdown.Send);
        await Wait.UntilAsync(() => _sink.Messages.Count == 3);
        Assert.Equal(["disk full", "second", "last"], _sink.Texts);
    }

    [Fact]
    public async Task Over_TCP_a_message_that_is_too_long_is_cut_and_the_next_one_is_whole()
    {
        using var sender = Start(port => new GelfTcpOptions("gelf", new(OwnAddress.Value, port)), SocketType.Stream);
        var tooLong = Encoding.ASCII.GetBytes(new string('x', 300_000));
        ReadOnlyMemory<byte> rest = (byte[])[.. tooLong, 0, .. "next"u8, 0];
        while (!rest.IsEmpty) rest = rest[await sender.SendAsync(rest)..];
        await Wait.UntilAsync(() => _sink.Messages.Count == 2);
        Assert.Equal([(64 * 1024) + 1, 4], _sink.Texts.Select(text => text.Length));
        Assert.InRange(_sink.LargestBuffer, 1, (64 * 1024) + 1);
    }

    [Fact]
    public async Task A_packed_message_that_is_too_long_keeps_no_more_memory_than_the_limit_and_the_rest_is_counted()
    {
        using var sender = Start(port => new GelfUdpOptions("gelf", new(OwnAddress.Value, port)), SocketType.Dgram);
        await sender.SendAsync(Datagrams(Encoding.ASCII.GetBytes(new string('x', 300_000)), "gzip")[0]);
        await Wait.UntilAsync(() => _sink.Messages.Count > 0);
        Assert.Equal(((64 * 1024) + 1, 300_000 - (64 * 1024) - 1), (_sink.LargestBuffer, _sink.Messages[0].Known!.LeftOutBytes));
    }

    [Fact]
    public void Chunks_are_put_together_in_any_order_but_never_those_of_two_senders()
    {
        var chunks = new GelfChunks();
        var datagrams = Datagrams("abcdef"u8.ToArray(), "chunks");
        var (one, two) = (IPAddress.Parse("192.0.2.1"), IPAddress.Parse("192.0.2.2"));
        Assert.Null(chunks.Add(one, datagrams[2], 0));
        Assert.Null(chunks.Add(one, datagrams[2], 0));
        Assert.Null(chunks.Add(two, datagrams[0], 0));
        Assert.Null(chunks.Add(one, datagrams[1], 0));
        Assert.Equal("abcdef"u8, chunks.Add(one, datagrams[0], GelfChunks.MillisecondsMax)!.Value.Span);
        Assert.Equal(0, chunks.Incomplete);
        chunks.GiveUp(GelfChunks.MillisecondsMax + 1);
        Assert.Equal(1, chunks.Incomplete);
        Assert.Null(chunks.Add(two, datagrams[1], GelfChunks.MillisecondsMax + 2)); // The first part is gone.
    }

    [Fact]
    public void Incomplete_messages_have_a_limit()
    {
        var chunks = new GelfChunks();
        var datagram = new byte[8_192];
        (datagram[0], datagram[1], datagram[11]) = (0x1E, 0x0F, 128);
        for (var i = 0; i < 10_000; i++)
        {
            BitConverter.TryWriteBytes(datagram.AsSpan(2), (long)i);
            chunks.Add(IPAddress.Loopback, datagram, 0);
        }

        Assert.InRange(10_000 - chunks.Incomplete, 1, GelfChunks.BytesMax / 8_192);
        datagram[11] = 129;
        chunks.Add(IPAddress.Loopback, datagram, 0);
        Assert.Null(chunks.Add(IPAddress.Loopback, [0x1E, 0x0F, 1], 0));
    }

    [Theory]
    [InlineData(13)]
    [InlineData(8_192)]
    public void A_flood_of_chunks_displaces_no_message_of_another_address(int bytes)
    {
        var chunks = new GelfChunks();
        var other = IPAddress.Parse("192.0.2.7");
        chunks.Add(other, [0x1E, 0x0F, .. new byte[8], 0, 2, (byte)'a'], 0);
        byte[] datagram = [0x1E, 0x0F, .. new byte[8], 0, 2, .. new byte[bytes - 12]];
        for (var i = 0; i < 5_000; i++)
        {
            BitConverter.TryWriteBytes(datagram.AsSpan(2), (long)i);
            chunks.Add(IPAddress.Loopback, datagram, 0);
        }

        Assert.NotEqual(0, chunks.Incomplete);
        Assert.Equal("ab"u8.ToArray(), chunks.Add(other, [0x1E, 0x0F, .. new byte[8], 1, 2, (byte)'b'], 0)?.ToArray());
    }

    [Fact]
    public void A_packed_message_has_a_limit()
    {
        var packed = Datagrams(new byte[100 * 1024 * 1024], "gzip")[0];
        Assert.Equal(GelfPayload.BytesMax, GelfPayload.Unpack(packed).Length);
        Assert.Equal("x\u0001"u8, GelfPayload.Unpack("x\u0001"u8.ToArray()).Span); // Looks like zlib, and is not.
    }

    [Theory]
    [InlineData("1F8B00000000")]
    [InlineData("789C00000000")]
    [InlineData("782000000000")] // Asks for a dictionary (RFC 1950 section 2.2).
    [InlineData("78BB000000010000")]
    public void What_cannot_be_unpacked_stays_as_it_is(string datagram)
    {
        var bytes = Convert.FromHexString(datagram);
        Assert.Equal(bytes, GelfPayload.Unpack(bytes).Span);
    }

    private static byte[][] Datagrams(byte[] message, string form)
    {
        if (form == "plain") return [message];
        if (form == "chunks")
        {
            var size = (message.Length + 2) / 3;
            return [.. message.Chunk(size).Select((part, i) => (byte[])[0x1E, 0x0F, 1, 2, 3, 4, 5, 6, 7, 8, (byte)i, 3, .. part])];
        }

        using var packed = new MemoryStream();
        const CompressionMode Mode = CompressionMode.Compress;
        using (Stream packer = form == "gzip" ? new GZipStream(packed, Mode) : new ZLibStream(packed, Mode)) packer.Write(message);
        return [packed.ToArray()];
    }

    private Socket Start(Func<int, InputOptions> options, SocketType type)
    {
        var protocol = type == SocketType.Dgram ? ProtocolType.Udp : ProtocolType.Tcp;
        using var free = new Socket(AddressFamily.InterNetwork, type, protocol);
        free.Bind(OwnAddress.AnyPort);
        var port = ((IPEndPoint)free.LocalEndPoint!).Port;
        free.Dispose();
        _input = options(port).Create(new(0, _sink, TimeProvider.System));
        _input.Open();
        _run = _input.RunAsync(_stop.Token);
        var sender = new Socket(AddressFamily.InterNetwork, type, protocol);
        sender.Connect(OwnAddress.Value, port);
        return sender;
    }

    private async Task ExpectMessageAsync()
    {
        await Wait.UntilAsync(() => _sink.Messages.Count > 0);
        var (bytes, _, known) = Assert.Single(_sink.Messages);
        Assert.Equal("disk full"u8, bytes);
        Assert.Equal(("web1", "shop"), (Encoding.UTF8.GetString(known!.Host.Span), Encoding.UTF8.GetString(known.App.Span)));
        Assert.Equal((3, 1_795_176_001_250_000_000), (known.Severity, known.Time));
        Assert.Equal(["region=eu", "host=x"], known.Labels.Select(
            label => $"{Encoding.UTF8.GetString(label.Name.Span)}={Encoding.UTF8.GetString(label.Value.Span)}"));
    }
}
