using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Webhooks;

/// <summary>Sends messages as JSON. The header <c>Idempotency-Key</c> is the same when a message comes again.</summary>
internal sealed class WebhookTransport(HttpSettings settings, TimeProvider time, AddressLimit? limit = null) : ITransport
{
    private readonly HttpSender _http = new(settings, "Bearer", time, limit);
    private bool _isOpen;

    /// <inheritdoc />
    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        if (!_isOpen) _http.Open();
        _isOpen = true;
        var answer = await _http.PostAsync("", "application/json", message.Json, cancel, ("Idempotency-Key", message.Id));
        if (answer.BlamesContents) return $"{_http.Name}: {answer.Reason}";
        return answer.IsSuccess ? null : throw _http.Refusal(answer);
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }
}
