using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Massif.Cep;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.PagerDuty;

/// <summary>Sends events to PagerDuty's Events API v2. Failures are thrown as <see cref="DestinationException"/>.</summary>
internal sealed class PagerDutyClient(PagerDutyOptions options, DestinationContext context) : IDisposable
{
    private const int SummaryMax = 1_024; // The limit of the API.

    // These keep an event below the API's 512 KB, even at six bytes a character.
    private const int TextMax = 30_000;
    private const int FieldsMax = 30;
    private const int ValuesMax = 5;

    private readonly HttpSender _http = new(options.Http, "Bearer", context.Time, context.Limit);
    private string? _routingKey; // Null until the files are read, and after a failure.

    /// <summary>Opens an alert, or repeats one. Returns the reason if the event is rejected as invalid.</summary>
    public Task<string?> TriggerAsync(string key, Notification message, CancellationToken cancel)
    {
        var fields = message.Incidents.SelectMany(incident => incident.Alarms).SelectMany(alarm => alarm.Fields).Distinct().ToList();
        var details = new JsonObject { ["notification"] = SafeText.Cut(message.Text, TextMax) };
        foreach (var same in fields.GroupBy(one => one.Field, one => SafeText.Of(one.Value)).Take(FieldsMax))
        {
            var more = same.Count() > ValuesMax ? $" and {same.Count() - ValuesMax} more" : "";
            details.TryAdd(same.Key, string.Join(", ", same.Take(ValuesMax)) + more);
        }

        var source = message.Kind == NotificationKind.Incident ? AlarmRoles.TargetOf(fields)?.Value : null;
        var body = new JsonObject
        {
            ["client"] = "Massif",
            ["payload"] = new JsonObject
            {
                ["summary"] = SafeText.Cut(message.Subject, SummaryMax),
                ["source"] = string.IsNullOrWhiteSpace(source) ? "Massif" : SafeText.Of(source),
                ["severity"] = WordOf(message.Severity),
                ["custom_details"] = details,
            },
        };
        if (options.Settings.Console is { } console)
            body["client_url"] = message.Kind == NotificationKind.Incident ? $"{console}incidents/{message.Thread}" : $"{console}incidents";
        return SendAsync("trigger", key, body, cancel);
    }

    /// <summary>Acknowledges or resolves an alert.</summary>
    public async Task UpdateAsync(string key, PageStep step, CancellationToken cancel)
    {
        var action = step == PageStep.Resolve ? "resolve" : "acknowledge";
        if (await SendAsync(action, key, [], cancel) is { } reason)
            throw new DestinationException($"{_http.Name} rejected the request to {action} an alert: {reason}");
    }

    public void Dispose() => _http.Dispose();

    private static string WordOf(AlarmSeverity severity) => severity switch
    {
        AlarmSeverity.Low => "info",
        AlarmSeverity.Medium => "warning",
        AlarmSeverity.High => "error",
        _ => "critical",
    };

    private async Task<string?> SendAsync(string action, string key, JsonObject body, CancellationToken cancel)
    {
        var routingKey = _routingKey ?? Open();
        _routingKey = null;
        body["routing_key"] = routingKey;
        body["event_action"] = action;
        body["dedup_key"] = key;
        var answer = await _http.PostAsync("", "application/json", Encoding.UTF8.GetBytes(body.ToJsonString()), cancel);
        if (answer.Status == HttpStatusCode.Accepted)
        {
            _routingKey = routingKey;
            return null;
        }

        if (answer.IsSuccess) throw new DestinationException($"{_http.Name} responded with {(int)answer.Status}, not 202. Check the url.");

        // The whole body is shown, because its message is only "Event object is invalid".
        var reason = HttpAnswer.Shown(Encoding.UTF8.GetString(answer.Body.Span).Replace(routingKey, "KEY", StringComparison.Ordinal));
        return answer.BlamesContents ? reason : throw _http.Refusal(answer, reason);
    }

    private string Open()
    {
        var routingKey = HttpSecrets.Read(options.RoutingKeyFile);
        if (routingKey.Any(char.IsWhiteSpace))
            throw new DestinationException($"{options.RoutingKeyFile} must contain only the integration key.");
        _http.Open();
        return routingKey;
    }
}
