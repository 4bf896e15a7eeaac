using System.Reflection;
using Massif.Cep;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;
using Massif.Mis.Core.Members;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>A core replica: <see cref="CoreHost"/>, links, journal, members, read API and <see cref="CoreModules"/>.</summary>
public sealed partial class CoreNode : INode, ISynchronousHost<HostInput>
{
    private static readonly Dictionary<string, long> NoRefusals = [];

    private readonly NodeRuntime<HostInput> _runtime;
    private readonly PairwiseKeys _keys;
    private readonly CoreHost _host;
    private readonly ILogger _logger;
    private readonly OperatorCertificates _operators;
    private readonly NodeMembers _members;
    private readonly CoreReadModel _model;
    private readonly CoreContext _context;
    private CoreApi? _api;
    private VoterState _said = VoterState.Starting;

    private CoreNode(NodeConfig config, NodeSupervisor actors, RuleSet rules, ILogger logger)
    {
        _logger = logger;
        _operators = new(TimeProvider.System, warning => LogOperator(logger, warning));
        _runtime = new(config, actors, static input => input, logger);
        _keys = new(config.Domain, config.Index, config.Keys.Agreement);
        var options = config.Options.Core!;
        var parts = new ReplicaParts(
            config.Domain,
            config.Index,
            _keys,
            new(config.Domain, config.Index, config.Keys.Signature),
            new(config.Domain),
            _runtime.Links,
            _runtime.OpenDisk(options.StopAtFreePercent),
            options.JournalLimitBytes,
            options.StopAtFreePercent,
            Nonces.Next,
            _runtime.Counters)
        {
            IsRestored = RestoreMark.Read(config.Options.File) is not null,
        };
        var staging = config.Domain.Has(Feature.Ledger) ? new LedgerStaging(parts.Disk) : null;
        _host = new(parts, rules, _runtime.Clock.Read(), hasArchive: options.Archive is not null, staging);
        _runtime.OnShown = shown => _ = _runtime.AskAsync(HostInput.OfRequest(new ShownNext(shown)), default).AsTask();
        var memberFile = Path.Combine(Path.GetDirectoryName(config.Options.File)!, MemberList.FileName);
        _members = new(memberFile, config.Options.Id, () => config.Identity.Certificate, CoreMember.Build, logger);
        _host.Correlation.Ahead = new MatchByMembers(config.Domain, ReadOwn(options.RulesFile), _members);
        var version = typeof(CoreNode).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
        _model = new(_runtime.AskAsync, _host.Feed, config.Domain, config.Options.Descriptions, version)
        {
            Members = () => _members.Reports,
            Features = Features,
        };
        _context = new(_runtime, rules, _model, staging, logger) { Services = { _members.Service }, Metrics = { _members.Metrics } };
        _host.Replica.Kernel.AddTo(_runtime.Memory);
        foreach (var (what, bytes) in _host.State.Memory) _runtime.Memory.Add(what, bytes);
        CoreApi.AddMemory(_runtime.Memory, config.Domain.Protocol.BatchBytesMax);
    }

    /// <inheritdoc />
    public Task Completion => _runtime.Completion;

    /// <inheritdoc />
    public SignedText? Next => _runtime.Next;

