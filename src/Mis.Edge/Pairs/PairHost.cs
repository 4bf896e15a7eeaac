using System.Text;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Storage;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Pairs;

/// <summary>This machine of a paired edge.</summary>
/// <param name="Machine">Which one it is: 1 or 2.</param>
/// <param name="Run">A number that is new at each start.</param>
/// <param name="IsAwaited">Whether an acknowledgement waits until the event is on both machines.</param>
/// <param name="Partner">The other one.</param>
public sealed record PairParts(byte Machine, ulong Run, bool IsAwaited, IPartner Partner);

/// <summary>
/// The part of an edge host that makes two machines one edge: each keeps a copy of what the replicas do not have yet from the other one,
/// and publishes it when that one is gone (docs/operate/paired-edges.md).
/// </summary>
/// <remarks>
/// No decision between the machines is needed for that: each numbers its own batches, and a copy is published byte for byte, so it does no
/// harm if both publish it. Like the edge host it is deterministic.
/// </remarks>
internal sealed class PairHost
{
    private const int StateMs = 500;
    private const string CopyPrefix = "pair_";

    private readonly PairParts _pair;
    private readonly Func<IEnumerable<SourceHost>> _sources;
    private readonly List<PairedStream> _paired = [];
    private readonly PairWatch _watch;
    private readonly Queue<string> _news = [];
    private readonly Counters.Counter _together;
    private readonly Counters.Counter _waiting;
    private readonly Counters.Counter _refused;
    private SourceParts _parts;
    private ulong _sent;
    private ulong _theirRun;
    private ulong _theirNumber;
    private Instant _nextState;
    private bool _wasTogether;
    private string? _standing; // How the machines work together, as it was reported last.
    private bool _hasOtherVersion;
    private bool _hadTwin;
    private bool _wasKnown;
    private bool _isPublishing;

    /// <summary>Opens the copies that the disk has.</summary>
    /// <param name="pair">The two machines.</param>
    /// <param name="parts">Those of the edge.</param>
    /// <param name="sources">Returns the sources of this machine, one for each stream.</param>
    /// <param name="now">The time.</param>
    public PairHost(PairParts pair, SourceParts parts, Func<IEnumerable<SourceHost>> sources, in ClockReading now)
    {
        (_pair, _parts, _sources, _nextState) = (pair, ForCopies(parts), sources, now.Now);
        _watch = new(pair.Machine, now.Now);
        _together = parts.Counters.Of("massif_pair_together");
        _waiting = parts.Counters.Of("massif_pair_copied_batches");
        _refused = parts.Counters.Of("massif_pair_refused_total");
        AddStreams();
        foreach (var damage in _paired.SelectMany(stream => stream.Damages))
            Report($"the local copy of the spool of {Other} is corrupt ({damage}): events stored only there were lost", isError: true);
    }

    /// <summary>Gets whether this machine runs the inputs that must run once.</summary>
    public bool HoldsTurn => _watch.HoldsTurn;

    /// <summary>Gets why the pair does not work; null if it does. Safe on any thread.</summary>
    public string? Error { get; private set; }

    /// <summary>Gets why only this machine has what it acknowledges; null if both have it. Safe on any thread.</summary>
    public string? Warning { get; private set; }

    /// <summary>Gets the sources that publish what only this machine has of the other one's events.</summary>
    public IEnumerable<SourceHost> Publishers => _paired.SelectMany(stream => stream.Publishers);

    /// <summary>Gets what deletes the delivered batches of each copy.</summary>
    public IEnumerable<PurgeSchedule> Purges => _paired.SelectMany(stream => stream.Copies).Select(copy => copy.Purges);

    /// <summary>Gets when <see cref="EndTurn"/> is due without an input.</summary>
    public Instant? NextDeadline =>
        Publishers.Aggregate((Instant?)_nextState, (next, source) => Instant.Earlier(next, source.NextDeadline));

