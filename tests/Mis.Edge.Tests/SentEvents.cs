using System.Text.Json;
using Massif.Events;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Tests;

/// <summary>Reads the events that the host of an edge has sent to the cores.</summary>
internal static class SentEvents
{
    /// <summary>Returns each event once, in JSON.</summary>
    public static List<JsonElement> Of(FakeLinks links)
    {
        var (events, seen) = (new List<JsonElement>(), new HashSet<InstanceId>());
        foreach (var (_, frame) in links.Sent)
        {
            if (!Envelope.TryOpen(frame.Span, out var envelope) || !InitialMessage.TryRead(envelope.Body, out var initial)) continue;
            if (!seen.Add(initial.Header.Instance)) continue;
            var unpacked = new BatchUnpacker().Unpack(initial.Payload, initial.Header.UnpackedLength);
            Assert.True(BatchReader.TryOpen(unpacked, out var batch, out var reason), reason);
            foreach (var view in batch)
            {
                using var json = new MemoryStream();
                using (var writer = new Utf8JsonWriter(json)) EventJson.Write(writer, view, new("edge1", 1, 1, 0));
                events.Add(JsonSerializer.Deserialize<JsonElement>(json.ToArray()));
            }
        }

        return events;
    }
}
