using System.Globalization;
using System.Text.Json;
using Massif.Client;
using Massif.Configuration;
using Massif.Get.Parsers;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using static System.FormattableString;
using static Massif.WebConsole.Tokens.QueryException;

namespace Massif.WebConsole.Tokens;

/// <summary>The parameters of the query route, from the URL and from a form or a JSON object.</summary>
internal sealed record QueryParameters(string Query, DateTimeOffset? Since, DateTimeOffset? Until, int? Limit, bool AllowsPartial)
{
    public const int RowsMax = 10_000;

    private const int QueryLengthMax = 8_192;

    private static readonly string[] Names = ["query", "since", "until", "clock", "timezone", "limit", "partial", "domain"];

    public SearchClock Clock { get; private init; }

    public TimeZoneInfo? Zone { get; private init; }

    /// <summary>Gets the names of the domains, separated by commas; null for all.</summary>
    public string? Domains { get; private init; }

    /// <exception cref="QueryException">One is invalid, repeated or unknown. Ignoring it would answer another question.</exception>
    public static async Task<QueryParameters> ReadAsync(HttpRequest request, DateTimeOffset now, CancellationToken cancel)
    {
        var given = new Dictionary<string, string?>();
        foreach (var (name, values) in request.Query.Concat(await ReadBodyAsync(request, cancel)))
        {
            if (!Names.Contains(name)) throw BadRequest($"Unknown parameter '{name}'. The parameters are: {string.Join(", ", Names)}.");
            if (values.Count > 1 || !given.TryAdd(name, values)) throw BadRequest($"{name}: is given more than once.");
        }

        var query = given.GetValueOrDefault("query") ?? throw BadRequest("query: is missing. An empty query selects all events.");
        if (query.Length > QueryLengthMax) throw BadRequest(Invariant($"query: is longer than {QueryLengthMax:N0} characters."));
        var clock = given.GetValueOrDefault("clock") switch
        {
            "arrival" => SearchClock.Arrival,
            null or "event" => SearchClock.Event,
            _ => throw BadRequest("clock: must be arrival or event."),
        };
        var zone = given.GetValueOrDefault("timezone") is { } zoneName
            ? TimeZones.Find(zoneName) ?? throw BadRequest($"timezone: must be {TimeZones.AllowedHere}.")
            : null;
        var (since, until) = (Time("since"), Time("until"));
        if (since >= until) throw BadRequest("since: must be before until.");
        int? limit = given.GetValueOrDefault("limit") switch
        {
            null => null,
            var text when int.TryParse(text, CultureInfo.InvariantCulture, out var rows) && rows is >= 1 and <= RowsMax => rows,
            _ => throw BadRequest(Invariant($"limit: must be a number from 1 to {RowsMax}.")),
        };
        return bool.TryParse(given.GetValueOrDefault("partial") ?? "false", out var partial)
            ? new(query, since, until, limit, partial) { Clock = clock, Zone = zone, Domains = given.GetValueOrDefault("domain") }
            : throw BadRequest("partial: must be true or false.");

        DateTimeOffset? Time(string name) => given.GetValueOrDefault(name) switch
        {
            null => null,
            // Milliseconds before September 2001, which UserTime does not accept.
            ("0" or { Length: 11 or 12 }) and var text when text.All(char.IsAsciiDigit) =>
                DateTimeOffset.FromUnixTimeMilliseconds(long.Parse(text, CultureInfo.InvariantCulture)),
            var text => UserTime.Parse(text, now, zone)
                ?? throw BadRequest($"{name}: '{text}' is not a time. Examples: {UserTime.Examples} or milliseconds."),
        };
    }

    private static async Task<List<KeyValuePair<string, StringValues>>> ReadBodyAsync(HttpRequest request, CancellationToken cancel)
    {
        try
        {
            if (request.HasFormContentType)
            {
                var form = await request.ReadFormAsync(cancel);
                return form.Files.Count == 0 ? [.. form] : throw BadRequest("Send the parameters as fields, not as files.");
            }

            using var body = new MemoryStream();
            await request.Body.CopyToAsync(body, cancel); // The server limits its size.
            if (body.Length == 0) return [];
            using var json = JsonDocument.Parse(body.ToArray());
            return [.. json.RootElement.EnumerateObject().Select(one => KeyValuePair.Create(one.Name, new StringValues(TextOf(one))))];
        }
        catch (BadHttpRequestException error) when (error.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            throw new QueryException(error.StatusCode, "too_large", error.Message);
        }
        catch (Exception error)
            when (error is JsonException or InvalidOperationException or InvalidDataException or IOException or NotSupportedException)
        {
            throw BadRequest($"The body is neither a form nor a JSON object: {error.Message}");
        }
    }

    private static string? TextOf(JsonProperty member) => member.Value.ValueKind switch
    {
        JsonValueKind.String or JsonValueKind.Null => member.Value.GetString(),
        JsonValueKind.Object or JsonValueKind.Array => throw BadRequest($"{member.Name}: must be a single value."),
        _ => member.Value.GetRawText(),
    };
}
