using System.Reflection;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;
using Massif.Mis.Core.Members;
using Massif.Mis.Core.Search;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>A core replica: <see cref="CoreHost"/>, links, journal, read API, metrics.</summary>
public sealed partial class CoreNode : INode, ISynchronousHost<HostInput>
{
    private static readonly Dictionary<string, long> NoRefusals = [];

    private readonly NodeRuntime<HostInput> _runtime;
    private readonly PairwiseKeys _keys;
    private readonly CoreHost _host;
    private readonly ILogger _logger;
    private readonly CoreCustody _custody;
    private readonly OperatorCertificates _operators;
    private readonly NodeMembers _members;
    private readonly CoreLedger? _ledger;
    private readonly RetentionReporter _retention;
    private CoreAudit? _audit;
    private CoreApi? _api;
    private CoreEvidence? _evidence;
    private ArchiveKeeper? _archive;
    private VoterState _said = VoterState.Starting;

    private CoreNode(NodeConfig config, NodeSupervisor actors, RuleSet rules, ILogger logger)
    {
        _logger = logger;
        _custody = new(config, logger);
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
        _ledger = staging is null ? null : new(config, staging, logger);
        _runtime.OnShown = shown => _ = _runtime.AskAsync(HostInput.OfRequest(new ShownNext(shown)), default).AsTask();
        var memberFile = Path.Combine(Path.GetDirectoryName(config.Options.File)!, MemberList.FileName);
        _members = new(memberFile, config.Options.Id, () => config.Identity.Certificate, CoreMember.Build, logger);
        _host.Correlation.Ahead = new MatchByMembers(config.Domain, ReadOwn(options.RulesFile), _members);
        if (_host.Pacer?.Budget.SafeJournalBytes is { } safe && options.JournalLimitBytes < safe)
            LogSmallJournal(logger, (long)Math.Ceiling(safe / (1024.0 * 1024)));
        _retention = new(config.Options, _host.Replica.Kernel.Journal, () => _archive?.Archive, MembersStoreArchive);
        CoreMemory.AddTo(_runtime.Memory, config.Domain, rules, _host.Replica);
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
            await node._runtime.StartAsync(node);
            await node._runtime.ServeMetricsAsync(node.ApiMetrics, node.Trouble);
            var version = typeof(CoreNode).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
            var model = new CoreReadModel(
                node._runtime.AskAsync, node._host.Feed, config.Domain, config.Options.Descriptions, version)
            {
                Members = () => [.. node._archive?.WithStoredBytes(node._members.Reports) ?? node._members.Reports],
                Features = node.Features,
                Retention = () => node._retention.Report(TimeProvider.System.GetUtcNow()),
            };
            if (config.Options.Core!.Archive is { } settings)
            {
                var archive = node._archive = new(model, settings, TimeProvider.System, logger)
                {
                    IsColumnar = config.Domain.Has(Feature.ColumnarArchive),
                    Members = node._members,
                    OnProgress = model.ReportArchivedAsync,
                    IsLimiting = () => node._host.Pacer!.IsLimiting,
                    OnOutOfSpace = isOut => node._host.Pacer!.IsOutOfSpace = isOut,
                    StopAtFreePercent = config.Options.Core!.StopAtFreePercent,
                    Healing = node._ledger?.CreateHealing(logger),
                };
                node._ledger?.Archive = () => archive.Archive;
                model.Archive = node.ArchiveStatus;
                model.ArchiveTrouble = () => archive.Trouble;
                // Whether events are agreed on does not depend on it, so it is told in the status of the replica.
                node._runtime.Start(new("archive", archive.RunAsync) { ShowsInHealth = false });
            }

            foreach (var service in node._ledger?.Services ?? []) node._runtime.Start(service);
            node._audit = node._ledger is null ? null : new(config, logger);
            if (node._audit is not null) node._runtime.Start(node._audit.Service);
            node._runtime.Start(node._members.Service);
            if (config.Domain.Has(Feature.EpochChains))
                node._runtime.Start(new ChainKeeper(config, node._runtime.Links.IsUp, node._runtime.Adopt).Service);
            var evidence = node._evidence = node._ledger is null ? null : new(config, model, node._ledger, logger);
            if (evidence is not null) node._runtime.Start(new("evidence", evidence.RunAsync) { ShowsInHealth = false });
            if (node._ledger is not null) node._runtime.Start(node._custody.Service);
            var trust = new DomainTrust(config.Domain, config.Identity.Authority);
            node._runtime.Start(await Service.OpenServerAsync(
                "api",
                async () => node._api = await CoreApi.StartAsync(
                    config.Options.Core!.ApiListen,
                    config.Identity,
                    trust,
                    model,
                    operators: node._operators,
                    audit: node._audit?.Queue,
                    pieces: evidence is null ? null : evidence.Store.Serve,
                    backup: evidence is null ? null : new CoreBackup(config, model, node._custody, evidence, node._runtime.Adopt),
                    archive: node._archive is { } keeper ? () => keeper.Archive : null,
                    ledger: node._ledger)));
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
        _audit?.Dispose();
        _evidence?.Dispose();
        _ledger?.Dispose();
        _keys.Dispose();
    }

