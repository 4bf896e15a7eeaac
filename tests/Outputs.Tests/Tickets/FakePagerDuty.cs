using System.Text.Json.Nodes;
using Massif.Outputs.Tests.Destinations.Http;

namespace Massif.Outputs.Tests.Tickets;

internal sealed record FakeAlert(string Key, JsonNode Event)
{
    public string State { get; set; } = "trigger";

    public JsonNode Payload => Event["payload"]!;
}

/// <summary>The Events API v2, with its required fields, limits and deduplication. Each alert is one page.</summary>
internal sealed class FakePagerDuty
{
    public List<FakeAlert> Alerts { get; } = [];

    public IEnumerable<string> States => Alerts.Select(alert => alert.State);

    public Reply Answer(Request request)
    {
        var body = JsonNode.Parse(request.Body)!;
        var (action, key, payload) = ((string?)body["event_action"], (string?)body["dedup_key"], body["payload"]);
        var isComplete = (string?)payload?["summary"] is { Length: > 0 and <= 1_024 } && (string?)payload["source"] is { Length: > 0 }
            && (string?)payload["severity"] is "info" or "warning" or "error" or "critical";
        if ((string?)body["routing_key"] != "secret") return new(400, "Invalid routing key");
        if (key is not { Length: > 0 and <= 255 } || !(action is "acknowledge" or "resolve" || (action == "trigger" && isComplete)))
            return new(400, """{"status": "invalid event", "message": "Event object is invalid"}""");

        var open = Alerts.Find(alert => alert.Key == key && alert.State != "resolve");
        if (open is null && action == "trigger") Alerts.Add(new(key, body));
        if (open is not null && action != "trigger") open.State = action!;
        return new(202, """{"status": "success"}""");
    }
}
