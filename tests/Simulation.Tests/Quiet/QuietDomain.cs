using System.Net;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Mis.Edge;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.RuleFiles;
using Massif.Telemetry;

namespace Massif.Simulation.Tests.Quiet;

/// <summary>The hosts of four cores and some edges. Each edge gets a line every 4 ms, and a frame or a sync takes 1 ms.</summary>
internal sealed class QuietDomain : IDisposable
{
    private const int Cores = 4;
    private const long Bytes = 1 << 30, Millisecond = 1_000_000;
    private const string Urgent = "pipeline: [{channel: urgent, if: message contains intruder}]";

    private readonly NodeKeys[] _keys;
    private readonly DomainDescription _domain;
    private readonly List<CoreHost> _cores = [];
    private readonly List<EdgeHost> _edges = [];
    private readonly List<SimulatedDisk> _disks = [];
    private readonly Queue<(int To, HostInput Input)> _inputs = [];
    private readonly Counters _counters = new();
    private readonly long[] _clockSteps;
    private long _time = 1_000;
    private ulong _nonce;

    public QuietDomain(int[] quietDelays, int level = FeatureLevels.Newest, bool hasTrickle = true, bool isFirstUrgent = false)
    {
        (HasTrickle, _clockSteps) = (hasTrickle, new long[quietDelays.Length]);
        DomainChannel[] channels = [new("events", StreamClass.Bulk, ChannelPaths.Copies)];
        if (isFirstUrgent) channels = [.. channels, new("urgent", StreamClass.Urgent, ChannelPaths.Copies)];
        _keys = [.. Enumerable.Range(0, Cores + quietDelays.Length + 1).Select(_ => NodeKeys.Create())];
        _domain = new("quiet", 1, 0, 0, 1, demo: true, [.. _keys[..^1].Select(NodeOf)], [.. channels], new(), level)
        {
            Operators = [new("operator", OperatorRole.Admin, _keys[^1].Signature.PublicKey)],
        };
        foreach (var node in _domain.Nodes)
        {
            var (self, i) = (node.Index, node.Index.Value);
            var (keys, links) = (new PairwiseKeys(_domain, self, _keys[i].Agreement), new Links(self, _inputs));
            _disks.Add(new(4 * Bytes, new Prng(1), ticket => _inputs.Enqueue((i, HostInput.OfSynced(ticket)))));
            foreach (var peer in (i < Cores ? _domain.Nodes : _domain.Replicas).Where(peer => peer.Index != self))
                _inputs.Enqueue((i, HostInput.OfLinkUp(peer.Index)));
            if (i < Cores)
            {
                var parts = new ReplicaParts(
                    _domain, self, keys, new(_domain, self, _keys[i].Signature), new(_domain), links, _disks[i], Bytes, 5, () => ++_nonce,
                    i == 0 ? _counters : new());
                _cores.Add(new(parts, RuleFile.Parse("rules", RuleFor("intruder"), new())!, Now));
                continue;
            }

            var address = new IPEndPoint(IPAddress.Loopback, 4000);
            var options = new EdgeOptions([new SyslogTcpOptions("tcp", address)], Bytes, 5, 5)
            {
                BusyBatchDelayMilliseconds = 25,
                QuietBatchDelayMilliseconds = quietDelays[i - Cores],
                Pipeline = isFirstUrgent && i == Cores ? PipelineSteps.Read(YamlDocument.Parse("node.yaml", Urgent, new())!) : [],
            };
            var source = new SourceParts(_domain, self, 0, keys, links, _disks[i], Bytes, 5, Guid.Empty, () => ++_nonce, new());
            _edges.Add(new(options, source, Now));
            _edges[^1].Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: address), Now);
        }

        Pass(600);
    }

    public bool HasTrickle { get; set; }

    /// <summary>Gets or sets the edge whose disk finishes no sync, so that it sends no batch.</summary>
    public int? StalledEdge { get; set; }

    /// <summary>Gets the host name in each alarm, in the order in which they were raised. It grows with the time of the line.</summary>
    public List<string> AlarmHosts => [.. _cores[0].Correlation.Store.After(0, 1_000).Alarms.Select(alarm => alarm.Read().Key[0].Value)];

    /// <summary>Gets how many syncs the disk of the first core has finished.</summary>
    public int Syncs { get; private set; }

    public EdgeHost Edge => _edges[0];

    public CoreHost Core => _cores[0];

    public SimulatedDisk CoreDisk => _disks[0];

    public ClockReading Now => new(new(_time * Millisecond), (1_800_000_000_000 + _time) * Millisecond, ClockQuality.Sync, 100);

    public long Metric(string name) => _counters.Of(name).Value;

    public void Send(string text, int edge = 0) => _edges[edge].Step(
        new(EdgeInputKind.Chunk, Connection: 1, Bytes: Encoding.UTF8.GetBytes($"<14>1 - host{_time} shop - - - {text}\n")), NowAt(edge));

    public void StepClock(int edge, long milliseconds) => _clockSteps[edge] += milliseconds * Millisecond;

    /// <summary>Lets time pass, and returns how many batches the last edge has made in it.</summary>
    public int Pass(int milliseconds)
    {
        var before = _edges[^1].Source.LastBatch;
        for (var i = 0; i < milliseconds; i++) Turn();
        return (int)(_edges[^1].Source.LastBatch - before);
    }

    /// <summary>Returns the milliseconds until an edge closes a batch.</summary>
    public int UntilBatch(int edge = 0) => UntilChange(() => (long)_edges[edge].Source.LastBatch);

    public int UntilAlarm() => UntilChange(() => Metric("massif_alarms_total"));

    public void Dispose()
    {
        foreach (var keys in _keys) keys.Dispose();
    }

    private static string RuleFor(string word) =>
        $"rules: [{{id: word, version: 1, title: Word, severity: high, where: message contains {word}, key: [host.name], "
        + "threshold: 1, window_seconds: 60}]\n";

    private static DomainNode NodeOf(NodeKeys keys, int i) => new(
        new((ushort)i), $"node{i}", i < Cores ? NodeRole.Core : NodeRole.Edge, i < Cores ? [new("127.0.0.1", 1)] : [],
        i < Cores ? new HostPort("127.0.0.1", 2) : null, keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public);

    private ClockReading NowAt(int edge) => Now with { WallNanoseconds = Now.WallNanoseconds + _clockSteps[edge] };

    private int UntilChange(Func<long> value)
    {
        var (start, before) = (_time, value());
        for (; value() == before; Turn()) Assert.True(_time < start + 2_000, "nothing happens");
        return (int)(_time - start);
    }

    private void Turn()
    {
        _time++;
        for (var left = _inputs.Count; left > 0; left--)
        {
            var (to, input) = _inputs.Dequeue();
            if (input.Kind == HostInputKind.DiskSynced && to - Cores == StalledEdge)
            {
                _inputs.Enqueue((to, input));
                continue;
            }

            if (input.Kind == HostInputKind.DiskSynced) _disks[to].CompleteSync(input.Ticket);
            if (input.Kind == HostInputKind.DiskSynced && to == 0) Syncs++;
            if (to < Cores) _cores[to].Step(input, Now);
            else _edges[to - Cores].Step(new(EdgeInputKind.Bus, input), NowAt(to - Cores));
        }

        foreach (var core in _cores)
        {
            if (core.NextDeadline <= Now.Now) core.OnDeadline(Now);
            core.EndTurn(Now);
        }

        foreach (var (i, edge) in _edges.Index())
        {
            if (HasTrickle && _time % 4 == i) Send($"order {_time} accepted", i);
            if (edge.NextDeadline <= Now.Now) edge.OnDeadline(NowAt(i));
            edge.EndTurn(NowAt(i));
        }
    }

    private sealed class Links(NodeIndex self, Queue<(int, HostInput)> inputs) : ILinks
    {
        public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
        {
            inputs.Enqueue((to.Value, HostInput.OfFrame(self, frame.ToArray())));
            return true;
        }

        public bool IsUp(NodeIndex to) => true;

        public void Close(NodeIndex to, string reason) => Assert.Fail(reason);
    }
}
