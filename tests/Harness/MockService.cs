using System.Collections.Concurrent;
using System.Collections.Specialized;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Web;

namespace Massif.Tests.Support;

/// <summary>A request to a <see cref="MockService"/>.</summary>
public sealed record MockRequest(string Method, Uri Url, IReadOnlyDictionary<string, string> Headers, string Body)
{
    public NameValueCollection Query => HttpUtility.ParseQueryString(Url.Query);

    public NameValueCollection Form => HttpUtility.ParseQueryString(Body);

    public string? Authorization => Headers.GetValueOrDefault("Authorization");
}

/// <summary>A response of a <see cref="MockService"/>, with headers as whole lines.</summary>
public sealed record MockResponse(int Status, string Body, params string[] Headers)
{
    /// <summary>Gets whether blanks follow the body for as long as the client reads.</summary>
    public bool IsEndless { get; init; }

    public static MockResponse List(IEnumerable<string> items, params string[] headers) =>
        new(200, $"[{string.Join(",\n", items)}]", headers);
}

/// <summary>An HTTP service on loopback with its own date. It handles one request at a time.</summary>
public class MockService : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _serving;

    public MockService()
    {
        _listener.Start();
        Url = $"http://{_listener.LocalEndpoint}";
        _serving = Task.Run(ServeAsync);
    }

    public string Url { get; }

    /// <summary>Gets or sets the time of the service, which stands still.</summary>
    public DateTimeOffset Now { get; set; } = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds());

    public bool SendsDate { get; set; } = true;

    /// <summary>Replaces responses, or returns null to let the service respond.</summary>
    public Func<MockRequest, MockResponse?>? Fault { get; set; }

    public ConcurrentQueue<MockRequest> Requests { get; } = [];

    public static string Iso(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture);

    public static DateTimeOffset ParseTime(string? text) =>
        DateTimeOffset.Parse(text!, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stop.Dispose();
        GC.SuppressFinalize(this);
    }

    protected virtual MockResponse Respond(MockRequest request) => new(404, "");

    private async Task ServeAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                using var client = await _listener.AcceptTcpClientAsync(_stop.Token);
                var stream = client.GetStream();
                if (await ReadAsync(stream) is not { } request) continue;
                Requests.Enqueue(request);
                await WriteAsync(stream, RespondOrFail(request));
            }
            catch (Exception failure) when (failure is IOException or SocketException or OperationCanceledException)
            {
                // The client has given up, or the test ends.
            }
        }
    }

    private MockResponse RespondOrFail(MockRequest request)
    {
        try
        {
            return Fault?.Invoke(request) ?? Respond(request);
        }
        catch (Exception failure) when (failure is FormatException or ArgumentException)
        {
            return new(400, """{"message":"the mock does not understand the request"}""");
        }
    }

    private async Task<MockRequest?> ReadAsync(NetworkStream stream)
    {
        using var reader = new StreamReader(stream, Encoding.Latin1, leaveOpen: true);
        if ((await reader.ReadLineAsync(_stop.Token))?.Split(' ') is not [var method, var target, _]) return null;
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        while ((await reader.ReadLineAsync(_stop.Token))?.Split(": ", 2) is [var name, var value]) headers[name] = value;
        var body = new char[int.Parse(headers.GetValueOrDefault("Content-Length", "0"), CultureInfo.InvariantCulture)];
        if (body.Length > 0) await reader.ReadBlockAsync(body, _stop.Token);
        return new(method, new(new(Url), method == "CONNECT" ? $"/{target}" : target), headers, new(body));
    }

    private async Task WriteAsync(NetworkStream stream, MockResponse response)
    {
        var headers = new List<string>(response.Headers) { "Connection: close" };
        if (SendsDate) headers.Add($"Date: {Now:R}");
        var text = $"HTTP/1.1 {response.Status} Mock\r\n{string.Join("\r\n", headers)}\r\n\r\n{response.Body}";
        await stream.WriteAsync(Encoding.UTF8.GetBytes(text), _stop.Token);
        var blanks = Encoding.ASCII.GetBytes(new string(' ', response.IsEndless ? 64 * 1024 : 0));
        while (response.IsEndless) await stream.WriteAsync(blanks, _stop.Token);
    }
}
