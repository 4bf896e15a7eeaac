using Massif.Get.Records;
using Massif.Get.Records.Otlp;
using static Massif.Benchmarks.ShipperBodies;

namespace Massif.Mis.Edge.Tests.Inputs.Shippers;

public sealed class GrpcTests
{
    [Fact]
    public async Task One_TLS_port_serves_both_versions_of_HTTP()
    {
        using var directory = new TemporaryDirectory();
        var certificates = new TestCertificates(directory.Path);
        await using var edge = new ShipperEdge(tls: new(certificates.Certificate("server"), certificates.Key("server"), null));
        await edge.SendAsync("otlp-grpc", "two");
        await edge.SendAsync("lines", "one");
        Assert.Equal(["two", "one"], edge.Sink.Texts);
    }

    [Fact]
    public async Task Each_failure_has_its_status()
    {
        await using var edge = new ShipperEdge();
        edge.Client.DefaultRequestHeaders.Add("grpc-encoding", "gzip");
        async Task<int> CallAsync(byte[] body, string path = GrpcPath) => (await edge.PostAsync((path, Grpc, body))).Status;
        var packed = ShipperEdge.Gzip(Otlp(OtlpRecord("a")));
        Assert.Equal(3, await CallAsync([]));
        Assert.Equal(3, await CallAsync(GrpcMessage(packed, 1)[..^1]));
        Assert.Equal(3, await CallAsync(GrpcMessage(packed[..^1], 1)));
        Assert.Equal(8, await CallAsync(GrpcMessage(ShipperEdge.Gzip(new byte[9 << 20]), 1)));
        Assert.Equal(12, await CallAsync(GrpcMessage(packed, 1), "/opentelemetry.proto.collector.trace.v1.TraceService/Export"));
        Assert.Equal(0, await CallAsync(GrpcMessage(packed, 1)));
        Assert.Equal(["a"], edge.Sink.Texts);
    }

    [Fact]
    public async Task An_invalid_record_is_a_partial_success()
    {
        await using var edge = new ShipperEdge();
        var expected = GrpcMessage(Field(1, [8, 1, .. Field(2, "The body is not a valid Protocol Buffers message")]));
        var response = await edge.PostAsync((GrpcPath, Grpc, GrpcMessage(Otlp(OtlpRecord("a"), [0xff], OtlpRecord("b")))));
        Assert.Equal((0, ShipperEdge.Text(expected)), response);
        Assert.Equal(["a", "b"], edge.Sink.Texts);
    }

    [Fact]
    public void The_shortcut_for_plain_records_changes_nothing()
    {
        var random = new Random(1);
        string[] names = ["host.name", "hostname", "service.name", "level", "time", "pri", "facility", "message", "sender", "x"];
        string[] values = ["", "a", "error", "35", "1795176001", "\"ö\n", new('x', 7_000)];
        string Any(string[] texts) => texts[random.Next(texts.Length)];
        byte[] Maybe(byte[] field) => random.Next(2) == 0 ? field : [];
        byte[] Pair(int number) => Maybe(Field(number, [.. Field(1, Any(names)), .. Field(2, Field(1, Any(values)))]));
        for (var i = 0; i < 2_000; i++)
        {
            byte[] record = [.. Maybe(OtlpRecord("x")), 16, (byte)random.Next(30), .. Maybe(Field(3, Any(values))), .. Pair(6), .. Pair(6)];
            var body = Field(1, Any(values));
            // A value that is repeated means the same, but is read the general way.
            byte[] records = [.. Field(2, [.. record, .. Field(5, body)]), .. Field(2, [.. record, .. Field(5, [.. body, .. body])])];
            byte[] group = [.. Field(1, [.. Pair(1), .. Pair(1)]), .. Field(2, [.. Maybe(Field(1, Field(1, "scope"))), .. records])];
            var read = OtlpProtobuf.Read(Field(1, group)).Select(Describe).ToList();
            Assert.Equal(read[1], read[0]);
        }
    }

    private static string Describe(SentRecord record) => record.Facts is not { } facts ? "" : string.Join('|', facts.Labels
        .SelectMany(label => new[] { label.Name, label.Value }).Concat([record.Message, facts.Host, facts.App, facts.Text])
        .Select(ShipperEdge.Text).Append($"{facts.Time} {facts.Severity} {facts.Facility} {facts.MayHaveHeader} {facts.HostCounts}"));
}
