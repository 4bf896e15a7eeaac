using System.Diagnostics;
using System.Net;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Massif.Telemetry;

namespace Massif.Benchmarks;

/// <summary>The domain of a benchmark. It is created in a temporary directory and removed afterwards; its nodes are processes.</summary>
internal sealed class BenchDomain : IDisposable
{
    private const int DiskLimitMebibytes = 8 * 1024;
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan StartTimePerNode = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan StopTime = TimeSpan.FromSeconds(8);

    private readonly NodeLauncher _launch;
    private readonly string _directory;
    private readonly Dictionary<string, NodeOptions> _options = [];
    private readonly Dictionary<string, INodeProcess> _processes = [];
    private readonly List<INodeProcess> _others = [];
    private readonly HttpClient _http = HttpClients.Create(TimeSpan.FromSeconds(10));

    private BenchDomain(NodeLauncher launch, string directory, DomainDescription domain) =>
        (_launch, _directory, Domain) = (launch, directory, domain);

    /// <summary>Gets the domain description.</summary>
    public DomainDescription Domain { get; private set; }

    /// <summary>Gets the directory of the domain.</summary>
    public string Root => _directory;

    /// <summary>Gets the processes of the nodes that were started.</summary>
    public IReadOnlyDictionary<string, INodeProcess> Processes => _processes;

    /// <summary>Gets the settings of the first edge.</summary>
    public NodeOptions Edge => _options[Domain.Edges[0].Id];

    /// <summary>Gets the address of the first edge for live syslog over TCP.</summary>
    public IPEndPoint Syslog => SyslogOf(Edge.Id);

    /// <summary>Gets the address of the first gateway for MQTT.</summary>
    public IPEndPoint Mqtt => _options[Domain.Gateways[0].Id].Mqtt!.Listen!;

    /// <summary>Gets the ids of the replicas.</summary>
    public IReadOnlyList<string> Replicas => [.. Domain.Replicas.Select(node => node.Id)];

    /// <summary>Returns the address of an edge for live syslog over TCP.</summary>
    public IPEndPoint SyslogOf(string edge) => EdgeOptions.Of(_options[edge]).Inputs
        .OfType<SyslogTcpOptions>()
        .First(listener => listener.Messages.Mode == InputMode.Live)
        .Address;

    /// <summary>Returns the work of this domain for a measurement.</summary>
    /// <param name="done">Returns the amount of work since the start.</param>
    public Workload Doing(Func<Task<double>> done) => new(done, UsedAsync, CompilingAsync);

    /// <summary>Returns the resources that the nodes have used.</summary>
    public async Task<Usage> UsedAsync()
    {
        var metrics = await Task.WhenAll(_processes.Keys.Select(id => MetricsAsync(id, CancellationToken.None)));
        var written = _processes.Values.Select(process => Read(process, p => Usage.WrittenBytes(p.Id))).ToList();
        return new(
            CpuTime(),
            metrics.Sum(node => node.Sum("massif_link_received_bytes_total")),
            written.Contains(null) ? null : written.Sum());
    }

    /// <summary>Returns the CPU time of each node, without causing it any work.</summary>
    public Dictionary<string, TimeSpan> CpuTime() =>
        _processes.ToDictionary(pair => pair.Key, pair => Read(pair.Value, p => p.TotalProcessorTime));

    /// <summary>Returns the working time of each node's JIT compiler.</summary>
    public async Task<IReadOnlyDictionary<string, TimeSpan>> CompilingAsync()
    {
        var nodes = _processes.Keys.ToArray();
        var metrics = await Task.WhenAll(nodes.Select(id => MetricsAsync(id, CancellationToken.None)));
        return nodes.Zip(metrics).ToDictionary(
            node => node.First, node => TimeSpan.FromSeconds(node.Second.Sum("dotnet_jit_compilation_seconds_total")));
    }

    /// <summary>Returns the directory with the operator's certificate and key.</summary>
    public string OperatorFile(string file) => Path.Combine(_directory, "clients", "operator", file);

