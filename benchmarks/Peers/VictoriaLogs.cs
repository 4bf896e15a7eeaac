using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Massif.Hosting;
using Massif.Provisioning;
using Massif.Telemetry;

namespace Massif.Benchmarks;

/// <summary>One installed VictoriaLogs, on loopback ports and with its data in a temporary directory.</summary>
internal sealed class VictoriaLogs : IDisposable
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "victorialogs";

    private const string Program = "victoria-logs";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3), PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly HttpClient _http = HttpClients.Create(Timeout);
    private readonly IPEndPoint _api, _syslog;

    /// <summary>Starts the server.</summary>
    /// <param name="program">The result of <see cref="Find"/>.</param>
    public VictoriaLogs(string program)
    {
        using (var ports = new FreePorts())
            (_api, _syslog) = (new(IPAddress.Loopback, ports.Next()), new(IPAddress.Loopback, ports.Next()));
        Server = new(Name, Directory.CreateTempSubdirectory("massif-bench-").FullName,
        [
            program, "-storageDataPath=data", $"-httpListenAddr={_api}", $"-syslog.listenAddr.tcp={_syslog}", "-syslog.timezone=UTC",
            // The default includes the process ID, which is random in these lines and would create millions of streams.
            """-syslog.streamFields.tcp=["hostname","app_name"]""",
        ]);
    }

    /// <summary>Gets its process.</summary>
    public PeerProcess Server { get; }

    /// <summary>Returns the path of the program. Its releases have the suffix <c>-prod</c>.</summary>
    /// <param name="locate">Returns the path for a program's name, or null.</param>
    /// <exception cref="BenchException">It is not installed.</exception>
    public static string Find(Func<string, string?> locate) => locate(Program) ?? locate($"{Program}-prod")
        ?? throw new BenchException($"{Program} is not on the PATH; install VictoriaLogs and add its directory");

    /// <summary>Waits until the server accepts connections.</summary>
    public Task WaitUntilReadyAsync(CancellationToken cancel) => WaitAsync("start", () => Task.FromResult(IsListening()), cancel);

    /// <summary>Sends syslog lines over one connection.</summary>
    public async Task SendSyslogAsync(PreparedLoad load, CancellationToken cancel)
    {
        using var connections = new Connections([_syslog]);
        await load.SendAsync(connections.Sockets, cancel);
    }

    /// <summary>Sends <see cref="StructuredLines"/> as JSON Lines over one connection.</summary>
    public async Task SendJsonAsync(PreparedLoad load, CancellationToken cancel)
    {
        foreach (var block in load.Read())
        {
            using var body = new ReadOnlyMemoryContent(block.Bytes);
            body.Headers.ContentType = new("application/stream+json");
            await SendAsync("insert/jsonline?_msg_field=msg&_stream_fields=host", body, cancel);
        }
    }

    /// <summary>Waits until a query counts exactly the events that were sent.</summary>
    public Task WaitUntilSearchableAsync(long sent, CancellationToken cancel)
    {
        return WaitAsync($"count the {sent} events that were sent", HasAllAsync, cancel);

        async Task<bool> HasAllAsync()
        {
            await SendAsync("internal/force_flush", null, cancel);
            return JsonElement.Parse(await QueryAsync("* | count() as events", cancel)).GetProperty("events").ValueEquals($"{sent}");
        }
    }

    /// <summary>Waits until all events are on disk and no merge runs, and returns the size of the data and the index.</summary>
    public async Task<double> SettledBytesAsync(CancellationToken cancel)
    {
        var bytes = 0.0;
        await WaitAsync("finish its merges", IsSettledAsync, cancel);
        return bytes;

        async Task<bool> IsSettledAsync()
        {
            var metrics = MetricsText.Parse(await SendAsync("metrics", null, cancel));
            bytes = metrics.Sum("vl_data_size_bytes");
            return bytes > 0 && metrics.Sum("vl_storage_parts", ("type", "storage/inmemory")) + metrics.Sum("vl_active_merges") == 0;
        }
    }

    /// <summary>Runs a LogsQL query, and returns its rows as JSON Lines.</summary>
    public Task<string> QueryAsync(string query, CancellationToken cancel) =>
        SendAsync($"select/logsql/query?query={Uri.EscapeDataString(query)}", null, cancel);

    /// <inheritdoc />
    public void Dispose()
    {
        _http.Dispose();
        Server.Dispose();
    }

    private bool IsListening()
    {
        try
        {
            new Connections([_api, _syslog]).Dispose();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private async Task WaitAsync(string goal, Func<Task<bool>> isReached, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); !await isReached(); await Task.Delay(PollInterval, cancel))
        {
            if (Server.HasExited || watch.Elapsed > Timeout) throw new BenchException($"{Name} did not {goal}: {Server.LastWords()}");
        }
    }

    private async Task<string> SendAsync(string path, HttpContent? body, CancellationToken cancel)
    {
        var url = new Uri($"http://{_api}/{path}");
        try
        {
            using var response = await (body is null ? _http.GetAsync(url, cancel) : _http.PostAsync(url, body, cancel));
            var text = await response.Content.ReadAsStringAsync(cancel);
            return response.IsSuccessStatusCode
                ? text
                : throw new BenchException($"{Name} rejected {path} with HTTP {(int)response.StatusCode}: {text}");
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException && !cancel.IsCancellationRequested)
        {
            throw new BenchException($"{Name} does not respond: {failure.Message} {Server.LastWords()}");
        }
    }
}
