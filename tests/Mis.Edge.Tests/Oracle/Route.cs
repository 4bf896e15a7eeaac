using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs.Journal;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Inputs;
using Massif.Mis.Edge.Tests.Inputs.Kubernetes;
using Massif.Mis.Edge.Tests.Inputs.Shippers;
using static Massif.Benchmarks.ShipperBodies;
using static Massif.Mis.Edge.Tests.Oracle.Writers;
using Received = System.Collections.Generic.IEnumerable<(byte[], System.Net.IPEndPoint?, Massif.Get.Parsers.MessageFacts?)>;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>A way by which events reach the parsers of an edge: a format, its wrappers and the real decoder of an input.</summary>
/// <param name="SendAsync">Sends events, and returns what the input passes on.</param>
/// <param name="IsFlat">Whether the format has neither arrays nor dictionaries.</param>
internal sealed record Route(Func<List<SentEvent>, Task<Received>> SendAsync, bool IsFlat = false)
{
    private const string Time = PodFixture.Time;
    private const int PartLength = 4_001; // At which a container runtime splits a line.

    private static readonly IPEndPoint Peer = new(IPAddress.Parse(Prediction.Sender), 4000);

    public static Dictionary<string, Route> All { get; } = new()
    {
        ["syslog, JSON"] = Decoded(sent => new(Utf8($"<14>1 {Time} h1 shop - - - {JsonLine(sent)}"), null)),
        ["syslog, logfmt"] = Decoded(sent => new(Utf8($"<14>Dec  1 10:00:00 h1 shop: {Logfmt(sent)}"), null)) with { IsFlat = true },
        ["file, JSON"] = new(all => FromFileAsync(all, JsonLine)),
        ["file, logfmt"] = new(all => FromFileAsync(all, Logfmt), IsFlat: true),
        ["file, Docker"] = new(all => FromFileAsync(all, sent => DockerLines(JsonLine(sent)))),
        ["file, Windows XML"] = new(all => FromFileAsync(all, WindowsXml), IsFlat: true),
        ["pod, CRI"] = new(FromPodAsync),
        ["journal"] = Decoded(FromJournal),
        ["HTTP"] = Posted(all => ("/v1/lines", Json, Lines(all, Document))),
        ["HTTP, whole objects"] = Posted(all => ("/v1/lines", Json, Lines(all, JsonLine))),
        ["bulk"] = Posted(all => ("/_bulk", Json, Lines(all, sent => "{\"create\":{}}\n" + Document(sent)))),
        ["bulk, Docker"] = Posted(all => Of("bulk", all.Select(sent => DockerLine(JsonLine(sent) + "\n")))),
        ["HEC, event"] = Posted(all => ("/services/collector", Json, Lines(all, sent => $"{{\"event\":{Document(sent)}}}"))),
        ["HEC, fields"] = Posted(all => ("/services/collector", Json, Lines(all, HecWithFields))),
        ["Loki, line"] = Posted(all => Of("loki-json", all.Select(JsonLine))),
        ["Loki, JSON metadata"] = Posted(all => (LokiPath, Json, LokiJson(all))) with { IsFlat = true },
        ["Loki, protobuf metadata"] =
            Posted(all => (LokiPath, Protobuf, Snappy(LokiStream("{job=\"j\"}", all.Select(LokiBytes))))) with { IsFlat = true },
        ["OTLP, JSON"] = Posted(all => ("/v1/logs", Json, OtlpJson(all))),
        ["OTLP, gRPC"] = Posted(all => (GrpcPath, Grpc, GrpcMessage(Otlp(all.Select(OtlpBytes))))),
        ["Forward"] = new(ForwardAsync),
        ["Beats"] = new(all => FromBeatsAsync(all, Document)),
        ["Beats, Winlogbeat"] = new(all => FromBeatsAsync(all, Winlogbeat), IsFlat: true),
        ["GELF"] = Decoded(sent => GelfMessage.Read(Utf8(Gelf(sent)))),
        ["Kafka"] = new(FromKafkaAsync),
    };

    private static string Document(SentEvent sent) => ToJson(sent.With("message"), sent.Style);

    private static byte[] Lines(List<SentEvent> all, Func<SentEvent, string> write) =>
        Utf8(string.Concat(all.Select(sent => write(sent) + "\n")));

    private static string DockerLine(string text) =>
        $"{{\"log\":{ToJson(text, EscapeStyle.Go)},\"stream\":\"stdout\",\"time\":\"{Time}\"}}";

    private static string DockerLines(string line) => string.Join('\n', PartsOf(line + "\n").Select(DockerLine));

    private static List<string> PartsOf(string line) => [.. line.EnumerateRunes().Chunk(PartLength).Select(part => string.Concat(part))];

    private static string HecWithFields(SentEvent sent) =>
        $"{{\"event\":{ToJson(sent.Message, sent.Style)},\"fields\":{ToJson(sent.FieldsAndLevel, sent.Style)}}}";

    private static string Gelf(SentEvent sent)
    {
        var fields = sent.FieldsAndLevel.ToDictionary(one => "_" + one.Key, one => one.Value);
        fields["short_message"] = sent.Message;
        return ToJson(fields, sent.Style);
    }

    private static string Winlogbeat(SentEvent sent) =>
        $"{{\"@timestamp\":\"{Time}\",\"winlog\":{{\"channel\":\"Security\",\"computer_name\":\"h1\",\"event_id\":\"4799\","
        + $"\"event_data\":{ToJson(TextsOf(sent.With("Text")), sent.Style)}}}}}";

    private static Dictionary<string, object> TextsOf(Dictionary<string, object> fields) =>
        fields.ToDictionary(one => one.Key, one => (object)SentEvent.TextOf(one.Value));

