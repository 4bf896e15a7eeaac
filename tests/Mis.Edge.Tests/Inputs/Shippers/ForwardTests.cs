using System.Security.Cryptography;
using Massif.Get.Records.Shippers;
using Massif.Mis.Edge.Tests.Parsers;
using static Massif.Benchmarks.ShipperBodies;

namespace Massif.Mis.Edge.Tests.Inputs.Shippers;

public sealed class ForwardTests
{
    private const string Login = "Nov 20 12:00:01 web-1 sshd[7]: Failed password for eve from 203.0.113.9 port 4711 ssh2";

    private static readonly byte[] Tag = Pack("app"), Chunk = Map("chunk", "c"), Ack = Map("ack", "c");

    [Fact]
    public async Task All_modes_and_forms_of_time_are_read()
    {
        await using var edge = new ShipperEdge();
        byte[] members = [.. ShipperEdge.Gzip(ForwardEntry("e")), .. ShipperEdge.Gzip(ForwardEntry("f"))];
        var replies = await edge.ForwardAsync(
        [
            0xc0,
            .. List(Tag, [0xce, .. EventTime().AsSpan(2, 4)], Map("message", "a")),
            .. List(Tag, List(ForwardEntry("b"), ForwardEntry("c")), Chunk),
            .. List(Tag, Pack(ForwardEntry("d")), Map("compressed", "text")),
            .. List(Tag, Pack(members), Map("compressed", "gzip", "chunk", "c")),
            .. List(Tag, List(EventTime(), Map()), Map("log", "g"), Chunk),
            .. List(Tag, List(
                List(List(EventTime(-1), Map()), Map("zone", "eu")),
                List(List(EventTime(), Map("trace", "7")), Map("log", "h")),
                List(List(EventTime(-2), Map()), Map()),
                List([0xc7, 8, .. EventTime(fraction: 5).AsSpan(1)], Map("log", "i")))),
        ]);
        Assert.Equal([.. Ack, .. Ack, .. Ack], replies);
        Assert.Equal("abcdefghi", string.Concat(edge.Sink.Texts));
        Assert.Equal([0, 0, 0, 0, 0, 0, 0, 0, 5], edge.Sink.Messages.Select(one => one.Known!.Time - (Seconds * 1_000_000_000L)));
        Assert.Equal(("tag=app zone=eu trace=7", "tag=app"), (edge.LabelsOf(7), edge.LabelsOf(8)));
    }

    [Theory]
    [InlineData("96c0c3ffd1ff00cfffffffffffffffffd07f", "[null,true,-1,-256,18446744073709551615,127]")]
    [InlineData("dc0002ca3fc00000cb7ff8000000000000", """[1.5,"NaN"]""")]
    [InlineData("de000107c404225c0a1f", """{"7":"\"\\\n\u001f"}""")]
    [InlineData("819101d40102", """{"kQE=":"1AEC"}""")]
    public void A_request_is_found_byte_by_byte_and_any_value_is_kept(string value, string json)
    {
        var (decoder, request) = (new ForwardDecoder(1_000), List(Tag, EventTime(), [0x81, .. Pack("v"), .. Convert.FromHexString(value)]));
        for (var i = 1; i < request.Length; i++) Assert.InRange(decoder.Measure(request.AsMemory(0, i)), i + 1, request.Length);
        Assert.Equal(request.Length, decoder.Measure(request));
        Assert.Equal($"{{\"v\":{json}}}", ShipperEdge.Text(Assert.Single(decoder.Read(ForwardDecoder.Open(request)!)).Message));
    }

    [Fact]
    public async Task Deep_and_huge_records_do_not_cost_their_chunk()
    {
        await using var edge = new ShipperEdge();
        byte[] deep = [0x82, .. Map("log", "deep").AsSpan(1), .. Tag, .. Enumerable.Repeat((byte)0x91, 500_000), 1];
        var entries = List(List(EventTime(), deep), List(EventTime(), Map("a", new('\0', 3 << 20))), ForwardEntry("last"));
        Assert.Equal(Ack, await edge.ForwardAsync(List(Tag, entries, Chunk)));
        Assert.Equal([65_537, 65_537, 4], edge.Sink.Texts.Select(text => text.Length));
        Assert.Equal("deep", ShipperEdge.Text(edge.Sink.Messages[0].Known!.Text));
    }

