using System.Net;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Teams;

/// <summary>Posts to a Teams workflow with the trigger "When a Teams webhook request is received".</summary>
internal sealed class TeamsTransport(TeamsOptions options, DestinationContext context) : ITransport
{
    private HttpSender? _http;

    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        _http ??= SecretUrl.Open(options.UrlFile, options.CaFile, context.Time, context.Limit);

        // Connectors also answered 200 for messages that they dropped.
        if (_http.Name.EndsWith(".webhook.office.com", StringComparison.Ordinal))
            throw new DestinationException($"{options.UrlFile} names an Office 365 connector, which is retired. Create a workflow.");

        var card = TeamsCard.Of(message, options.Settings.In(context.Tenant).Console);
        var answer = await _http.PostAsync("", "application/json", card, cancel);
        if (answer.IsSuccess) return null;
        if (answer.BlamesContents) return $"{_http.Name}: {answer.Reason}";
        if (answer.Status != HttpStatusCode.Unauthorized) throw _http.Refusal(answer);
        throw _http.Refusal(answer, $"copy the whole URL to {options.UrlFile}, and let anyone trigger the workflow. {answer.Reason}");
    }

    public ValueTask DisposeAsync()
    {
        _http?.Dispose();
        return default;
    }
}