    private static byte[] LokiJson(List<SentEvent> all)
    {
        var entries = all.Select(
            sent => ToJson(new object[] { $"{Seconds}000000000", sent.Message, TextsOf(sent.FieldsAndLevel) }, sent.Style));
        return Utf8($"{{\"streams\":[{{\"stream\":{{\"job\":\"j\"}},\"values\":[{string.Join(',', entries)}]}}]}}");
    }

    private static byte[] LokiBytes(SentEvent sent) =>
    [
        .. LokiEntry(sent.Message),
        .. sent.FieldsAndLevel.SelectMany(one => Field(3, [.. Field(1, one.Key), .. Field(2, SentEvent.TextOf(one.Value))])),
    ];

    private static byte[] OtlpJson(List<SentEvent> all)
    {
        var records = all.Select(sent => ToJson(
            new Dictionary<string, object>
            {
                ["severityText"] = sent.Level ?? "",
                ["body"] = Member("stringValue", sent.Message),
                ["attributes"] = OtlpPairs(sent.Fields),
            },
            sent.Style));
        return Utf8($"{{\"resourceLogs\":[{{\"scopeLogs\":[{{\"logRecords\":[{string.Join(',', records)}]}}]}}]}}");
    }

    private static byte[] OtlpBytes(SentEvent sent) =>
        [.. OtlpRecord(sent.Message), .. Field(3, sent.Level ?? ""), .. OtlpPairs(6, sent.Fields)];

    private static Route Decoded(Func<SentEvent, SentRecord> decode) =>
        new(all => Task.FromResult<Received>([.. all.Select(decode).Select(record => (record.Message.ToArray(), Peer, record.Facts))]));

    private static Route Posted(Func<List<SentEvent>, (string, string, byte[])> request) => new(async all =>
    {
        await using var edge = new ShipperEdge();
        Assert.Contains((await edge.PostAsync(request(all))).Status, (int[])[0, 200, 204]);
        return edge.Sink.Messages;
    });

    private static SentRecord FromJournal(SentEvent sent)
    {
        ReadOnlySpan<byte> export = Utf8($"__CURSOR=c\n_HOSTNAME=h1\nSYSLOG_IDENTIFIER=shop\nPRIORITY=6\nMESSAGE={JsonLine(sent)}\n\n");
        Assert.True(new JournalExport(messageBytesMax: 65_536).TryRead(ref export, out var fields));
        var entry = new JournalEntry(fields!);
        return new(entry.Message, entry.Facts);
    }

    private static async Task<Received> ForwardAsync(List<SentEvent> all)
    {
        await using var edge = new ShipperEdge();
        var entries = all.SelectMany(sent => List(EventTime(), ToMessagePack(sent.With("log"))));
        Assert.Equal(Map("ack", "c"), await edge.ForwardAsync(List(Pack("t"), Pack([.. entries]), Map("chunk", "c"))));
        return edge.Sink.Messages;
    }

    private static async Task<Received> FromFileAsync(List<SentEvent> all, Func<SentEvent, string> write)
    {
        using var home = new TemporaryDirectory();
        var path = home[$"{Prediction.OfInput}.log"];
        await File.WriteAllBytesAsync(path, Lines(all, write));
        var sink = new MessageSink();
        await using var input = new RunningInput(new FilesOptions(Prediction.OfInput) { Paths = [new(path)] }, sink, home["state"]);
        await sink.WaitAsync(all.Count);
        return sink.Messages;
    }

    private static async Task<Received> FromPodAsync(List<SentEvent> all)
    {
        await using var pod = new PodFixture();
        var lines = all.Select(JsonLine).Select(PartsOf).SelectMany(
            parts => parts.Select((part, index) => $"{Time} stdout {(index + 1 < parts.Count ? 'P' : 'F')} {part}\n"));
        pod.Append("0.log", string.Concat(lines));
        await using var input = pod.Start("multiline: false");
        await pod.Sink.WaitAsync(all.Count);
        return pod.Sink.Messages;
    }

    private static async Task<Received> FromBeatsAsync(List<SentEvent> all, Func<SentEvent, string> write)
    {
        var sink = new MessageSink();
        var address = new IPEndPoint(OwnAddress.Value, OwnPort.Next());
        await using var input = new RunningInput(new BeatsOptions(Prediction.OfInput, address), sink, "");
        using var client = new TcpClient();
        await client.ConnectAsync(address);
        var frames = all.Select(write).Select(Utf8).SelectMany(
            (json, index) => (byte[])[.. "2J"u8, .. BigEndian(index + 1), .. BigEndian(json.Length), .. json]);
        await client.GetStream().WriteAsync((byte[])[.. "2W"u8, .. BigEndian(all.Count), .. frames]);
        await sink.WaitAsync(all.Count);
        return sink.Messages;

        static byte[] BigEndian(int number) => BitConverter.GetBytes(BinaryPrimitives.ReverseEndianness(number));
    }

    private static async Task<Received> FromKafkaAsync(List<SentEvent> all)
    {
        using var brokers = new KafkaBrokers();
        using var producer = new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = $"{brokers.Address}" }).Build();
        var partition = new TopicPartition(Prediction.OfInput, 0);
        await Task.WhenAll(all.Select(sent => producer.ProduceAsync(partition, new() { Value = Document(sent) })));
        var sink = new MessageSink();
        using var state = new TemporaryDirectory();
        var options = new KafkaOptions("kafka", [brokers.Address], [partition.Topic]) { Tls = false };
        await using var input = new RunningInput(options, sink, state.Path);
        await sink.WaitAsync(all.Count);
        return sink.Messages;
    }
}
