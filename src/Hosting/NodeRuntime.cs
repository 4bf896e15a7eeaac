using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>
/// The common parts of every node: clock, links and disk, the conversion of their results into inputs of the host, metrics and
/// health.
/// </summary>
/// <typeparam name="TInput">The host's input.</typeparam>
public sealed partial class NodeRuntime<TInput> : IAsyncDisposable
{
    private const int DiskAnswers = 4096;
    private const int Requests = 256;
    private const int NewsAtOnce = 20; // Log lines about links of one peer at once; after that one per second.

    private readonly Func<HostInput, TInput> _wrap;
    private readonly ILogger _logger;
    private readonly NodeSupervisor _actors;
    private readonly Inbox<TInput> _diskInbox;
    private readonly Inbox<TInput> _requestInbox;
    private readonly TaskCompletionSource<SignedText> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly LinkInputs _links;
    private readonly HashSet<DialTarget> _dialled = [];
    private readonly NodeIdentity _identity; // The same in all epochs: the key of the certificate stays.
    private readonly CertificateRenewal _certificate;
    private FileDisk? _disk;

    /// <summary>Prepares a node without opening anything.</summary>
    /// <param name="config">Its configuration.</param>
    /// <param name="actors">The tree of actors to which the parts of the node are added.</param>
    /// <param name="wrap">Converts a common input into an input of this host.</param>
    /// <param name="logger">The log of the node.</param>
    /// <param name="machine">Which machine of a paired edge this is: 1 or 2; otherwise 0.</param>
    public NodeRuntime(NodeConfig config, NodeSupervisor actors, Func<HostInput, TInput> wrap, ILogger logger, byte machine = 0)
    {
        (Config, _actors, _wrap, _logger) = (config, actors, wrap, logger);
        _diskInbox = Host.AddInbox("disk", DiskAnswers);
        _requestInbox = Host.AddInbox("requests", Requests);
        _identity = config.Identity;
        _certificate = new(config.Domain, config.Self, _identity, config.Options.DataDirectory, TimeProvider.System);
        _links = new(this);
        _links.Join(config.Domain);
        var options = new LinkOptions
        {
            Listen = config.Options.BusListen,
            StartNonce = StartIds.NextNonce(StartIds.OfProcess()),
            Machine = machine,
            Time = Beat.Time,
            Uplinks = config.Options.Uplinks,
            DescriptionAfter = config.Options.Descriptions.After,
        };
        Links = new(config.Domain, config.Index, _identity, options, _links);
        Memory.AddNode(config.Domain, config.Index, config.Options.Uplinks);
        OnShown = shown =>
        {
            if (shown.IsTrue) GoOnWith(shown.Text);
        };
    }

    /// <summary>Gets the configuration, of the present epoch.</summary>
    public NodeConfig Config { get; private set; }

    /// <summary>Gets the clocks.</summary>
    public SystemClock Clock { get; } = new();

    /// <summary>Gets the counters.</summary>
    public Counters Counters { get; } = new();

    /// <summary>Gets the limits of the memory that others can make this node use. The host adds its own before the start.</summary>
    public MemoryBound Memory { get; } = new();

    /// <summary>Gets the links.</summary>
    public LinkManager Links { get; }

    /// <summary>Gets the inboxes of the host.</summary>
    public HostHandle<TInput> Host { get; } = new();

    /// <summary>
    /// Gets the completion of the node. It fails if an invariant of the host is broken, and ends when the node has to be started again with
    /// <see cref="Next"/>.
    /// </summary>
    public Task Completion => field ??= Task.WhenAny(_actors.Completion, _next.Task).Unwrap();

    /// <summary>Gets the description of the next epoch with which the node has to be started again; null if there is none.</summary>
    public SignedText? Next => _next.Task.IsCompletedSuccessfully ? _next.Task.Result : null;

