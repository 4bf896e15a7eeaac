using System.Buffers;
using System.IO.Enumeration;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using Massif.Get.Records;
using Massif.Get.Records.Shippers;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>One request of an Elasticsearch client: documents, or a call that the client makes before it sends any.</summary>
/// <param name="path">The segments of the path.</param>
/// <param name="setup">The response to such a call; null for other requests.</param>
internal sealed class ElasticsearchProtocol(string[] path, string? setup) : IHttpProtocol
{
    private const int LinesMax = 500_000, IndexMax = 255, FlushBytes = 32 * 1024;
    private const string Acknowledged = """{"acknowledged":true}""";
    private const string License = """ "license":{"uid":"massif","type":"basic","mode":"basic","status":"active"}""";

    // The last release of version 8, because early Beats of that version reject a server that is older than they are.
    private const string Info = """
        {"name":"massif","cluster_name":"massif","cluster_uuid":"massif","version":{"number":"8.19.0","build_flavor":"default",
        "build_type":"massif","build_hash":"massif","build_date":"2025-01-01T00:00:00Z","build_snapshot":false,"lucene_version":"9.12.2",
        "minimum_wire_compatibility_version":"7.17.0","minimum_index_compatibility_version":"7.0.0"},"tagline":"You Know, for Search"}
        """;

    private readonly byte[] _index = Encoding.UTF8.GetBytes(path.Length > 1 ? path[0] : "");
    private readonly List<BulkItem> _items = [];
    private ReadOnlyMemory<byte> _body;

    public IReadOnlyList<string> Paths => ["/_bulk"];

    public bool HasEvents => setup is null || path is [[not '_', ..]]; // A new index must not be a misdirected event.

    public IEnumerable<string> Rejected => _items.Select(item => item.Error).OfType<string>();

    private bool IsBulk => path is [.., "_bulk"] and { Length: <= 3 };

    /// <summary>Returns the protocol for a request; null if it is not one of this API.</summary>
    public static ElasticsearchProtocol? Of(HttpRequest request)
    {
        var path = (request.Path.Value ?? "").Split('/', StringSplitOptions.RemoveEmptyEntries);
        var setup = (request.Method is "HEAD" ? "GET" : request.Method, path) switch
        {
            (_, [.., "_bulk" or "_simulate"]) => null,
            ("GET", []) => Info,
            ("GET", ["_license"] or ["_xpack"] or ["_xpack", "license"]) =>
                """{"features":{"ilm":{"available":true,"enabled":true}},""" + License + "}",
            ("GET", ["_cluster" or "_cat", "health", ..]) => """{"cluster_name":"massif","status":"green","timed_out":false}""",
            ("GET", ["_cat", "templates", ..]) => "[]",
            ("GET", ["_nodes", "ingest"]) => """{"nodes":{}}""", // Filebeat's modules fail if a node lacks one of their processors.
            ("GET" or "PUT" or "POST", ["_template" or "_index_template" or "_component_template" or "_data_stream" or "_alias", ..]
                or ["_ilm", "policy", ..] or ["_ingest", "pipeline", ..] or ["_aliases" or "_refresh"] or [_, "_refresh" or "_mapping"]) =>
                request.Method is "GET" ? "{}" : Acknowledged,
            ("PUT", [[not '_', ..]]) when request.HasJsonContentType() || request.ContentLength == 0 => Acknowledged, // A new index.
            _ => null,
        };
        return setup is not null || IsDocument(path, request) || Array.Exists(path, part => part[0] == '_') ? new(path, setup) : null;
    }

    public Refusal? Check(HttpRequest request) =>
        _index.Length > IndexMax ? Refusal.Malformed("The index name exceeds 255 bytes")
        : setup is not null || (request.Method is "POST" or "PUT" && (IsBulk || IsDocument(path, request))) ? null
        : Refusal.WrongMethod with { Text = "This Massif edge only accepts new documents; it cannot search, change or delete them" };

