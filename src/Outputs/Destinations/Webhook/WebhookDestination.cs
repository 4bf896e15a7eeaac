using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Webhook;

/// <summary>Sends blocks to any program. The header <c>Idempotency-Key</c> is the same when the same records come again.</summary>
internal sealed class WebhookDestination(WebhookDestinationOptions options, TimeProvider time, AddressLimit? limit = null) : IDestination
{
    private readonly HttpSender _http = new(options.Http, "Bearer", time, limit);
    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly BlockParts _parts = new(options.Body == WebhookBody.Record ? 0 : options.Http.RequestBytes, extra: 1, time);

    /// <inheritdoc />
    public Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        _http.Open();
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel) =>
        _parts.SendAsync(records, (from, to) => SendAsync(records, from, to, cancel), cancel);

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    private async Task<PartRefusal?> SendAsync(IReadOnlyList<OutputRecord> records, int from, int to, CancellationToken cancel)
    {
        var isArray = options.Body == WebhookBody.Array;
        _body.ResetWrittenCount();
        if (isArray) _body.Write("["u8);
        for (var index = from; index < to; index++)
        {
            if (isArray && index > from) _body.Write(","u8);
            _body.Write(records[index].Bytes.Span);
            if (!isArray) _body.Write("\n"u8);
        }

        if (isArray) _body.Write("]"u8);
        var isJson = _body.WrittenSpan[0] is (byte)'{' or (byte)'['; // No text format begins a line so.
        var mediaType = isArray ? "application/json" : isJson ? "application/x-ndjson" : "text/plain";
        if (options.Body == WebhookBody.Record) mediaType = options.MediaType;
        var answer = await _http.PostAsync("", mediaType, _body.WrittenMemory, cancel, ("Idempotency-Key", KeyOf(records, from, to)));
        return _http.Judge(answer);
    }

    private static string KeyOf(IReadOnlyList<OutputRecord> records, int from, int to)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        for (var index = from; index < to; index++) hash.AppendData(Encoding.UTF8.GetBytes($"{records[index].Id}\n"));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
