using System.Globalization;
using System.Text;

namespace Massif.Reb.Protocol.Tests;

/// <summary>
/// Replica r0 of a group with a journal. The transcript plays the other nodes. Each command is a turn; EndTurn is a command.
/// </summary>
internal sealed partial class ReplicaRig : IRig, IStateSink
{
    private readonly StringBuilder _output;
    private readonly Quorums _quorums;
    private readonly BroadcastOptions _options;
    private readonly List<Action<ReliableBroadcast>> _journal = [];
    private readonly StringBuilder _said = new(); // Effects of the current command, printed after its verdict.
    private long _records;
    private ReliableBroadcast _core;
    private readonly VirtualTime _time = new();
    private int _durable;
    private ulong _starts;

    public ReplicaRig(Words words, StringBuilder output)
    {
        _output = output;
        _quorums = Quorums.ForGroupOf(int.Parse(words[1], CultureInfo.InvariantCulture));
        _options = new()
        {
            Window = (int)words.Get("window", 16),
            IncarnationsPerStream = (int)words.Get("incarnations", 64),
            HoldingIncarnationsPerStream = (int)words.Get("holding", 4),
            CheckpointInterval = (int)words.Get("interval", 4_096),
            DigestMemory = (int)words.Get("digests", 1_024),
            FetchesInFlight = (int)words.Get("fetches", 64),
            FetchBytesPerSecond = (int)words.Get("rate", 64 * 1024 * 1024),
            DigestsPerSecond = (int)words.Get("announced", 65_536),
            StatusPeriodMs = (int)words.Get("period", 1_000),
            PayloadBytesMax = 1_000,
            Nodes = 10,
        };
        if (!words.Has("new-incarnation"))
            _journal.Add(core => core.RestoreIncarnation(new(Names.Incarnation, 0, default, ByInitial: true)));
        _durable = _journal.Count;
        _core = Started(echoForbidden: false);
        _said.Clear();
    }

    public void Run(Words words)
    {
        switch (words.Name)
        {
            case "durable": Durable(); break;
            case "connect": _core.OnPeerConnected(Names.Replica(words[1]), _time.Now, this); break;
            case "disconnect": _core.OnPeerDisconnected(Names.Replica(words[1])); break;
            case "source-connects": _core.OnSourceConnected(Names.Incarnation.Stream.Source, _time.Now, this); break;
            case "endturn": _core.EndTurn(_time.Now, this); break;
            case "wait": _time.Pass(words.Get("wait", 0), () => _core.NextDeadline, now => _core.OnDeadline(now, this)); break;
            case "crash": Crash(words); break;
            case "snapshot": _core.Snapshot(this); break;
            case "retention": _core.OnRetention(Names.Incarnation, Names.Instance(words[1]).Seq); break;
            case "footprint": _output.Append(CultureInfo.InvariantCulture, $"{_core.Footprint}\n"); break;
            case "fill": Fill(words.Get("fill", 0)); break;
            default: _output.Append(Input(words)).Append('\n'); break;
        }

        Print();
    }

    void IStateSink.Incarnation(in IncarnationRecord incarnation) =>
        _output.Append(CultureInfo.InvariantCulture, $"  incarnation durable {incarnation.Durable} chain {Names.Of(incarnation.Chain)}\n");

    void IStateSink.Payload(in InstanceId instance, in Digest digest, int length) =>
        _output.Append(CultureInfo.InvariantCulture, $"  payload {Names.Of(instance)} {Names.Of(digest)}\n");

    void IStateSink.Vote(in Vote vote) =>
        _output.Append(CultureInfo.InvariantCulture, $"  vote {vote.Kind} {Names.Of(vote.Instance)} {Names.Of(vote.Digest)}\n");

