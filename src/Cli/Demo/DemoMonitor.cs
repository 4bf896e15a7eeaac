using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Collects the data for the view, and records which faults the domain detected.</summary>
internal sealed class DemoMonitor(
    DemoDomain domain,
    DemoProcesses processes,
    DomainObserver observer,
    DemoFeeder feeder,
    FaultScript script,
    long planned) : IDisposable
{
    /// <summary>The first phase.</summary>
    public const string Starting = "starting";

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly Rate _in = new();
    private readonly Rate _agreed = new();
    private readonly Rate _correlated = new();
    private readonly SemaphoreSlim _one = new(1);
    private readonly Dictionary<string, string> _states = [];
    private readonly ConcurrentDictionary<string, bool> _ready = [];

    /// <summary>Gets or sets the current phase.</summary>
    public string Phase { get; set; } = Starting;

    /// <summary>Gets the last reading; null before the first.</summary>
    public DomainReading? Reading { get; private set; }

    /// <summary>Gets whether the edge has been paranoid since a relay began to misbehave.</summary>
    public bool WasParanoid { get; private set; }

    /// <summary>Records that a node has started and is healthy.</summary>
    public void Ready(string node) => _ready[node] = true;

    /// <summary>Reads the state of the domain once.</summary>
    public async Task<DemoSnapshot> LookAsync(CancellationToken cancel)
    {
        await _one.WaitAsync(cancel); // The rates need one reading after the other.
        try
        {
            var reading = await observer.ReadAsync(cancel);
            Reading = reading;
            Detect(reading);

            // A core that is down makes the edge paranoid towards that core alone.
            var isParanoid = reading.ParanoidCores > domain.Domain.Quorums.Faults;
            WasParanoid |= isParanoid && script.Faults.Any(fault => fault is { Begun: true, Kind: FaultKind.Misbehave });
            var now = _watch.Elapsed;
            return new()
            {
                Phase = Phase,
                Elapsed = now,
                Sent = feeder.Sent,
                Planned = planned,
                InPerSecond = _in.Take(reading.TakenIn, now),
                AgreedPerSecond = _agreed.Take(OneCorrect(reading, replica => replica.Delivered), now),
                CorrelatedPerSecond = _correlated.Take(OneCorrect(reading, replica => replica.Correlated), now),
                Nodes = [.. domain.Domain.Nodes.Select(node => Line(node, reading))],
                Paths = reading.Paths.Count > 0 ? reading.Paths : Expected,
                Mode = Phase == Starting || reading.ParanoidCores is null ? null : isParanoid ? "paranoid" : "calm",
                Alarms = reading.Alarms,
                Blocks = reading.Blocks,
                Faults = script.Faults,
                TryIt = $"logger --server {domain.LiveListener.Address} --port {domain.LiveListener.Port} --tcp \"hello\"",
            };
        }
        finally
        {
            _one.Release();
        }
    }

    /// <inheritdoc />
    public void Dispose() => _one.Dispose();

    // Paths that the edge has not reported yet are shown too, so that the layout does not change.
    private IReadOnlyList<PathLine> Expected { get; } =
        [new("direct", Starting, 0, 0), .. domain.Domain.Relays.Select(relay => new PathLine($"via {relay.Id}", Starting, 0, 0))];

    private NodeLine Line(DomainNode node, DomainReading reading)
    {
        var process = processes.All.FirstOrDefault(process => process.Id == node.Id);
        var replica = reading.Replicas.GetValueOrDefault(node.Id);
        var state = process?.Ended ?? Alive(node.Id, process?.Starts > 1, replica);
        var role = YamlMap.Word(domain[node.Id].Role);
        return new(node.Id, role, process?.ProcessId, state, node.Role switch
        {
            NodeRole.Core => replica?.Delivered,
            NodeRole.Gateway => (long?)reading.Outputs.FirstOrDefault(output => output.Name == "events")?.Records,
            _ => null,
        });
    }

    private string Alive(string id, bool isBack, ReplicaReading? replica)
    {
        if (replica is { Answers: true }) return Settled(id, replica.State);
        if (replica is not null && isBack) return "catching up";
        if (!_ready.ContainsKey(id)) return "starting";
        if (replica is not null) return "silent";
        var misbehaves = script.Faults.Any(fault => fault is { Begun: true, Ended: false, Kind: FaultKind.Misbehave } && fault.Node == id);
        return misbehaves ? "misbehaves" : "up";
    }

    /// <summary>
    /// A single reading often finds a replica one batch behind. It counts as behind only after two such readings in a row.
    /// </summary>
    private string Settled(string id, string state)
    {
        var before = _states.GetValueOrDefault(id);
        _states[id] = state;
        return state == "behind" && before != state ? "up" : state;
    }

    /// <summary>Returns the value that at least f + 1 replicas have reached, so at least one correct replica confirms it.</summary>
    private long OneCorrect(DomainReading reading, Func<ReplicaReading, long> of) =>
        new Votes(domain.Domain.Quorums.Faults).Highest(reading.Replicas.Values.Select(of));

    private void Detect(DomainReading reading)
    {
        foreach (var fault in script.Faults.Where(fault => fault.Begun))
        {
            if (Detected(fault, reading) is { } what) fault.Detect(what);
        }
    }

    private static string? Detected(Fault fault, DomainReading reading)
    {
        switch (fault.Kind)
        {
            case FaultKind.Kill when fault.Detected is null:
                return reading.Replicas.TryGetValue(fault.Node, out var dead) && !dead.Answers
                    ? $"{fault.Node} is down; the other {reading.Replicas.Values.Count(replica => replica.Answers)} continue without it"
                    : null;
            case FaultKind.Misbehave:
                var path = reading.Paths.FirstOrDefault(path => path.Name.EndsWith(fault.Node, StringComparison.Ordinal));
                return path is { Corrupt: > 0 } or { Replayed: > 0 }
                    ? string.Create(
                        CultureInfo.InvariantCulture,
                        $"{path.Corrupt:N0} corrupt and {path.Replayed:N0} replayed copies rejected, " +
                        $"traced to the path {path.Name}")
                    : null;
            case FaultKind.Restart when fault.Detected is null:
                return reading.Replicas.TryGetValue(fault.Node, out var back) && back.Position is { } position
                    && reading.Replicas.Values.All(replica => replica.Position == position)
                    ? $"{fault.Node} has caught up with all others"
                    : null;
            default:
                return null;
        }
    }

    /// <summary>Events per second over the last few looks.</summary>
    private sealed class Rate
    {
        private static readonly TimeSpan Window = TimeSpan.FromSeconds(2);
        private readonly Queue<(long Count, TimeSpan At)> _looks = [];

        public double Take(long count, TimeSpan now)
        {
            _looks.Enqueue((count, now));
            while (_looks.Count > 2 && now - _looks.Peek().At > Window) _looks.Dequeue();
            var (first, at) = _looks.Peek();
            return now > at && count > first ? (count - first) / (now - at).TotalSeconds : 0;
        }
    }
}
