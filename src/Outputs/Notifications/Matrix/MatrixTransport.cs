using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Matrix;

/// <summary>Writes to a room of Matrix (client-server API v1.7).</summary>
internal sealed class MatrixTransport(MatrixOptions options, TimeProvider time, AddressLimit? limit = null) : ITransport
{
    private readonly HttpSender _http = new(options.Http, "Bearer", time, limit);
    private string? _room;

    /// <inheritdoc />
    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        _room ??= await JoinAsync(cancel);
        // The server knows the id of a message that comes again, and shows it once.
        var path = $"_matrix/client/v3/rooms/{Uri.EscapeDataString(_room)}/send/m.room.message/{message.Id}";
        var answer = await _http.SendAsync(HttpMethod.Put, path, Json(BodyOf(message)), cancel);
        if (answer.BlamesContents) return $"{_http.Name}: {answer.Reason}";
        return answer.IsSuccess ? null : throw _http.Refusal(answer);
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    /// <summary>Returns a message as text without HTML.</summary>
    /// <remarks>
    /// With an empty <c>m.mentions</c> nobody is mentioned, whatever the text says. A message of the type <c>m.notice</c> would be
    /// silent: by default it wakes nobody.
    /// </remarks>
    internal static JsonObject BodyOf(Notification message) => new()
    {
        ["msgtype"] = "m.text",
        ["body"] = message.Text,
        ["m.mentions"] = new JsonObject(),
    };

    private static StringContent Json(JsonObject body) => new(body.ToJsonString(), Encoding.UTF8, "application/json");

    /// <summary>Accepts the invitation to the room, and returns its id. Nothing changes if the user is in it already.</summary>
    private async Task<string> JoinAsync(CancellationToken cancel)
    {
        _http.Open();
        var path = $"_matrix/client/v3/join/{Uri.EscapeDataString(options.Room)}";
        var answer = await _http.SendAsync(HttpMethod.Post, path, Json([]), cancel);
        if (!answer.IsSuccess) throw _http.Refusal(answer);
        try
        {
            using var json = answer.Parse();
            return json.RootElement.GetProperty("room_id").GetString()!;
        }
        catch (Exception failure) when (failure is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new DestinationException($"{_http.Name} returned an invalid Matrix response: {answer.Reason}", failure);
        }
    }
}
