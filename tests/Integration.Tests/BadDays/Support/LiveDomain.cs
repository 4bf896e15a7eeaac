using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using Massif.Integration.Tests.Cli;
using Massif.Mis.Core;
using Massif.Mis.Edge;
using Massif.Outputs.Gateway;
using Massif.Provisioning;
using Massif.Reb.Overlay;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Integration.Tests.BadDays;

/// <summary>
/// A domain on free loopback ports. Its nodes run as separate processes, or inside the test if they need not be killed. All nodes and
/// files are always removed at the end.
/// </summary>
internal sealed class LiveDomain : IAsyncDisposable
{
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
            Address = OwnAddress.Value.ToString(),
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
        var replicas = Description.Replicas.Select(node =>
            new ReplicaAddress(node.Id, node.ApiAddress!.Value.Host, node.ApiAddress.Value.Port) { PublicKey = node.PublicKey });
        _client = new(Description.Name, Description.Quorums.Faults, [.. replicas], _operator)
        {
            Timeout = Wait.Hang,
            LongestTimeout = Wait.Hang,
        };
        Client = new(_client);
    }

    public string Home => _directory["domain"];

    public DomainDescription Description { get; private set; }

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
        var node = await NodeHost.StartAsync(
            id,
            (actors, next) =>
            {
                if (next is not null) config = config!.ContinueWith(next, EdgeOptions.Read);
                return config!.Self.Role switch
                {
                    NodeRole.Edge => EdgeNode.StartAsync(config, actors, NullLogger.Instance),
                    NodeRole.Gateway => GatewayNode.StartAsync(config, actors, NullLogger.Instance),
                    NodeRole.Relay => RelayNode.StartAsync(config, actors, misbehave, () => true, NullLogger.Instance),
                    _ => CoreNode.StartAsync(config, actors, RulesOf(config), NullLogger.Instance),
                };
            },
            NullLogger.Instance);
        _here.Add(id, (node, config!));
    }

    private static RuleSet RulesOf(NodeConfig config) => LocalRules.Load(config.Options.Core!.RulesFile, new ConfigErrors())!;

    public async Task StartHereAsync(IEnumerable<string> ids)
    {
        foreach (var id in ids) await StartHereAsync(id);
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

    /// <summary>Runs a command that queries the replicas, with a long time limit.</summary>
    public Task<(int Code, string Output, string Error)> CommandAsync(params string[] arguments) =>
        CommandLineTests.Run([.. arguments, "--domain", Home, .. CommandLineTests.Patient]);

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

/// <summary>Sends syslog.</summary>
internal static class Senders
{
    private static readonly char[] Letters = [.. "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"];

    /// <summary>
    /// Sends lines over one TCP connection, with LF at the end of each. Returns when the edge has read everything and closed the
    /// connection.
    /// </summary>
    public static Task SendAsync(IPEndPoint listener, IEnumerable<string> lines) =>
        Task.Run(() => SendHereAsync(listener, lines)); // The next line may make its thread wait.

    private static async Task SendHereAsync(IPEndPoint listener, IEnumerable<string> lines)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(listener);
        await using var stream = new NetworkStream(socket);
        await using (var writer = new StreamWriter(stream, new UTF8Encoding(false), 16 * 1024, leaveOpen: true) { NewLine = "\n" })
        {
            foreach (var line in lines) await writer.WriteLineAsync(line);
        }

        socket.Shutdown(SocketShutdown.Send);
        var rest = new byte[1];
        while (await stream.ReadAsync(rest) > 0)
        {
            // An edge sends nothing. This waits until it closes its side of the connection.
        }
    }

    public static async Task SendDatagramAsync(IPEndPoint listener, string line)
    {
        using var socket = new Socket(SocketType.Dgram, ProtocolType.Udp);
        await socket.SendToAsync(Encoding.UTF8.GetBytes(line), listener);
    }

    public static IEnumerable<string> Numbered(string marker, int count, int bytes = 0) =>
        Enumerable.Range(1, count).Select(i => $"<13>Nov 21 11:15:51 web-1 load: {marker} {i:D7}{Padding(i, bytes)}");

    /// <summary>Text that cannot be packed, so that it needs its full length on disks too. It is always the same.</summary>
    private static string Padding(int seed, int bytes) =>
        bytes == 0 ? "" : " " + new string(new Random(seed).GetItems(Letters, bytes));

    /// <summary>Sends lines without end, at most 20 per millisecond, until the connection breaks.</summary>
    public static IEnumerable<string> Endless(string marker)
    {
        var sent = 0;
        foreach (var line in Numbered(marker, int.MaxValue))
        {
            if (++sent % 20 == 0) Thread.Sleep(1);
            yield return line;
        }
    }

    /// <summary>Six failed logins from one address, which raise an alarm of the included rule.</summary>
    public static IEnumerable<string> BruteForce(string address) =>
        Enumerable.Range(1, 6).Select(i =>
            $"<38>Nov 21 11:15:5{i} web-1 sshd[{700 + i}]: Failed password for root from {address} port {40000 + i} ssh2");
}