    private Verdict Input(Words words)
    {
        switch (words.Name)
        {
            case "initial":
                return _core.OnInitial(
                    Names.Instance(words[1]), Names.Digest(words[2]), BatchOf((int)words.Get("length", 100)), !words.Has("bad-mac"),
                    _time.Now, this);
            case "status": return _core.OnStatus(Names.Replica(words[1]), Names.Status(words), _time.Now, this);
            case "gone": return _core.OnGone(Names.Replica(words[1]), Names.Incarnation, Names.Instance(words[3]).Seq, _time.Now, this);
            case "fetch":
                return _core.OnFetch(Names.Replica(words[1]), Names.Instance(words[2]), Names.Digest(words[3]), _time.Now, this);
            case "query": return _core.OnCheckpointQuery(Names.Replica(words[1]), Names.Instance(words[2]), _time.Now, this);
            case "offer":
                var chain = Names.Digests(words.Text("chain") ?? "").Aggregate(default(Digest), (before, next) => before.Chain(next));
                var offer = new CheckpointOffer(
                    Names.Instance(words[2]).Seq, chain, Names.Digest(words[3]), (int)words.Get("length", 100));
                return _core.OnCheckpointOffer(Names.Replica(words[1]), Names.Incarnation, offer, _time.Now, this);
            case "fetch-state":
                return _core.OnCheckpointFetch(
                    Names.Replica(words[1]), Names.Instance(words[2]), Names.Digest(words[3]), (int)words.Get("from", 0),
                    _time.Now, this);
            case "question":
                return _core.OnDigestsQuestion(
                    Names.Replica(words[1]), Names.Instance(words[2]), (int)words.Get("count", 16), _time.Now, this);
            case "digests":
                return _core.OnDigests(Names.Replica(words[1]), Names.Instance(words[2]), Names.Digests(words[3]), _time.Now, this);
            case "part": return Part(words);
            case "payload":
                return _core.OnPayload(
                    Names.Replica(words[1]), Names.Instance(words[2]), Names.Digest(words[3]), BatchOf(100), _time.Now, this);
            default:
                var kind = Enum.Parse<VoteKind>(words.Name, ignoreCase: true);
                return _core.OnVote(
                    Names.Replica(words[1]), new(kind, Names.Instance(words[2]), Names.Digest(words[3])), _time.Now, this);
        }
    }

    /// <summary>
    /// A part of a state. After the last part, the host accepts the state, or reports it as "forged" or "not-understood".
    /// </summary>
    private Verdict Part(Words words)
    {
        var verdict = _core.OnCheckpointPart(
            Names.Replica(words[1]), Names.Instance(words[2]), (int)words.Get("from", 0), (int)words.Get("bytes", 100),
            _time.Now, this, out var isLast);
        var state = words.Has("forged") ? ReceivedState.Forged
            : words.Has("not-understood") ? ReceivedState.NotUnderstood
            : ReceivedState.Taken;
        if (isLast) _core.OnCheckpointComplete(Names.Incarnation, state, _time.Now, this);
        return verdict;
    }

    /// <summary>Delivers #1 to #n durably with DONE and INITIAL, without printing anything.</summary>
    private void Fill(ulong count)
    {
        for (ulong seq = 1; seq <= count; seq++)
        {
            var id = Names.Instance($"#{seq}");
            _core.OnInitial(id, Names.Digest("a"), BatchOf(100), true, _time.Now, this);
            _core.OnVote(new(1), new(VoteKind.Done, id, Names.Digest("a")), _time.Now, this);
            _core.OnVote(new(2), new(VoteKind.Done, id, Names.Digest("a")), _time.Now, this);
            Durable();
        }

        _core.EndTurn(_time.Now.PlusMilliseconds(-1), this);
        _said.Clear();
    }

    private void Durable()
    {
        _durable = _journal.Count;
        _core.OnDurable(_records, _time.Now, this);
    }

    /// <summary>
    /// Restarts from the durable records. "keep n" removes the records after n, "empty" removes all of them, and "echo-forbidden"
    /// means that the loss is known (R13).
    /// </summary>
    private void Crash(Words words)
    {
        _durable += (int)words.Get("keep", 0); // So many records more had reached the disk.
        _journal.RemoveRange(_durable, _journal.Count - _durable);
        if (words.Has("empty")) _journal.Clear();
        _records = 0;
        _core = Started(words.Has("echo-forbidden"));
    }

    private ReliableBroadcast Started(bool echoForbidden)
    {
        var core = new ReliableBroadcast(new(0), _quorums, _options);
        foreach (var record in _journal) record(core);
        core.Start(++_starts, echoForbidden, _time.Now, this);
        return core;
    }

    private void Print()
    {
        _output.Append(_said);
        _said.Clear();
    }

    private static EncodedBatch BatchOf(int length) => new(default, new byte[length]);

    private void Say(string effect) => _said.Append("  ").Append(effect).Append('\n');

    private long Log(string effect, Action<ReliableBroadcast> restore)
    {
        Say(effect);
        _journal.Add(restore);
        return ++_records;
    }
}
