using System.Net;
using Massif.Mis.Edge.Collectors.Credentials;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Makes authenticated requests to one service, within its rate limits. No other address gets the credentials.</summary>
internal sealed class ServiceClient : IDisposable
{
    private const int RedirectsMax = 3;
    private const int LinkLengthMax = 8 * 1024; // Links are saved with the position.

    private readonly PollerOptions _options;
    private readonly TimeProvider _time;
    private readonly ServiceTransport _transport;
    private readonly IAuthenticator _authenticator;
    private long? _lastRequestAt;
    private TimeSpan? _quotaWait; // Set by a response that has used up the quota.

    public ServiceClient(PollerOptions options, TimeProvider time)
    {
        (_options, _time, Clock) = (options, time, new(time));
        _transport = new(options, Secrets, time);
        _authenticator = Authenticators.Create(options.Credentials, _transport, Secrets, time);
    }

    public ServiceClock Clock { get; }

    public Secrets Secrets { get; } = new();

    /// <summary>Gets how many requests it has made.</summary>
    public long Requests { get; private set; }

    /// <summary>Gets the quota that the last successful response has told; null if it has told none.</summary>
    public (long Remaining, long ResetAt)? Quota { get; private set; }

    /// <summary>Lets the next request fail as throttled if it comes within a time from now.</summary>
    public void Postpone(TimeSpan wait) => _quotaWait = _lastRequestAt is { } last ? wait + _time.GetElapsedTime(last) : null;

    /// <summary>Returns a successful response.</summary>
    /// <exception cref="CollectorException">There is none.</exception>
    public async Task<ServiceResponse> SendAsync(HttpMethod method, string link, CancellationToken cancel)
    {
        var url = Resolve(_options.Url, link, "a link");
        var response = await SendOnceAsync(method, url, cancel);
        if (response.Status == HttpStatusCode.Unauthorized && _authenticator.Forget()) response = await SendOnceAsync(method, url, cancel);
        for (var redirects = 0; (int)response.Status is >= 300 and < 400 && response.Header("Location") is { } target; redirects++)
        {
            if (redirects == RedirectsMax)
                throw new CollectorException(CollectorFailure.Response, $"{_options.Url.Host} keeps redirecting");
            response = await SendOnceAsync(method, Resolve(response.Url, target, "a redirect"), cancel);
        }

        if (!response.IsSuccess) throw response.Failure(Clock.Now, Secrets);
        (_quotaWait, Quota) = (response.QuotaWait(Clock.Now), response.Quota());
        return response;
    }

    /// <summary>Returns the target of a link.</summary>
    /// <param name="page">The page that has the link.</param>
    /// <param name="link">The link, which may be relative.</param>
    /// <param name="what">What it is, for an error.</param>
    /// <exception cref="CollectorException">It is invalid, or leads to another scheme, host or port.</exception>
    public Uri Resolve(Uri page, string link, string what)
    {
        var service = _options.Url.GetLeftPart(UriPartial.Authority);
        if (link.Length > LinkLengthMax || !Uri.TryCreate(page, link, out var url))
            throw new CollectorException(CollectorFailure.Response, $"{what} of {service} is not a usable URL");
        var origin = url.GetComponents(UriComponents.SchemeAndServer, UriFormat.UriEscaped);
        if (origin == service && url.UserInfo.Length == 0) return url;
        var text = $"{what} of {service} leads to another host, {origin}, which does not get the credentials";
        throw new CollectorException(CollectorFailure.Response, Secrets.HideIn(text));
    }

    public void Dispose()
    {
        _authenticator.Dispose();
        _transport.Dispose();
    }

    private async Task<ServiceResponse> SendOnceAsync(HttpMethod method, Uri url, CancellationToken cancel)
    {
        await PaceAsync(cancel);
        using var request = new HttpRequestMessage(method, url);
        foreach (var (name, value) in _options.Headers) request.Headers.TryAddWithoutValidation(name, value);
        if (!request.Headers.NonValidated.Contains("Accept")) request.Headers.Accept.Add(new("application/json"));
        await _authenticator.AddToAsync(request.Headers, cancel);
        return await _transport.SendAsync(request, _options.PageBytesMax, Clock, cancel);
    }

    private async Task PaceAsync(CancellationToken cancel)
    {
        if (_lastRequestAt is { } last)
        {
            var elapsed = _time.GetElapsedTime(last);
            var quotaWait = _quotaWait - elapsed;
            _quotaWait = null;
            if (quotaWait > TimeSpan.Zero)
                throw new CollectorException(CollectorFailure.Throttled, "the quota of requests is used up") { RetryAfter = quotaWait };
            var pause = _options.RequestsPerHour == 0 ? TimeSpan.Zero : TimeSpan.FromHours(1) / _options.RequestsPerHour;
            if (pause > elapsed) await Task.Delay(pause - elapsed, _time, cancel);
        }

        _lastRequestAt = _time.GetTimestamp();
        Requests++;
    }
}