    /// <summary>Gets the path of the file for an output.</summary>
    public string OutputPath => Path.Combine(_directory, "events.jsonl");

    /// <summary>Returns the path of a node's <c>node.yaml</c>.</summary>
    public string NodeFile(string id) => Path.Combine(_directory, "nodes", id, "node.yaml");

    /// <summary>Returns the path of a file. While it exists, that relay of a demo domain corrupts, delays and replays frames.</summary>
    public string MisbehaveFile(string relay) => Path.Combine(_directory, $"{relay}.misbehave");

    /// <summary>Returns the data directory of a node.</summary>
    public string DataDirectoryOf(string id) => _options[id].DataDirectory;

    /// <summary>Creates a domain with one edge, without starting any node. Null selects the default paths.</summary>
    public static BenchDomain Create(BenchRequest request, int replicas, int relays, ChannelPaths? paths, int gateways = 0)
    {
        var made = Create(request, new()
        {
            Name = "bench",
            Replicas = replicas,
            Relays = relays,
            Gateways = gateways,
            Paths = paths,
            DiskLimitMebibytes = DiskLimitMebibytes,
            RulesText = request.RulesText.Replace("mode: simulated", "mode: on", StringComparison.Ordinal), // Blocks are measured, too.
        });
        if (!request.HasArchive)
            foreach (var core in made.Replicas) made.Change(core, "\ncore:\n", "\ncore:\n  archive:\n    enabled: false\n");
        return made;
    }

    /// <summary>Creates the domain of <c>massif init</c> on free ports, without starting any node. Null keeps a default.</summary>
    public static BenchDomain CreateDefault(BenchRequest request, int? edges = null, int? replicas = null) =>
        CreateDefault(request, defaults => defaults with { Edges = edges ?? defaults.Edges, Replicas = replicas ?? defaults.Replicas });

    /// <summary>Creates the domain of <c>massif init</c> with some options changed, without starting any node.</summary>
    public static BenchDomain CreateDefault(BenchRequest request, Func<DomainMakerOptions, DomainMakerOptions> change) =>
        Create(request, change(new() { RulesText = request.RulesText }));

    private static BenchDomain Create(BenchRequest request, DomainMakerOptions options)
    {
        using var ports = new FreePorts();
        var directory = Directory.CreateTempSubdirectory("massif-bench-").FullName;
        var errors = DomainMaker.Create(directory, options with { PickPort = ports.Next });
        var (domain, domainErrors) = errors.Count > 0 ? (null, errors) : DomainDescription.Load(Path.Combine(directory, "domain.yaml"));
        if (domain is null)
        {
            Directory.Delete(directory, recursive: true);
            throw new BenchException(string.Join(Environment.NewLine, domainErrors));
        }

        var made = new BenchDomain(request.Launch, directory, domain);
        foreach (var node in domain.Nodes) made._options.Add(node.Id, NodeOptions.Load(made.NodeFile(node.Id), EdgeOptions.Read).Options!);
        return made;
    }

    /// <summary>Changes the settings of a node before it is started.</summary>
    public void Change(string id, string old, string next) =>
        File.WriteAllText(NodeFile(id), File.ReadAllText(NodeFile(id)).Replace(old, next, StringComparison.Ordinal));

    /// <summary>Changes every copy of the description before the nodes are started.</summary>
    public void ChangeDescription(string old, string next)
    {
        foreach (var file in Directory.GetFiles(_directory, "domain.yaml", SearchOption.AllDirectories))
            File.WriteAllText(file, File.ReadAllText(file).Replace(old, next, StringComparison.Ordinal));
    }