    private string Other => _pair.Machine == 1 ? "machine 2 of this edge" : "machine 1 of this edge";

    /// <summary>Returns whether batches of this machine may be acknowledged, by their numbers.</summary>
    public bool Has(ulong bulk, ulong urgent) => !_pair.IsAwaited || !_watch.IsTogether
        || _paired.TrueForAll(stream => stream.Has(stream.Class == StreamClass.Bulk ? bulk : urgent));

    /// <summary>Takes what has changed, as a sentence for an event; null if there is nothing.</summary>
    public string? TakeNews() => _news.TryDequeue(out var news) ? news : null;

    /// <summary>The other machine sends a message.</summary>
    public void Take(PairMessageKind kind, ulong number, ReadOnlyMemory<byte> body, in ClockReading now)
    {
        _hasOtherVersion |= kind == PairMessageKind.State && PairState.IsOfOtherVersion(body.Span);
        if (kind == PairMessageKind.State && PairState.Read(body.Span) is { } state) TakeState(state, number, now);
        else if (!TryTakeBatch(kind, number, body)) _refused.Add();
    }

    /// <summary>The disk has finished a sync.</summary>
    public void OnSynced(long ticket)
    {
        foreach (var stream in _paired) stream.OnSynced(ticket);
    }

    /// <summary>Continues in the next epoch.</summary>
    public void ChangeDomain(SourceParts parts)
    {
        _parts = ForCopies(parts);
        foreach (var stream in _paired) stream.ChangeDomain(_parts);
        AddStreams();
    }

    /// <summary>Ends a turn: sends what the other machine lacks, and looks whether it is still there.</summary>
    public void EndTurn(in ClockReading now)
    {
        var wasHeard = _watch.IsHeard;
        // All are asked, because each remembers what it has said.
        var hasMoved = _paired.Count(stream => stream.HasMoved()) == _paired.Count;
        _watch.Look(_paired.TrueForAll(stream => stream.HasCaughtUp), hasMoved, now.Now);
        if ((wasHeard || !_wasKnown) && _watch is { IsHeard: false, IsKnown: true })
            foreach (var stream in _paired) stream.OnAway(now);
        _wasKnown = _watch.IsKnown;
        foreach (var stream in _paired) stream.EndTurn(_pair.Partner, _watch, now);
        if (now.Now >= _nextState || _paired.Exists(stream => stream.HasNews)) SendState(now.Now);
        Tell();
    }

    /// <summary>Tells the other machine that an agent has sent a heartbeat to this one, or that this one reports it as down.</summary>
    public void OnAgent(string agent, bool isDown) =>
        _pair.Partner.Send(PairMessageKind.Agent, isDown ? 1UL : 0, Encoding.UTF8.GetBytes(agent));

    /// <summary>Tells the other machine that the queue of an agent has nothing from before a time, in seconds since 1970.</summary>
    public void OnAgentPurged(string agent, long before)
    {
        if (_parts.Domain.Has(Feature.ErasedCopies))
            _pair.Partner.Send(PairMessageKind.AgentPurged, (ulong)before, Encoding.UTF8.GetBytes(agent));
    }

    /// <summary>Returns how the file names begin for each copy that could not be opened.</summary>
    public IEnumerable<string> ListDamagedCopies() => _paired
        .SelectMany(stream => SpoolCopy.ListOthers(_parts.Disk, stream.Class, stream.Copies.Select(copy => copy.Incarnation)))
        .Select(name => CopyPrefix + name);

    /// <summary>This machine has opened another stream.</summary>
    public void OnNewStream() => AddStreams();

    private static SourceParts ForCopies(SourceParts parts) =>
        parts with { Disk = new DiskPart(parts.Disk, CopyPrefix), Counters = new(), Machine = null };

    private void AddStreams()
    {
        foreach (var source in _sources())
            if (!_paired.Exists(paired => paired.Class == source.Incarnation.Stream.Class)) _paired.Add(new(source, _parts));
    }

