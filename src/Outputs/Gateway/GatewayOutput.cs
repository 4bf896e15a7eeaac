using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>One output at its gateway: hands what f + 1 replicas attest to the writer, and acknowledges what is written.</summary>
internal sealed class GatewayOutput : IForwardingReceiverEffects
{
    /// <summary>Most bytes of items that wait for their digests: 48 MiB.</summary>
    public const long ItemBytesMax = 48 * 1024 * 1024;

    private readonly ILinks _links;
    private readonly IOutputWriters _writers;
    private readonly Dictionary<ulong, List<HeldItem>> _items = []; // By position; more than one only if a replica lies.
    private readonly OutputHealth _health;
    private DomainDescription _domain;
    private OutputMemory?[] _memories;
    private ForwardingReceiver? _receiver; // Null until it is known where to continue.
    private string _error = "";
    private Instant _askAt;
    private bool _isStored; // Whether the life and the position with which it began are durable.
    private OutputProgress _stored = OutputProgress.Behind(0);
    private long _itemBytes;

    /// <summary>Makes one that has still to begin.</summary>
    public GatewayOutput(
        DomainDescription domain, ILinks links, IOutputWriters writers, TenantOutput definition, OutputKey key, OutputHealth health)
    {
        (_domain, _links, _writers, Definition, Key, _health) = (domain, links, writers, definition, key, health);
        _memories = new OutputMemory?[domain.Replicas.Count];
    }

    /// <summary>Gets the definition.</summary>
    public TenantOutput Definition { get; }

    /// <summary>Gets the number and revision.</summary>
    public OutputKey Key { get; }

    /// <summary>Gets the number of the state, which rises at each start.</summary>
    public ulong Life { get; private set; }

    /// <summary>Gets the number of the present run of its writer.</summary>
    public int Run { get; private set; }

    /// <summary>Gets what is written, durable or not.</summary>
    public OutputProgress Progress { get; private set; } = OutputProgress.Behind(0);

    /// <summary>Gets why nothing was written for a long time although something waits; null if nothing is wrong.</summary>
    public string? Error => _health.Error;

    /// <summary>Gets when <see cref="Advance"/> is due.</summary>
    public Instant? NextDeadline =>
        _receiver is null ? _askAt : !_isStored ? null : Definition.Paused ? _askAt : _receiver.NextDeadline;

    /// <summary>Begins behind what was written. The run tells the reports of this writer from those of earlier ones.</summary>
    public void Begin(ulong life, OutputProgress progress, int run)
    {
        (Life, Progress, Run, _error, _isStored) = (life, progress, run, "", false);
        _stored = progress;
        ForgetAll();
        _receiver = new(_domain.Quorums, _domain.Epoch, Key.Number, new(), progress.Position);
        for (byte i = 0; i < _memories.Length; i++) _receiver.OnLink(new(i), _links.IsUp(_domain.NodeOf(new(i))));
        if (!Definition.Paused) _writers.Open(Key.Number, run, Definition, progress);
    }

    /// <summary>Continues in the next epoch after what the writer already has. All links are down.</summary>
    public void ChangeDomain(DomainDescription next)
    {
        _domain = next;
        _memories = new OutputMemory?[next.Replicas.Count];
        _receiver = _receiver?.InEpoch(next.Quorums, next.Epoch);
        _health.ChangeDomain(next);
        ForgetAll();
    }

    /// <summary>Ends the output.</summary>
    public void End()
    {
        _writers.Close(Key.Number);
        _health.End();
    }

    /// <summary>Notes how the output stands, for operators.</summary>
    public void Look(in ClockReading now)
    {
        var fails = !Definition.Paused && _error.Length > 0;
        _health.Look(now, Progress, _receiver?.Forwarder, !Definition.Paused && _receiver?.IsBehind != false, fails, _error);
    }

    /// <summary>The link to a replica came up or went down.</summary>
    public void OnLink(ReplicaId replica, bool isUp)
    {
        _receiver?.OnLink(replica, isUp);
        _askAt = default;
    }

    /// <summary>
    /// A replica says where it remembers this gateway. Returns the life and the position with which the output can begin when enough have
    /// (F5); null before.
    /// </summary>
    /// <remarks>2f + k + 1 answers have f + 1 correct ones, so the (f + 1)-th largest position was really acknowledged.</remarks>
    public (ulong Life, FeedProgress Remembered)? OnMemory(ReplicaId from, OutputMemory memory)
    {
        if (_receiver is not null && memory.Life < Life) return null; // It will take the acknowledgement that is on its way.
        _memories[from.Index] = memory;
        var known = _memories.OfType<OutputMemory>().ToList();
        var needed = _receiver is null ? _domain.Quorums.CorrectMajority : _domain.Quorums.OneCorrect;
        if (known.Count < needed) return null;
        var life = known.Select(one => one.Life).OrderDescending().ElementAt(_domain.Quorums.Faults);
        // After an old copy came back, a later life can stand at a lower position than an earlier one.
        var last = known.Where(one => one.Life >= life);
        var position = last.Select(one => one.Position).OrderDescending().ElementAt(_domain.Quorums.Faults);
        var cursor = SortCursor.Vote([.. last.Select(one => one.Sorted ?? new(one.Position, default))], _domain.Quorums.Faults);
        Array.Clear(_memories);
        return (life, new(position, Sorted: cursor.Next == default ? null : cursor));
    }

