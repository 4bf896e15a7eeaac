using System.Collections.Immutable;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Clustering;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting.Members;

/// <summary>The members of a core or an edge. It follows <c>members.yaml</c>, and runs a cluster only while that lists members.</summary>
/// <remarks>It also listens while the file lists none, so that a removed member is told so and appears in the status.</remarks>
public sealed partial class NodeMembers : IMembers, NodeCluster.IOwner
{
    private const int UpdatesPerSecond = 4;
    private const int SetupAgainAfterMs = 10_000; // Thousands of rules take time to compile.

    private readonly string _node;
    private readonly MemberFile _file;
    private readonly Func<X509Certificate2> _certificate;
    private readonly string _build;
    private readonly ILogger _logger;
    private readonly Rejections _rejections;
    private readonly PendingRequests _requests = new();
    private readonly SparePolicy _spares = new();
    private readonly LoadMeter _load = new();
    private readonly Lock _setupLock = new();
    private ImmutableArray<MemberView> _views = [];
    private Dictionary<string, string> _logged = [];
    private volatile NodeCluster? _cluster;
    private volatile WorkMessage _setup = new(WorkKind.Setup, 0, 0, default, default);
    private volatile string? _listenError;

    /// <summary>Reads the list of members. Nothing runs until <see cref="Service"/> does.</summary>
    /// <param name="file">The path of <c>members.yaml</c>, which need not exist.</param>
    /// <param name="node">The ID of the node.</param>
    /// <param name="certificate">Returns the current certificate of the node, with its key.</param>
    /// <param name="build">The result of <see cref="MemberBuild.Of"/>.</param>
    /// <param name="logger">The log of the node.</param>
    public NodeMembers(string file, string node, Func<X509Certificate2> certificate, string build, ILogger logger)
    {
        (_file, _node, _certificate, _build, _logger) = (new(file, logger), node, certificate, build, logger);
        _rejections = new(MemberList.FileName, logger);
        _file.Reload();
        Apply(null);
    }

    /// <summary>Gets the service that keeps the cluster. The node works without it.</summary>
    public Service Service => new("members", RunAsync) { ShowsInHealth = false };

    /// <inheritdoc />
    public ImmutableArray<MemberState> Listed => [.. _views.Select(view => view.State)];

    /// <inheritdoc />
    public bool CanRoute => _cluster is not null && _views.Any(view => view.CanWork(_setup.Tag, _spares.IsInUse));

    /// <inheritdoc />
    public bool CanPlace => _cluster?.CanPlace == true;

    /// <summary>Gets the addresses on which the node and its members listen for each other.</summary>
    public IEnumerable<HostPort> Endpoints => _file.List is { } list ? [list.Listen, .. list.Members.Select(one => one.Address)] : [];

    /// <summary>Gets the status of the listed members, followed by the machines that were rejected recently.</summary>
    public ImmutableArray<MemberReport> Reports =>
    [
        .. _views.Select(ReportOf),
        .. _rejections.Strangers.Select(one => new MemberReport(one.Name, one.Host, $"is rejected: its key is not in {_rejections.File}")),
    ];

    /// <summary>Gets what is wrong with the file or with a listed member; null if nothing is.</summary>
    public string? Warning => _file.Error ?? _views.Select(ReportOf).Where(report => report.Trouble is not null)
        .Select(report => $"member {report.Id} {report.Trouble}").FirstOrDefault();

    /// <summary>Returns the metrics; none for a node without <c>members.yaml</c>.</summary>
    public IEnumerable<Metric> Metrics() => _file.List is null ? [] :
    [
        Metric.By("member", "massif_member_available", _views.Select(one => KeyValuePair.Create(one.Listed.Id, one.IsAvailable ? 1L : 0))),
        Metric.By("outcome", "massif_member_requests_total", _requests.Outcomes),
        Metric.By("reason", "massif_member_link_rejected_total", _rejections.Counts),
    ];

    /// <inheritdoc />
    public void Configure(ReadOnlyMemory<byte> setup)
    {
        _setup = new(WorkKind.Setup, 0, Nonces.Next() | 1, default, setup);
        foreach (var view in _views) SendSetup(view);
    }

