using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Contracts;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;
using static Massif.WebConsole.Tokens.QueryException;

namespace Massif.WebConsole.Api;

/// <summary>Reads the parameters and the body of a request. An unknown name is an error, because it may be misspelled.</summary>
internal static class ApiInput
{
    private static readonly JsonSerializerOptions Strict = new(ApiJson.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowDuplicateProperties = false,
    };

    public static T ReadParameters<T>(HttpRequest request, string path)
        where T : class
    {
        var names = ApiParameter.Of(typeof(T)).Where(one => !one.IsIn(path)).Select(one => one.Name).Append(DomainItems.Name).ToList();
        foreach (var (name, values) in request.Query)
        {
            if (!names.Contains(name))
                throw BadRequest($"Unknown parameter '{name}'. The parameters are: {string.Join(", ", names)}.");
            if (values.Count > 1) throw BadRequest($"{name}: is given more than once.");
        }

        return ApiParameter.Bind<T>(name => request.RouteValues[name] as string ?? request.Query[name], out var error)
            ?? throw BadRequest($"{error}.");
    }

    /// <summary>Reads a JSON object, whatever the content type says. No body is an empty object.</summary>
    public static async Task<T> ReadBodyAsync<T>(HttpRequest request, CancellationToken cancel)
        where T : class
    {
        try
        {
            using var body = new MemoryStream();
            await request.Body.CopyToAsync(body, cancel); // The server limits its size.
            if (body.Length == 0) body.Write("{}"u8);
            using var json = JsonDocument.Parse(body.ToArray(), new() { AllowDuplicateProperties = false });
            var isObject = json.RootElement.ValueKind == JsonValueKind.Object;
            return isObject ? Read<T>(json.RootElement) : throw BadRequest("The body must be a JSON object.");
        }
        catch (BadHttpRequestException error)
        {
            var isLarge = error.StatusCode == StatusCodes.Status413PayloadTooLarge;
            throw new QueryException(error.StatusCode, isLarge ? "too_large" : "bad_request", error.Message);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw BadRequest($"The body is not valid JSON: {error.Message}");
        }
    }

    /// <summary>Returns the ID of an alarm or incident. A prefix, which the command line accepts, can later mean another.</summary>
    public static string CheckId(string id) => EvidenceRecord.IsId(id) ? id : throw BadRequest("id: must have 32 hex digits.");

    /// <summary>Reads the member <c>for</c>.</summary>
    public static TimeSpan LengthOf(string text, TimeSpan least, TimeSpan most) =>
        UserTime.ParseDuration(text) is { } length && length >= least && length <= most
            ? length
            : throw BadRequest(FormattableString.Invariant($"for: must be a duration from {least.TotalSeconds}s to {most.TotalDays}d."));

    // The messages of the serializer name the types of this program.
    private static T Read<T>(JsonElement json)
    {
        var members = Strict.GetTypeInfo<T>().Properties;
        var allowed = string.Join(", ", members.Select(one => one.Name).DefaultIfEmpty("none"));
        if (json.EnumerateObject().Select(one => one.Name).Except(members.Select(one => one.Name)).FirstOrDefault() is { } unknown)
            throw BadRequest($"Unknown member '{unknown}'. The members are: {allowed}.");
        if (members.FirstOrDefault(one => one.IsRequired && !json.TryGetProperty(one.Name, out _)) is { } missing)
            throw BadRequest($"{missing.Name}: is missing.");
        try
        {
            return json.Deserialize<T>(Strict)!;
        }
        catch (JsonException error)
        {
            var name = error.Path?.TrimStart('$', '.');
            var type = members.FirstOrDefault(one => one.Name == name)?.PropertyType;
            throw BadRequest(type is not null && Nullable.GetUnderlyingType(type) is { IsEnum: true } choices
                ? $"{name}: must be one of {string.Join(", ", Enum.GetValues(choices).Cast<object>().Select(ApiJson.Write))}."
                : $"{(string.IsNullOrEmpty(name) ? "A member" : name)}: has the wrong type, or is null.");
        }
    }
}

/// <summary>Pages through a list by a unique key, so that a change between two pages neither repeats nor skips the other items.</summary>
internal static class Cursors
{
    public const int LimitDefault = 100, LimitMax = 1_000;

    /// <summary>Returns the items after a cursor, and the next cursor if there are more.</summary>
    public static (List<T> Items, string? Next) Take<T>(IEnumerable<T> all, Func<T, string> keyOf, string? after, int limit)
    {
        var items = all.Where(one => string.CompareOrdinal(keyOf(one), after) > 0)
            .OrderBy(keyOf, StringComparer.Ordinal).Take(limit + 1).ToList();
        return items.Count > limit ? (items[..limit], keyOf(items[limit - 1])) : (items, null);
    }
}
