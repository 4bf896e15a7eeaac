using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs.Kubernetes;
using Massif.Mis.Edge.Processing.Parsers;
using static Massif.Mis.Edge.Tests.Inputs.Kubernetes.PodFixture;

namespace Massif.Mis.Edge.Tests.Inputs.Kubernetes;

public sealed class PodMetadataTests
{
    private static readonly string[] Fixed =
    [
        "host.name", "@timestamp", "container.name", "container.image.name", "container.id", "labels.orchestrator.namespace",
        "labels.orchestrator.resource.label", "labels.host.hostname",
    ];

    [Fact]
    public async Task No_line_displaces_the_metadata_whichever_parser_the_pod_chooses()
    {
        await using var it = new PodFixture();
        var container = new string('c', 63);
        var facts = it.Options().FactsOf(new("shop", "web", "u", container), null);
        var forged = Fixed.ToDictionary(name => name.Replace("labels.", "", StringComparison.Ordinal), _ => "2026-01-01T00:00:00Z");
        var filler = ForbiddenFields.Possible.Select(FieldNames.NameOf).ToDictionary(name => name, _ => "\t" + new string('x', 2000));
        string[] own = [JsonSerializer.Serialize(forged), JsonSerializer.Serialize(filler), "2020-01-01T00:00:00Z stdout F x", ""];
        foreach (var line in Parsers.ParsedLine.Examples.Concat(own))
        {
            var (parsed, header) = (new Parsers.ParsedLine(line), new Parsers.ParsedLine(line, headerOnly: true));
            string[] apps = ["app", "nginx", header["process.name"], .. parsed["event.dataset"].Split('.')];
            var docker = JsonSerializer.Serialize(new { log = header["message"] + "\n", stream = "stdout", time = Time });
            foreach (var known in apps.Where(app => app != "").Select(app => facts with { App = Encoding.UTF8.GetBytes(app) }))
            {
                var sent = new ArrayBufferWriter<byte>();
                AgentMessage.Write(sent, Encoding.UTF8.GetBytes(docker), new(known));
                Assert.True(AgentMessage.TryRead(sent.WrittenSpan, out var text, out var ofAgent));
                Assert.Equal($"n1|{Time}|{container}|||shop||", Values(text, ofAgent.Facts, Fixed));
                Assert.Equal($"n1|{Time}|{container}|||shop||", Values(Encoding.UTF8.GetBytes(Cri(line)), known, Fixed));
            }
        }
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("shop")]
    public async Task An_anonymized_user_name_hides_neither_node_nor_namespace(string user)
    {
        await using var it = new PodFixture();
        var pipeline = new Pipeline.TestPipeline("pipeline: [{anonymise: {fields: [user.name], how: mask}}]")
        {
            Known = it.Options().FactsOf(new("shop", "web", "u", "sshd"), null),
        };
        var changed = pipeline.Take(Cri($"Invalid user {user} from 192.0.2.10 port 22"))!.Value;
        string[] names = ["user.name", "host.name", "labels.orchestrator.namespace"];
        Assert.Equal("*** n1 shop", string.Join(' ', names.Select(name => changed.GetProperty(name).GetString())));
    }

    [Fact]
    public async Task Logs_flow_while_the_API_server_fails_and_get_their_pods_once_the_token_is_rotated()
    {
        await using var it = new PodFixture();
        it.Pods =
        [
            Pod("web", meta: ",'labels':{'app':'shop','other':'x'}"),
            Pod("etcd", meta: ",'annotations':{'kubernetes.io/config.mirror':'abc','massif/app':'no','massif/app.app':'redis'}"),
            Pod("thief", meta: ",'annotations':{'kubernetes.io/config.mirror':'u-web','massif/app':'sshd'}"),
        ];
        await it.ServeAsync("expired");
        it.Append("0.log", Cri("a"));
        await using var input = it.Start("labels: [app]\nmultiline: false");
        await it.LinesAsync(1);
        await Wait.UntilAsync(() => input.Input.Counters[^1].Value > 0);
        Assert.EndsWith("401 Unauthorized", input.Input.Warning, StringComparison.Ordinal);

        it.Home.Write("token", "valid\n");
        await Wait.UntilAsync(() => input.Input.Warning is null);
        it.Append("0.log", Cri("b"));
        it.Append("0.log", Cri("c"), "etcd_abc");
        await it.LinesAsync(3);

        Assert.Equal(
            ["a|app||", "b|nginx|r.example/nginx:1|[\"app:shop\"]", "c|redis|r.example/nginx:1|"],
            it.Sink.Messages.Select(one => Values(one.Bytes, one.Known!, "message", "process.name", Fixed[3], Fixed[6]))
                .Order(StringComparer.Ordinal));
        Assert.EndsWith("spec.nodeName%3Dn1", it.Watches.First(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_agent_that_anonymizes_and_forbids_fields_preserves_the_metadata()
    {
        await using var it = new PodFixture();
        using var both = new Agent.AgentAndEdge(
            "pipeline: [{anonymise: {fields: [user.name], how: mask}}]",
            inputs: "kubernetes: [{name: pods, api: false, forbidden_fields: [source.ip]}]");
        var line = Cri("""{"message":"hi","user.name":"alice","container.name":"db","container.image.name":"db","host.name":"db"}""");
        both.Read(line.TrimEnd(), it.Options().FactsOf(new("shop", "web", "u", "app"), null));

        var sent = Assert.Single(both.Deliver(), one => one.TryGetProperty("user.name", out _));
        var json = JsonElement.Parse(PodLabels.AddTo(sent.GetRawText()));
        string[] names = ["user.name", "host.name", "container.name", "orchestrator.namespace"];
        Assert.Equal("*** n1 app shop", string.Join(' ', names.Select(name => json.GetProperty(name))));
        Assert.False(json.TryGetProperty("container.image.name", out _));
    }

    private static string Values(ReadOnlySpan<byte> line, MessageFacts known, params string[] names)
    {
        var draft = new EventDraft();
        var values = new List<string>();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        ParserSet.Standard.Translator.Translate(line, new() { Known = known, ReceivedWallNanoseconds = 1_796_126_400_000_000_000 }, draft);
        Assert.True(builder.TryAdd(draft));
        Assert.True(BatchReader.TryOpen(builder.Build(), out var batch, out var reason), reason);
        foreach (var name in names) values.Add(ParserExample.ValueOf(batch[0], name));
        return string.Join('|', values);
    }
}
