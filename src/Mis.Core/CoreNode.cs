using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Massif.Archive;
using Massif.Cep;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Keeping;
using Massif.Mis.Core.Members;
using Massif.Mis.Core.Preparation;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>A core: its disk, links, members, archive and API, which outlast an epoch, and the current <see cref="CoreEpoch"/>.</summary>
public sealed partial class CoreNode : INode, ISynchronousHost<HostInput>
{
    private const long DrainTicket = long.MaxValue;

    // With the archive's thread, they build segments faster than the host can order events. Each needs the memory of one.
    private const int MaxSegmentWorkers = 4;

    private static readonly Dictionary<string, long> NoRefusals = [];

    private readonly NodeRuntime<HostInput> _runtime;
    private readonly NodeConfig _first; // Belongs to the caller. Later epochs share its keys.
    private readonly RuleSet _rules;
    private readonly (string Node, string Rules) _files;
    private readonly ILogger _logger;
    private readonly OperatorCertificates _operators;
    private readonly NodeMembers _members;
    private readonly BatchWorkers _workers;
    private readonly FileDisk _disk;
    private readonly CoreReadModel _model;
    private readonly EpochServices _services;
    private readonly OpenArchive _archive;

    [SuppressMessage("Usage", "CA2213:Dispose fields", Justification = "It has no timer or wait handle.")]
    private readonly CancellationTokenSource _stopping = new();
    private readonly Queue<HostInput> _postponed = new(); // At most one query for each API connection.
    private volatile CoreEpoch _epoch;
    private TaskCompletionSource? _drained; // Set while no replica runs, between two epochs.
    private Task _change = Task.CompletedTask;
    private bool _isEnding;
    private CoreApi? _api;
    private VoterState _said = VoterState.Starting;
    private bool _hadDiverged;

    private CoreNode(NodeConfig config, NodeSupervisor actors, RuleSet rules, ILogger logger)
    {
        (_first, _rules, _logger) = (config, rules, logger);
        _files = ReadFiles();
        _operators = new(TimeProvider.System, warning => LogOperator(logger, warning));
        _runtime = new(config, actors, static input => input, logger);
        _services = new(_runtime.Start);
        _disk = _runtime.OpenDisk(config.Options.Core!.StopAtFreePercent);
        _runtime.OnShown = shown => _ = _runtime.AskAsync(HostInput.OfRequest(new ShownNext(shown)), default).AsTask();
        var memberFile = Path.Combine(Path.GetDirectoryName(config.Options.File)!, MemberList.FileName);
        _members = new(memberFile, config.Options.Id, () => config.Identity.Certificate, CoreMember.Build, logger);
        var count = BatchWorkers.CountFor(Environment.ProcessorCount);
        _workers = new(StartWorker, count, _members, _members.Exclude, _files.Rules, new(TimeProvider.System, WakeHost));
        var builders = Math.Min(count, MaxSegmentWorkers);
        var names = Enumerable.Range(1, builders).Select(number => $"segment-worker-{number}");
        _archive = new() { SegmentWorkers = [.. names.Select(StartWorker)] };
        _epoch = CreateEpoch(config, _runtime.Links, null);
        if (count > 0) _runtime.BeforeFrame = (from, frame) => Host.Replica.Order.VerifyAhead(from, frame.Span);
        var version = typeof(CoreNode).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
        _model = new(_runtime.AskAsync, Host.Feed, config.Domain, config.Options.Descriptions, version)
        {
            Members = () => _members.Reports,
            Features = Features,
        };
        Host.Replica.Kernel.AddTo(_runtime.Memory);
        foreach (var (what, bytes) in Host.State.Memory) _runtime.Memory.Add(what, bytes);
        _workers.AddTo(_runtime.Memory);
        if (builders > 0) _runtime.Memory.Add("segments that workers build", builders, EventArchive.WriteBytesMax);
        CoreApi.AddMemory(
            _runtime.Memory, config.Domain.Protocol.BatchBytesMax, config.Domain.Replicas.Count, config.Domain.Tenants.Count);

        Action<Action> StartWorker(string name) => actors.Start<Action>(name, work => work(), hasOwnThread: true).Tell;
    }

    private CoreHost Host => _epoch.Host;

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
        if (config.Domain.Has(Feature.Custody)) CorePlatform.Require();
        var node = new CoreNode(config, actors, rules, logger);
        try
        {
            await node.StartAsync();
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
        await _stopping.CancelAsync();
        await _change;
        await _runtime.DisposeAsync();
        _archive.Dispose();
        _epoch.Dispose();
    }

    long? ISynchronousHost<HostInput>.NextDeadlineNanoseconds => _drained is null ? Host.NextDeadline?.Nanoseconds : null;

