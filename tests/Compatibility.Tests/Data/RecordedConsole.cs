using System.CommandLine;
using System.Net;
using Massif.Cli;
using Massif.Domain;

namespace Massif.Compatibility.Tests.Data;

/// <summary>The team console of a recorded domain, running in this process.</summary>
internal sealed class RecordedConsole : IAsyncDisposable
{
    private static readonly string Origin = $"http://{RecordedDomain.Host}:27700";

    private readonly RecordedDomain _domain;
    private readonly CancellationTokenSource _stop = new();
    private readonly StringWriter _error = new();
    private readonly HttpClient _client = new(new HttpClientHandler { UseProxy = false });
    private readonly Task _run;

    public RecordedConsole(RecordedDomain domain)
    {
        _domain = domain;
        _client.DefaultRequestHeaders.Add("Origin", Origin);
        var streams = new InvocationConfiguration { Output = TextWriter.Null, Error = _error, ProcessTerminationTimeout = null };
        _run = CommandLine.Create().Parse(["console", "-c", "dom/clients/console1/console.yaml"]).InvokeAsync(streams, _stop.Token);
    }

    /// <summary>Checks that pages and both routes for programs name the upgrade.</summary>
    public async Task ExpectNoticeAsync()
    {
        await PostAsync("/readyz", status => status == HttpStatusCode.OK);
        foreach (var path in new[] { "/", "/sign-in/password", "/api/v1/query", "/mcp" })
        {
            var (status, body) = await PostAsync(path, _ => true);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
            Assert.Contains(Features.UpgradeCommand, body, StringComparison.Ordinal);
            var form = path is "/api/v1/query" or "/mcp" ? $"\"code\":\"{FeatureLevels.UpgradeRequired}\"" : "<h1";
            Assert.Contains(form, body, StringComparison.Ordinal);
        }

        using var stream = await _client.GetAsync(new Uri($"{Origin}/mcp"));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, stream.StatusCode);
    }

    public async Task SignInAsync()
    {
        // These are the answers until the console has loaded the roles.
        var (status, _) = await PostAsync(
            "/sign-in/password", one => one is not (HttpStatusCode.Forbidden or HttpStatusCode.ServiceUnavailable));
        Assert.Equal(HttpStatusCode.NoContent, status);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        _client.Dispose();
        _stop.Dispose();
        await _error.DisposeAsync();
    }

    private async Task<(HttpStatusCode Status, string Body)> PostAsync(string path, Func<HttpStatusCode, bool> isFinal)
    {
        (HttpStatusCode Status, string Body) last = default;
        await _domain.WaitAsync(
            async () =>
            {
                if (_run.IsCompleted) Assert.Fail($"The console has stopped: {_error}");
                try
                {
                    using var response = await _client.PostAsJsonAsync(
                        Origin + path, new { name = "alice", password = "correct horse battery staple" });
                    last = (response.StatusCode, await response.Content.ReadAsStringAsync());
                    return isFinal(last.Status);
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            () => $"The console answers {last}: {_error}");
        return last;
    }
}
