using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>Runs commands of an operator in a directory created by <c>massif init</c>, with replicas that have their real API.</summary>
/// <param name="alarmsKept">How many alarms the replicas keep.</param>
/// <param name="name">The name of the domain.</param>
public abstract class OperatorCommands(int alarmsKept = OperatorCommands.AlarmsKept, string name = "massif") : IAsyncLifetime, IDisposable
{
    protected const int AlarmsKept = 50;
    /// <summary>Gets a directory for files of the test.</summary>
    protected string DirectoryPath { get; } = Directory.CreateTempSubdirectory("massif-operator-").FullName;
    protected List<NodeConfig> Configs { get; } = [];
    private readonly CoreApi?[] _apis = new CoreApi?[4];
    private readonly KeptArchive?[] _archives = new KeptArchive?[4];
    internal FakeReplica[] Replicas { get; } = [.. Enumerable.Range(1, 4).Select(i => new FakeReplica($"core{i}", alarmsKept))];

    /// <summary>Gets archives that a test fills itself, one for each replica.</summary>
    protected EventArchive?[] OwnArchives { get; } = new EventArchive?[4];

    protected string DomainDirectory => Path.Combine(DirectoryPath, "domain");

    public async Task InitializeAsync()
    {
        using (var ports = new FreePorts())
        {
            var options = new DomainMakerOptions { RulesText = "", Address = OwnAddress.Value.ToString(), PickPort = ports.Next };
            Assert.Empty(DomainMaker.Create(DomainDirectory, options with { Name = name }));
        }

        foreach (var i in Enumerable.Range(0, 4))
        {
            var node = Directory.GetFiles(Path.Combine(DomainDirectory, "nodes"), "node.yaml", SearchOption.AllDirectories)
                .Where(file => File.ReadAllText(file).Contains("role: core", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .ElementAt(i);
            var (config, errors) = NodeConfig.Load(node, EdgeOptions.Read);
            Assert.Empty(errors);
            Configs.Add(config!);
            await StartAsync(i, keepsArchive: true);
        }
    }

    public async Task DisposeAsync()
    {
        foreach (var api in _apis)
        {
            if (api is not null) await api.DisposeAsync();
        }

        foreach (var archive in _archives)
        {
            if (archive is not null) await archive.DisposeAsync();
        }
    }

    public void Dispose()
    {
        GC.SuppressFinalize(this);
        foreach (var config in Configs) config.Dispose();
        foreach (var archive in OwnArchives) archive?.Dispose();
        Directory.Delete(DirectoryPath, recursive: true);
    }

    protected async Task<(int Code, string Output, string Error)> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        string[] patient = arguments[0] == "tail" ? [] : InProcess.Patient;
        var code = await CommandLine.RunAsync([.. arguments, "--domain", DomainDirectory, .. patient], output, error);
        return (code, output.ToString(), error.ToString());
    }

    /// <summary>Runs a command about alarms. Those that sign have no option for a time limit.</summary>
    protected async Task<(int Code, string Output, string Error)> DoAsync(params string[] arguments)
    {
        if (arguments is ["alarm" or "incident", "ls" or "show" or "exceptions", ..]) return await RunAsync(arguments);
        using var output = new StringWriter();
        using var error = new StringWriter();
        var code = await CommandLine.RunAsync([.. arguments, "--domain", DomainDirectory], output, error);
        return (code, output.ToString(), InProcess.WithoutSlowNotes(error.ToString()));
    }

    /// <summary>Returns the archive of a replica, for each question that it gets.</summary>
    protected virtual EventArchive? ArchiveOf(int replica) => _archives[replica]?.Archive ?? OwnArchives[replica];

    /// <summary>Makes all replicas keep their events for search, and waits until they have a position.</summary>
    protected async Task ArchiveAsync(ulong last, bool isColumnar = false)
    {
        for (var i = 0; i < 4; i++) _archives[i] = await KeptArchive.OfAsync(Replicas[i], last, isColumnar);
    }

    protected void Deliver(ulong seq, byte[] payload)
    {
        foreach (var replica in Replicas) replica.Deliver(seq, payload);
    }

    protected async Task StartAsync(int replica, bool keepsArchive)
    {
        var config = Configs[replica];
        _apis[replica] = await CoreApi.StartAsync(
            config.Options.Core!.ApiListen,
            config.Identity,
            new DomainTrust(config.Domain, config.Identity.Authority),
            Replicas[replica],
            PatientLimits.Value,
            archive: keepsArchive ? () => ArchiveOf(replica) : null);
    }

    /// <summary>Restarts the API of a replica with the files that are in its directory.</summary>
    protected async Task ReloadAsync(int replica)
    {
        await StopAsync(replica);
        Configs[replica].Dispose();
        var (config, errors) = NodeConfig.Load(Path.Combine(DomainDirectory, "nodes", $"core{replica + 1}", "node.yaml"), EdgeOptions.Read);
        Assert.Empty(errors);
        Configs[replica] = config!;
        await StartAsync(replica, keepsArchive: true);
    }

    protected async Task StopAsync(int replica)
    {
        await _apis[replica]!.DisposeAsync();
        _apis[replica] = null;
    }
}
