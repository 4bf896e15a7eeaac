using System.Collections.Concurrent;
using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>Gives a test an operator's session with four cores that respond as it says. The session's pauses take no time.</summary>
public abstract class ScriptedCores : IAsyncLifetime, IDisposable, ITerminal
{
    private readonly TemporaryDirectory _root = new();
    private readonly List<NodeConfig> _configs = [];
    private readonly List<LyingReplica> _cores = [];
    private readonly List<DomainSession> _sessions = [];
    private readonly ConcurrentDictionary<string, Func<int, byte[]>> _routes = new();
    private readonly SkippingTime _time = new();

    protected DomainDescription Domain => _configs[0].Domain;

    /// <summary>Gets how long the sessions have paused.</summary>
    protected TimeSpan Waited => _time.GetElapsedTime(0);

    /// <summary>Gets the messages for the operator.</summary>
    protected ConcurrentQueue<string> Said { get; } = new();

    /// <summary>Gets the path and query of every request.</summary>
    protected ConcurrentQueue<string> Requests { get; } = new();

    public async Task InitializeAsync()
    {
        using (var ports = new FreePorts())
        {
            var options = new DomainMakerOptions { RulesText = "", Address = OwnAddress.Value.ToString(), PickPort = ports.Next };
            Assert.Empty(DomainMaker.Create(_root["domain"], options));
        }

        foreach (var core in Enumerable.Range(1, 4))
        {
            var config = NodeConfig.Load(_root[$"domain/nodes/core{core}/node.yaml"], EdgeOptions.Read).Config!;
            _configs.Add(config);
            var port = config.Self.ApiAddress!.Value.Port;
            _cores.Add(await LyingReplica.StartAsync(config.Identity.Certificate, request => RespondAsync(core, request), port));
        }
    }

    public async Task DisposeAsync()
    {
        foreach (var session in _sessions) session.Dispose();
        foreach (var core in _cores) await core.DisposeAsync();
    }

    public void Dispose()
    {
        GC.SuppressFinalize(this);
        foreach (var config in _configs) config.Dispose();
        _root.Dispose();
    }

    public void Say(string line) => Said.Enqueue(line);

    public void Show(string line) => Said.Enqueue(line);

    public bool Confirm() => false;

    /// <summary>Asserts that an operation refuses, and returns its message.</summary>
    protected static async Task<string> RefusalAsync(Task operation)
    {
        var failure = await Assert.ThrowsAsync<OperationException>(() => operation);
        Assert.Equal(FailureKind.NotDone, failure.Kind);
        return failure.Message;
    }

    /// <summary>Sets the JSON that each core, from 1 to 4, returns for a path. With null, or for other paths, it returns nothing.</summary>
    protected void Serve<T>(string path, Func<int, T?> respond)
        where T : class => ServeBytes(path, core => respond(core) is { } value ? Encoding.UTF8.GetBytes(ApiJson.Write(value)) : []);

    protected void ServeBytes(string path, Func<int, byte[]> respond) => _routes[path] = respond;

    /// <summary>Sets the status of each core, as a change to an empty one.</summary>
    protected void ServeStatus(Func<int, ReplicaReport, ReplicaReport?> change) =>
        Serve(StatusApi.Status.Path, core => change(core, new() { NodeId = $"core{core}", Epoch = Domain.Epoch, VoteLog = "ok" }));

    private protected DomainSession Open(bool isDryRun = false)
    {
        var options = ClientOptions.For(Domain, _configs[0].Identity.Certificate, DomainTenant.DefaultName) with
        {
            Timeout = Wait.Hang,
            LongestTimeout = Wait.Hang,
        };
        _sessions.Add(new(this, _root["domain"], options, Domain) { IsDryRun = isDryRun, Time = _time });
        return _sessions[^1];
    }

    private Task<byte[]> RespondAsync(int core, string request)
    {
        Requests.Enqueue(Uri.UnescapeDataString(request));
        return Task.FromResult(_routes.TryGetValue(request.Split('?')[0], out var respond) ? respond(core) : []);
    }

    /// <summary>A clock that moves only by the pauses, which end at once.</summary>
    private sealed class SkippingTime : TimeProvider
    {
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Add(ref _ticks, dueTime.Ticks);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
