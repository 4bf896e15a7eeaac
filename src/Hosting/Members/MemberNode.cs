using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Cluster;
using Massif.Domain;
using Massif.Hosting.Clustering;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting.Members;

/// <summary>The process of a member. It joins the cluster of its node, and joins again with a new actor system after losing it.</summary>
public sealed partial class MemberNode : INode
{
    private const int TurnMs = 250;
    private const int JoinTurnsMax = 30_000 / TurnMs, IsolatedTurnsMax = 3_000 / TurnMs;

    private readonly MemberOptions _options;
    private readonly X509Certificate2 _certificate;
    private readonly IMemberWork _work;
    private readonly IMemberStore? _store;
    private readonly ILogger _logger;
    private readonly PinnedEndpoint _endpoint;
    private readonly CancellationTokenSource _stop = new();
    private int _isDisposed;

    private MemberNode(
        MemberOptions options, X509Certificate2 certificate, string build, IMemberWork work, IMemberStore? store, ILogger log)
    {
        (_options, _certificate, _work, _store, _logger) = (options, certificate, work, store, log);
        _endpoint = new(EndpointRole.Member, options.Listen, () => certificate, build, [options.Node], new(MemberOptions.FileName, log));
        Completion = Task.Run(() => RunAsync(_stop.Token));
    }

    /// <inheritdoc />
    public Task Completion { get; }

    private Peer Node => _endpoint.Peers[0];

    /// <summary>Starts a member.</summary>
    /// <param name="options">Its settings.</param>
    /// <param name="certificate">Its certificate with the key. The member disposes of it.</param>
    /// <param name="build">The result of <see cref="MemberBuild.Of"/>.</param>
    /// <param name="work">Its stateless work.</param>
    /// <param name="store">What it stores; null for nothing. The member disposes of it if it is disposable.</param>
    /// <param name="logger">Its log.</param>
    /// <exception cref="IOException">The address cannot be used.</exception>
    public static MemberNode Start(
        MemberOptions options, X509Certificate2 certificate, string build, IMemberWork work, IMemberStore? store, ILogger logger)
    {
        return new(options, certificate, build, work, store, logger);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 1) return;
        await _stop.CancelAsync();
        await _endpoint.DisposeAsync();
        await Completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_store is IAsyncDisposable store) await store.DisposeAsync();
        else (_store as IDisposable)?.Dispose();
        _certificate.Dispose();
        _stop.Dispose();
    }

    private static Task PauseAsync(int turns, CancellationToken cancel) => Task.Delay(turns * TurnMs, cancel);

    // Everything is relayed by the node, so a member that reaches any machine reaches the node.
    private static bool IsIsolated(Cluster cluster) =>
        cluster.State.Members.Select(member => member.Address).Where(cluster.FailureDetector.IsMonitoring).ToList() is [_, ..] monitored
        && !monitored.Exists(cluster.FailureDetector.IsAvailable);

    private async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            while (true)
            {
                var founded = await FindNodeAsync(cancel);
                var system = ClusterSystem.Start(_endpoint, EndpointRole.Member);
                try
                {
                    var reason = await TakePartAsync(system, founded, cancel);
                    LogLeft(_logger, _options.Node.Id, reason);
                }
                finally
                {
                    await system.Terminate();
                }
            }
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // The member stops.
        }
    }

    /// <summary>Waits until the node accepts this member, and returns the ID of its cluster.</summary>
    private async Task<ulong> FindNodeAsync(CancellationToken cancel)
    {
        var (id, node, logged) = (_options.Id, _options.Node, default(string));
        for (var attempt = 0; ; attempt++)
        {
            await _endpoint.ProbeAsync(Node);
            cancel.ThrowIfCancellationRequested();
            var error = Node.Error;
            if (error is null && Node.Hello is { Cluster: not 0 and var founded }) return founded;
            if (error is not null && error != logged && attempt >= 3) // The node may be starting, or about to get a new list.
            {
                logged = error;
                LogWaiting(_logger, error switch
                {
                    Peer.Silent => $"{node.Id} does not respond at {node.Address}; {id} starts working as soon as it does",
                    Peer.RejectsKey => $"{node.Id} rejects {id}: its {MemberList.FileName} does not have the key of {id}. If {id} was "
                        + "removed, stop it. Otherwise, one of the two machines has outdated files",
                    _ => $"{node.Id} {error}",
                });
            }

            await PauseAsync(attempt < 20 ? 2 : 4, cancel);
        }
    }

    /// <summary>Joins the cluster, and returns why this actor system can no longer be part of it.</summary>
    private async Task<string> TakePartAsync(ActorSystem system, ulong founded, CancellationToken cancel)
    {
        var (cluster, node) = (Cluster.Get(system), ClusterSystem.EntranceOf(system, _options.Node.Address));
        var entrance = system.ActorOf(Props.Create(() => new MemberEntrance(node, _work, _store, cancel)), ClusterSystem.Entrance);
        cluster.Join(ClusterSystem.AddressOf(_options.Node.Address));
        if (_store is not null) await new BlockPlacement(static _ => false).StartRegionAsync(system, entrance);
        var (wasUp, isolated) = (false, 0);
        for (var turn = 0L; ; turn++)
        {
            await PauseAsync(1, cancel);
            var isUp = !cluster.IsTerminated && cluster.SelfMember.Status == MemberStatus.Up;
            if (isUp && !wasUp) LogJoined(_logger, _options.Node.Id);
            wasUp |= isUp;
            isolated = IsIsolated(cluster) ? isolated + 1 : 0;
            if (Node.Hello?.Cluster != founded) return "the node has restarted";
            if (Node.Error == Peer.RejectsKey) return "the node rejects its key";
            if (isolated > IsolatedTurnsMax) return "the node is unreachable";
            if (!isUp && (wasUp || cluster.IsTerminated)) return "the node could not reach it";
            if (!isUp && turn > JoinTurnsMax) return "joining timed out";
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, EventName = "core_silent", Message = "{Reason}")]
    private static partial void LogWaiting(ILogger logger, string reason);

    [LoggerMessage(Level = LogLevel.Information, EventName = "cluster_joined", Message = "joined the cluster of {Node}")]
    private static partial void LogJoined(ILogger logger, string node);

    [LoggerMessage(Level = LogLevel.Warning, EventName = "cluster_left", Message = "left the cluster of {Node}: {Reason}")]
    private static partial void LogLeft(ILogger logger, string node, string reason);
}
