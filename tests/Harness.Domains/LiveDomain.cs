using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Core;
using Massif.Mis.Edge;
using Massif.Mis.Edge.Settings;
using Massif.Outputs.Gateway;
using Massif.Provisioning;
using Massif.Reb.Overlay;
using Massif.Storage;
using Massif.Telemetry;
using Massif.WebConsole.Reports;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Tests.Support;

/// <summary>
/// A domain on a loopback address of its own, so that the nodes that a test adds take no port of another domain. Its nodes run inside the
/// test, or as processes if they must be killed. All nodes and files are always removed at the end.
/// </summary>
internal sealed class LiveDomain : IAsyncDisposable
{
    // Compiling the shipped rules is the largest part of a core's start. A rule set is immutable, so the cores inside tests share it.
    private static readonly ConcurrentDictionary<string, RuleSet> RulesByText = [];

    private readonly TemporaryDirectory _directory;
    private readonly Dictionary<string, NodeOptions> _options = [];
    private readonly Dictionary<string, TestProcess> _processes = [];
    private readonly Dictionary<string, (IAsyncDisposable Node, NodeConfig Config)> _here = [];
    private readonly HttpClient _http = HttpClients.Create(Wait.Hang);
    private readonly X509Certificate2 _operator;
    private ClientOptions _client;

    public LiveDomain(Func<DomainMakerOptions, DomainMakerOptions>? change = null, Action<LiveDomain>? edit = null)
        : this(Make(change), edit)
    {
    }

    private LiveDomain(TemporaryDirectory directory, Action<LiveDomain>? edit)
    {
        _directory = directory;
        edit?.Invoke(this);
        _operator = X509Certificate2.CreateFromPemFile(Operator("cert.pem"), Operator("key.pem"));
        ReadDescription();
        string Operator(string file) => Path.Combine(Home, "clients", "operator", file);
    }

    /// <summary>Returns a domain whose directory the given function creates.</summary>
    public static async Task<LiveDomain> CreateAsync(Func<string, Task> create)
    {
        var directory = new TemporaryDirectory();
        await create(directory["domain"]);
        return new(directory, null);
    }

    private static TemporaryDirectory Make(Func<DomainMakerOptions, DomainMakerOptions>? change)
    {
        var directory = new TemporaryDirectory();
        using var ports = new FreePorts();
        var options = new DomainMakerOptions
        {
            Address = OwnAddress.Another().ToString(),
            PickPort = ports.Next,
            Durability = Durability.Process,
            RulesText = ShippedRules.Text,
        };
        options = change?.Invoke(options) ?? options;
        if (options.RulesText == ShippedRules.Text) options = options with { RulesText = ShippedRules.At(options.FeatureLevel) };
        Assert.Empty(DomainMaker.Create(directory["domain"], options));
        return directory;
    }

    /// <summary>Reads the description again, after a change of members or keys.</summary>
    [MemberNotNull(nameof(Description), nameof(Client), nameof(_client))]
    public void ReadDescription()
    {
        Client?.Dispose();
        Description = DomainDescription.Load(Path.Combine(Home, "domain.yaml")).Domain!;
        foreach (var node in Description.Members) _options[node.Id] = NodeOptions.Load(NodeFile(node.Id), EdgeOptions.Read).Options!;
        _client = ClientOptions.For(Description, _operator, DomainTenant.DefaultName) with
        {
            Timeout = Wait.Hang,
            LongestTimeout = Wait.Hang,
        };
        Client = new(_client);
    }

    public string Home => _directory["domain"];

    /// <summary>Gets the address of its first core, for nodes that are added.</summary>
    public string Address => Description.Replicas[0].Addresses[0].Host;

    public DomainDescription Description { get; private set; }

    /// <summary>Gets or sets what changes the settings of a node that starts inside the test.</summary>
    public Action<NodeConfig>? BeforeStart { get; set; }

    public VotingClient Client { get; private set; }

    /// <summary>Gets the options of a client with the certificate of the operator.</summary>
    public ClientOptions Options => _client;