    public Task<ReadOnlyMemory<byte>> UnwrapAsync(HttpRequest request, ReadOnlyMemory<byte> body, BodyMemory.Share memory)
    {
        var lines = body.Span.Count((byte)'\n');
        if (lines > LinesMax) throw new RefusedRequestException(Refusal.TooLarge(0) with { Text = "The request exceeds 500,000 lines" });
        if (setup is null && !body.Span.ContainsAnyExcept(" \t\r\n"u8)) throw new RefusedRequestException(Refusal.NoData);
        memory.Take(lines * Unsafe.SizeOf<BulkItem>());
        _items.Capacity = (lines / 2) + 1;
        return Task.FromResult(body);
    }

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body) => setup is null
        ? RecordEnvelope.Split(IsBulk ? BulkRequest.Read(_body = body, _index, _items) : [BulkRequest.ReadDocument(body, _index)])
        : body.IsEmpty || DefinesIndex(body.Span) ? [] : throw new RefusedRequestException(Refusal.UnknownPath);

    public Task AcceptAsync(HttpContext context, int count)
    {
        if (setup is not null) return Begin(context).WriteAsync(setup);
        var index = JsonEncodedText.Encode(_index);
        // Fluent Bit resends a chunk whose response exceeds its buffer of 512 kB.
        var filter = context.Request.Headers.UserAgent == "Fluent-Bit" ? "errors" : context.Request.Query["filter_path"].ToString();
        if (IsBulk) return WriteItemsAsync(Begin(context), index, filter);
        context.Response.StatusCode = StatusCodes.Status201Created;
        return Begin(context).WriteAsync($$"""{"_index":"{{index}}","result":"created"}""");
    }

    public Task RefuseAsync(HttpContext context, Refusal refusal, int? number)
    {
        // rsyslog drops a batch after any error response, and retries only after a failed connection.
        if (IsRsyslog(context.Request) && refusal.Status == StatusCodes.Status503ServiceUnavailable) context.Abort();
        var (status, type) = refusal.Status switch
        {
            StatusCodes.Status503ServiceUnavailable => (StatusCodes.Status429TooManyRequests, "es_rejected_execution_exception"),
            StatusCodes.Status401Unauthorized or StatusCodes.Status403Forbidden => (refusal.Status, "security_exception"),
            _ => (refusal.Status, "illegal_argument_exception"),
        };
        context.Response.StatusCode = status;
        if (status == StatusCodes.Status401Unauthorized) context.Response.Headers.WWWAuthenticate = "Basic realm=\"massif\"";
        var error = ErrorOf(type, refusal.Text);
        return Begin(context).WriteAsync($"{{\"error\":{{\"root_cause\":[{{{error}}}],{error}}},\"status\":{status}}}");
    }

    private static bool DefinesIndex(ReadOnlySpan<byte> body)
    {
        var json = new Utf8JsonReader(body);
        try
        {
            json.Read();
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName && json.GetString() is "settings" or "mappings" or "aliases")
                json.Skip();
            return json.TokenType == JsonTokenType.EndObject;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static bool IsRsyslog(HttpRequest request) =>
        request.Headers.UserAgent.Count == 0 && request.ContentType == "application/json; charset=utf-8";

    private static bool IsDocument(string[] path, HttpRequest request) =>
        path is [_, "_doc"] or [_, "_doc" or "_create", _] || (path is [[not '_', ..], "events"] && IsRsyslog(request));

    private static string ErrorOf(string type, string reason) => $"\"type\":\"{type}\",\"reason\":\"{JsonEncodedText.Encode(reason)}\"";

    private static HttpResponse Begin(HttpContext context)
    {
        var accepted = context.Request.Headers.Accept.ToString().Split("compatible-with=");
        context.Response.Headers["X-Elastic-Product"] = "Elasticsearch"; // The official clients reject a response without it.
        context.Response.ContentType = accepted is [_, [>= '7' and <= '9' and var version, ..], ..]
            ? $"application/vnd.elasticsearch+json;compatible-with={version}"
            : "application/json";
        return context.Response;
    }

    /// <summary>Writes the results. The filter can shorten them, but never hides a failure.</summary>
    private async Task WriteItemsAsync(HttpResponse response, JsonEncodedText index, string filter)
    {
        bool Wants(string field) => filter is "" or ['-', ..] || filter.Split(',').Any(one => one == "items"
            || FileSystemName.MatchesSimpleExpression(one.Replace(".create", ".index", StringComparison.Ordinal), $"items.index.{field}"));
        var (hasNames, hasErrors) = (Wants("_index") || Wants("_id") || Wants("result"), Rejected.Any());
        var (json, result, previous) = (new ArrayBufferWriter<byte>(), Array.Empty<byte>(), default(BulkItem));
        json.Write(hasErrors ? "{\"took\":0,\"errors\":true,\"items\":["u8 : "{\"took\":0,\"errors\":false,\"items\":["u8);
        foreach (var item in hasNames || Wants("status") ? _items : _items.Where(item => item.Error is not null))
        {
            if (result.Length > 0) json.Write(","u8);
            if (item != previous) (previous, result) = (item, Encoding.UTF8.GetBytes(ResultOf(item, hasNames ? index.Value : null)));
            json.Write(result);
            if (json.WrittenCount < FlushBytes) continue;
            await response.Body.WriteAsync(json.WrittenMemory);
            json.ResetWrittenCount();
        }

        json.Write("]}"u8);
        await response.Body.WriteAsync(json.WrittenMemory);
    }

    private string ResultOf(BulkItem item, string? index)
    {
        var status = item.Error is null ? "201" : $"400,\"error\":{{{ErrorOf("illegal_argument_exception", item.Error)}}}";
        if (index is null) return $"{{\"{item.Action}\":{{\"status\":{status}}}}}";
        if (!_body[item.Index].IsEmpty) index = Encoding.UTF8.GetString(_body.Span[item.Index]);
        var id = _body[item.Id].IsEmpty ? "" : $"\"_id\":\"{Encoding.UTF8.GetString(_body.Span[item.Id])}\",";
        var result = item.Error is null ? "\"result\":\"created\"," : "";
        return $"{{\"{item.Action}\":{{\"_index\":\"{index}\",{id}{result}\"status\":{status}}}}}";
    }
}
