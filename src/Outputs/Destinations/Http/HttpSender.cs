using System.Buffers;
using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using Massif.Contracts;
using Massif.Hosting;

namespace Massif.Outputs.Destinations.Http;

/// <summary>Sends requests to one destination, one at a time, and returns the responses.</summary>
/// <remarks>The status decides: an accepted request must not be repeated because the body of its response is damaged.</remarks>
/// <param name="settings">The settings.</param>
/// <param name="tokenWord">The word before the token in the header <c>Authorization</c>, as in <c>Bearer</c>.</param>
/// <param name="time">The clock.</param>
/// <param name="limit">The addresses that it may reach; null for all.</param>
internal sealed class HttpSender(HttpSettings settings, string tokenWord, TimeProvider time, AddressLimit? limit = null) : IDisposable
{
    // The answer to a block of 2,000 records at Elasticsearch has 100 KB, or some MB if it refuses all with long reasons.
    private const int AnswerBytesMax = 16 * 1024 * 1024;

    private const string Closed = "closed the connection before the response was complete";

    // The destination may ask for a pause (Retry-After). A longer one would look like an output that hangs.
    private static readonly TimeSpan PauseMax = TimeSpan.FromMinutes(5);

    private readonly MemoryStream _packed = new();
    private HttpClient? _client;
    private ServerCheck? _server;
    private long _answeredAt = time.GetTimestamp();
    private TimeSpan _pause;

    /// <summary>Gets host and port, for messages.</summary>
    public string Name => settings.Url.Authority;

    /// <summary>Reads the secrets and certificates again. Connects with the first request.</summary>
    /// <exception cref="DestinationException">A file cannot be used.</exception>
    public void Open()
    {
        _client?.Dispose();
        _client = null;
        _server = new(settings.Url.IdnHost, settings.CaFile) { ServerName = settings.ServerName };
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false, // The secrets are for this address only.
            ConnectTimeout = settings.Timeout,
            PooledConnectionLifetime = TimeSpan.FromMinutes(10), // Then the name is resolved again.
            UseProxy = false,
            SslOptions = _server.Options(HttpSecrets.Certificate(settings)),
        };
        if (limit is not null)
        {
            handler.SslOptions.CertificateChainPolicy ??= ServerCheck.OfflinePolicy();
            handler.ConnectCallback = (to, cancel) => LimitedSockets.OpenAsync(to.DnsEndPoint.Host, to.DnsEndPoint.Port, limit, cancel);
        }

