using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Otlp;

/// <summary>Sends records as logs of OpenTelemetry: OTLP/HTTP 1.x with JSON.</summary>
internal sealed class OtlpDestination(OtlpDestinationOptions options, TimeProvider time) : IDestination
{
    /// <summary>The path of logs (OTLP specification, "OTLP/HTTP Request").</summary>
    public const string Path = "v1/logs";

    private readonly HttpSender _http = new(options.Http, "Bearer", time);
    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly BlockParts _parts = new(options.Http.RequestBytes, extra: 1);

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
    public Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel) =>
        _parts.SendAsync(records, (from, to) => SendAsync(records, from, to, _parts.Refused, cancel));

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    private async Task<PartRefusal?> SendAsync(
        IReadOnlyList<OutputRecord> records, int from, int to, List<RefusedRecord> refused, CancellationToken cancel)
    {
        _body.ResetWrittenCount();
        _body.Write(Begin);
        _body.Write(BeginScope);
        for (var index = from; index < to; index++)
        {
            if (index > from) _body.Write(","u8);
            _body.Write(records[index].Bytes.Span);
        }

        _body.Write("]}]}]}"u8);
        var answer = await _http.PostAsync(Path, "application/json", _body.WrittenMemory, cancel);
        if (answer.BlamesContents) return new(answer.Reason);
        if (!answer.IsSuccess) throw _http.Refusal(answer);
        var (count, reason) = ReadPartialSuccess(answer);

        // The receiver does not say which records it refused, and must not get them again (OTLP specification, "Partial Success"). So the
        // number is right, and the reason says that the records may be others.
        count = Math.Min(count, to - from);
        if (count < to - from) reason = $"{count} of {to - from} records were rejected, possibly not this one: {reason}";
        for (var index = from; index < from + count; index++) refused.Add(new(index, reason));
        return null;
    }

    // 64-bit numbers may be texts in the JSON of Protocol Buffers.
    private (int Count, string Reason) ReadPartialSuccess(HttpAnswer answer)
    {
        if (answer.Body.IsEmpty) return (0, ""); // Some receivers leave out the empty object.
        try
        {
            using var json = answer.Parse();
            if (!json.RootElement.TryGetProperty("partialSuccess", out var partial)) return (0, "");
            var count = partial.TryGetProperty("rejectedLogRecords", out var rejected)
                ? long.Parse(rejected.ToString(), NumberStyles.None, CultureInfo.InvariantCulture)
                : 0;
            var reason = partial.TryGetProperty("errorMessage", out var message) ? message.GetString() ?? "" : "";
            return ((int)Math.Min(count, int.MaxValue), HttpAnswer.Shown(reason));
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException or FormatException or OverflowException)
        {
            throw new DestinationException($"{_http.Name} returned an invalid OTLP response: {answer.Reason}", failure);
        }
    }
}