    /// <summary>Starts a replica. All state is restored before the first socket is opened.</summary>
    /// <param name="config">Its checked configuration.</param>
    /// <param name="actors">The tree of actors to which the parts of the node are added.</param>
    /// <param name="rules">The correlation rules.</param>
    /// <param name="logger">The log of the node.</param>
    /// <exception cref="IOException">An address or the data directory cannot be used.</exception>
    /// <exception cref="StorageFormatException">The journal has another format version.</exception>
    public static async Task<INode> StartAsync(NodeConfig config, NodeSupervisor actors, RuleSet rules, ILogger logger)
    {
        ArgumentNullException.ThrowIfNull(config);
        if (config.Domain.Has(Feature.Custody)) CorePlatform.Require();
        var node = new CoreNode(config, actors, rules, logger);
        try
        {
            await node.StartAsync(config, CoreModules.Create());
            return node;
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await _runtime.DisposeAsync();
        while (_context.Resources.TryPop(out var resource)) resource.Dispose();
        _keys.Dispose();
    }

    long? ISynchronousHost<HostInput>.NextDeadlineNanoseconds => _host.NextDeadline?.Nanoseconds;

    void ISynchronousHost<HostInput>.Step(in HostInput input) => _host.Step(input, _runtime.Clock.Read());

    void ISynchronousHost<HostInput>.OnDeadline() => _host.OnDeadline(_runtime.Clock.Read());

    void ISynchronousHost<HostInput>.EndTurn()
    {
        _host.EndTurn(_runtime.Clock.Read());
        if (_host.Replica.Order.Epoch.Next is { } next) _runtime.GoOnWith(next);
        foreach (var action in _context.AfterTurn) action(_host.State);
        var state = _host.Replica.Voters.Own;
        if (state == _said) return;
        if (state == VoterState.VotesLost) LogVotesLost(_logger);
        if (state == VoterState.DiskFull && _host.Replica.Kernel.Journal.Error is { } error) LogDiskFull(_logger, error);
        if (_said == VoterState.DiskFull) LogRoom(_logger);
        _said = state;
    }

    // Only members need the text. The rules themselves were read before.
    private static string ReadOwn(string file) => File.Exists(file) ? File.ReadAllText(file) : "";

    private async Task StartAsync(NodeConfig config, CoreModule[] modules)
    {
        foreach (var module in modules) module.Open(_context);
        foreach (var module in modules.OfType<IHostModule>()) module.Connect(_context, _host, _model, _members);
        await _runtime.StartAsync(this);
        await _runtime.ServeMetricsAsync(Metrics, Error);
        foreach (var service in _context.Services) _runtime.Start(service);
        var trust = new DomainTrust(config.Domain, config.Identity.Authority);
        _runtime.Start(await Service.OpenServerAsync("api", async () => _api = await new CoreApi(trust, new(), _operators)
            .OpenAsync(config.Options.Core!.ApiListen, config.Identity, _model, modules)));
    }

    private CoreFeatures Features()
    {
        var domain = _runtime.Config.Domain;
        return new(
            FeatureLevels.Newest,
            domain.FeatureLevel,
            domain.Epoch,
            [.. domain.Members.Select(_runtime.Links.FeaturesOf).OfType<PeerFeatures>()],
            _host.Replica.Order.Digests.Recent(_runtime.Clock.Read().Now));
    }

    /// <summary>Returns why an event that arrives now would not be agreed on, kept here and correlated; null if it would.</summary>
    private string? Error()
    {
        var replica = _host.Replica;
        if (_host.AgreementTrouble is { } agreement) return agreement;
        // Whoever restarts the cores one by one must wait for this one before the next.
        if (replica.Voters.Own == VoterState.Starting) return "this replica has just started and does not vote yet";
        return replica.Kernel.Journal.Error is { } disk ? $"this replica cannot store new batches: {disk}" : replica.Order.Error;
    }

    /// <summary>Tells the order that others are in the next epoch; it knows whether this replica still needs something here.</summary>
    private sealed class ShownNext(ShownDescription shown) : IHostRequest
    {
        public void Answer(object host) => ((CoreHost)host).Replica.Order.Epoch.OnShown(shown);
    }

    private IEnumerable<Metric> Metrics() =>
    [
        Metric.By("reason", "massif_api_refused_total", _api?.Refused ?? NoRefusals),
        _operators.ToMetric(),
        .. _context.Metrics.SelectMany(metrics => metrics()),
    ];

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "the votes of this replica are lost, damaged or old. It does not vote in this epoch, but still delivers batches and "
            + "serves queries. massif status shows what to do")]
    private static partial void LogVotesLost(ILogger logger);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogOperator(ILogger logger, string warning);

    [LoggerMessage(Level = LogLevel.Error, Message = "disk: {Trouble}")]
    private static partial void LogDiskFull(ILogger logger, string trouble);

    [LoggerMessage(Level = LogLevel.Information, Message = "disk: space is available again")]
    private static partial void LogRoom(ILogger logger);
}