        _client = HttpClients.Create(Timeout.InfiniteTimeSpan, handler);
        HttpSecrets.Add(_client.DefaultRequestHeaders, settings, tokenWord);
    }

    /// <summary>Sends a body with POST.</summary>
    /// <param name="path">The path below the address in the settings; empty for that address itself.</param>
    /// <param name="mediaType">The type of the body.</param>
    /// <param name="body">The body.</param>
    /// <param name="cancel">Ends the attempt.</param>
    /// <param name="header">One more header.</param>
    /// <exception cref="DestinationException">There was no response.</exception>
    public Task<HttpAnswer> PostAsync(
        string path, string mediaType, ReadOnlyMemory<byte> body, CancellationToken cancel, (string Name, string Value)? header = null)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, Address(path)) { Content = Content(mediaType, body) };
        if (header is { } more) request.Headers.Add(more.Name, more.Value);
        return SendAsync(request, cancel);
    }

    /// <summary>Sends a request without a body, or a small one.</summary>
    /// <exception cref="DestinationException">There was no response.</exception>
    public Task<HttpAnswer> SendAsync(HttpMethod method, string path, HttpContent? content, CancellationToken cancel) =>
        SendAsync(new HttpRequestMessage(method, Address(path)) { Content = content }, cancel);

    /// <summary>Returns the error for an answer that is no success: what it means, with the reason that the destination gives.</summary>
    public DestinationException Refusal(HttpAnswer answer) => Refusal(answer, answer.Reason);

    /// <summary>Returns the error for an answer that is no success, with a better reason than its body gives.</summary>
    public DestinationException Refusal(HttpAnswer answer, string reason)
    {
        var secret = settings.PasswordFile ?? settings.TokenFile;
        var what = answer.Status switch
        {
            HttpStatusCode.Unauthorized when secret is null => "requires a password or token",
            HttpStatusCode.Unauthorized => $"rejected the {(settings.UserName is null ? "token" : "user or password")} ({secret})",
            HttpStatusCode.Forbidden => "denied access to the gateway",
            HttpStatusCode.NotFound => "did not find the URL path",
            HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable => "is overloaded",
            >= HttpStatusCode.MultipleChoices and < HttpStatusCode.BadRequest => "returned a redirect",
            >= HttpStatusCode.InternalServerError => "returned a server error",
            _ => "rejected the request",
        };
        return new($"{Name} {what}: status {(int)answer.Status}{(reason.Length > 0 ? ", " : "")}{reason}")
        {
            Status = (int)answer.Status,
            RetryAfter = answer.RetryAfter,
            IsUnavailable = (int)answer.Status is 401 or 404 or 408 or 429 or 502 or 503 or 504,
        };
    }

    /// <summary>Returns why a part of a block was rejected; null if it was accepted.</summary>
    /// <exception cref="DestinationException">The failure is not caused by a record.</exception>
    public PartRefusal? Judge(HttpAnswer answer)
    {
        if (answer.IsSuccess) return null;
        if (answer.BlamesContents) return new(answer.Reason is { Length: > 0 } reason ? reason : $"status {(int)answer.Status}");
        var failure = Refusal(answer);
        return answer.Status == HttpStatusCode.InternalServerError ? new(failure.Message) { IsServerError = true } : throw failure;
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _client?.Dispose();
        _packed.Dispose();
    }

    private Uri Address(string path) => path.Length == 0 ? settings.Url : new($"{settings.Target.TrimEnd('/')}/{path}");

    private ReadOnlyMemoryContent Content(string mediaType, ReadOnlyMemory<byte> body)
    {
        if (settings.Gzip)
        {
            _packed.SetLength(0);
            using (var gzip = new GZipStream(_packed, CompressionLevel.Fastest, leaveOpen: true)) gzip.Write(body.Span);
            body = _packed.GetBuffer().AsMemory(0, (int)_packed.Length);
        }

        var content = new ReadOnlyMemoryContent(body);
        content.Headers.ContentType = new(mediaType);
        if (settings.Gzip) content.Headers.ContentEncoding.Add("gzip");
        return content;
    }

    private async Task<HttpAnswer> SendAsync(HttpRequestMessage request, CancellationToken cancel)
    {
        using var sent = request;
        if (_client is not { } client) throw new DestinationException($"{Name} is not open.");
        if (_pause - time.GetElapsedTime(_answeredAt) is { Ticks: > 0 } pause) await Task.Delay(pause, time, cancel);
        using var timeout = new CancellationTokenSource(settings.Timeout, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, end.Token);
            var wait = response.IsSuccessStatusCode ? default : PauseOf(response.Headers.RetryAfter);
            (_answeredAt, _pause) = (time.GetTimestamp(), wait);
            return new(response.StatusCode, await ReadAsync(response.Content, end.Token)) { RetryAfter = wait, Headers = response.Headers };
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new DestinationException($"{Name} did not respond within {settings.Timeout.TotalSeconds:0} s.");
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException)
        {
            throw new DestinationException($"{Name} {_server!.Refusal ?? ErrorOf(failure)}.", failure)
            {
                IsUnavailable = failure is HttpRequestException
                {
                    HttpRequestError: HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError
                        or HttpRequestError.SecureConnectionError,
                },
            };
        }
    }

    private static async Task<ReadOnlyMemory<byte>> ReadAsync(HttpContent content, CancellationToken cancel)
    {
        var body = new ArrayBufferWriter<byte>();
        try
        {
            await using var stream = await content.ReadAsStreamAsync(cancel);
            while (body.WrittenCount < AnswerBytesMax && await stream.ReadAsync(body.GetMemory(4096), cancel) is > 0 and var read)
                body.Advance(read);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or OperationCanceledException)
        {
            // The caller gets the part that has arrived.
        }

        return body.WrittenMemory;
    }

    private TimeSpan PauseOf(RetryConditionHeaderValue? header)
    {
        var pause = header?.Delta ?? header?.Date - time.GetUtcNow() ?? default;
        return pause < PauseMax ? pause : PauseMax;
    }

    private static string ErrorOf(Exception failure)
    {
        var innermost = failure;
        while (innermost.InnerException is { } inner) innermost = inner;
        if (innermost is SocketException { SocketErrorCode: SocketError.ConnectionReset or SocketError.Shutdown }) return Closed;
        var kind = (failure as HttpRequestException)?.HttpRequestError ?? (failure as HttpIOException)?.HttpRequestError;
        return kind switch
        {
            HttpRequestError.NameResolutionError => "cannot be reached: the host name does not resolve",
            HttpRequestError.ConnectionError => $"cannot be reached: {HttpAnswer.Shown(innermost.Message)}",
            HttpRequestError.SecureConnectionError => $"failed the TLS handshake: {HttpAnswer.Shown(innermost.Message)}",
            HttpRequestError.ResponseEnded => Closed,
            _ => $"aborted the connection: {HttpAnswer.Shown(innermost.Message)}",
        };
    }
}