    /// <summary>Returns the options of a client with another certificate.</summary>
    public ClientOptions ClientOf(X509Certificate2 certificate) => _client with { Certificate = certificate };

    /// <summary>Returns a reader for the delivered batches of one replica.</summary>
    public ReplicaArchive Archive(string replica) => new(_client.Replicas.First(address => address.Id == replica), _client);

    public IEnumerable<string> Cores => Description.Replicas.Select(node => node.Id);

    public NodeOptions this[string id] => _options[id];

    public string NodeFile(string id) => Path.Combine(Home, "nodes", id, "node.yaml");

    public string DataOf(string id) => Path.Combine(Home, "nodes", id, "data");

    public string At(string file) => _directory[file];

    /// <summary>Returns the address of a listener of an edge, by its name in the configuration.</summary>
    public IPEndPoint Listener(string name) =>
        EdgeOptions.Of(this["edge1"]).Inputs.Single(input => input.Name == name).Listens!.Address;

    /// <summary>Replaces text in the file of a node; fails if the text is missing.</summary>
    public void Edit(string id, string old, string replacement)
    {
        var text = File.ReadAllText(NodeFile(id));
        Assert.Contains(old, text, StringComparison.Ordinal);
        File.WriteAllText(NodeFile(id), text.Replace(old, replacement, StringComparison.Ordinal));
    }

    public TestProcess StartProcess(string id, params string[] more) => StartWith(null, id, more);

    /// <summary>Starts a node with another version of the program; null for the current one.</summary>
    public TestProcess StartWith(IReadOnlyList<string>? program, string id, params string[] more)
    {
        if (_processes.Remove(id, out var old)) old.Dispose();
        var role = Description.Find(id)!.Role.ToString().ToLowerInvariant();
        return _processes[id] = new(_directory[$"{id}.log"], [role, "-c", NodeFile(id), .. more], program: program);
    }

    public TestProcess Process(string id) => _processes[id];

    /// <summary>Starts a node inside the test.</summary>
    public async Task StartHereAsync(string id, Misbehaviours misbehave = Misbehaviours.None)
    {
        var (config, errors) = NodeConfig.Load(NodeFile(id), EdgeOptions.Read);
        Assert.Empty(errors);
        BeforeStart?.Invoke(config!);
        var node = await NodeHost.StartAsync(
            id,
            (actors, next) =>
            {
                if (next is not null) config = config!.ContinueWith(next, EdgeOptions.Read);
                return config!.Self.Role switch
                {
                    NodeRole.Edge => EdgeNode.StartAsync(config, actors, NullLogger.Instance),
                    NodeRole.Gateway => GatewayNode.StartAsync(config, actors, NullLogger.Instance, CoreReportSource.Connect),
                    NodeRole.Relay => RelayNode.StartAsync(config, actors, misbehave, () => true, NullLogger.Instance),
                    _ => CoreNode.StartAsync(config, actors, RulesOf(config), NullLogger.Instance),
                };
            },
            NullLogger.Instance);
        _here.Add(id, (node, config!));
    }

    private static RuleSet RulesOf(NodeConfig config)
    {
        var file = config.Options.Core!.RulesFile;
        return RulesByText.GetOrAdd(File.ReadAllText(file), _ => LocalRules.Load(file, new ConfigErrors())!);
    }

    public async Task StartHereAsync(IEnumerable<string> ids)
    {
        foreach (var id in ids) await StartHereAsync(id);
    }

    /// <summary>Starts all nodes inside the test, and waits until they are ready.</summary>
    public async Task StartAllHereAsync()
    {
        List<string> nodes = [.. Description.Members.Select(node => node.Id)];
        await StartHereAsync(nodes);
        await ReadyAsync(nodes);
    }

    /// <summary>Stops a node inside the test in the same way as SIGTERM.</summary>
    public async Task StopHereAsync(string id)
    {
        if (!_here.Remove(id, out var one)) throw new InvalidOperationException($"{id} does not run here.");
        await one.Node.DisposeAsync().AsTask().WaitAsync(Wait.Hang);
        one.Config.Dispose();
    }

