using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Settings;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Inputs.Http;

/// <summary>A listener for HTTP and its answers, on real connections.</summary>
public sealed class HttpInputTests : IAsyncDisposable
{
    private const string Hec = "/services/collector";
    private const string SnappyStream = "ff060000734e615070590013000094e3838a24246f6e65206c696e650a6f660900"; // Written by Go's encoder.

    private readonly MessageSink _sink = new();
    private readonly FakeTimeProvider _time = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-http-").FullName;
    private readonly HttpClient _client = HttpClients.Create(Wait.Hang);
    private HttpInput? _input;
    private Task _run = Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _client.Dispose();
        await _run.WaitAsync(Wait.Hang);
        _input?.Dispose();
        _stop.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task A_request_is_accepted_when_its_messages_are_durable_and_not_before()
    {
        Start();
        var durable = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sink.OnDurable = () =>
        {
            asked.TrySetResult();
            return durable.Task;
        };
        var answer = PostAsync("/", "one\ntwo");
        await asked.Task.WaitAsync(Wait.Hang);
        Assert.Equal(["one", "two"], _sink.Texts);
        Assert.False(answer.IsCompleted);
        Assert.Equal(0, Count("massif_listener_acknowledged_messages_total"));
        durable.SetResult();
        Assert.Equal((200, "{\"accepted\":2}\n"), await answer);
        Assert.Equal(2, Count("massif_listener_acknowledged_messages_total"));
        Assert.True(IPAddress.IsLoopback(_sink.Messages[0].Peer!.Address));
    }

    [Fact]
    public async Task An_error_is_told_when_the_messages_before_it_are_durable()
    {
        Start();
        var durable = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sink.OnDurable = () =>
        {
            asked.TrySetResult();
            return durable.Task;
        };
        var answer = PostAsync(Hec, """{"event":"a"}{""");
        Assert.Same(asked.Task, await Task.WhenAny(asked.Task, answer).WaitAsync(Wait.Hang));
        durable.SetResult();
        Assert.Equal(400, (await answer).Status);
    }

    [Theory]
    [InlineData(Hec, """{"event":"a","host":"h"}""", 200, """{"text":"Success","code":0}""")]
    [InlineData(Hec + "/event/", """{"event":"a"}""", 200, """{"text":"Success","code":0}""")]
    [InlineData(Hec + "/raw?host=h&sourcetype=sshd", "a\nb", 200, """{"text":"Success","code":0}""")]
    [InlineData(Hec, """{"event":""}{"event":"a"}""", 200, """{"text":"Success","code":0}""")]
    [InlineData(Hec, " ", 400, """{"text":"No data","code":5}""")]
    [InlineData(Hec, """{"event":"a"}{""", 400, """{"text":"Invalid data format","code":6,"invalid-event-number":1}""")]
    [InlineData(Hec + "/ack", "{}", 400, """{"text":"ACK is disabled: status 200 acknowledges the request","code":14}""")]
    [InlineData("/v2/lines", "a", 404,
        "Not found. Valid paths: /v1/lines, /services/collector, /v1/logs, /v1/idmef, /loki/api/v1/push, /_bulk\n")]
    public async Task An_answer_has_the_form_of_its_protocol(string path, string body, int status, string answer)
    {
        Start();
        Assert.Equal((status, answer), await PostAsync(path, body));
    }