    void ISynchronousHost<HostInput>.Step(in HostInput input)
    {
        // Between two epochs, frames are dropped: they belong to the one that has ended.
        if (_drained is null) Host.Step(input, _runtime.Clock.Read());
        else if (input is { Kind: HostInputKind.DiskSynced, Ticket: DrainTicket }) _drained.SetResult();
        else if (input.Request is CoreReadModel.IQuery or ShownNext) _postponed.Enqueue(input);
        else input.Request?.Answer(Host);
    }

    void ISynchronousHost<HostInput>.OnDeadline()
    {
        if (_drained is null) Host.OnDeadline(_runtime.Clock.Read());
    }

    void ISynchronousHost<HostInput>.EndTurn()
    {
        if (_drained is not null) return;
        _workers.DropWrongSelections(Host.Feed.Selections);
        Host.EndTurn(_runtime.Clock.Read());
        if (!_isEnding && Host.Replica.Order.Epoch.Next is { } next)
        {
            _isEnding = true;
            var before = _change;
            _change = Task.Run(() => ChangeEpochAsync(before, next, _stopping.Token));
        }

        _epoch.AfterTurn();
        var hasDiverged = Host.Replica.Divergence is { HasDiverged: true } or { IsSplit: true };
        if (hasDiverged && !_hadDiverged) LogDiverged(_logger);
        if (hasDiverged) _workers.CheckAllResults(); // A member may be the cause, and could repeat it after each repair.
        _hadDiverged = hasDiverged;
        var state = Host.Replica.Voters.Own;
        if (state == _said) return;
        if (state == VoterState.VotesLost) LogVotesLost(_logger);
        if (state == VoterState.DiskFull && Host.Replica.Kernel.Journal.Error is { } error) LogDiskFull(_logger, error);
        if (_said == VoterState.DiskFull) LogRoom(_logger);
        _said = state;
    }

    void ISynchronousHost<HostInput>.Stop() => Host.Feed.Log.Flush();

    // Only members need the text. The rules themselves were read before.
    private static string ReadOwn(string file) => File.Exists(file) ? File.ReadAllText(file) : "";

    private (string Node, string Rules) ReadFiles() => (ReadOwn(_first.Options.File), ReadOwn(_first.Options.Core!.RulesFile));

    private async Task StartAsync()
    {
        _epoch.Open(_runtime, _runtime.Memory, _model, _members, _logger);
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _change = started.Task; // The journal may end with the end of the epoch.
        try
        {
            await _runtime.StartAsync(this);
            await _runtime.ServeMetricsAsync(Metrics, Error);
            _runtime.Start(_members.Service);
            _services.Begin(_epoch.Services);
            _runtime.Start(await Service.OpenServerAsync("api", async () =>
            {
                var epoch = _epoch; // The service may be opened again in a later one.
                var api = new CoreApi(new(epoch.Config.Domain, _first.Identity.Authority), new(), _operators);
                return _api = await api.OpenAsync(_first.Options.Core!.ApiListen, _first.Identity, _model, epoch.Modules);
            }));
        }
        catch
        {
            await _stopping.CancelAsync();
            throw;
        }
        finally
        {
            started.SetResult();
        }
    }

    private CoreEpoch CreateEpoch(NodeConfig config, ILinks links, CoreEpoch? ended)
    {
        var epoch = new CoreEpoch(config, _rules, _runtime, links, _disk, ended?.Host.Replica) { Modules = CoreModules.Create(_archive) };
        foreach (var tenant in ended?.Host.State.AllTenants ?? []) tenant.Prepared.Workers = null;
        var prepared = epoch.Host.State.Prepared;
        prepared.Workers = _workers;
        epoch.Host.Replica.Order.Core.Postpones = (source, seq) =>
            _workers.ShouldWaitFor(prepared.FindJob(new(config.Domain.Epoch, source.Stream, source.Number, seq)));
        return epoch;
    }

    /// <summary>Causes a turn, at the end of which the order delivers the batch that it has postponed.</summary>
    private void WakeHost() => _ = _runtime.AskAsync(HostInput.OfRequest(new EmptyRequest()), default).AsTask();

    /// <summary>Returns whether the replica alone can be replaced. Otherwise the whole node starts again, or ends.</summary>
    private bool CanContinueWith(SignedText next)
    {
        var present = _epoch.Config;
        return DomainDescription.Parse(next.Text).Domain is { RestartedBy: null } domain
            && domain.Epoch == present.Domain.Epoch + 1
            && domain.FeatureLevel == present.Domain.FeatureLevel
            && domain.Archive?.Cold == present.Domain.Archive?.Cold // For other days, the keeper reopens the archives.
            && domain.Find(present.Self.Id) is { } self && NextDomain.IsSame(present.Self, self)
            && ReadFiles() == _files;
    }