    long? ISynchronousHost<HostInput>.NextDeadlineNanoseconds => _host.NextDeadline?.Nanoseconds;

    void ISynchronousHost<HostInput>.Step(in HostInput input) => _host.Step(input, _runtime.Clock.Read());

    void ISynchronousHost<HostInput>.OnDeadline() => _host.OnDeadline(_runtime.Clock.Read());

    void ISynchronousHost<HostInput>.EndTurn()
    {
        _host.EndTurn(_runtime.Clock.Read());
        if (_host.Replica.Order.Next is { } next) _runtime.GoOnWith(next);
        _custody.Publish(_host.State.Custody.State);
        var state = _host.Replica.Voters.Own;
        if (state == _said) return;
        if (state == VoterState.VotesLost) LogVotesLost(_logger);
        if (state == VoterState.DiskFull && _host.Replica.Kernel.Journal.Trouble is { } trouble) LogDiskFull(_logger, trouble);
        if (_said == VoterState.DiskFull) LogRoom(_logger);
        _said = state;
    }

    // Only members need the text. The rules themselves were read before.
    private static string ReadOwn(string file) => File.Exists(file) ? File.ReadAllText(file) : "";

    private CoreFeatures Features()
    {
        var domain = _runtime.Config.Domain;
        return new(
            FeatureLevels.Newest,
            domain.FeatureLevel,
            domain.Epoch,
            [.. domain.Members.Select(_runtime.Links.FeaturesOf).OfType<PeerFeatures>()],
            _host.Replica.Order.RecentDigests(_runtime.Clock.Read().Now));
    }

    /// <summary>Returns why an event that arrives now would not be agreed on, kept here and correlated; null if it would.</summary>
    private string? Trouble()
    {
        var replica = _host.Replica;
        if (_host.AgreementTrouble is { } agreement) return agreement;
        // Whoever restarts the cores one by one must wait for this one before the next.
        if (replica.Voters.Own == VoterState.Starting) return "this replica has just started and does not vote yet";
        return replica.Kernel.Journal.Trouble is { } disk ? $"this replica cannot store new batches: {disk}" : replica.Order.Trouble;
    }

    /// <summary>Tells the order that others are in the next epoch; it knows whether this replica still needs something here.</summary>
    private sealed class ShownNext(ShownDescription shown) : IHostRequest
    {
        public void Answer(object host) => ((CoreHost)host).Replica.Order.OnShown(shown);
    }

    private IEnumerable<Metric> ApiMetrics() =>
    [
        Metric.By("reason", "massif_api_refused_total", _api?.Refused ?? NoRefusals),
        _operators.ToMetric(),
        .. _members.Metrics(),
        .. _audit?.Metrics() ?? [],
        .. _ledger?.Metrics() ?? [],
        .. _evidence?.Metrics() ?? [],
        .. _archive?.Metrics() ?? [],
        .. _retention.Metrics(TimeProvider.System.GetUtcNow()),
        .. ArchiveStatus() is { } archive ? LagMetrics(archive) : [],
    ];

    private bool MembersStoreArchive() => _archive is { IsColumnar: true, Members.Listed.IsEmpty: false };

    private ArchiveReport? ArchiveStatus() =>
        _host.Pacer?.Report(TimeProvider.System.GetUtcNow()) is { } report ? _archive?.Complete(report) ?? report : null;

    private static IEnumerable<Metric> LagMetrics(ArchiveReport archive)
    {
        yield return Metric.Of("massif_archive_lag_bytes", archive.LagBytes);
        yield return Metric.Of("massif_archive_lag_limit_bytes", archive.LagLimitBytes);
        if (archive.LagEvents is { } events) yield return Metric.Of("massif_archive_lag_events", events);
        if (archive.LagSeconds is { } seconds) yield return Metric.Of("massif_archive_lag_seconds", seconds);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "the journal is too small for this number of edges, so the archive may miss events under overload. "
            + "Set journal_limit_mib to at least {Mebibytes}")]
    private static partial void LogSmallJournal(ILogger logger, long mebibytes);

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
