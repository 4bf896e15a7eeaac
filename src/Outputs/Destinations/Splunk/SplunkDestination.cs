using System.Buffers;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Splunk;

/// <summary>Writes to the HTTP Event Collector of Splunk, and waits until the indexer has confirmed each block.</summary>
/// <remarks>
/// Splunk answers a request before the events are in the index, and loses them if it fails then. So the destination asks with the
/// <c>ackId</c> of the answer until the events are there.
/// </remarks>
internal sealed class SplunkDestination : IDestination
{
    private const int EnvelopeBytes = 200; // About what stands around each record.

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);

    private readonly SplunkDestinationOptions _options;
    private readonly TimeProvider _time;
    private readonly HttpSender _http;
    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly Guid _channel = Guid.NewGuid();
    private readonly byte[] _common;
    private readonly BlockParts _parts;
    private readonly HashSet<long> _unconfirmed = []; // Of the present block.
    private bool _lacksAcknowledgment; // The last accepted request got no ackId.
    private long? _sentAt; // When the last part of the present block was taken.

    public SplunkDestination(SplunkDestinationOptions options, TimeProvider time, AddressLimit? limit = null)
    {
        _options = options;
        _time = time;
        _http = new(options.Http, "Splunk", time, limit);
        _parts = new(options.Http.RequestBytes, EnvelopeBytes, time);
        var index = options.Index is { } name ? $"\"index\":{Text(name)}," : "";
        _common = Encoding.UTF8.GetBytes(
            $",\"source\":{Text(options.Source)},\"sourcetype\":{Text(options.SourceType)},{index}\"fields\":");
    }

    /// <inheritdoc />
    public async Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        _http.Open();
        if (!_options.Acknowledge) return;

        // Fails if the token is wrong or has no acknowledgement. Splunk confirms an id only once, so the answer counts.
        _unconfirmed.ExceptWith(await AskAsync([0], cancel));
    }

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        if (!_parts.IsPresent(records)) Forget();
        var result = await _parts.SendAsync(records, (from, to) => SendAsync(records, from, to, cancel), cancel, isLast: false);
        _sentAt ??= _time.GetTimestamp();
        try
        {
            await ConfirmAsync(_sentAt.Value, cancel);
        }
        catch (DestinationException) when (_time.GetElapsedTime(_sentAt.Value) >= _options.AcknowledgeTimeout)
        {
            Forget();
            throw;
        }

        Forget();
        return result;
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    private void Forget()
    {
        _parts.Forget();
        _unconfirmed.Clear();
        _sentAt = null;
    }

    private async Task<PartRefusal?> SendAsync(IReadOnlyList<OutputRecord> records, int from, int to, CancellationToken cancel)
    {
        if (_lacksAcknowledgment) _unconfirmed.ExceptWith(await AskAsync([0], cancel)); // Fails while acknowledgment is disabled.
        _lacksAcknowledgment = false;
        _body.ResetWrittenCount();
        for (var index = from; index < to; index++) Write(records[index]);
        var answer = await _http.PostAsync($"services/collector/event?channel={_channel}", "application/json", _body.WrittenMemory, cancel);
        if (answer.Status is HttpStatusCode.RequestEntityTooLarge or HttpStatusCode.InternalServerError) return _http.Judge(answer);
        var (code, suspect, id) = Read(answer);

        // 6, 12, 13 and 15 are about the events. The others are about the token, the channel or the index (Splunk, "Possible error codes").
        if (answer.Status == HttpStatusCode.BadRequest && code is 6 or 12 or 13 or 15) return new(answer.Reason, from + suspect);
        if (!answer.IsSuccess) throw _http.Refusal(answer);
        if (!_options.Acknowledge) return null;
        if (id is not { } given)
        {
            _lacksAcknowledgment = true; // The request was accepted, so repeating it would only create duplicates.
            return null;
        }

        if (_unconfirmed.Add(given)) return null;

        // It has been started again and counts from 0: nobody knows what became of the earlier parts.
        Forget();
        throw new DestinationException($"{_http.Name} restarted before acknowledging the events; they will be resent.");
    }

    private void Write(in OutputRecord record)
    {
        // Splunk has no times before 1970, and by default deletes events six years after their time.
        const long AgeMax = 2_000L * 86_400 * 1_000_000_000L;
        var sent = record.Arrival is { } arrival && record.Time < arrival - AgeMax ? arrival : record.Time;
        Span<byte> time = stackalloc byte[40];
        decimal.Round(sent / 1_000_000_000m, 6).TryFormat(time, out var length, default, CultureInfo.InvariantCulture);
        _body.Write("{\"time\":"u8);
        _body.Write(time[..length]);
        _body.Write(_common);
        _body.Write("{\"massif_id\":\""u8);
        _body.Write(JsonEncodedText.Encode(record.Id.ToString()).EncodedUtf8Bytes);
        _body.Write("\"},"u8);
        _body.Write(record.Bytes.Span);
        _body.Write("}\n"u8);
    }

    private async Task ConfirmAsync(long sentAt, CancellationToken cancel)
    {
        for (var pause = FirstPause; _unconfirmed.Count > 0; pause = pause * 2 < LongestPause ? pause * 2 : LongestPause)
        {
            _unconfirmed.ExceptWith(await AskAsync(_unconfirmed, cancel));
            if (_unconfirmed.Count == 0) return;
            if (_time.GetElapsedTime(sentAt) >= _options.AcknowledgeTimeout)
            {
                throw new DestinationException(
                    $"{_http.Name} did not acknowledge the events within {_options.AcknowledgeTimeout.TotalSeconds:0} s; resending them.");
            }

            await Task.Delay(pause, _time, cancel);
        }
    }

    // Splunk says "true" once only and forgets the id then.
    private async Task<List<long>> AskAsync(IEnumerable<long> ids, CancellationToken cancel)
    {
        using var question = new ByteArrayContent(Encoding.UTF8.GetBytes($"{{\"acks\":[{string.Join(',', ids)}]}}"));
        question.Headers.ContentType = new("application/json");
        var answer = await _http.SendAsync(HttpMethod.Post, $"services/collector/ack?channel={_channel}", question, cancel);
        if (!answer.IsSuccess) throw _http.Refusal(answer);
        try
        {
            using var json = answer.Parse();
            return [.. json.RootElement.GetProperty("acks").EnumerateObject()
                .Where(ack => ack.Value.GetBoolean())
                .Select(ack => long.Parse(ack.Name, CultureInfo.InvariantCulture))];
        }
        catch (Exception failure) when (failure is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            throw NotSplunk(answer, failure);
        }
    }

    private (int Code, int? Suspect, long? Id) Read(HttpAnswer answer)
    {
        try
        {
            using var json = answer.Parse();
            var root = json.RootElement;
            return (
                root.GetProperty("code").GetInt32(),
                root.TryGetProperty("invalid-event-number", out var number) ? number.GetInt32() : null,
                root.TryGetProperty("ackId", out var id) ? id.GetInt64() : null);
        }
        catch (Exception failure) when (failure is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            return answer.IsSuccess ? default : throw _http.Refusal(answer);
        }
    }

    private DestinationException NotSplunk(HttpAnswer answer, Exception failure) =>
        new($"{_http.Name} returned an invalid Splunk HEC response: {answer.Reason}", failure);

    private static string Text(string text) => $"\"{JsonEncodedText.Encode(text)}\"";
}
