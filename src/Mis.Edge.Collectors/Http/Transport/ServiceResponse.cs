using System.Globalization;
using System.Net;
using System.Net.Http.Headers;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>A whole response of a service.</summary>
/// <param name="Url">The URL of the request.</param>
/// <param name="Status">The HTTP status.</param>
/// <param name="Headers">The headers.</param>
/// <param name="Body">The body, without a byte order mark and blanks around it.</param>
internal sealed record ServiceResponse(Uri Url, HttpStatusCode Status, HttpResponseHeaders Headers, ReadOnlyMemory<byte> Body)
{
    private static readonly string[] ErrorFields =
        ["errorCode", "errorSummary", "error", "error.code", "error.message", "error_description", "message"];

    // Okta, and GitHub.
    private static readonly string[] LimitHeaders = ["X-Rate-Limit-", "X-RateLimit-"];

    // GitHub, Google and Microsoft 365 can throttle with status 403 and no header.
    private static readonly string[] LimitWords = ["rate limit", "quota exceeded", "AF429"];

    public bool IsSuccess => (int)Status is >= 200 and < 300;

    /// <summary>Gets the address without its query, which can hold cursors and secrets.</summary>
    public string Address => Url.GetLeftPart(UriPartial.Path);

    public string? Header(string name) => Headers.NonValidated.TryGetValues(name, out var values) ? values.ToString() : null;

    /// <summary>Returns the body.</summary>
    /// <exception cref="CollectorException">It is not JSON.</exception>
    public ReadOnlyMemory<byte> Json()
    {
        if (JsonSlices.IsValid(Body)) return Body;
        var found = Body.IsEmpty ? "an empty body" : Body.Span[0] == '<' ? "an HTML page" : "invalid or incomplete JSON";
        throw new CollectorException(CollectorFailure.Response, $"{Address} returned {found} with status {(int)Status}; JSON was expected");
    }

    /// <summary>Returns what the body says about an error; empty if it says nothing.</summary>
    public string ErrorText() =>
        JsonSlices.IsValid(Body) ? string.Join(": ", ErrorFields.Select(field => JsonSlices.TextOf(Body, field)).OfType<string>()) : "";

    /// <summary>Returns how long no more requests are allowed because the quota is used up; null if it is not.</summary>
    /// <param name="now">The time of the service, in seconds since 1970.</param>
    public TimeSpan? QuotaWait(long now) =>
        Array.Find(LimitHeaders, prefix => Header($"{prefix}Remaining") == "0") is { } used ? UntilReset(used, now) : null;

    /// <summary>Returns how many requests are left, and until when; null if the service does not say.</summary>
    public (long Remaining, long ResetAt)? Quota()
    {
        foreach (var prefix in LimitHeaders)
            if (Number($"{prefix}Remaining") is { } remaining && Number($"{prefix}Reset") is { } reset) return (remaining, reset);
        return null;
    }

    /// <summary>Returns the failure for a status that is no success.</summary>
    /// <param name="now">The time of the service, in seconds since 1970.</param>
    /// <param name="secrets">Hides what the service echoes.</param>
    public CollectorException Failure(long now, Secrets secrets)
    {
        var text = secrets.HideIn(ErrorText());
        var wait = RetryAfter(now) ?? QuotaWait(now);
        var isLimited = wait is not null || LimitWords.Any(word => text.Contains(word, StringComparison.OrdinalIgnoreCase));
        var (reason, meaning) = Status switch
        {
            HttpStatusCode.TooManyRequests => (CollectorFailure.Throttled, "limits the rate of requests"),
            HttpStatusCode.Forbidden when isLimited => (CollectorFailure.Throttled, "limits the rate of requests"),
            HttpStatusCode.Unauthorized => (CollectorFailure.Authentication, "rejects the credentials, which may have expired"),
            HttpStatusCode.Forbidden => (CollectorFailure.Authorization, "denies access, so a permission or license is missing"),
            _ => (CollectorFailure.Response, "returned an error"),
        };
        if (reason == CollectorFailure.Throttled) wait ??= LimitHeaders.Select(prefix => UntilReset(prefix, now)).Max();
        var detail = text.Length > 0 ? $": {text}" : "";
        return new(reason, secrets.HideIn($"{Address} {meaning} (HTTP {(int)Status}{detail})")) { Status = (int)Status, RetryAfter = wait };
    }

    private static TimeSpan Seconds(long seconds) => TimeSpan.FromSeconds(Math.Clamp(seconds, 0, int.MaxValue));

    private TimeSpan? RetryAfter(long now) =>
        Headers.RetryAfter is { Date: { } date } ? Seconds(date.ToUnixTimeSeconds() - now) : Headers.RetryAfter?.Delta;

    private TimeSpan? UntilReset(string prefix, long now) => Number($"{prefix}Reset") is { } reset ? Seconds(reset - now) : null;

    private long? Number(string header) =>
        long.TryParse(Header(header), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