    /// <inheritdoc />
    public Task<MemberReply> RouteAsync(ReadOnlyMemory<byte> request, TimeSpan timeout) =>
        RoutePreferringAsync(static _ => true, request, timeout);

    /// <inheritdoc />
    public Task<MemberReply> RoutePreferringAsync(
        Func<string, bool> isPreferred, ReadOnlyMemory<byte> request, TimeSpan timeout) => _cluster is { } cluster && CanRoute
        ? _requests.Start(new(WorkKind.Work, Nonces.Next(), _setup.Tag, timeout, request), null, cluster.Route, isPreferred)
        : _requests.Reject("unavailable", "no member is available");

    /// <inheritdoc />
    public Task<MemberReply> PlaceAsync(ulong key, ReadOnlyMemory<byte> request, TimeSpan timeout) => _cluster is { CanPlace: true } cluster
        ? _requests.Start(new(WorkKind.Store, Nonces.Next(), key, timeout, request), null, cluster.Place)
        : _requests.Reject("unavailable", "no member can store blocks");

    /// <inheritdoc />
    public Task<MemberReply> AskAsync(string member, ReadOnlyMemory<byte> request, TimeSpan timeout)
    {
        var view = _views.FirstOrDefault(one => one.Listed.Id == member);
        if (view is null) return _requests.Reject("unavailable", $"member {member} is not in {MemberList.FileName}");
        return _cluster is { } cluster && view.IsAvailable
            ? _requests.Start(new(WorkKind.Store, Nonces.Next(), 0, timeout, request), view, message => cluster.Send(view, message))
            : _requests.Reject("unavailable", $"member {member} {ReportOf(view).Trouble ?? Peer.Silent}");
    }

    /// <summary>Stops giving work and new blocks to a member that has returned a wrong result. Its status says so.</summary>
    public void Exclude(string member) => _views.FirstOrDefault(one => one.Listed.Id == member)?.Exclusion =
        $"returned a wrong result, and is not used until {_node} restarts; its machine may be faulty or compromised";

    void NodeCluster.IOwner.Take(object message, Address from)
    {
        if (_views.FirstOrDefault(one => one.Address == from) is not { } view) return;
        if (message is WorkMessage reply) _requests.OnReply(reply, view);
        if (message is not MemberStatusReport status) return;
        (view.Status, view.IsStalled) = (status, false);
        SendSetup(view);
    }

    Address? NodeCluster.IOwner.Choose(WorkMessage request, IReadOnlyCollection<Address> reachable) => _requests.Assign(
        request.Id, [.. _views.Where(view => view.CanWork(request.Tag, _spares.IsInUse) && reachable.Contains(view.Address))])?.Address;

    bool NodeCluster.IOwner.CanStore(Address member) => _views.Any(view => view.Address == member && view.CanStore);

    private MemberReport ReportOf(MemberView view)
    {
        var report = view.ToReport(_setup.Tag, _spares.IsInUse, _listenError);
        return view.IsAvailable && _setup.Body.Length > IMembers.MessageBytesMax
            ? report with { Trouble = $"is not used: the configuration of {_node} exceeds {IMembers.MessageBytesMax >> 20} MiB" }
            : report;
    }