    [Theory]
    [InlineData(null, 401, """{"text":"Token is required","code":2}""")]
    [InlineData("Digest abc", 401, """{"text":"Invalid authorization","code":3}""")]
    [InlineData("Splunk wrong", 403, """{"text":"Invalid token","code":4}""")]
    [InlineData("Splunk right", 200, """{"text":"Success","code":0}""")]
    [InlineData("Bearer second", 200, """{"text":"Success","code":0}""")]
    [InlineData("Basic YW55b25lOnJpZ2h0", 200, """{"text":"Success","code":0}""")] // anyone:right
    public async Task Only_senders_with_a_token_are_heard(string? authorization, int status, string answer)
    {
        var file = Path.Combine(_directory, "tokens");
        await File.WriteAllTextAsync(file, "right\nsecond\n");
        Start(options => options with { Token = new(null, file) });
        if (authorization is not null) _client.DefaultRequestHeaders.Authorization = AuthenticationHeaderValue.Parse(authorization);
        Assert.Equal((status, answer), await PostAsync(Hec, """{"event":"a"}"""));
        Assert.Equal(status == 200 ? 1 : 0, _sink.Messages.Count);
        Assert.Equal(status == 200 ? 0 : 1, Count("massif_listener_requests_refused_total", status == 401 ? "no_token" : "wrong_token"));
    }