    /// <summary>Adds an input to the edge, before it is started, and returns its address.</summary>
    /// <param name="list">The list of its kind in the section <c>edge</c>.</param>
    /// <param name="protocol">The value of its key <c>protocol</c>; null if the kind has none.</param>
    /// <param name="hasTls">Whether it gets a certificate.</param>
    /// <param name="name">The name of the input.</param>
    public IPEndPoint AddInput(string list, string? protocol, bool hasTls, string name = "measured")
    {
        const string Syslog = "\n  syslog:\n";
        using var ports = new FreePorts();
        var (address, file) = (new IPEndPoint(IPAddress.Loopback, ports.Next()), NodeFile(Domain.Edges[0].Id));
        var entry = $"    - name: {name}\n      address: \"{address}\"\n";
        if (protocol is not null) entry += $"      protocol: {protocol}\n";
        if (hasTls)
        {
            var (certificate, key) = BenchCertificate.Write(_directory);
            entry += $"      certificate: {certificate}\n      key: {key}\n";
        }

        var text = File.ReadAllText(file);
        var isThere = text.Contains($"\n  {list}:\n", StringComparison.Ordinal);
        File.WriteAllText(file, text.Replace(
            Syslog, isThere ? $"\n  {list}:\n{entry}" : $"\n  {list}:\n{entry}{Syslog[1..]}", StringComparison.Ordinal));
        return address;
    }

    /// <summary>Starts all nodes, and returns the time until the last one was ready.</summary>
    public async Task<TimeSpan> StartAllAsync(CancellationToken cancel)
    {
        var began = Stopwatch.GetTimestamp();
        await StartAsync(Domain.Nodes.Select(node => node.Id), untilReady: true, cancel);
        return Stopwatch.GetElapsedTime(began);
    }

    /// <summary>Starts the nodes that do not run, and waits until each answers or is ready.</summary>
    public async Task StartAsync(IEnumerable<string> nodes, bool untilReady, CancellationToken cancel)
    {
        var started = nodes.ToList();
        foreach (var id in started)
        {
            if (!_processes.ContainsKey(id))
                _processes.Add(id, _launch(id, ArgumentsOf(id), Path.Combine(_directory, "nodes", id, "output.log")));
            if (_processes[id].ProcessId is null) _processes[id].Start();
        }

        var watch = Stopwatch.StartNew();
        foreach (var id in started)
        {
            while (!await AnswersAsync(id, untilReady ? "readyz" : "metrics", cancel))
            {
                var process = _processes[id];
                if (process.ProcessId is null || watch.Elapsed > StartTime + (started.Count * StartTimePerNode))
                    throw new BenchException($"{id} did not start: {process.LastWords()}");
                await Task.Delay(50, cancel);
            }
        }
    }

    /// <summary>Reads the description that a command has changed.</summary>
    public void ReadDescription() => Domain = DomainDescription.Load(Path.Combine(_directory, "domain.yaml")).Domain!;

    /// <summary>Stops nodes, and waits for their end.</summary>
    public void Stop(IReadOnlyList<string> nodes)
    {
        foreach (var id in nodes) _processes[id].AskToStop();
        if (nodes.FirstOrDefault(id => !_processes[id].WaitForEnd(StartTime)) is { } running)
            throw new BenchException($"{running} did not stop: {_processes[running].LastWords()}");
    }

    /// <summary>Lets the warden of a stopped node start it.</summary>
    public void UseWarden(string id)
    {
        var home = Path.Combine(_directory, NewWarden.FolderName, id);
        _processes[id].Dispose();
        _processes[id] = _launch(id, ["warden", "-c", Path.Combine(home, NewWarden.FileName)], Path.Combine(_directory, "warden.log"));
    }

    /// <summary>Runs a command as the operator, and returns the end of its output.</summary>
    public string Run(params string[] arguments)
    {
        using var command = _launch(arguments[0], [.. arguments, "--domain", _directory], Path.Combine(_directory, "command.log"));
        command.Start();
        if (!command.WaitForEnd(StartTime)) throw new BenchException($"massif {arguments[0]} timed out: {command.LastWords()}");
        return command.LastWords();
    }

    /// <summary>Runs a command that prints a new token as the operator, and returns the token: the only line without a space.</summary>
    public string CreateToken(params string[] arguments)
    {
        File.Delete(Path.Combine(_directory, "command.log"));
        var output = Run(arguments);
        return output.Split('\n').FirstOrDefault(line => line.Length > 0 && !line.Contains(' ', StringComparison.Ordinal))
            ?? throw new BenchException($"massif {arguments[0]} printed no token: {output}");
    }

