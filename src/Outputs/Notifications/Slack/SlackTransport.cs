using System.Buffers;
using System.Text.Json;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Slack;

/// <summary>Writes to an incoming webhook of Slack.</summary>
internal sealed class SlackTransport(SlackOptions options, TimeProvider time, AddressLimit? limit = null) : ITransport
{
    private const int TextMax = 35_000; // Slack cuts messages at 40,000 characters.

    private HttpSender? _http;

    /// <inheritdoc />
    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        _http ??= SecretUrl.Open(options.UrlFile, options.CaFile, time, limit);
        var answer = await _http.PostAsync("", "application/json", BodyOf(message), cancel);
        if (answer.BlamesContents) return $"{_http.Name}: {answer.Reason}";
        return answer.IsSuccess ? null : throw _http.Refusal(answer);
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http?.Dispose();
        return default;
    }

    /// <summary>Returns a message as text without any markup, links or mentions.</summary>
    /// <remarks>
    /// In Slack's text only these three characters can begin something else, as <c>&lt;!channel&gt;</c> ("Formatting text for app
    /// surfaces").
    /// </remarks>
    internal static ReadOnlyMemory<byte> BodyOf(Notification message)
    {
        var text = message.Text.Replace("&", "&amp;", StringComparison.Ordinal).Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteString("text", text.Length > TextMax ? text[..TextMax] : text);
            json.WriteBoolean("mrkdwn", false);
            json.WriteBoolean("link_names", false);
            json.WriteBoolean("unfurl_links", false);
            json.WriteBoolean("unfurl_media", false);
            json.WriteEndObject();
        }

        return bytes.WrittenMemory;
    }
}
