using System.Buffers.Binary;
using System.IO.Compression;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Beats;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Inputs.Beats;

/// <summary>A listener for Lumberjack v2, on real connections.</summary>
public sealed class BeatsInputTests : IAsyncLifetime
{
    private readonly MessageSink _sink = new();
    private readonly FakeTimeProvider _time = new();
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-beats-").FullName;
    private readonly IPEndPoint _address = new(OwnAddress.Value, OwnPort.Next());
    private readonly List<Stream> _clients = [];
    private RunningInput? _running;

    public static TheoryData<string, byte[]> Violations => new()
    {
        { "Lumberjack v2", "POST /_bulk HTTP/1.1\r\n"u8.ToArray() },
        { "Lumberjack v2", "1W\0\0\0\u0001"u8.ToArray() },
        { "window frame", Event(1, "{}") },
        { "100000", Window(uint.MaxValue) },
        { "512 MiB", [.. Window(1), .. "2J"u8, .. Number(1), .. Number(uint.MaxValue)] },
        { "512 MiB", [.. Window(1), .. Compressed([.. "2J"u8, .. Number(1), .. Number((512 << 20) + 1)])] },
        { "0x43", [.. Window(1), .. Compressed(Compressed(Event(1, "{}")))] },
        { "more events", [.. Window(1), .. Compressed([.. Event(1, "{}"), .. Event(2, "{}")])] },
        { "within an event", [.. Window(1), .. Compressed(Event(1, "{}")[..^1])] },
        { "", [.. Window(1), .. "2C"u8, .. Number(4), .. "junk"u8] },
    };

