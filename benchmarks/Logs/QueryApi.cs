using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Massif.Hosting;
using Massif.Provisioning;

namespace Massif.Benchmarks;

/// <summary>The query API of a console that runs beside a benchmark's domain.</summary>
internal sealed class QueryApi : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3), PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly HttpClient _http = HttpClients.Create(Timeout);
    private readonly INodeProcess _console;

    private QueryApi(BenchDomain domain)
    {
        _http.DefaultRequestHeaders.Authorization = new("Bearer", domain.CreateToken("token", "create", "bench", "--expires", "1d"));
        IPEndPoint address;
        using (var ports = new FreePorts()) address = new(IPAddress.Loopback, ports.Next());
        _http.BaseAddress = new($"http://{address}/api/v1/");
        _console = domain.StartBeside("console", "console", "--listen", $"{address}", "--domain", domain.Root);
    }

    /// <summary>Starts the console, and waits until it answers a query that reads none of the measured events.</summary>
    public static async Task<QueryApi> StartAsync(BenchDomain domain, CancellationToken cancel)
    {
        var api = new QueryApi(domain);
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(PollInterval, cancel))
        {
            try
            {
                await api.QueryAsync("event.dataset:massif | stats count()", cancel);
                return api;
            }
            catch (BenchException) when (api._console.ProcessId is not null && watch.Elapsed < Timeout)
            {
                // It is still starting.
            }
        }
    }

    /// <summary>Runs a query, and returns its rows as JSON Lines.</summary>
    /// <exception cref="BenchException">The query failed.</exception>
    public async Task<string> QueryAsync(string query, CancellationToken cancel)
    {
        try
        {
            using var response = await _http.GetAsync(new Uri($"query?query={Uri.EscapeDataString(query)}", UriKind.Relative), cancel);
            var text = await response.Content.ReadAsStringAsync(cancel);
            return response.IsSuccessStatusCode
                ? string.Join('\n', JsonElement.Parse(text).GetProperty("rows").EnumerateArray())
                : throw new BenchException($"\"{query}\" failed with HTTP {(int)response.StatusCode}: {text}");
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException && !cancel.IsCancellationRequested)
        {
            throw new BenchException($"the console does not respond: {failure.Message} {_console.LastWords()}");
        }
    }

    /// <inheritdoc />
    public void Dispose() => _http.Dispose();
}