    /// <summary>
    /// Gets or sets what happens when a core shows the description of the next epoch. The default is a new start when enough have.
    /// </summary>
    public Action<ShownDescription> OnShown { get; set; }

    /// <summary>Gets or sets work on each frame that its link does before the host gets it; null for none.</summary>
    public Action<NodeIndex, ReadOnlyMemory<byte>>? BeforeFrame { get; set; }

    /// <summary>Ends the node with an error.</summary>
    public void Fail(Exception failure) => _next.TrySetException(failure);

    /// <summary>Ends the node, so that it is started again with the description of the next epoch.</summary>
    public void GoOnWith(SignedText next) => _next.TrySetResult(next);

    /// <summary>Continues with the last of some verified descriptions. The others are only stored, for peers and agents.</summary>
    public void Adopt(IReadOnlyList<SignedText> descriptions)
    {
        var files = Config.Options.Descriptions;
        try
        {
            foreach (var skipped in descriptions.SkipLast(1).Where(one => !files.HasAfter(one.Epoch))) files.Store(skipped);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            Fail(failure);
            return;
        }

        OnShown(new(descriptions[^1], IsTrue: true));
    }

    /// <summary>Opens the node's data directory.</summary>
    /// <param name="stopAtFreePercent">
    /// The percentage of free space at which the host stops accepting data. The disk itself keeps half of it as a reserve.
    /// </param>
    /// <exception cref="IOException">The directory is in use by another process, or cannot be read.</exception>
    public FileDisk OpenDisk(int stopAtFreePercent)
    {
        var options = new FileDiskOptions
        {
            Durability = Config.Options.Durability,
            FreePercentMin = stopAtFreePercent / 2,
        };
        return _disk = FileDisk.Open(Config.Options.DataDirectory, options, OnSynced, LogError);
    }

    /// <summary>Posts a query from inside the process.</summary>
    public ValueTask<bool> AskAsync(HostInput request, CancellationToken cancel) => _requestInbox.PostAsync(_wrap(request), cancel);

    /// <summary>Waits for one turn of the host. It does not return if the host hangs.</summary>
    /// <exception cref="InvalidOperationException">The node has stopped.</exception>
    public async ValueTask TurnAsync(CancellationToken cancel)
    {
        var turn = new EmptyRequest();
        if (!await AskAsync(HostInput.OfRequest(turn), cancel)) throw new InvalidOperationException($"{Config.Options.Id} has stopped.");
        await turn.Answered.WaitAsync(cancel);
    }

    /// <summary>Logs the memory limits, and starts disk, host and links.</summary>
    /// <exception cref="IOException">The bus address cannot be used.</exception>
    public async Task StartAsync(ISynchronousHost<TInput> host)
    {
        foreach (var item in Memory.Items) LogMemoryItem(_logger, MemoryBound.Megabytes(item.Bytes), item.What);
        LogMemoryTotal(_logger, MemoryBound.Megabytes(Memory.Total));
        RenewCertificate(); // Before the first connection, because the node may have been off for a year.
        if (_disk is { } disk) Start(new("disk", disk.RunAsync) { Restart = null });
        _actors.Start(Host, host, () => Clock.MonotonicNanoseconds);
        if (Links.Options.Listen is not null) Start(await Service.OpenAsync("bus", OpenBusAsync));
        Start(new("links", Links.WatchAsync));
        StartDiallers();
        Start(new ClockWatch(Clock, _logger).Service);
        Start(new("certificate", cancel => _certificate.RunAsync(RenewCertificate, cancel)));
    }