    private long Acknowledged => Count("massif_listener_acknowledged_messages_total");

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var client in _clients) await client.DisposeAsync();
        var stopping = _running?.DisposeAsync().AsTask() ?? Task.CompletedTask;
        await AdvanceUntilAsync(() => stopping.IsCompleted);
        await stopping;
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task A_window_is_acknowledged_when_it_is_durable_and_until_then_only_kept_alive()
    {
        var durable = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sink.OnDurable = () => durable.Task;
        var client = await ConnectAsync();
        await client.WriteAsync((byte[])[.. Window(2), .. Event(7, Json("one")), .. Event(8, Json("two"))]);
        Assert.Equal(["one", "two"], await _sink.WaitAsync(2));
        var first = ReadAckAsync(client);
        await AdvanceUntilAsync(() => first.IsCompleted);
        Assert.Equal((0u, 0), (await first, Acknowledged));
        durable.SetResult();
        Assert.Equal(8u, await ReadFinalAckAsync(client));
        await Wait.UntilAsync(() => Acknowledged == 2);
    }

    [Fact]
    public async Task A_full_spool_holds_the_window_and_keeps_the_sender_alive()
    {
        var room = _sink.Block("one");
        var client = await ConnectAsync();
        await client.WriteAsync((byte[])[.. Window(2), .. Compressed([.. Event(1, Json("one")), .. Event(2, Json("two"))])]);
        await _sink.WaitAsync(1);
        var first = ReadAckAsync(client);
        await AdvanceUntilAsync(() => first.IsCompleted);
        Assert.Equal((0u, 1), (await first, _sink.Messages.Count));
        room.SetResult();
        Assert.Equal(2u, await ReadFinalAckAsync(client));
    }

    [Fact]
    public async Task The_rest_of_a_window_is_not_stored_after_a_keep_alive_has_failed()
    {
        var room = _sink.Block("one");
        var disconnected = new MemoryStream();
        await disconnected.DisposeAsync();
        var session = new BeatsSession(new(new(0, _sink, _time), 1_000), _time, new(disconnected, () => { }, _ => { }, default));
        session.Start(new(_address, default));
        byte[] frames = [.. Window(2), .. Compressed([.. Event(1, Json("one")), .. Event(2, Json("two"))])];
        var reading = session.TookAsync(frames).AsTask();
        await _sink.WaitAsync(1);
        await AdvanceUntilAsync(() => session.IsAbandoned);
        room.SetResult();
        Assert.Equal(CloseReason.Broken, await reading.WaitAsync(Wait.Hang));
        Assert.Equal(["one"], _sink.Texts);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(1_000)]
    public async Task Pipelined_windows_are_read_however_they_are_split(int size)
    {
        var client = await ConnectAsync();
        byte[] frames =
        [
            .. Window(3), .. Compressed([.. Event(1, Json("a")), .. Event(2, Json("b"))]), .. Event(3, Json("c")),
            .. Window(0),
            .. Window(2), .. Compressed(Event(1, Json("d"))), .. Compressed(Event(2, "no JSON")),
        ];
        foreach (var chunk in frames.Chunk(size)) await client.WriteAsync(chunk);
        Assert.Equal((3u, 2u), (await ReadAckAsync(client), await ReadAckAsync(client)));
        Assert.Equal(["a", "b", "c", "d", "no JSON"], _sink.Texts);
    }

    [Theory]
    [InlineData("""
        {"@timestamp":"2026-12-26T18:00:01.000Z","@metadata":{"beat":"filebeat"},"log":{"file":{"path":"/var/log/auth.log"}},
        "host":{"name":"web-1"},"message":"Dec 26 18:00:00 web-1 sshd[81]: Failed password for eve from 203.0.113.9 port 40020 ssh2"}
        """)]
    [InlineData("""
        {"@timestamp":"2026-12-26T18:00:01.000Z","message":"An account failed to log on.","winlog":{"channel":"Security",
        "event_id":"4625","computer_name":"web-1","event_data":{"TargetUserName":"eve","IpAddress":"203.0.113.9","LogonType":"3"}}}
        """)]
    public async Task Events_of_Filebeat_and_Winlogbeat_are_parsed(string json)
    {
        var client = await ConnectAsync();
        await client.WriteAsync((byte[])[.. Window(1), .. Compressed(Event(1, json.ReplaceLineEndings("")))]);
        await ReadAckAsync(client);
        var (bytes, peer, known) = Assert.Single(_sink.Messages);
        var draft = new EventDraft();
        ParserSet.Standard.Translator.Translate(bytes, new() { Known = known }, draft);
        Assert.Equal(
            ("login", EventOutcome.Failure, "web-1"),
            (draft.Action?.Text, draft.Outcome, Encoding.UTF8.GetString(draft.Text(EventField.Host))));
        Assert.True(IPAddress.IsLoopback(peer!.Address));
    }

    [Theory]
    [InlineData(200_000, 200_000)]
    [InlineData(5_000_000, 5_000_014)] // Too large to parse, so the whole object is the message.
    public async Task A_large_event_is_truncated_and_the_next_one_follows(int length, int messageLength)
    {
        var client = await ConnectAsync();
        await client.WriteAsync((byte[])[.. Window(2), .. Compressed([.. Event(1, Json(new('x', length))), .. Event(2, Json("next"))])]);
        Assert.Equal(2u, await ReadAckAsync(client));
        Assert.Equal((65_537, messageLength - 65_537), (_sink.LargestBuffer, _sink.Messages[0].Known!.LeftOutBytes));
        Assert.Equal("next", _sink.Texts[1]);
    }

    [Theory]
    [MemberData(nameof(Violations), DisableDiscoveryEnumeration = true)]
    public async Task A_violation_closes_the_connection_without_acknowledgment(string cause, byte[] frames)
    {
        var client = await ConnectAsync();
        await client.WriteAsync(frames);
        await Assert.ThrowsAnyAsync<IOException>(() => ReadAckAsync(client));
        string? logged = null;
        await Wait.UntilAsync(() => (logged = _running!.Input.Refused.Select(one => one.Take(0)).Max()) is not null);
        Assert.Contains(cause, logged, StringComparison.Ordinal);
        Assert.Equal((1, 0), (Count("massif_listener_connections_refused_total", "protocol_error"), Acknowledged));
    }

    [Fact]
    public async Task Senders_that_stall_in_large_events_are_disconnected_and_delay_nobody()
    {
        const int Senders = 40; // They announce more than the listener has.
        for (var i = 0; i < Senders; i++)
            await (await ConnectAsync()).WriteAsync((byte[])[.. Window(1), .. "2J"u8, .. Number(1), .. Number(1_000_000)]);
        var client = await ConnectAsync();
        await client.WriteAsync((byte[])[.. Window(1), .. Event(1, Json(new('x', 400_000)))]);
        Assert.Equal(1u, await ReadAckAsync(client));
        await AdvanceUntilAsync(() => Count("massif_listener_connections_refused_total", "partial_frame") == Senders);
    }

    [Fact]
    public async Task A_client_certificate_identifies_the_sender()
    {
        var files = new TestCertificates(_directory);
        using var certificate = X509Certificate2.CreateFromPemFile(files.Certificate("client"), files.Key("client"));
        var plain = await ConnectAsync(new(files.Certificate("server"), files.Key("server"), files.Authority));
        await using var client = new SslStream(plain, false, (_, server, _, _) => server is not null);
        await client.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions { TargetHost = TestCertificates.ServerName, ClientCertificates = [certificate] });
        await client.WriteAsync((byte[])[.. Window(1), .. Event(1, Json("one"))]);
        Assert.Equal(1u, await ReadAckAsync(client));
        Assert.Equal("CN=gateway.example", Encoding.UTF8.GetString(_sink.Messages.Single().Known!.PeerSubject.Span));
    }

    private static string Json(string message) => $"{{\"message\":\"{message}\"}}";

    private static byte[] Number(uint value)
    {
        var bytes = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, value);
        return bytes;
    }

    private static byte[] Window(uint count) => [.. "2W"u8, .. Number(count)];

    private static byte[] Event(uint sequence, string json) =>
        [.. "2J"u8, .. Number(sequence), .. Number((uint)json.Length), .. Encoding.ASCII.GetBytes(json)];

    private static byte[] Compressed(byte[] frames)
    {
        using var bytes = new MemoryStream();
        using (var zlib = new ZLibStream(bytes, CompressionLevel.Fastest, leaveOpen: true)) zlib.Write(frames);
        return [.. "2C"u8, .. Number((uint)bytes.Length), .. bytes.ToArray()];
    }

    private static async Task<uint> ReadAckAsync(Stream client)
    {
        var frame = new byte[6];
        await client.ReadExactlyAsync(frame).AsTask().WaitAsync(Wait.Hang);
        Assert.Equal("2A"u8.ToArray(), frame[..2]);
        return BinaryPrimitives.ReadUInt32BigEndian(frame.AsSpan(2));
    }

    private static async Task<uint> ReadFinalAckAsync(Stream client)
    {
        while (true)
            if (await ReadAckAsync(client) is > 0 and var sequence) return sequence;
    }

    private Task AdvanceUntilAsync(Func<bool> holds) => Wait.UntilAsync(() =>
    {
        _time.Advance(TimeSpan.FromSeconds(5));
        return holds();
    });

    private long Count(string name, string? reason = null) =>
        _running!.Input.Counters.Single(one => one.Name == name && one.Reason == reason).Value;

    private async Task<Stream> ConnectAsync(TlsFiles? tls = null)
    {
        _running ??= new(new BeatsOptions("beats", _address) { Tls = tls }, _sink, _directory, _time);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(_address);
        _clients.Add(new NetworkStream(socket, ownsSocket: true));
        return _clients[^1];
    }
}