    [Fact]
    public async Task A_violation_ends_the_connection_after_the_chunks_before_it()
    {
        await using var edge = new ShipperEdge();
        byte[][] violations =
        [
            Utf8("GET / HTTP/1.1"), [0xc1], [0x92, .. Tag, 0xc6, 0xff, 0xff, 0xff, 0xff], [0x92, .. Tag, 0xdd, 0xff, 0xff, 0xff, 0xff],
            List(Tag, Pack([.. ForwardEntry("x"), 0x92]), Chunk),
            List(Tag, Pack([.. Enumerable.Repeat<byte[]>([0x92, 1, 0x80], 500_001).SelectMany(entry => entry)]), Chunk),
            List(Tag, Pack(ShipperEdge.Gzip(new byte[9 << 20])), Map("compressed", "gzip")),
        ];
        foreach (var violation in violations) Assert.Equal(Ack, await edge.ForwardAsync([.. Of("forward", "a").Body, .. violation]));
        Assert.Empty(await edge.ForwardAsync(Of("forward", "x").Body[..^1]));
        await Wait.UntilAsync(() => edge.Refused("protocol_error") == violations.Length && edge.Refused("partial_frame") == 1);
        Assert.Equal("aaaaaaa", string.Concat(edge.Sink.Texts));
    }

    [Theory]
    [InlineData("secret", 1)]
    [InlineData("other", 0)]
    [InlineData(null, 0)]
    public async Task Only_a_sender_with_the_shared_key_is_heard(string? key, int stored)
    {
        await using var edge = new ShipperEdge("secret");
        await using var stream = await edge.ConnectAsync();
        var hello = new byte[47];
        await stream.ReadExactlyAsync(hello).AsTask().WaitAsync(Wait.Hang);
        var nonce = ShipperEdge.Text(hello.AsMemory(14, 16));
        string Digest(string host) => Convert.ToHexStringLower(SHA512.HashData(Utf8($"salt{host}{nonce}{key}")));
        var ping = key is null ? [] : List(Pack("PING"), Pack("web-1"), Pack("salt"), Pack(Digest("web-1")), Pack(""), Pack(""));
        await stream.WriteAsync((byte[])[.. ping, .. Of("forward", "a").Body, 0xc1]);
        using var reader = new StreamReader(stream);
        var replies = await reader.ReadToEndAsync().WaitAsync(Wait.Hang);
        Assert.Equal((stored, stored == 1), (edge.Sink.Messages.Count, replies.Contains(Digest("massif-edge"), StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Only_a_sender_that_waits_after_one_line_shortens_the_batch()
    {
        await using var edge = new ShipperEdge();
        await edge.SendAsync("forward", "a", "b");
        Assert.Equal(0, edge.Sink.PromptQuestions);
        await edge.SendAsync("forward", "c");
        Assert.Equal(1, edge.Sink.PromptQuestions);
    }

    [Theory]
    [InlineData("AAAAAAAAAAAAAAAAAAAAAA==", 2048)]
    [InlineData("0123456789abcdef", 22)] // Fluent Bit has no room for a long one.
    public async Task Two_acknowledgments_never_fit_into_one_read_of_Docker(string id, int bytes)
    {
        await using var edge = new ShipperEdge();
        var request = List(Tag, EventTime(), Map("log", "a"), Map("chunk", id));
        Assert.Equal(2 * bytes, (await edge.ForwardAsync([.. request, .. request])).Length);
    }

    [Theory]
    [InlineData("massif/web-1/example.org/shop/nginx:1.27", "web-1", "nginx", "container=web image=example.org/shop/nginx:1.27 id=4f1c")]
    [InlineData("4f1c", null, "", "container=web id=4f1c")]
    public async Task A_line_of_Docker_has_a_host_and_names_its_container(string tag, string? host, string program, string labels)
    {
        await using var edge = new ShipperEdge();
        await edge.ForwardAsync(List(Pack(tag), EventTime(), Map("container_id", "4f1c", "container_name", "/web", "log", Login)));
        var known = Assert.Single(edge.Sink.Messages).Known!;
        Assert.Equal((host ?? Environment.MachineName, program), (ShipperEdge.Text(known.Host), ShipperEdge.Text(known.App)));
        Assert.Equal(host is null, known.MayHaveHeader);
        Assert.Equal($"tag={tag} container_id=4f1c container_name=/web {labels}", edge.LabelsOf(0));
    }

    [Fact]
    public async Task Parts_of_a_Docker_line_are_joined_and_never_parsed_alone()
    {
        await using var edge = new ShipperEdge();
        static byte[] Part(string id, string ordinal, string last, string text, byte[]? options = null) => List(
            Tag, EventTime(), Map("log", text, "partial_id", id, "partial_ordinal", ordinal, "partial_last", last), options ?? [0xc0]);
        await edge.ForwardAsync(
        [
            .. Part("x", "1", "false", Login[..40]), .. Part("x", "2", "false", Login[40..]), .. Part("x", "3", "true", ""),
            .. Part("y", "1", "false", "GET /", Chunk), .. Part("y", "2", "true", Login, Chunk), .. Part("z", "1", "false", "open"),
        ]);
        Assert.Equal([Login, "GET /", Login, "open"], await edge.Sink.WaitAsync(4));
        Assert.Equal("203.0.113.9", new ParsedLine(Login, known: edge.Sink.Messages[0].Known)["source.ip"]);
        Assert.Equal("", new ParsedLine(Login, known: edge.Sink.Messages[2].Known)["source.ip"]);
    }
}