    private async Task ChangeEpochAsync(Task before, SignedText next, CancellationToken cancel)
    {
        try
        {
            await before;
            cancel.ThrowIfCancellationRequested();
            if (!CanContinueWith(next) || _epoch.Config.ContinueUnchanged(next) is not { } config)
            {
                _runtime.GoOnWith(next);
                return;
            }

            var ended = _epoch;
            _api!.Pause();
            await _services.EndAsync().WaitAsync(cancel);
            await DrainAsync(cancel);
            ended.Dispose();
            await _runtime.ChangeDomainAsync(config, links => BeginEpoch(config, links)).WaitAsync(cancel);
            if (_epoch == ended) return; // The node stops.
            _services.Begin(_epoch.Services);
            _api.Resume();
            NodeEpoch.Log(_logger, config.Domain.Epoch, next.Operator);
        }
        catch (Exception failure)
        {
            if (!cancel.IsCancellationRequested) _runtime.Fail(failure);
        }
    }

    /// <summary>Stops the replica, and waits until all that it wrote is durable. Only then may another one open its logs.</summary>
    private async Task DrainAsync(CancellationToken cancel)
    {
        var drained = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await _model.AskAnyTimeAsync(
            host =>
            {
                host.EndTurn(_runtime.Clock.Read());
                host.Feed.Log.Flush();
                _disk.Sync(DrainTicket);
                return _drained = drained;
            },
            cancel);
        await drained.Task.WaitAsync(cancel);
    }

    /// <summary>Replaces the replica, in a turn of the host.</summary>
    private void BeginEpoch(NodeConfig config, ILinks links)
    {
        var epoch = CreateEpoch(config, links, _epoch);
        epoch.Open(_runtime, new(), _model, _members, _logger);
        _api!.Continue(new(config.Domain, config.Identity.Authority), epoch.Modules); // First: a removed client must see no more.
        _model.Continue(epoch.Host.Feed, config.Domain);
        _operators.KeepOnly(config.Domain.AllOperators().Select(one => one.Id));
        _epoch = epoch;
        _drained = null;
        _isEnding = false;
        _said = VoterState.Starting;
        while (_postponed.TryDequeue(out var query)) Host.Step(query, _runtime.Clock.Read());
    }

    private CoreFeatures Features()
    {
        var domain = _epoch.Config.Domain;
        return new(
            FeatureLevels.Newest,
            domain.FeatureLevel,
            domain.Epoch,
            [.. domain.Members.Select(_runtime.Links.FeaturesOf).OfType<PeerFeatures>()],
            Host.Replica.Order.Digests.Recent(_runtime.Clock.Read().Now));
    }

    /// <summary>Returns why an event that arrives now would not be agreed on, kept here and correlated; null if it would.</summary>
    private string? Error()
    {
        var replica = Host.Replica;
        if (Host.AgreementTrouble is { } agreement) return agreement;
        // Whoever restarts the cores one by one must wait for this one before the next.
        if (replica.Voters.Own == VoterState.Starting) return "this replica has just started and does not vote yet";
        return replica.Kernel.Journal.Error is { } disk ? $"this replica cannot store new batches: {disk}" : replica.Order.Error;
    }

    /// <summary>Tells the order that others are in the next epoch; it knows whether this replica still needs something here.</summary>
    private sealed class ShownNext(ShownDescription shown) : IHostRequest
    {
        public void Answer(object host)
        {
            var replica = ((CoreHost)host).Replica;
            if (shown.Text.Epoch >= replica.Kernel.Parts.Domain.Epoch) replica.Order.Epoch.OnShown(shown);
        }
    }

    private IEnumerable<Metric> Metrics() =>
    [
        Metric.By("reason", "massif_api_refused_total", _api?.Refused ?? NoRefusals),
        _operators.ToMetric(),
        .. _members.Metrics(),
        .. _workers.Metrics(),
        .. _epoch.Metrics(),
    ];

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "the votes of this replica are lost, damaged or old. It does not vote in this epoch, but still delivers batches and "
            + "serves queries. massif status shows what to do")]
    private static partial void LogVotesLost(ILogger logger);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "the state of this replica differs from that of f + 1 others. It repairs itself, at most every 10 minutes, unless "
            + "massif status asks for an operator")]
    private static partial void LogDiverged(ILogger logger);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogOperator(ILogger logger, string warning);

    [LoggerMessage(Level = LogLevel.Error, Message = "disk: {Trouble}")]
    private static partial void LogDiskFull(ILogger logger, string trouble);

    [LoggerMessage(Level = LogLevel.Information, Message = "disk: space is available again")]
    private static partial void LogRoom(ILogger logger);
}
