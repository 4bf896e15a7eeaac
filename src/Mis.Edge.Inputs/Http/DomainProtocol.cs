using System.Text.Json;
using Massif.Events;
using Massif.Get.Records;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>
/// ECS records from the webhook output of another domain. Nothing is stored from a request that has an error, because the gateway
/// resends its parts.
/// </summary>
internal sealed class DomainProtocol(string domain) : IHttpProtocol
{
    private const int RecordsMax = 32_768;

    private static readonly Refusal TooMany = Refusal.TooLarge(0) with { Text = "A request is limited to 32,768 records" };

    public IReadOnlyList<string> Paths { get; } = ["/"];

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        var (records, scratch) = (new List<SentRecord>(), new EventDraft());
        var reader = new Utf8JsonReader(body.Span, new JsonReaderOptions { AllowMultipleValues = true });
        try
        {
            while (reader.Read())
            {
                if (reader.TokenType is JsonTokenType.StartArray or JsonTokenType.EndArray) continue;
                if (records.Count == RecordsMax) throw new RefusedRequestException(TooMany);
                var start = (int)reader.TokenStartIndex;
                reader.Skip();
                records.Add(ForwardedEvent.Read(body[start..(int)reader.BytesConsumed], domain, scratch));
            }

            return records;
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            var cause = error is JsonException ? "the JSON is malformed or truncated" : error.Message;
            throw new RefusedRequestException(Refusal.Malformed($"Record {records.Count} is not in Massif's ecs format: {cause}"));
        }
    }
}