    public Task ReadyAsync(params IEnumerable<string> ids) => Task.WhenAll(ids.Select(id =>
        Wait.UntilAsync(
            async () => (await AskAsync(id, "readyz")).Status == HttpStatusCode.OK,
            () => $"{id} is not ready. {LastWords(id)}")));

    /// <summary>Waits until all cores have begun the epoch of the description. A command that changes it waits only for f + 1.</summary>
    public Task InEpochAsync() => Wait.UntilAsync(
        async () => (await Client.GetStatusAsync(CancellationToken.None)).Replicas.All(core => core.Report?.Epoch == Description.Epoch),
        () => $"not all cores are in epoch {Description.Epoch}");

    /// <summary>Sends a request to the loopback port of a node; status 0 if there is no answer.</summary>
    public async Task<(HttpStatusCode Status, string Text)> AskAsync(string id, string path)
    {
        try
        {
            using var answer = await _http.GetAsync(new Uri($"http://{this[id].HttpListen}/{path}"));
            return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            return (0, e.Message);
        }
    }

    /// <summary>Returns the metrics of a node, with repeated attempts if it is busy.</summary>
    public async Task<MetricsText> MetricsAsync(string id)
    {
        var (status, text) = (default(HttpStatusCode), "");
        await Wait.UntilAsync(
            async () =>
            {
                (status, text) = await AskAsync(id, "metrics");
                return status == HttpStatusCode.OK;
            },
            () => $"{id} tells no metrics: {text}. {LastWords(id)}");
        return MetricsText.Parse(text);
    }

    public Task MetricAsync(string id, Func<MetricsText, bool> holds, string what) =>
        Wait.UntilAsync(async () => holds(await MetricsAsync(id)), () => $"{id}: {what}. {LastWords(id)}");

    /// <summary>Returns the raw lines with the marker that one replica has delivered, in order.</summary>
    public async Task<List<string>> LinesAsync(string replica, string marker)
    {
        using var lines = new DeliveredLines(this, replica, marker);
        await Wait.UntilAsync(lines.ReadOnAsync, () => $"{replica} does not tell its lines. {LastWords(replica)}");
        return lines.All;
    }

    /// <summary>Waits until each of the replicas has delivered this number of lines, and returns the lines of each.</summary>
    public async Task<IReadOnlyList<List<string>>> DeliveredAsync(string marker, int count, params IEnumerable<string> replicas)
    {
        return await Task.WhenAll(replicas.Select(async replica =>
        {
            using var lines = new DeliveredLines(this, replica, marker);
            await Wait.UntilAsync(
                async () =>
                {
                    await lines.ReadOnAsync();
                    return lines.Count >= count;
                },
                () => $"{replica} has {lines.Count} of {count} lines. {LastWords(replica)}");
            return lines.All;
        }));
    }

    /// <summary>Waits until all replicas agree about everything, and have at least this number of alarms.</summary>
    /// <remarks>Alarms follow delivery after a short wait for other edges (T10), so agreement alone can be about too few.</remarks>
    public Task AgreeAsync(int alarms = 0)
    {
        var why = "";
        return Wait.UntilAsync(
            async () =>
            {
                var status = await Client.GetStatusAsync(CancellationToken.None);
                var list = await Client.GetAlarmsAsync(CancellationToken.None);
                var others = status.Replicas.Concat(list.Replicas).Where(replica => replica.State != ReplicaState.Agrees);
                why = string.Join("; ", others.Select(replica => $"{replica.Id} {replica.State} {replica.Note}"));
                if (why.Length == 0 && list.Alarms.Count < alarms) why = $"{list.Alarms.Count} of {alarms} alarms";
                return status.Agreed && why.Length == 0 && status.Replicas.All(replica => replica.Report?.Alarms >= alarms);
            },
            () => $"not all replicas agree: {why}");
    }

    public string LastWords(string id) => _processes.TryGetValue(id, out var process) ? process.LastWords() : "";

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes.Values) process.Dispose();
        foreach (var id in _here.Keys.ToArray()) await StopHereAsync(id);
        Client.Dispose();
        _http.Dispose();
        _operator.Dispose();
        _directory.Dispose();
    }
}