    /// <summary>Starts a command that is no node of the description, such as an agent. It is killed with the domain.</summary>
    public INodeProcess StartBeside(string name, params string[] arguments)
    {
        _others.Add(_launch(name, arguments, Path.Combine(_directory, $"{name}.log")));
        _others[^1].Start();
        return _others[^1];
    }

    /// <summary>Returns the process of a node that was started.</summary>
    public INodeProcess ProcessOf(string id) => _processes[id];

    /// <summary>Reads a node's metrics, with several attempts because the machine may be busy.</summary>
    public async Task<MetricsText> MetricsAsync(string id, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(50, cancel))
        {
            try
            {
                return MetricsText.Parse(await _http.GetStringAsync(Local(id, "metrics"), cancel));
            }
            catch (Exception failure) when (IsNoResponse(failure))
            {
                if (_processes[id].ProcessId is null || watch.Elapsed > AnswerTime)
                    throw new BenchException($"{id} does not respond: {failure.Message} {_processes[id].LastWords()}");
            }
        }
    }

    /// <summary>Returns the lowest value of a metric, which all replicas have reached.</summary>
    public async Task<double> LowestAsync(string metric, CancellationToken cancel) =>
        (await Task.WhenAll(Replicas.Select(id => MetricsAsync(id, cancel)))).Min(metrics => metrics.Sum(metric));

    /// <summary>Returns the largest memory of each process in MiB.</summary>
    public Dictionary<string, double> Memory() => Mebibytes(process => process.PeakWorkingSet64);

    /// <summary>Returns the current resident memory of each process in MiB.</summary>
    public Dictionary<string, double> ResidentMemory() => Mebibytes(process => process.WorkingSet64);

    /// <summary>Combines the values of all nodes that have the same role.</summary>
    public Dictionary<string, double> ByRole(IReadOnlyDictionary<string, double> byNode, Func<IEnumerable<double>, double> combine) =>
        byNode.GroupBy(node => RoleOf(node.Key), node => node.Value).ToDictionary(role => role.Key, role => combine(role));

    /// <summary>Reads a value of a running process.</summary>
    public static T Read<T>(INodeProcess node, Func<Process, T> of)
    {
        if (node.ProcessId is not { } id) throw new BenchException($"a node exited unexpectedly: {node.LastWords()}");
        using var process = Process.GetProcessById(id);
        return of(process);
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _others.ForEach(process => process.Dispose());
        foreach (var process in _processes.Values) process.AskToStop();
        var watch = Stopwatch.StartNew();
        foreach (var process in _processes.Values)
        {
            var left = StopTime - watch.Elapsed;
            process.WaitForEnd(left > TimeSpan.Zero ? left : TimeSpan.Zero);
            process.Dispose();
        }

        _http.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private string[] ArgumentsOf(string id) => Domain.Demo && _options[id].Role == NodeRole.Relay
        ? [RoleOf(id), "-c", NodeFile(id), "--misbehave", "corrupt,delay,replay", "--misbehave-when", MisbehaveFile(id)]
        : [RoleOf(id), "-c", NodeFile(id)];

    private string RoleOf(string id) => _options[id].Role.ToString().ToLowerInvariant();

    private Dictionary<string, double> Mebibytes(Func<Process, long> bytes) =>
        _processes.ToDictionary(pair => pair.Key, pair => Math.Round(Read(pair.Value, bytes) / 1048576.0, 1));

    private async Task<bool> AnswersAsync(string id, string path, CancellationToken cancel)
    {
        try
        {
            using var answer = await _http.GetAsync(Local(id, path), cancel);
            return answer.IsSuccessStatusCode;
        }
        catch (Exception failure) when (IsNoResponse(failure))
        {
            return false;
        }
    }

    private static bool IsNoResponse(Exception failure) =>
        failure is HttpRequestException or TaskCanceledException { InnerException: TimeoutException };

    private Uri Local(string id, string path) => new($"http://{_options[id].HttpListen}/{path}");
}