    /// <summary>A replica names digests.</summary>
    public Verdict OnDigests(ReplicaId from, ulong first, Digest[] digests) =>
        _receiver?.OnDigests(from, first, digests) ?? Verdict.Early;

    /// <summary>A replica sent an item.</summary>
    public Verdict OnItem(ReplicaId from, ulong position, in OutputItemHead head, ReadOnlyMemory<byte> payload)
    {
        if (_receiver is null) return Verdict.Early;
        // More than correct replicas can have on their way: a liar fills the memory with items that will not count.
        if (_itemBytes > ItemBytesMax && position > _receiver.Taken + 1) return Verdict.Refused;
        if (Digest.Of(payload.Span) != head.PayloadHash) return Verdict.NotEntitled;
        var digest = head.Digest;
        var verdict = _receiver.OnItem(from, position, digest);
        if (verdict != Verdict.Accepted) return verdict;
        if (!_items.TryGetValue(position, out var held)) _items.Add(position, held = []);
        held.Add(new(digest, head, payload));
        _itemBytes += payload.Length;
        return verdict;
    }

    /// <summary>A replica has deleted everything below a position.</summary>
    public Verdict OnGone(ReplicaId from, ulong low, Instant now) => _receiver?.OnGone(from, low, now) ?? Verdict.Early;

    /// <summary>Gets the positions of the items that are not handed on yet, for tests.</summary>
    public IReadOnlyCollection<ulong> HeldPositions => _items.Keys;

    /// <summary>The writer reports. Returns whether the progress has to be stored.</summary>
    public bool OnReport(WriterReport report)
    {
        if (report.Run != Run) return false;
        var isNews = report.Error.Length > 0 != _error.Length > 0;
        var before = Progress;
        (_error, Progress) = (report.Error, report.Progress ?? before);
        isNews |= (Progress.Consumed, Progress.Sorted) == (before.Consumed, before.Sorted) && Progress.Counts != before.Counts;
        if (isNews && _isStored && _receiver is not null) SendAck(_receiver.Written); // An idle gateway says it seldom.
        return report.Progress is not null;
    }

    /// <summary>Some progress is durable.</summary>
    public void OnStored(OutputProgress progress)
    {
        var isWithinItem = progress.Sorted != _stored.Sorted && progress.Consumed == _stored.Consumed;
        (_isStored, _stored) = (true, progress);
        _receiver?.OnWritten(progress.Consumed);
        if (isWithinItem) SendAck(progress.Consumed); // One item can release many blocks, which a successor should not repeat.
    }

    /// <summary>Does what is due at the end of a turn.</summary>
    public void Advance(Instant now)
    {
        if (_receiver is not null && !_isStored) return; // It would acknowledge where it begins, and that could be lost with the power.
        if (Definition.Paused && _receiver is not null)
        {
            if (now < _askAt) return;
            _askAt = now.PlusMilliseconds(1_000);
            SendAck(_receiver.Written); // The progress may still be lost with the power.
            return;
        }

        if (_receiver is not null)
        {
            _receiver.Advance(now, this);
            return;
        }

        if (now < _askAt) return;
        _askAt = now.PlusMilliseconds(500);
        SendToAll(OutputFrames.Build(new OutputAck(Key, 0, 0, 0, 0, "")));
    }

    /// <inheritdoc />
    public void Deliver(ulong position, in Digest digest)
    {
        foreach (var item in _items[position])
            if (item.Digest == digest) _writers.Write(Key.Number, new(position, item.Head, item.Payload));
    }

    /// <inheritdoc />
    public void Skip(ulong position) => _writers.Write(Key.Number, new(position, null, default));

    /// <inheritdoc />
    public void ReportGap(ulong from, ulong to)
    {
        ForgetAll();
        _writers.Write(Key.Number, new(to, null, default, from));
    }

    /// <inheritdoc />
    public void Forget(ulong position)
    {
        if (_items.Remove(position, out var held)) _itemBytes -= held.Sum(item => (long)item.Payload.Length);
    }

    /// <inheritdoc />
    public void SendFetch(ReplicaId to, ulong from) =>
        _links.TrySend(_domain.NodeOf(to), OutputFrames.Build(FrameType.OutputFetch, Key, from));

    /// <inheritdoc />
    public void SendFind(ReplicaId to, ulong from) =>
        _links.TrySend(_domain.NodeOf(to), OutputFrames.Build(FrameType.OutputFind, Key, from));

    /// <inheritdoc />
    public void SendQuestion(ulong from) => SendToAll(OutputFrames.Build(FrameType.OutputQuestion, Key, from));

    /// <inheritdoc />
    public void SendAck(ulong position)
    {
        var ack = new OutputAck(Key, Life, position, Progress.Records, Progress.Refused, _error);
        if (_domain.Has(Feature.OutputCounts)) ack = ack with { Counts = Progress.Counts };
        if (_stored.Sorted is { } cursor) ack = ack with { Position = _stored.Position, Consumed = position, Sorted = cursor };
        SendToAll(OutputFrames.Build(ack));
    }

    private void ForgetAll()
    {
        _items.Clear();
        _itemBytes = 0;
    }

    private void SendToAll(byte[] frame)
    {
        foreach (var replica in _domain.Replicas) _links.TrySend(replica.Index, frame);
    }

    private readonly record struct HeldItem(Digest Digest, OutputItemHead Head, ReadOnlyMemory<byte> Payload);
}
