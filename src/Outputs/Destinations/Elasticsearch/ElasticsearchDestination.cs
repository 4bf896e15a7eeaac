using System.Buffers;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Elasticsearch;

/// <summary>Writes into a data stream of Elasticsearch or OpenSearch with the bulk API.</summary>
/// <remarks>
/// The id of a record is the id of its document, and the action is <c>create</c>. So a record that comes again is answered with 409 and
/// stays there once.
/// </remarks>
internal sealed class ElasticsearchDestination(ElasticsearchDestinationOptions options, TimeProvider time) : IDestination
{
    private const int DocumentIdBytesMax = 512; // Elasticsearch refuses a longer _id.
    private const int ActionBytes = 64; // The line before each document.
    private const int RepeatsMax = 4;

    // Only what is needed of the answer: without this it has 300 bytes per document.
    private const string Filter = "filter_path=errors,items.*.status,items.*.error.type,items.*.error.reason";

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);

    private readonly HttpSender _http = new(options.Http, "ApiKey", time);
    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly BlockParts _parts = new(options.Http.RequestBytes, ActionBytes);

    /// <inheritdoc />
    public async Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        _http.Open();
        if (!options.Template) return;

        // Operators add their own settings to the template, for example how long indices are kept. So an existing one stays as it is.
        var path = $"_index_template/{options.DataStream}";
        var found = await _http.SendAsync(HttpMethod.Get, path, null, cancel);
        if (found.IsSuccess) return;
        if (found.Status != HttpStatusCode.NotFound) throw _http.Refusal(found);
        using var template = new ByteArrayContent(IndexTemplate.Of(options.DataStream));
        template.Headers.ContentType = new("application/json");
        var made = await _http.SendAsync(HttpMethod.Put, path, template, cancel);
        if (!made.IsSuccess) throw _http.Refusal(made);
    }

    /// <inheritdoc />
    public Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel) =>
        _parts.SendAsync(records, (from, to) => SendAsync(records, from, to, _parts.Refused, cancel));

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    // Null if each document was taken, or refused for itself. Documents that the cluster could not take now are sent again.
    private async Task<PartRefusal?> SendAsync(
        IReadOnlyList<OutputRecord> records, int from, int to, List<RefusedRecord> refused, CancellationToken cancel)
    {
        var left = Enumerable.Range(from, to - from).ToList();
        for (var (attempt, pause) = (0, FirstPause); ; attempt++, pause *= 2)
        {
            WriteBody(records, left);
            var answer = await _http.PostAsync($"{options.DataStream}/_bulk?{Filter}", "application/x-ndjson", _body.WrittenMemory, cancel);
            if (answer.Status == HttpStatusCode.RequestEntityTooLarge) return new(answer.Reason);
            if (!answer.IsSuccess) throw _http.Refusal(answer);
            var busy = Read(answer, left, refused);
            if (left.Count == 0) return null;
            if (attempt == RepeatsMax) throw new DestinationException($"{_http.Name} could not accept {left.Count} documents: {busy}");
            await Task.Delay(pause, time, cancel);
        }
    }

    private void WriteBody(IReadOnlyList<OutputRecord> records, List<int> indexes)
    {
        _body.ResetWrittenCount();
        foreach (var index in indexes)
        {
            _body.Write("{\"create\":{\"_id\":\""u8);
            _body.Write(JsonEncodedText.Encode(DocumentId(records[index].Id.ToString())).EncodedUtf8Bytes);
            _body.Write("\"}}\n"u8);
            _body.Write(records[index].Bytes.Span);
            _body.Write("\n"u8);
        }
    }

    private static string DocumentId(string id) => Encoding.UTF8.GetByteCount(id) <= DocumentIdBytesMax
        ? id
        : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)));

    // Leaves those to send again, and returns why.
    private string Read(HttpAnswer answer, List<int> left, List<RefusedRecord> refused)
    {
        try
        {
            using var json = answer.Parse();
            if (!json.RootElement.GetProperty("errors").GetBoolean())
            {
                left.Clear();
                return "";
            }

            var items = json.RootElement.GetProperty("items");
            if (items.GetArrayLength() != left.Count) throw new KeyNotFoundException();
            var again = new List<int>();
            var busy = "";
            foreach (var (index, item) in left.Zip(items.EnumerateArray()))
            {
                if (Read(item.GetProperty("create"), index, refused) is not { } reason) continue;
                again.Add(index);
                busy = reason;
            }

            left.Clear();
            left.AddRange(again);
            return busy;
        }
        catch (Exception failure) when (failure is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new DestinationException($"{_http.Name} returned an invalid bulk API response: {answer.Reason}", failure);
        }
    }

    // Returns why a document must be sent again; null if it was taken, or refused for good.
    private string? Read(JsonElement item, int index, List<RefusedRecord> refused)
    {
        var status = item.GetProperty("status").GetInt32();
        if (status is >= 200 and < 300 or 409) return null; // 409: it is there already.
        var error = item.GetProperty("error");
        var type = error.GetProperty("type").GetString();
        var reason = HttpAnswer.Shown($"{type}: {error.GetProperty("reason").GetString()}");
        if (status is 429 or >= 500) return reason;

        // 401, 403 and 404 are about the stream, and a validation_exception about the cluster, for example its largest number of shards.
        if (status is not (400 or 413) || type == "validation_exception")
            throw new DestinationException($"{_http.Name} rejected documents for {options.DataStream}: status {status}, {reason}");
        refused.Add(new(index, reason));
        return null;
    }
}