    private bool TryTakeBatch(PairMessageKind kind, ulong seq, ReadOnlyMemory<byte> body)
    {
        if (kind is not (PairMessageKind.Batch or PairMessageKind.MarkedBatch) || !PairedBatch.TryRead(body.Span, out var batch))
            return false;
        var rest = body[PairedBatch.Length..];
        var (marks, initialAt) = (Array.Empty<SourceMark>(), 0);
        if (kind == PairMessageKind.MarkedBatch && !BatchMarks.TryRead(rest.Span, out marks, out initialAt)) return false;
        return _paired.Find(stream => stream.Class == batch.Class)?.TryTake(batch, seq, rest[initialAt..], marks) == true;
    }

    private void TakeState(PairState state, ulong number, in ClockReading now)
    {
        if (state.Machine == _pair.Machine)
        {
            Error = "both machines of this edge have the same pair.yaml: install the directory generated for each machine";
            _refused.Add();
            return;
        }

        if (state.Run == _theirRun && number <= _theirNumber) return; // It was overtaken.
        (_theirRun, _theirNumber, _hasOtherVersion, Error) = (state.Run, number, false, null);
        _watch.OnState(state.HoldsTurn, now.Now);
        foreach (var stream in _paired) stream.OnState(stream.Class == StreamClass.Bulk ? state.Bulk : state.Urgent, now);
    }

    private void SendState(Instant now)
    {
        PairedStreamState Of(StreamClass one) => _paired.Find(stream => stream.Class == one)?.State ?? default;
        var state = new PairState(_pair.Machine, _pair.Run, HoldsTurn, Of(StreamClass.Bulk), Of(StreamClass.Urgent));
        _pair.Partner.Send(PairMessageKind.State, ++_sent, state.ToBytes());
        foreach (var stream in _paired) stream.OnTold();
        _nextState = now.PlusMilliseconds(StateMs);
    }

    private void Tell()
    {
        var waiting = _paired.Sum(stream => stream.Waiting);
        (_together.Value, _waiting.Value) = (_watch.IsTogether ? 1 : 0, waiting);
        var standing = Standing();
        if (standing != _standing) Report(_standing = standing!, isError: !_watch.IsTogether);
        Warning = !_watch.IsTogether ? standing : _pair.Partner.IsUnreachable ? $"{Other} is unreachable" : null;
        if (_watch.IsTogether != _wasTogether)
        {
            _wasTogether = _watch.IsTogether;
            foreach (var stream in _paired) stream.Mark();
        }

        if (!_hadTwin && _paired.Exists(stream => stream.HadTwin))
        {
            _hadTwin = true;
            Report(
                "both machines of this edge started from the same data directory. They now number their batches separately; " +
                "events in the copied directory may be delivered twice",
                isError: true);
        }

        var isPublishing = _watch.IsGone && Publishers.Any();
        if (isPublishing && !_isPublishing)
            Report(string.Create(System.Globalization.CultureInfo.InvariantCulture,
                $"{Other} is down: this machine is sending the {waiting} batches that it had acknowledged"), isError: true);
        _isPublishing = isPublishing;
    }

    /// <summary>Returns how the machines work together; null until that is known.</summary>
    private string? Standing()
    {
        const string Alone = "acknowledged events are stored on this machine only";
        if (_watch.IsTogether) return "both machines of this edge are in sync: acknowledged events are stored on both";
        if (!_watch.IsKnown) return _standing;
        if (!_watch.IsHeard) return $"{Other} {(_hasOtherVersion ? "runs a different version" : "is not responding")}: {Alone}";
        return _wasTogether ? $"{Other} cannot store more events: {Alone}" : _standing; // Otherwise it catches up.
    }

    private void Report(string news, bool isError)
    {
        _news.Enqueue(news);
        _pair.Partner.Log(news, isError);
    }
}
