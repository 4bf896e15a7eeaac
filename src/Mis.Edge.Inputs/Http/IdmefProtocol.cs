using System.Net.Http.Headers;
using System.Text.Json;
using System.Xml;
using Massif.Events;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs.Idmef;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>IDMEF in XML or JSON. The whole request is read first, so nothing is stored from one that has an error.</summary>
internal sealed class IdmefProtocol : IHttpProtocol
{
    private const int BytesMax = 1 << 20; // The document is held as a tree.
    private const int EventsMax = 10_000;
    private const int ErrorMax = 300;

    private static readonly Refusal TooLarge =
        Refusal.TooLarge(BytesMax) with { Text = "An IDMEF request is limited to 1 MiB and 10,000 events" };

    public IReadOnlyList<string> Paths { get; } = ["/v1/idmef"];

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        if (body.Length > BytesMax) throw new RefusedRequestException(TooLarge);
        var charset = MediaTypeHeaderValue.TryParse(request.ContentType, out var type) ? type.CharSet?.Trim('"') : null;
        try
        {
            var (records, bytes) = (new List<SentRecord>(), 0L);
            foreach (var message in IdmefBody.Read(body.Span, charset))
            {
                records.AddRange(message.ToRecords());
                bytes += message.Original.Length; // Each alert repeats the namespace declarations of its document.
                if (records.Count > EventsMax || bytes > 2 * BytesMax) throw new RefusedRequestException(TooLarge);
            }

            return records;
        }
        catch (Exception error) when (error is FormatException or XmlException or JsonException or NotSupportedException)
        {
            var cause = error switch
            {
                XmlException when error.Message.Contains("Unexpected end of file", StringComparison.Ordinal) => "the XML is truncated",
                XmlException => $"the XML is malformed or truncated: {error.Message}",
                JsonException => $"the JSON is malformed or truncated: {error.Message}",
                _ => error.Message,
            };
            var text = $"Invalid IDMEF: {EventText.Printable(cause[..Math.Min(cause.Length, ErrorMax)])}";
            throw new RefusedRequestException(error is NotSupportedException ? Refusal.NotSupported(text) : Refusal.Malformed(text));
        }
    }
}
