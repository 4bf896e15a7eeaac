using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Builds the first request of a feed, and finds the records and the next page in a response.</summary>
internal static partial class FeedPage
{
    /// <summary>Returns the URL of the first page of a period, whose times are seconds since 1970.</summary>
    public static string FirstLink(FeedOptions feed, long since, long until) => feed.Request
        .Replace(FeedOptions.Since, Format(since, feed.TimeFormat), StringComparison.Ordinal)
        .Replace(FeedOptions.Until, Format(until, feed.TimeFormat), StringComparison.Ordinal);

    /// <summary>Returns the items of the list in a response.</summary>
    /// <param name="response">The response.</param>
    /// <param name="field">The field with the list; empty if the response is the list.</param>
    /// <param name="mayBeMissing">Whether an object without the field is an empty page.</param>
    /// <param name="secrets">Hides what the service echoes.</param>
    /// <exception cref="CollectorException">The response has no such list.</exception>
    public static IEnumerable<ReadOnlyMemory<byte>> ItemsOf(ServiceResponse response, string field, bool mayBeMissing, Secrets secrets)
    {
        var json = response.Json();
        var list = field.Length == 0 ? json : JsonSlices.Find(json, field);
        if (JsonSlices.IsList(list)) return JsonSlices.ItemsOf(list);
        var error = response.ErrorText();
        if (mayBeMissing && list.IsEmpty && json.Span[0] == '{' && error.Length == 0) return [];
        var text = $"{response.Address} returned no list of records{(field.Length > 0 ? $" in the field {field}" : "")}";
        throw new CollectorException(CollectorFailure.Response, secrets.HideIn(error.Length > 0 ? $"{text}, but: {error}" : text));
    }

    /// <summary>Returns the link to the next page, which is not checked yet; null if there is none.</summary>
    public static string? NextLink(ServiceResponse response, NextPage next)
    {
        var text = next.Kind switch
        {
            NextPageKind.Link => NextRelation().Match(response.Header("Link") ?? "").Groups["url"].Value,
            NextPageKind.Header => response.Header(next.Source),
            _ => JsonSlices.TextOf(response.Body, next.Source),
        };
        if (string.IsNullOrEmpty(text)) return null;
        return next.Kind == NextPageKind.Token ? WithParameter(response.Url, next.Parameter, text) : text;
    }

    private static string WithParameter(Uri url, string name, string value)
    {
        var prefix = $"{Uri.EscapeDataString(name)}=";
        var others = url.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Where(pair => !pair.StartsWith(prefix, StringComparison.Ordinal));
        return $"{url.GetLeftPart(UriPartial.Path)}?{string.Join('&', others.Append(prefix + Uri.EscapeDataString(value)))}";
    }

    private static string Format(long seconds, RequestTimeFormat format)
    {
        var plain = DateTimeOffset.FromUnixTimeSeconds(seconds).ToString("s", CultureInfo.InvariantCulture);
        return Uri.EscapeDataString(format switch
        {
            RequestTimeFormat.Iso => $"{plain}Z",
            RequestTimeFormat.IsoOffset => $"{plain}+00:00",
            RequestTimeFormat.IsoPlain => plain,
            RequestTimeFormat.Seconds => seconds.ToString(CultureInfo.InvariantCulture),
            _ => (seconds * 1000).ToString(CultureInfo.InvariantCulture),
        });
    }

    [GeneratedRegex(
        """<(?<url>[^<>]*)>[^<]*;\s*rel\s*=\s*(?:next\b|"(?:[^"<]* )?next[ "])""", RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex NextRelation();
}