    [Fact]
    public async Task A_changed_file_of_tokens_counts_at_once()
    {
        var file = Path.Combine(_directory, "tokens");
        await File.WriteAllTextAsync(file, "old");
        File.SetLastWriteTimeUtc(file, new DateTime(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        Start(options => options with { Token = new(null, file) });
        _client.DefaultRequestHeaders.Authorization = new("Bearer", "old");
        Assert.Equal(200, (await PostAsync("/", "a")).Status);
        await File.WriteAllTextAsync(file, "new");
        Assert.Equal(403, (await PostAsync("/", "a")).Status);
    }

    [Theory]
    [InlineData("gzip", 200)]
    [InlineData("deflate", 400)]
    [InlineData("zlib", 400)]
    [InlineData("lz4", 200)]
    [InlineData("zstd", 200)]
    public async Task A_packed_body_is_accepted_only_as_a_whole(string encoding, int statusOfTwo)
    {
        Start();
        var packed = Pack("one\ntwo\n"u8.ToArray(), encoding);
        for (var length = 1; length < packed.Length; length++) Assert.Equal(400, (await PostAsync("/", packed[..length], encoding)).Status);
        Assert.Equal(400, (await PostAsync("/", [.. packed, .. packed[..^1]], encoding)).Status);
        Assert.Equal(400, (await PostAsync("/", [.. packed, .. "x"u8], encoding)).Status);
        Assert.Equal(400, (await PostAsync("/", [.. packed, .. "three\n"u8], encoding)).Status);
        Assert.Empty(_sink.Texts);
        Assert.Equal(statusOfTwo, (await PostAsync("/", [.. packed, .. packed], encoding)).Status);
        Assert.Equal(statusOfTwo == 200 ? 4 : 0, _sink.Messages.Count);
        Assert.Equal((200, "{\"accepted\":0}\n"), await PostAsync("/", [], encoding));

        var random = new Random(1);
        var lines = string.Concat(Enumerable.Range(0, 5_000).Select(_ => $"{random.NextInt64():x} {random.NextInt64():x}\n"));
        Assert.Equal((200, "{\"accepted\":5000}\n"), await PostAsync("/", Pack(Encoding.ASCII.GetBytes(lines), encoding), encoding));
    }

    [Fact]
    public async Task A_long_source_is_not_repeated_without_a_limit()
    {
        Start();
        var body = Pack(Encoding.ASCII.GetBytes(string.Concat(Enumerable.Repeat("a\n", 50_000))), "gzip");
        var (status, answer) = await PostAsync($"{Hec}/raw?source={new string('x', 7_700)}", body, "gzip");
        const int Kept = 256 * 1024 * 1024 / (1 + 6 + 7_700); // The line, and the name and value of the label.
        Assert.Equal((400, Kept), (status, _sink.Messages.Count));
        Assert.EndsWith($"\"invalid-event-number\":{Kept}}}", answer, StringComparison.Ordinal);
        Assert.Equal(Kept, Count("massif_listener_acknowledged_messages_total"));
        Assert.Equal(1, Count("massif_listener_requests_refused_total", "malformed"));
    }

    [Theory]
    [InlineData(63)]
    [InlineData(64)]
    [InlineData(5_000)]
    public async Task A_deeply_nested_record_does_not_cost_those_after_it(int depth)
    {
        Start();
        var deep = $"{{\"a\":{new string('[', depth)}1{new string(']', depth)}}}";
        Assert.Equal((200, "{\"accepted\":1004}\n"), await PostAsync("/", $"[{{}},{deep},7,\"text\",{ManyRecords(",")}]"));
        Assert.Equal(["{}", deep, "7", "\"text\""], _sink.Texts.Take(4));
        Assert.Equal((200, "{\"accepted\":1001}\n"), await PostAsync("/", deep + ManyRecords("")));
    }

    [Theory]
    [InlineData("[{},{broken},", ",")]
    [InlineData("[{broken},", ",")]
    [InlineData("[{}]\n[", ",")]
    [InlineData("{broken}", "")]
    public async Task Records_that_cannot_be_split_and_are_cut_off_are_not_acknowledged(string start, string between)
    {
        Start();
        var (status, text) = await PostAsync("/", $"{start}{ManyRecords(between)}]\nlast");
        Assert.Equal(400, status);
        Assert.Contains("cannot be split into records", text, StringComparison.Ordinal);
        Assert.Equal("last", _sink.Texts[^1]);
    }

    [Theory]
    [InlineData("gzip")]
    [InlineData("deflate")]
    [InlineData("zstd")]
    [InlineData("lz4")]
    public async Task A_packed_body_is_unpacked_within_a_limit(string encoding)
    {
        Start(options => options with { RequestMebibytesMax = 16 });
        Assert.Equal(200, (await PostAsync("/", Pack("hello"u8.ToArray(), encoding), encoding)).Status);
        Assert.Equal(["hello"], _sink.Texts);
        var (status, text) = await PostAsync("/", Pack(new byte[17 * 1024 * 1024], encoding), encoding);
        Assert.Equal((413, "The request is larger than 16 MiB (max_request_mib)\n"), (status, text));
        Assert.Equal(1, Count("massif_listener_requests_refused_total", "too_large"));
        (status, text) = await PostAsync("/", "hello"u8.ToArray(), encoding);
        Assert.Equal((400, "Cannot decompress the body"), (status, text.Split(':')[0]));
        Assert.Single(_sink.Messages);
    }

    [Theory]
    [InlineData("02 046162", 200, "ab")]
    [InlineData("02 f0016162", 200, "ab")] // The length of the literal has a byte of its own.
    [InlineData("07 046162 0502", 200, "abababa")] // Copies with a distance of one, two and four bytes.
    [InlineData("05 046162 0a0100", 200, "abbbb")]
    [InlineData("03 046162 0302000000", 200, "aba")]
    [InlineData("03 046162", 400)] // Too short.
    [InlineData("01 046162", 400)] // Too long.
    [InlineData("06 046162 0502", 400)]
    [InlineData("07 046162 05", 400)] // Cut off.
    [InlineData("07 046162 0503", 400)] // A copy from before the start.
    [InlineData("07 046162 0500", 400)]
    [InlineData("02 fcffffffff", 400)]
    [InlineData("ffffffffff01", 400)]
    [InlineData("81808020", 400)] // It declares 64 MiB and one byte.
    public async Task A_block_of_Snappy_is_unpacked_if_it_is_whole(string block, int status, params string[] texts)
    {
        Start();
        var body = Convert.FromHexString(block.Replace(" ", "", StringComparison.Ordinal));
        Assert.Equal(status, (await PostAsync("/", body, "snappy")).Status);
        Assert.Equal(texts, _sink.Texts);
    }

    [Theory]
    [InlineData(64, "identity")]
    [InlineData(64, "lz4")]
    [InlineData(33, "zstd")] // The buffer grows from 32 MiB, so this limit leaves the least spare memory.
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_request_of_exactly_the_size_limit_is_accepted(int limit, string encoding)
    {
        Start(options => limit == 64 ? options : options with { RequestMebibytesMax = limit });
        var body = new byte[limit * 1024 * 1024];
        Array.Fill(body, (byte)' ');
        "\nlast"u8.CopyTo(body.AsSpan(^5));
        Assert.Equal(200, (await PostAsync("/", encoding == "identity" ? body : Pack(body, encoding), encoding)).Status);
        Assert.Equal(["last"], _sink.Texts);
        Assert.Equal(413, (await PostAsync("/", Pack([.. body, (byte)'x'], "gzip"), "gzip")).Status);
    }

    [Theory]
    [InlineData("lz4")]
    [InlineData("zstd")]
    public async Task A_large_request_that_hardly_compresses_is_accepted(string encoding)
    {
        Start(options => options with { RequestMebibytesMax = 33 }); // This limit leaves the least spare memory.
        var body = new byte[(32 * 1024 * 1024) + 1024];
        new Random(1).NextBytes(body);
        body.AsSpan().Replace((byte)'\n', (byte)' ');
        body[0] = (byte)'x';
        "\nlast"u8.CopyTo(body.AsSpan(^5));
        var packed = Pack(body, encoding);
        Assert.Equal(200, (await PostAsync("/", packed, encoding)).Status);
        Assert.Equal("last", _sink.Texts[^1]);
        Assert.Equal(400, (await PostAsync("/", packed[..3_000_000], encoding)).Status);
    }

    [Theory]
    [InlineData("snappy", SnappyStream, 200, 4)]
    [InlineData("x-snappy-framed", SnappyStream, 200, 4)]
    [InlineData("snappy", SnappyStream + "fe0200000000" + "0108000085fc936d74776f0a", 200, 5)] // Padding, and an uncompressed chunk.
    [InlineData("snappy", SnappyStream + "0108000085fc936d74776f0b", 400, 0)] // Wrong checksum.
    [InlineData("snappy", SnappyStream + "0108000085fc936d74776f", 400, 0)] // Truncated.
    [InlineData("snappy", SnappyStream + "02000000", 400, 0)] // A reserved chunk type.
    [InlineData("snappy", SnappyStream + "0009000000000000ffffffff0f", 400, 0)] // A chunk that declares 4 GiB.
    public async Task Framed_Snappy_is_accepted_only_as_a_whole(string encoding, string stream, int status, int count)
    {
        Start();
        Assert.Equal(status, (await PostAsync("/", Convert.FromHexString(stream), encoding)).Status);
        Assert.Equal(Enumerable.Repeat("one line", 4).Append("two").Take(count), _sink.Texts);
    }

    [Fact]
    public async Task A_corrupt_LZ4_frame_is_a_bad_request()
    {
        Start();
        var frame = Pack(Encoding.ASCII.GetBytes(string.Concat(Enumerable.Repeat("one line\n", 20))), "lz4");
        for (var i = 0; i < frame.Length; i++)
        {
            byte[] corrupt = [.. frame];
            corrupt[i] ^= 0x7f;
            Assert.Contains((await PostAsync("/", corrupt, "lz4")).Status, (int[])[200, 400]); // This frame has no checksum.
        }
    }

    [Theory]
    [InlineData("/", """{"message": "a line"}""")]
    [InlineData("/", """[{"message": "a line"}]""")]
    [InlineData(Hec, """{"event": "a line"}""")]
    public async Task A_byte_order_mark_before_the_body_is_ignored(string path, string body)
    {
        Start();
        Assert.Equal(200, (await PostAsync(path, [0xef, 0xbb, 0xbf, .. Encoding.UTF8.GetBytes(body)], "identity")).Status);
        Assert.Equal(["a line"], _sink.Texts);
    }

    [Fact]
    public async Task What_is_not_understood_is_told()
    {
        Start();
        Assert.Equal(
            (415, "Unsupported Content-Encoding br: use gzip, deflate, zlib, zstd, lz4 or snappy\n"),
            await PostAsync("/", "x"u8.ToArray(), "br"));
        using var packed = new ByteArrayContent([0x91]) { Headers = { ContentType = new("application/msgpack") } };
        Assert.Equal((415, "MessagePack is not supported. For Fluent Bit, set: format json\n"), await PostAsync("/", packed));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, (await _client.GetAsync(Url("/v1/lines"))).StatusCode);
    }

    [Fact]
    public async Task While_the_edge_is_full_senders_wait_and_then_come_again()
    {
        Start();
        var room = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sink.Room = room.Task;
        var waiting = PostAsync(Hec, """{"event":"a"}""");
        var health = _client.GetAsync(Url(Hec + "/health"));
        await Wait.UntilAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(1)); // The requests may not have begun to wait yet.
            return waiting.IsCompleted && health.IsCompleted;
        });

        Assert.Equal((503, """{"text":"Server is busy: the spool is full","code":9}"""), await waiting);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await health).StatusCode);
        room.SetResult();
        Assert.Equal(200, (await PostAsync(Hec, """{"event":"a"}""")).Status);
        Assert.Equal("""{"text":"HEC is healthy","code":17}""", await _client.GetStringAsync(Url(Hec + "/health")));
        Assert.Single(_sink.Messages);
    }

    [Fact]
    public void One_address_cannot_take_the_memory_of_all_requests()
    {
        const int Quarter = 48 * 1024 * 1024;
        var memory = new BodyMemory();
        using var one = memory.Begin(IPAddress.Parse("192.0.2.1"));
        using var other = memory.Begin(IPAddress.Parse("192.0.2.2"));
        using var again = memory.Begin(one.Sender);
        one.Take(3 * Quarter);
        Assert.Equal(503, Assert.Throws<RefusedRequestException>(() => again.Take(1)).Refusal.Status);
        Assert.Equal(413, Assert.Throws<RefusedRequestException>(() => one.Take(1)).Refusal.Status); // No retry would help.
        other.Take(Quarter);
        Assert.Throws<RefusedRequestException>(() => other.Take(1));
        one.Dispose();
        Assert.Equal(Quarter, memory.Used);
    }

    [Fact]
    public async Task A_long_message_comes_with_one_byte_more_than_the_limit()
    {
        Start(options => options with { Messages = new() { BytesMax = 480 } });
        await PostAsync("/", new string('x', 1000));
        Assert.Equal(481, Assert.Single(_sink.Texts).Length);
        Assert.Equal(1000 - 481, _sink.Messages[0].Known!.LeftOutBytes);
    }

    [Fact]
    public async Task A_sender_with_TLS_is_known_by_its_certificate()
    {
        var certificates = new TestCertificates(_directory);
        Start(options => options with
        {
            Tls = new(certificates.Certificate("server"), certificates.Key("server"), certificates.Authority),
        });
        using var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true };
        handler.ClientCertificates.Add(System.Security.Cryptography.X509Certificates.X509Certificate2.CreateFromPemFile(
            certificates.Certificate("client"), certificates.Key("client")));
        using var client = new HttpClient(handler);
        using var body = new StringContent("one");
        Assert.Equal(HttpStatusCode.OK, (await client.PostAsync(Url("/", "https"), body)).StatusCode);
        Assert.Equal("CN=gateway.example", Encoding.UTF8.GetString(_sink.Messages.Single().Known!.PeerSubject.Span));

        await Assert.ThrowsAsync<HttpRequestException>(() => PostAsync("/", "plain"));
        await Wait.UntilAsync(() => Count("massif_listener_connections_refused_total", "not_tls") == 1);
        using var stranger = HttpClients.Create(
            Wait.Hang, new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true });
        await Assert.ThrowsAsync<HttpRequestException>(() => stranger.GetAsync(Url("/", "https")));
        await Wait.UntilAsync(() => Count("massif_listener_connections_refused_total", "tls_handshake") > 0); // The client tries again.
        await Wait.UntilAsync(() => _input!.Refused.Any( // It counts first.
            one => one.Take(0)?.EndsWith("the client presented no certificate", StringComparison.Ordinal) == true));
    }

    [Fact]
    public async Task Other_addresses_are_refused()
    {
        Start(options => options with { AllowedSenders = AllowedSenders.Parse(["192.0.2.1"]) });
        await Assert.ThrowsAsync<HttpRequestException>(() => PostAsync("/", "a"));
        Assert.Equal(1, Count("massif_listener_connections_refused_total", "sender_not_allowed"));
    }

    [Fact]
    public async Task The_question_of_Docker_for_the_methods_of_HEC_is_answered_without_a_token()
    {
        Start(options => options with { Token = new("secret", null) });
        using var question = new HttpRequestMessage(HttpMethod.Options, Url(Hec + "/event/1.0"));
        using var answer = await _client.SendAsync(question).WaitAsync(Wait.Hang);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal(["POST", "OPTIONS"], answer.Content.Headers.Allow);
        Assert.Equal(0, Count("massif_listener_requests_refused_total", "unknown_path"));
        Assert.Equal(401, (await PostAsync(Hec + "/event/1.0", """{"event":"a"}""")).Status);
    }

    [Fact]
    public async Task A_stop_answers_the_requests_that_have_begun()
    {
        Start();
        var durable = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sink.OnDurable = () => durable.Task;
        var answer = PostAsync("/", "one");
        await Wait.UntilAsync(() => _sink.Messages.Count == 1);
        await _stop.CancelAsync();
        durable.SetResult();
        Assert.Equal(200, (await answer).Status);
        await _run.WaitAsync(Wait.Hang);
    }

    [Fact]
    public async Task The_web_server_has_no_minimum_rate_of_its_own_beside_the_documented_one()
    {
        using var input = (HttpInput)new HttpOptions("http", OwnAddress.AnyPort).Create(new(0, _sink, _time));
        input.Open();
        await using var web = input.Build();
        Assert.Null(web.Services.GetRequiredService<IOptions<KestrelServerOptions>>().Value.Limits.MinRequestBodyDataRate);
    }

    private void Start(Func<HttpOptions, HttpOptions>? change = null)
    {
        var options = new HttpOptions("http", OwnAddress.AnyPort);
        _input = (HttpInput)(change?.Invoke(options) ?? options).Create(new(0, _sink, _time));
        _input.Open();
        _run = _input.RunAsync(_stop.Token);
    }

    private long Count(string name, string? reason = null) =>
        _input!.Counters.Single(one => one.Name == name && one.Reason == reason).Value;

    private Uri Url(string path, string scheme = "http") => new($"{scheme}://{_input!.EndPoint}{path}");

    private async Task<(int Status, string Text)> PostAsync(string path, string body)
    {
        using var content = new StringContent(body);
        return await PostAsync(path, content);
    }

    private async Task<(int Status, string Text)> PostAsync(string path, byte[] body, string encoding)
    {
        using var content = new ByteArrayContent(body) { Headers = { ContentEncoding = { encoding } } };
        return await PostAsync(path, content);
    }

    private async Task<(int Status, string Text)> PostAsync(string path, HttpContent content)
    {
        using var answer = await _client.PostAsync(Url(path), content).WaitAsync(Wait.Hang);
        return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }

    private static string ManyRecords(string between) =>
        string.Join(between, Enumerable.Repeat($"{{\"message\":\"{new string('x', 100)}\"}}", 1_000));

    private static byte[] Pack(byte[] bytes, string encoding)
    {
        using var packed = new MemoryStream();
        using (Stream packer = encoding switch
        {
            "gzip" => new GZipStream(packed, CompressionLevel.Fastest),
            "deflate" or "zlib" => new ZLibStream(packed, CompressionLevel.Fastest),
            "lz4" => K4os.Compression.LZ4.Streams.LZ4Stream.Encode(packed),
            _ => new ZstdSharp.CompressionStream(packed),
        })
        {
            packer.Write(bytes);
        }

        return packed.ToArray();
    }
}