    private async Task RunAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(Beat.Second);
        while (!cancel.IsCancellationRequested)
        {
            if (_file.Reload()) Apply(null);
            if (_file.List is { } list) await ListenAsync(list, cancel);
            else await Beat.PassAsync(timer, cancel);
        }
    }

    /// <summary>Runs until the address of the node changes.</summary>
    private async Task ListenAsync(MemberList list, CancellationToken cancel)
    {
        await using var endpoint = Open(list);
        endpoint.OnClosed = FailLostRequests;
        try
        {
            Apply(endpoint);
            for (var turn = 0L; !cancel.IsCancellationRequested && _file.List?.Listen == list.Listen; turn++)
            {
                var defect = _cluster?.Defect;
                if (defect is not null) LogRestart(_logger, defect);
                if (_views.IsEmpty || defect is not null) await StopClusterAsync();
                if (!_views.IsEmpty) _cluster ??= await NodeCluster.StartAsync(endpoint, this, cancel);
                _cluster?.Update(_views);
                FailLostRequests();
                if (turn % UpdatesPerSecond == 0) OnSecond(endpoint);
                await Task.Delay(1000 / UpdatesPerSecond, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (_file.Reload()) Apply(endpoint);
            }
        }
        finally
        {
            await StopClusterAsync();
            Apply(null);
        }
    }

    private PinnedEndpoint Open(MemberList list)
    {
        try
        {
            var endpoint = new PinnedEndpoint(EndpointRole.Node, list.Listen, _certificate, _build, list.Members, _rejections);
            _listenError = null;
            return endpoint;
        }
        catch (IOException failure)
        {
            _listenError = $"is not used: {_node} {failure.Message}";
            throw;
        }
    }

    private async Task StopClusterAsync()
    {
        if (_cluster is not { } cluster) return;
        _cluster = null;
        await cluster.DisposeAsync();
        foreach (var view in _views) (view.Incarnation, view.Status, view.Sent) = (0, null, default);
        _requests.FailWhere(static _ => true);
    }

    private void Apply(PinnedEndpoint? endpoint)
    {
        var listed = _file.List?.Members ?? [];
        endpoint?.SetPeers(listed);
        _views = [.. listed.Select((member, index) =>
        {
            var peer = endpoint?.Peers[index];
            var view = _views.FirstOrDefault(known => peer is not null && known.Peer == peer) ?? new(member, peer);
            view.Listed = member;
            return view;
        })];
    }

    private void FailLostRequests() => _requests.FailWhere(member => member is null ? !CanPlace : !member.IsAvailable);

    private void OnSecond(PinnedEndpoint endpoint)
    {
        foreach (var view in _cluster?.OnSecond(_views) ?? [])
        {
            var state = $"is unreachable for other members; check that {_node} can connect to {view.Listed.Address}";
            LogMember(_logger, LogLevel.Warning, view.Listed.Id, state);
        }

        foreach (var view in _views.Where(view => !view.IsAvailable && view.Probe.IsCompleted))
            view.Probe = endpoint.ProbeAsync(view.Peer!);
        var loads = _views.Where(view => view.IsAvailable).ToLookup(view => view.Listed.IsSpare, view => view.Status?.Load ?? 0);
        var load = Math.Max(_load.Take(), (int)loads[false].DefaultIfEmpty().Average());
        _spares.OnSecond(_file.List!.SpareAbovePercent, load, loads[true].Sum());
        var states = _views.Where(view => view.IsAvailable || _logged.ContainsKey(view.Listed.Id)).Select(ReportOf).ToList();
        foreach (var report in states.Where(report => StateOf(report) != _logged.GetValueOrDefault(report.Id)))
        {
            var isWell = (report.Trouble ?? report.StoreTrouble) is null or MemberView.Loading;
            LogMember(_logger, isWell ? LogLevel.Information : LogLevel.Warning, report.Id, StateOf(report));
        }

        _logged = states.ToDictionary(report => report.Id, StateOf);
    }

    private static string StateOf(MemberReport report) =>
        report.Trouble ?? (report.StoreTrouble is { } store ? $"stores no new blocks: {store}" : $"is {report.Mode}");

    private void SendSetup(MemberView view)
    {
        lock (_setupLock)
        {
            var (setup, now) = (_setup, Environment.TickCount64);
            if (view.Status is not { } status || status.Setup == setup.Tag || setup.Body.Length > IMembers.MessageBytesMax) return;
            if (_cluster is not { } cluster || (view.Sent.Setup == setup.Tag && now - view.Sent.At < SetupAgainAfterMs)) return;
            view.Sent = (setup.Tag, now);
            cluster.Send(view, setup);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, EventName = "cluster_restarted", Message = "restarting the cluster of members: {Reason}")]
    private static partial void LogRestart(ILogger logger, string reason);

    [LoggerMessage(EventName = "member_changed", Message = "member {Id} {State}")]
    private static partial void LogMember(ILogger logger, LogLevel level, string id, string state);
}
