using System.Text.Json.Nodes;
using static Massif.Benchmarks.ShipperBodies;

namespace Massif.Mis.Edge.Tests.Inputs.Shippers;

public sealed class ElasticsearchTests
{
    [Theory]
    [InlineData("{\"index\":{}}\n{\"message\":}", "index")]
    [InlineData("{\"create\":{}}\n[1]", "create")]
    [InlineData("{\"create\":{}}\n{}{}", "create")]
    [InlineData("{\"create\":{}}\n", "create")]
    [InlineData("{\"delete\":{\"_id\":\"1\"}}", "delete")]
    [InlineData("{\"update\":{\"_id\":\"1\"}}\n{\"doc\":{}}", "update")]
    [InlineData("{\"upsert\":{}}\n{\"message\":\"x\"}", "index")]
    [InlineData("{\"index\":{}}", "index")]
    [InlineData("stray", "index")]
    public async Task A_bad_item_fails_alone(string bad, string action)
    {
        await using var edge = new ShipperEdge();
        var body = "\uFEFF{\"index\":{\"_id\":\"a\\\"\"}}\r\n{\"message\":\"a\"}\r\n\r\n" + bad
            + "\n{ \"create\": {\"x\":{\"_index\":\"no\"},\"_index\":\"other\"} }\n{\"message\":\"b\"}";
        var (status, text) = await edge.PostAsync(("/logs/_bulk", "application/x-ndjson", Utf8(body)), "PUT");
        var items = JsonNode.Parse(text)!["items"]!.AsArray().Select(item => item!.AsObject().Single()).ToList();
        Assert.Equal((200, true), (status, (bool)JsonNode.Parse(text)!["errors"]!));
        Assert.Equal(["index 201", $"{action} 400", "create 201"], items.Select(item => $"{item.Key} {item.Value!["status"]}"));
        Assert.Equal("a\"", (string?)items[0].Value!["_id"]);
        Assert.Equal(["a", "b"], edge.Sink.Texts);
        Assert.Equal(("index=logs", "index=other", 1), (edge.LabelsOf(0), edge.LabelsOf(1), edge.Refused("bad_item")));
    }

    [Theory]
    [InlineData("", """{"create":{"_index":"logs","result":"created","status":201}}""")]
    [InlineData("errors,items.*.error,items.*.status", """{"create":{"status":201}}""")]
    [InlineData("errors,items.*.error", "")]
    public async Task A_filter_shortens_the_response(string filter, string items)
    {
        await using var edge = new ShipperEdge();
        var response = await edge.PostAsync(($"/_bulk?filter_path={filter}", Json, Of("bulk", "a").Body));
        Assert.Equal((200, $$"""{"took":0,"errors":false,"items":[{{items}}]}"""), response);
    }

    [Fact]
    public async Task The_response_to_Fluent_Bit_does_not_grow_with_its_chunk()
    {
        await using var edge = new ShipperEdge();
        edge.Client.DefaultRequestHeaders.Add("User-Agent", "Fluent-Bit");
        Assert.Equal((200, """{"took":0,"errors":false,"items":[]}"""), await edge.PostAsync(Of("bulk", "a")));
        Assert.Equal(["a"], edge.Sink.Texts);
    }

    [Theory]
    [InlineData("""{"settings":{"a":1},"aliases":{}}""", 200)]
    [InlineData("", 200)]
    [InlineData("""{"settings":{},"message":"login failed"}""", 404)]
    [InlineData("""[{"message":"login failed"}]""", 404)]
    [InlineData("login failed", 404)]
    public async Task An_event_is_not_acknowledged_as_a_new_index(string body, int status)
    {
        await using var edge = new ShipperEdge();
        Assert.Equal(status, (await edge.PostAsync(("/logs", Json, Utf8(body)), "PUT")).Status);
        Assert.Empty(edge.Sink.Messages);
    }

    [Theory]
    [InlineData("GET", "/", 200, "\"number\":\"8.")]
    [InlineData("HEAD", "/", 200, "")]
    [InlineData("GET", "/_license?human=false", 200, "\"status\":\"active\"")]
    [InlineData("GET", "/_xpack", 200, "\"ilm\"")]
    [InlineData("GET", "/_ilm/policy/filebeat", 200, "{}")]
    [InlineData("HEAD", "/_index_template/filebeat-9.1.0", 200, "")]
    [InlineData("GET", "/_nodes/ingest", 200, "{\"nodes\":{}}")]
    [InlineData("GET", "/_ingest/pipeline/filebeat-9.1.0-nginx-access-pipeline", 200, "{}")]
    [InlineData("GET", "/_data_stream/filebeat-9.1.0", 200, "{}")]
    [InlineData("PUT", "/_ilm/policy/filebeat", 200, "acknowledged")]
    [InlineData("PUT", "/_index_template/filebeat-9.1.0", 200, "acknowledged")]
    [InlineData("PUT", "/_data_stream/filebeat-9.1.0", 200, "acknowledged")]
    [InlineData("PUT", "/_ingest/pipeline/winlogbeat-routing", 200, "acknowledged")]
    [InlineData("PUT", "/%3Clogstash-%7Bnow%2Fd%7D-000001%3E", 200, "acknowledged")]
    [InlineData("GET", "/_cluster/health", 200, "green")]
    [InlineData("POST", "/logs/_doc", 201, "created")]
    [InlineData("POST", "/logs/_search", 405, "cannot search")]
    [InlineData("GET", "/_nodes/http", 405, "cannot search")]
    [InlineData("GET", "/logs/_doc/1", 405, "cannot search")]
    [InlineData("DELETE", "/_data_stream/logs", 405, "cannot search")]
    public async Task Other_calls_are_answered_as_clients_expect(string method, string path, int status, string part)
    {
        const string Compatible = "application/vnd.elasticsearch+json; compatible-with=9";
        await using var edge = new ShipperEdge();
        using var request = Request(edge.Url, (path, Json, Utf8("{}")));
        request.Method = new(method);
        request.Headers.Add("Accept", Compatible);
        using var response = await edge.Client.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.Equal((status, Compatible), ((int)response.StatusCode, response.Content.Headers.ContentType!.ToString()));
        Assert.Equal(["Elasticsearch"], response.Headers.GetValues("X-Elastic-Product"));
        Assert.Contains(part, method == "HEAD" ? text : JsonNode.Parse(text)!.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(status == 201 ? 1 : 0, edge.Sink.Messages.Count);
    }

    [Theory]
    [InlineData("{\"index\":{}}\n{}\n", 250_001, 413)]
    [InlineData("{}\n", 20_002, 400)]
    [InlineData("{\"delete\":{}}\n", 10_001, 400)]
    [InlineData("\n", 1, 400)]
    public async Task A_request_beyond_the_limits_is_rejected(string item, int count, int status)
    {
        await using var edge = new ShipperEdge();
        Assert.Equal(status, (await edge.PostAsync(("/_bulk", Json, Utf8(string.Concat(Enumerable.Repeat(item, count)))))).Status);
        Assert.Empty(edge.Sink.Messages);
    }
}
