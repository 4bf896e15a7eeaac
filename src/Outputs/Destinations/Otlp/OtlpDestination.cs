using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Otlp;

/// <summary>Sends records as logs of OpenTelemetry: OTLP/HTTP 1.x with JSON.</summary>
internal sealed class OtlpDestination(OtlpDestinationOptions options, TimeProvider time, AddressLimit? limit = null) : IDestination
{
    /// <summary>The path of logs (OTLP specification, "OTLP/HTTP Request").</summary>
    public const string Path = "v1/logs";

    private const int RedatingsMax = 3;

    private readonly HttpSender _http = new(options.Http, "Bearer", time, limit);
    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly BlockParts _parts = new(options.Http.RequestBytes, extra: 1, time);

    private static ReadOnlySpan<byte> Begin =>
        """{"resourceLogs":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"massif"}}]},"""u8;

    private static ReadOnlySpan<byte> BeginScope => "\"scopeLogs\":[{\"scope\":{\"name\":\"massif\"},\"logRecords\":["u8;

    /// <inheritdoc />
    public Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        _http.Open();
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        var result = await _parts.SendAsync(records, (from, to) => SendAsync(records, from, to, _parts.Refused, cancel), cancel);
        // Records that a partial success rejects must not be resent, even if they are all records of the block.
        return result is { Refused.Count: > 0, Undecided: null } ? result with { Undecided = 0 } : result;
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    private async Task<PartRefusal?> SendAsync(
        IReadOnlyList<OutputRecord> records, int from, int to, List<RefusedRecord> refused, CancellationToken cancel)
    {
        var now = time.GetUtcNow();
        var answer = await PostAsync(records, from, to, oldest: null, now, cancel);

        // Loki has stored the other records, and ignores their repetition. Its limit moves with each record that it stores.
        for (var (attempt, oldest) = (0, 0L); attempt < RedatingsMax && OldRecords.LimitIn(answer) is { } named; attempt++)
            answer = await PostAsync(records, from, to, oldest = Math.Max(oldest, named), now, cancel);
        if (_http.Judge(answer) is { } refusal) return refusal;
        var partial = PartialSuccess.Of(answer.Body);

        // The receiver does not say which records it refused, and must not get them again (OTLP specification, "Partial Success"). So the
        // number is right, and the reason says that the records may be others.
        var (count, reason) = ((int)Math.Min(partial.Rejected, to - from), HttpAnswer.Shown(partial.Reason));
        if (count < to - from) reason = $"{count} of {to - from} records were rejected, possibly not this one: {reason}";
        for (var index = from; index < from + count; index++) refused.Add(new(index, reason));
        return null;
    }

    private Task<HttpAnswer> PostAsync(
        IReadOnlyList<OutputRecord> records, int from, int to, long? oldest, DateTimeOffset now, CancellationToken cancel)
    {
        _body.ResetWrittenCount();
        _body.Write(Begin);
        _body.Write(BeginScope);
        var first = OldRecords.FirstOf(records, from, to);
        foreach (var index in Enumerable.Range(from, to - from).Where(other => other != first).Prepend(first))
        {
            if (index != first) _body.Write(","u8);
            var record = records[index].Bytes.Span;
            var redated = oldest is null ? null : OldRecords.Redate(record, index, oldest.Value, now);
            _body.Write(redated is null ? record : Encoding.UTF8.GetBytes(redated));
        }

        _body.Write("]}]}]}"u8);
        return _http.PostAsync(Path, "application/json", _body.WrittenMemory, cancel);
    }
}
