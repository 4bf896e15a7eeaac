using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Massif.Hosting;
using Massif.Provisioning;
using Massif.Telemetry;

namespace Massif.Benchmarks;

/// <summary>Installed VictoriaLogs servers with temporary data. Several get the same events from one vlagent.</summary>
internal sealed class VictoriaLogs : IDisposable
{
    /// <summary>The name in rows.</summary>
    public const string Name = "victorialogs";

    private const string Program = "victoria-logs", Agent = "vlagent";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3), PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly HttpClient _http = HttpClients.Create(Timeout);
    private readonly List<PeerProcess> _processes = [];
    private readonly IPEndPoint[] _servers;
    private readonly IPEndPoint _front;

    private VictoriaLogs(string program, string? agent, int copies)
    {
        using (var ports = new FreePorts())
        {
            _servers = [.. Enumerable.Range(0, copies).Select(_ => new IPEndPoint(IPAddress.Loopback, ports.Next()))];
            (_front, Syslog) = (agent is null ? _servers[0] : new(IPAddress.Loopback, ports.Next()), new(IPAddress.Loopback, ports.Next()));
        }

        // The default streams include the process ID, which is random in these lines and would create millions of them.
        string[] syslog =
            [$"-syslog.listenAddr.tcp={Syslog}", "-syslog.timezone=UTC", """-syslog.streamFields.tcp=["hostname","app_name"]"""];
        foreach (var (index, server) in _servers.Index())
            Start($"{Name}{index + 1}", [program, "-storageDataPath=data", $"-httpListenAddr={server}", .. agent is null ? syslog : []]);
        var targets = _servers.Select(server => $"-remoteWrite.url=http://{server}/internal/insert");
        if (agent is not null) Start(Agent, [agent, "-remoteWrite.tmpDataPath=data", $"-httpListenAddr={_front}", .. syslog, .. targets]);

        void Start(string name, string[] command) =>
            _processes.Add(new(name, Directory.CreateTempSubdirectory("massif-bench-").FullName, command));
    }

    /// <summary>Gets the address for syslog over TCP.</summary>
    public IPEndPoint Syslog { get; }

    /// <summary>Starts a server for each copy, and waits until all accept connections. Returns null if a program is missing.</summary>
    public static async Task<VictoriaLogs?> StartAsync(int copies, Action<string> progress, CancellationToken cancel)
    {
        var (program, agent) = (Find(Program), copies > 1 ? Find(Agent) : null);
        var missing = program is null ? Program : copies > 1 && agent is null ? Agent : null;
        progress(missing is null ? $"peer {Name}, {program}" : $"no peer: {missing} is not on the PATH");
        if (missing is not null) return null;
        var peer = new VictoriaLogs(program!, agent, copies);
        try
        {
            await peer.WaitAsync("start", () => Task.FromResult(Connections.CanOpen([.. peer._servers, peer._front, peer.Syslog])), cancel);
            return peer;
        }
        catch
        {
            peer.Dispose();
            throw;
        }

        static string? Find(string name) => PeerProcess.Find(name) ?? PeerProcess.Find($"{name}-prod"); // As in its releases.
    }

    /// <summary>Returns the resources that its processes have used.</summary>
    public Usage Used() => new(
        _processes.SelectMany(process => process.Used().Cpu).ToDictionary(),
        DiskBytes: _processes.Aggregate((double?)0, (sum, process) => sum + Usage.WrittenBytes(process.Id)));

    /// <summary>Returns the peak memory of each process in MiB.</summary>
    public Dictionary<string, double> Memory() => _processes.SelectMany(process => process.Memory()).ToDictionary();

    /// <summary>Sends syslog lines over one connection.</summary>
    public async Task SendSyslogAsync(PreparedLoad load, CancellationToken cancel)
    {
        using var connections = new Connections([Syslog]);
        await load.SendAsync(connections.Sockets, cancel);
    }

    /// <summary>Sends <see cref="StructuredLines"/> as JSON Lines over one connection.</summary>
    public async Task SendJsonAsync(PreparedLoad load, CancellationToken cancel)
    {
        foreach (var block in load.Read())
        {
            using var body = new ReadOnlyMemoryContent(block.Bytes);
            body.Headers.ContentType = new("application/stream+json");
            await SendAsync(_front, "insert/jsonline?_msg_field=msg&_stream_fields=host", body, cancel);
        }
    }

    /// <summary>Waits until a query on each server counts exactly the events that were sent.</summary>
    public async Task WaitUntilSearchableAsync(long sent, CancellationToken cancel)
    {
        foreach (var server in _servers) await WaitAsync($"count the {sent} events that were sent", () => HasAllAsync(server), cancel);

        async Task<bool> HasAllAsync(IPEndPoint server)
        {
            using var empty = new ByteArrayContent([]); // Newer releases accept only POST.
            await SendAsync(server, "internal/force_flush", empty, cancel);
            return JsonElement.Parse(await QueryAsync(server, "* | count() as n", cancel)).GetProperty("n").ValueEquals($"{sent}");
        }
    }

    /// <summary>Waits until all events are on disk and no merge runs, and returns the size of one copy with its index.</summary>
    public async Task<double> SettledBytesAsync(CancellationToken cancel)
    {
        var bytes = 0.0;
        foreach (var server in _servers) await WaitAsync("finish its merges", () => IsSettledAsync(server), cancel);
        return bytes;

        async Task<bool> IsSettledAsync(IPEndPoint server)
        {
            var metrics = MetricsText.Parse(await SendAsync(server, "metrics", null, cancel));
            bytes = metrics.Sum("vl_data_size_bytes");
            return bytes > 0 && metrics.Sum("vl_storage_parts", ("type", "storage/inmemory")) + metrics.Sum("vl_active_merges") == 0;
        }
    }

    /// <summary>Runs a LogsQL query on the first server, and returns its rows as JSON Lines.</summary>
    public Task<string> QueryAsync(string query, CancellationToken cancel) => QueryAsync(_servers[0], query, cancel);

    /// <inheritdoc />
    public void Dispose()
    {
        _http.Dispose();
        _processes.ForEach(process => process.Dispose());
    }

    private Task<string> QueryAsync(IPEndPoint server, string query, CancellationToken cancel) =>
        SendAsync(server, $"select/logsql/query?query={Uri.EscapeDataString(query)}", null, cancel);

    private string LastWords() => (_processes.Find(process => process.HasExited) ?? _processes[^1]).LastWords();

    private async Task WaitAsync(string goal, Func<Task<bool>> isReached, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); !await isReached(); await Task.Delay(PollInterval, cancel))
        {
            if (_processes.Exists(process => process.HasExited) || watch.Elapsed > Timeout)
                throw new BenchException($"{Name} did not {goal}: {LastWords()}");
        }
    }

    private async Task<string> SendAsync(IPEndPoint address, string path, HttpContent? body, CancellationToken cancel)
    {
        var url = new Uri($"http://{address}/{path}");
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
            throw new BenchException($"{Name} does not respond: {failure.Message} {LastWords()}");
        }
    }
}