    /// <summary>
    /// Goes on in the next epoch without a new start: ends the links, lets the host change, and resumes or opens the links.
    /// </summary>
    /// <param name="next">The configuration in the next epoch.</param>
    /// <param name="change">Changes the host, in one of its turns, while all links are down.</param>
    public async Task ChangeDomainAsync(NodeConfig next, Action<LinkManager> change)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _links.Join(next.Domain);
        await Links.EndEpochAsync(next.Domain);
        while (_links.AnyWaits) await TurnAsync(default); // Frames of the old epoch must not meet the keys of the new one.
        if (!await AskAsync(HostInput.OfRequest(new HostChange(() => change(Links), done)), default)) return; // The node stops.
        await done.Task;
        Config = next;
        StartDiallers();
        Links.BeginEpoch();
    }

    /// <summary>Starts a service beside the host. It stops before everything that was started earlier.</summary>
    public void Start(Service service) => _actors.Start(service);

    /// <summary>Opens <c>/metrics</c> and <c>/healthz</c>.</summary>
    /// <param name="more">Additional metrics of this node; null for none.</param>
    /// <param name="error">
    /// Returns why the host does not work, or null if it does. Pass null if only other nodes can prevent it from working.
    /// </param>
    /// <param name="pages">Additional pages of this node, by path; each returns JSON. Null for none.</param>
    /// <param name="warning">Returns what should be repaired although the host works; null for nothing.</param>
    /// <exception cref="IOException">The address cannot be used.</exception>
    public async Task ServeMetricsAsync(
        Func<IEnumerable<Metric>>? more = null,
        Func<string?>? error = null,
        IReadOnlyDictionary<string, Func<CancellationToken, Task<byte[]>>>? pages = null,
        Func<string?>? warning = null)
    {
        var telemetry = new NodeTelemetry(
            Counters,
            TurnAsync,
            _actors.StatusAsync,
            () => LinkTelemetry.Of(Config.Domain, Config.Index, Links)
                .Concat(ServiceTelemetry.Of(Host.Inboxes.Select(inbox => inbox.Counters)))
                .Concat(Clock.Metrics())
                .Concat(more?.Invoke() ?? [])
                .Append(Memory.ToMetric()),
            () => Health(error?.Invoke(), warning?.Invoke()))
        {
            Pages = pages ?? new Dictionary<string, Func<CancellationToken, Task<byte[]>>>(),
        };
        Start(await Service.OpenServerAsync(
            "telemetry", async () => await MetricsServer.StartAsync(Config.Options.HttpListen, telemetry)));
        if (Config.Options.MonitorListen is { } monitor)
            Start(await Service.OpenServerAsync("monitor", () => MetricsServer.StartMonitorAsync(monitor, telemetry)));
    }

    /// <summary>Stops everything in the reverse order of its start. Accepted inputs are still processed.</summary>
    public async ValueTask DisposeAsync()
    {
        await _actors.StopAsync();
        await Links.DisposeAsync();
        _disk?.Dispose();
    }

    private Task<Func<CancellationToken, Task>> OpenBusAsync()
    {
        Links.Listen();
        return Task.FromResult<Func<CancellationToken, Task>>(Links.AcceptAsync);
    }

    private NodeHealth Health(string? error, string? warning)
    {
        var health = error is null ? LinkTelemetry.Health(Config.Domain, Config.Index, Links) : new(false, error);
        var warnings = string.Join("; ", new[] { warning, Clock.State.Warning }.OfType<string>());
        return health with { Warning = warnings.Length > 0 ? warnings : null };
    }

    private void StartDiallers()
    {
        lock (_dialled)
        {
            foreach (var target in Links.Dialled.Where(_dialled.Add)) Start(Dialler(target));
        }
    }

    private Service Dialler(DialTarget target) => new(
        $"link-{Config.Domain[target.Peer].Id}{(target.Uplink is null ? "" : $"@{target.Uplink}")}{(target.IsMetered ? "@metered" : "")}",
        cancel => Links.DialAsync(target, cancel))
    {
        Restart = new(
            Links.Options.RedialMin,
            target.IsMetered ? Links.Options.MeteredRedialMax : Links.Options.RedialMax,
            Links.Options.RedialForgetsAfter),
        ShowsInHealth = false, // The health check already counts the links that are up.
    };

    private void RenewCertificate()
    {
        try
        {
            if (_certificate.RenewIfDue() is { } end) LogRenewed(_logger, end);
        }
        catch (IOException e)
        {
            LogNotStored(_logger, e.Message);
        }
    }

    private void OnSynced(long ticket)
    {
        // Called on the thread of the disk writer. The inbox normally has enough room for all answers; otherwise this thread may
        // wait.
        if (!_diskInbox.TryPost(_wrap(HostInput.OfSynced(ticket))))
            _diskInbox.PostAsync(_wrap(HostInput.OfSynced(ticket))).AsTask().GetAwaiter().GetResult();
    }

    private void LogError(string? error)
    {
        if (error is null) LogDiskWell(_logger);
        else LogDiskError(_logger, error);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "renewed the certificate with the same key, valid until {End:yyyy-MM-dd}")]
    private static partial void LogRenewed(ILogger logger, DateTimeOffset end);

    [LoggerMessage(Level = LogLevel.Warning, Message = "renewed the certificate with the same key, but cannot save it: {Reason}")]
    private static partial void LogNotStored(ILogger logger, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "disk: {Trouble}; nothing is acknowledged until writes succeed")]
    private static partial void LogDiskError(ILogger logger, string trouble);

    [LoggerMessage(Level = LogLevel.Debug, Message = "memory: at most {Size} for {What}")]
    private static partial void LogMemoryItem(ILogger logger, string size, string what);

    [LoggerMessage(Level = LogLevel.Information, Message = "memory: upper bound is {Size}, excluding the runtime")]
    private static partial void LogMemoryTotal(ILogger logger, string size);

    [LoggerMessage(Level = LogLevel.Information, Message = "disk: writable again")]
    private static partial void LogDiskWell(ILogger logger);

    [LoggerMessage(Level = LogLevel.Error, Message = "this node cannot follow {Peer} into the next epoch: {Error}")]
    private static partial void LogUnsupportedLevel(ILogger logger, string peer, string error);

    [LoggerMessage(Level = LogLevel.Information, Message = "link to {Peer}: up")]
    private static partial void LogUp(ILogger logger, string peer);

    [LoggerMessage(Level = LogLevel.Warning, Message = "link to {Peer}: down ({Reason})")]
    private static partial void LogDown(ILogger logger, string peer, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "link to {Peer}: switched from uplink {From} to {To} with cost {Cost} ({Reason})")]
    private static partial void LogSwitched(ILogger logger, string peer, string from, string to, int cost, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "link to {Peer}: {Count} state changes were not logged because of rate limiting")]
    private static partial void LogUntold(ILogger logger, string peer, long count);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Peer} cannot be reached at {Remote}: {Detail}; retrying")]
    private static partial void LogUnreachable(ILogger logger, string peer, string remote, string detail);

    [LoggerMessage(Level = LogLevel.Warning, Message = "connection with {Remote} rejected: {Reason}{Detail}; {Total} so far")]
    private static partial void LogRefused(ILogger logger, string remote, string reason, string detail, long total);

    /// <summary>Converts events of the links into inputs. If the inbox of a neighbour is full, nothing is read from it.</summary>
    private sealed class LinkInputs : ILinkObserver
    {
        private readonly NodeRuntime<TInput> _node;
        private Inbox<TInput>[] _inboxes = []; // By the positions of the nodes, which never change.
        private LogRateLimiter _news = new(0, NewsAtOnce);
        private DomainDescription? _domain;
        private EpochFollower? _shown;
        private volatile bool _levelErrorLogged;

        public LinkInputs(NodeRuntime<TInput> node) => _node = node;

        /// <summary>Whether inputs of links wait for the host.</summary>
        public bool AnyWaits => Array.Exists(_inboxes, inbox => inbox.Depth > 0);

        /// <summary>Goes on with the nodes of another epoch.</summary>
        public void Join(DomainDescription domain)
        {
            var more = domain.Nodes.Skip(_inboxes.Length).Select(peer => _node.Host.AddInbox(peer.Id, NodeLimits.FramesPerNeighbour));
            _inboxes = [.. _inboxes, .. more];
            (_domain, _shown, _news) = (domain, new(domain, _node.Config.Index), new(domain.Nodes.Count, NewsAtOnce));
        }

        public async ValueTask OnFrameAsync(NodeIndex from, ReadOnlyMemory<byte> frame, CancellationToken closed)
        {
            _node.BeforeFrame?.Invoke(from, frame);
            await _inboxes[from.Value].PostAsync(_node._wrap(HostInput.OfFrame(from, frame)), closed);
        }

        public async ValueTask OnUpAsync(NodeIndex peer, ulong startNonce)
        {
            if (MayTell(peer)) LogUp(_node._logger, _domain![peer].Id);
            await _inboxes[peer.Value].PostAsync(_node._wrap(HostInput.OfLinkUp(peer, startNonce)));
        }

        public async ValueTask OnDownAsync(NodeIndex peer, string reason)
        {
            if (reason != LinkManager.Carried && MayTell(peer)) LogDown(_node._logger, _domain![peer].Id, reason);
            await _inboxes[peer.Value].PostAsync(_node._wrap(HostInput.OfLinkDown(peer)));
        }

        public void OnSwitched(UplinkSwitch change)
        {
            if (!MayTell(change.Peer)) return;
            LogSwitched(_node._logger, _domain![change.Peer].Id, change.From, change.To, change.Cost, change.Reason);
        }

        public void OnDescriptions(ChainPage page)
        {
            IReadOnlyList<SignedText> adopted;
            lock (_node) adopted = _shown!.Add(page); // Several links may show it at once.
            if (adopted.Count > 0) _node.Adopt(adopted);
            if (adopted.Count > 0 || _levelErrorLogged || page.After(_domain!.Epoch) is not { } next) return;
            if (NextDomain.LevelError(_domain, next) is not { } error) return;
            _levelErrorLogged = true;
            LogUnsupportedLevel(_node._logger, _domain[page.From].Id, error);
        }

        public void OnRefused(LinkRefused refused)
        {
            if (refused is { Reason: LinkRefusal.Unreachable, Peer: { } peer })
            {
                LogUnreachable(_node._logger, _domain![peer].Id, refused.Remote, refused.Detail);
                return;
            }

            var detail = refused.Detail.Length > 0 ? $" ({refused.Detail})" : "";
            LogRefused(_node._logger, refused.Remote, refused.Reason.WhatHappened(), detail, refused.Total);
        }

        private bool MayTell(NodeIndex peer)
        {
            if (!_news.MayTell(peer, Environment.TickCount64, out var untold)) return false;
            if (untold > 0) LogUntold(_node._logger, _domain![peer].Id, untold);
            return true;
        }
    }
}

/// <summary>Changes a host in one of its turns.</summary>
internal sealed class HostChange(Action change, TaskCompletionSource done) : IHostRequest
{
    /// <inheritdoc />
    public void Answer(object host)
    {
        change();
        done.TrySetResult();
    }
}

/// <summary>An empty query. Its answer shows that the host works.</summary>
public sealed class EmptyRequest : IHostRequest
{
    private readonly TaskCompletionSource _answer = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Gets the answer.</summary>
    public Task Answered => _answer.Task;

    /// <inheritdoc />
    public void Answer(object host) => _answer.TrySetResult();
}

/// <summary>Random numbers that only need to be unique.</summary>
public static class Nonces
{
    /// <summary>Returns 64 random bits.</summary>
    public static ulong Next() => BitConverter.ToUInt64(System.Security.Cryptography.RandomNumberGenerator.GetBytes(sizeof(ulong)));
}
