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
internal sealed class ElasticsearchDestination : IDestination
{
    private const int DocumentIdBytesMax = 512; // Elasticsearch refuses a longer _id.
    private const int ActionBytes = 64; // The line before each document.
    private const int RepeatsMax = 4;
    private const int ServerErrorsMax = 12; // Responses with status 500 for one document, after which it is rejected.

    // Only what is needed of the answer: without this it has 300 bytes per document.
    private const string Filter = "filter_path=errors,items.*.status,items.*.failure_store,items.*.error.type,items.*.error.reason";

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);

    private readonly ElasticsearchDestinationOptions _options;
    private readonly TimeProvider _time;
    private readonly HttpSender _http;
    private readonly DataStreamSetup _setup;
    private readonly BlockParts _parts;
    private readonly ArrayBufferWriter<byte> _body = new();
    private Document[] _documents = []; // Of the present block.
    private LabelForm _firstForm;
    private bool _wasUnreadable; // A request of the latest block was accepted, but its response made no sense.

    public ElasticsearchDestination(ElasticsearchDestinationOptions options, DestinationContext context)
    {
        (_options, _time) = (options, context.Time);
        _http = new(options.Http, "ApiKey", _time, context.Limit);
        _setup = new(options, _http, context);
        _parts = new(options.Http.RequestBytes, ActionBytes, _time);
    }

    /// <inheritdoc />
    public async Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        _http.Open();
        if (_options.Template) await _setup.PrepareAsync(cancel);
        if (_setup.NeedsNestedLabels) _firstForm = LabelForm.Nested;
    }

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        if (!_parts.IsPresent(records))
        {
            if (_wasUnreadable) await _setup.GetTemplateAsync(cancel); // Fails while another program listens at the address.
            _wasUnreadable = false;
            _documents = [.. records.Select((record, index) => new Document(index, record) { Form = _firstForm })];
        }

        var result = await _parts.SendAsync(records, (from, to) => SendAsync(_documents[from..to], cancel), cancel);
        await _setup.RollOverIfDueAsync(cancel); // Not before: a block that is resent after a crash must reach the same index.
        return _wasUnreadable && result.Undecided is null ? result with { Undecided = 0 } : result;
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    private static string DocumentId(string id) => Encoding.UTF8.GetByteCount(id) <= DocumentIdBytesMax
        ? id
        : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)));

    // Null if each document was accepted or rejected individually. Only documents without such an outcome are resent.
    private async Task<PartRefusal?> SendAsync(Document[] part, CancellationToken cancel)
    {
        var (repeats, pause) = (0, FirstPause);
        while (Array.FindAll(part, document => !document.IsDone) is { Length: > 0 } left)
        {
            WriteBody(left);
            var path = $"{_options.DataStream}/_bulk?{Filter}";
            var answer = await _http.PostAsync(path, "application/x-ndjson", _body.WrittenMemory, cancel);
            if (answer.Status is HttpStatusCode.RequestEntityTooLarge or HttpStatusCode.InternalServerError) return _http.Judge(answer);
            if (!answer.IsSuccess) throw _http.Refusal(answer);
            if (Read(answer, left) is not { } busy) continue;
            if (repeats++ == RepeatsMax)
                throw new DestinationException($"{_http.Name} could not accept {left.Count(one => !one.IsDone)} documents: {busy}");
            await Task.Delay(pause, _time, cancel);
            pause *= 2;
        }

        _parts.Refused.AddRange(part.Where(one => one.Rejection is not null).Select(one => new RefusedRecord(one.Index, one.Rejection!)));
        return null;
    }

    private void WriteBody(Document[] documents)
    {
        _body.ResetWrittenCount();
        foreach (var document in documents)
        {
            _body.Write("{\"create\":{\"_id\":\""u8);
            _body.Write(JsonEncodedText.Encode(DocumentId(document.Record.Id.ToString())).EncodedUtf8Bytes);
            _body.Write("\"}}\n"u8);
            LabelLayout.Write(_body, document.Record.Bytes, document.Form);
            _body.Write("\n"u8);
        }
    }

    // Notes the outcome of each document. Returns why some must be resent after a pause; null if none must.
    private string? Read(HttpAnswer answer, Document[] sent)
    {
        try
        {
            using var json = answer.Parse();
            // A document that went to the failure store does not count as an error.
            if (!json.RootElement.GetProperty("errors").GetBoolean() && answer.Body.Span.IndexOf("\"failure_store\""u8) < 0)
            {
                foreach (var document in sent) document.IsDone = true;
                return null;
            }

            var items = json.RootElement.GetProperty("items");
            if (items.GetArrayLength() != sent.Length) throw new KeyNotFoundException();
            var failures = sent.Zip(items.EnumerateArray(), (one, item) => Read(item.GetProperty("create"), one)).ToList();
            return failures.Find(failure => failure is { IsFatal: true }) is { } fatal
                ? throw new DestinationException($"{_http.Name} rejected documents for {_options.DataStream}: {fatal.Reason}")
                : failures.FindLast(failure => failure is not null)?.Reason;
        }
        catch (Exception failure) when (failure is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            // The request was accepted, so it is not repeated. An operator can safely retry the records, because their IDs deduplicate.
            var reason = $"may have been stored, but {_http.Name} returned an invalid bulk API response: {answer.Reason}";
            foreach (var document in sent.Where(one => !one.IsDone)) (document.IsDone, document.Rejection) = (true, reason);
            _wasUnreadable = true;
            return null;
        }
    }

    // Returns a failure that is not the document's fault.
    private Failure? Read(JsonElement item, Document document)
    {
        if (item.TryGetProperty("failure_store", out var store) && store.ValueEquals("used"u8))
        {
            RejectOrMoveLabels(document, $"redirected to the failure store; {_options.DataStream}::failures has the cause");
            return null;
        }

        var status = item.GetProperty("status").GetInt32();
        document.IsDone = status is >= 200 and < 300 or 409; // 409: it is there already.
        if (document.IsDone) return null;
        var error = item.GetProperty("error");
        var type = error.GetProperty("type").GetString();
        var reason = HttpAnswer.Shown($"{type}: {(error.TryGetProperty("reason", out var text) ? text.GetString() : null)}");
        if (status is 429 or > 500 || (status == 500 && ++document.ServerErrors < ServerErrorsMax)) return new(reason, IsFatal: false);

        // 401, 403 and 404 are about the stream, and a validation_exception about the cluster, for example its largest number of shards.
        if (status is not (400 or 413 or 500) || type == "validation_exception") return new($"status {status}, {reason}", IsFatal: true);
        if (status == 400) RejectOrMoveLabels(document, reason);
        else (document.IsDone, document.Rejection) = (true, reason);
        return null;
    }

    // The labels may be the cause, so the document is rejected only after it has failed in every form.
    private void RejectOrMoveLabels(Document document, string reason)
    {
        if (document.Form < LabelForm.Unindexed && LabelLayout.HasLabels(document.Record.Bytes.Span))
        {
            document.Form++;
            if (reason.Contains("must be of type object", StringComparison.Ordinal)) _firstForm = LabelForm.Nested;
        }
        else
        {
            (document.IsDone, document.Rejection) = (true, reason);
        }
    }

    private sealed record Failure(string Reason, bool IsFatal);

    private sealed record Document(int Index, OutputRecord Record)
    {
        public LabelForm Form { get; set; }

        public int ServerErrors { get; set; }

        public bool IsDone { get; set; }

        public string? Rejection { get; set; }
    }
}
