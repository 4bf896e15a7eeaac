using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Reb.Source;

/// <summary>
/// The host around the source core of one stream. It writes batches to the spool, sends them over the paths and releases them.
/// </summary>
/// <remarks>The rules of the protocol are in the core, and <see cref="PathSender"/> chooses the paths of each attempt.</remarks>
public sealed class SourceHost
{
    /// <summary>How far a spool may exceed its limit while the edge keeps reading from urgent senders, in bytes: 32 MiB.</summary>
    public const long ReserveBytes = 32 * 1024 * 1024;

    private const int BacklogMs = 1_000;

    private readonly SourceEffects _effects = new();
    private readonly StreamStatus[] _statuses = new StreamStatus[StatusFrame.MaxStatuses];
    private ulong _beforeSpool; // The number of the last batch before seq 1 of this spool.
    private readonly Counters.Counter _batches;
    private readonly Counters.Counter _synced;
    private readonly Counters.Counter _repeats;
    private readonly Counters.Counter _released;
    private readonly Counters.Counter _malformed;
    private readonly VerdictCounters _verdicts;
    private readonly SourceHealth _health = new();
    private Instant? _backlogDue; // Null while nothing waits.
    private Instant _now; // Of the current input.
    private readonly SyncTickets _syncs;
    private readonly ulong _incarnationBeside;
    private readonly bool _isCopy; // Of the spool of another machine, which alone adds batches to it.
    private EmptyBatches _empty;

    /// <summary>Opens the spool, or creates one with a new incarnation, and continues with its oldest batch.</summary>
    /// <exception cref="StorageFormatException">The spool has another format version.</exception>
    public SourceHost(SourceParts parts, in ClockReading now)
        : this(parts, null, now)
    {
    }

    /// <summary>Publishes what the copy of another machine's spool has, byte for byte as that one would (P4).</summary>
    public SourceHost(SourceParts parts, SpoolCopy? copy, in ClockReading now)
    {
        (_syncs, _incarnationBeside) = (parts.Beside?._syncs ?? new(), parts.Beside?.Incarnation.Number ?? 0);
        Handlers = parts.Beside?.Handlers ?? new();
        (_isCopy, Pair) = (copy is not null, new(this));
        Epoch = new(parts, _isCopy, Handlers, MessageToResend, null, now.Now);
        Spool = copy?.Spool ?? OpenSpool(above: 0, moved: 0, now);
        Hold = IncarnationHold.AtStart(Spool, parts.Machine, IsRestored);
        (End, _empty) = (new(Spool, Hold), new(Spool));
        Core = NewCore(Spool.Oldest, Spool.Newest);
        _batches = parts.Counters.Of("massif_batches_published_total");
        _synced = parts.Counters.Of("massif_batches_synced_total");
        _repeats = parts.Counters.Of("massif_initial_repeats_total");
        var isBulk = Domain.Channels[parts.Channel].Class == StreamClass.Bulk;
        _released = parts.Counters.Of($"massif_batches_released_total{(isBulk ? "" : "{stream=\"urgent\"}")}");
        _malformed = parts.Counters.Of("massif_frames_refused_total{reason=\"malformed_status\"}");
        _verdicts = new("status", parts.Counters);
    }

    /// <summary>
    /// Continues in the next epoch with other members and keys (T13). What the replicas have not released is sent to them again: the same
    /// payloads under new headers.
    /// </summary>
    public void ChangeDomain(SourceParts parts, in ClockReading now)
    {
        var durable = Core.Newest;
        End.Query = null; // The replicas of the next epoch say again that they have more.
        Epoch = new(parts, _isCopy, Handlers, MessageToResend, Epoch, now.Now);
        Core = NewCore(Spool.Oldest, durable);
        OnLinkChange(now);
    }

    /// <summary>Gets the number of the channel of the stream.</summary>
    public byte Channel => Parts.Channel;

    /// <summary>Gets the feature level of the domain in the current epoch.</summary>
    public int FeatureLevel => Domain.FeatureLevel;

    /// <summary>Gets the stream and the incarnation of its spool.</summary>
    public StreamIncarnation Incarnation => Core.Incarnation;

    /// <summary>Gets the seq of the next batch.</summary>
    public ulong NextSeq => Spool.Newest + 1;

    /// <summary>Gets the number of the last batch. Unlike its seq, a batch keeps this number in a new incarnation.</summary>
    public ulong LastBatch => _beforeSpool + Spool.Newest;

    /// <summary>Gets the number of the last batch that is durable in the spool, as are all before it.</summary>
    public ulong LastDurableBatch => _beforeSpool + Core.Newest;

    /// <summary>Gets the number of the last released batch.</summary>
    public ulong LastReleasedBatch => _beforeSpool + Released;

    /// <summary>Gets the highest released seq.</summary>
    public ulong Released => Core.Released;

    /// <summary>Gets the trusted time of the last batch in the spool, nanoseconds since 1970 UTC; 0 if there is none.</summary>
    public long LastWallNanoseconds => Spool.LastWallNanoseconds;

    /// <summary>Gets the source marks of the published batches, the adopted ones, and those of the other machine of a pair.</summary>
    public MarkTable Marks => Spool.Marks;

    /// <summary>Gets the damage of the previous incarnation; null if there was none.</summary>
    public string? SpoolDamage => Spool.Damage;

    /// <summary>Gets the size of the spool in bytes.</summary>
    public long SpoolBytes => Spool.Bytes;

    /// <summary>Gets whether nothing may be published now, because the spool is at its limit or the disk cannot keep up.</summary>
    public bool IsFull => Spool.IsFull;

    /// <summary>Gets whether the spool can still take batches within <see cref="ReserveBytes"/>.</summary>
    public bool HasReserve => !Spool.IsDiskBehind && Spool.Bytes < Parts.SpoolLimitBytes + ReserveBytes;

    /// <summary>
    /// Gets why no batch was released for five seconds, although some wait and replicas can be reached, or why a new one would wait; null
    /// if all is well. Safe on any thread.
    /// </summary>
    public string? Error => _health.Error;

    /// <summary>Gets whether batches have recently been waiting because the archives lag (R15). Safe on any thread.</summary>
    public bool IsHoldingBack => _health.IsHoldingBack;

    /// <summary>Gets whether a part would survive a crash as a batch does. The other machine of a pair gets only batches.</summary>
    public bool TakesParts => Domain.Has(Feature.BatchParts) && Machine is null && Spool.Newest > 0 && OwnsIncarnation;

    /// <summary>Gets the parts of the next batch, including those of the last run. That batch must have their content.</summary>
    public IReadOnlyList<byte[]> OpenParts => Spool.OpenParts;

    /// <summary>Gets whether the last part is not durable yet.</summary>
    public bool IsSyncingPart => Spool.IsSyncingPart;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline => Instant.Earlier(
        Instant.Earlier(Instant.Earlier(End.Query?.Check.Due, _backlogDue), Core.NextDeadline),
        Instant.Earlier(Epoch.Agreement.NextDeadline, Epoch.Sender.NextDeadline));

    /// <summary>Gets whether this incarnation ends. Its new batches wait for the next one.</summary>
    public bool IsEnding => (Core.SpoolLost || Hold.IsOldCopy) && !_isCopy;

    /// <summary>Gets whether this machine continues its incarnation. Otherwise another one may have batches that it lacks.</summary>
    public bool OwnsIncarnation => !IsEnding && !Hold.HoldsNew;

    /// <summary>Gets the number of the last batch that is durable and may be sent, so that no other batch can get its seq (R0).</summary>
    public ulong LastFinalBatch => IsEnding ? 0 : _beforeSpool + Core.MayLeave;

    /// <summary>Gets or sets how many batches came again in a new incarnation and nobody has reported yet.</summary>
    public int Repeated { get; set; }

    /// <summary>Gets or sets the batches that a restart of the domain lost and nobody has reported yet; null if there are none.</summary>
    public LostBatches? Lost { get; set; }

    /// <summary>Gets which machine of a paired edge this is, 1 or 2; null if the edge has one machine.</summary>
    public byte? Machine => Parts.Machine;

    /// <summary>Gets the state that the other machine of a paired edge needs.</summary>
    public PairedSource Pair { get; }

    /// <summary>Gets the handlers for other types of envelope, which all streams of the edge share.</summary>
    public EnvelopeHandlers Handlers { get; }

    /// <inheritdoc cref="Spool.Purges" />
    public PurgeSchedule Purges => Spool.Purges;

    /// <inheritdoc cref="Spool.DeletedMarks" />
    public IReadOnlyList<SourceMark> DeletedMarks => Spool.DeletedMarks;

    /// <summary>Gets the syncs of the disk, which all spools on it share.</summary>
    internal SyncTickets Syncs => _syncs;

    internal SourceEpoch Epoch { get; private set; }

    internal Spool Spool { get; private set; }

    internal BroadcastSource Core { get; private set; }

    internal IncarnationHold Hold { get; private set; }

    internal IncarnationEnd End { get; private set; }

    internal bool IsRestored => !_isCopy && Spool.Newest > 0 && Spool.Incarnation <= Parts.RestoredUpTo;

    private SourceParts Parts => Epoch.Parts;

    private DomainDescription Domain => Epoch.Domain;

    /// <summary>Returns the seq of a batch of this incarnation, given its number (<see cref="LastBatch"/>).</summary>
    public ulong SeqOf(ulong batch) => batch - _beforeSpool;

    /// <summary>Returns the number of a batch of this spool (<see cref="LastBatch"/>).</summary>
    public ulong NumberOf(ulong seq) => _beforeSpool + seq;

    /// <summary>Returns how the file names begin for each spool that is neither sent nor deleted, because it is damaged.</summary>
    public IEnumerable<string> ListDamagedSpools() =>
        SpoolCopy.ListOthers(Parts.Disk, Incarnation.Stream.Class, [Spool.Incarnation, Spool.EndedIncarnation]);

    /// <summary>Sends a body to all replicas over one path, if any of them can be reached. Each call takes another path.</summary>
    public void SendToReplicas(EnvelopeContent content, ReadOnlySpan<byte> body) => Epoch.SendToReplicas(content, body);

    /// <summary>Asks for a sync of everything that is appended to the disk, and returns its ticket.</summary>
    public long RequestSync()
    {
        Parts.Disk.Sync(++_syncs.Last);
        return _syncs.Last;
    }

    /// <summary>Returns the highest seq that a replica has reported as delivered and durable.</summary>
    public ulong DurableAt(ReplicaId replica) => Core.DurableAt(replica);

    /// <summary>Returns the next change of mode or fault of a path; null if there is none.</summary>
    public PathEvent? TakePathEvent() => Epoch.Sender.TakeEvent();

    /// <summary>Adds the memory limits of the source.</summary>
    public void AddTo(MemoryBound bound)
    {
        var leastBytes = InitialMessage.PrefixLength(Domain.Replicas.Count) + RecordLog.RecordOverheadBytes;
        bound.Add("batches of the spool in memory", Spool.MemoryBytesMax + Spool.UnsyncedBytesMax + Domain.Protocol.BatchBytesMax);
        bound.Add("index of the spool", Parts.SpoolLimitBytes / leastBytes, SpoolIndex.BytesPerBatch + 1);
    }

    /// <summary>
    /// Adds one batch to the spool. It is sent after the spool is synced. The caller must end the turn with <see cref="EndTurn"/>.
    /// </summary>
    /// <param name="payload">The bytes on which the replicas agree.</param>
    /// <param name="unpackedLength">The length of the unpacked batch in bytes; equal to that of the payload if it is not packed.</param>
    /// <param name="now">The time.</param>
    /// <param name="tenant">The <see cref="BatchHeader.Tenant"/>.</param>
    /// <param name="marks">The source marks that the batch advances; null for none. They need <see cref="Feature.SourceMarks"/>.</param>
    public ulong Publish(ReadOnlySpan<byte> payload, int unpackedLength, in ClockReading now, ushort tenant, SourceMark[]? marks = null)
    {
        Invariant.Holds(payload.Length <= unpackedLength && unpackedLength <= Domain.Protocol.BatchBytesMax);
        var seq = NextSeq;
        if (Hold.IsFullWith(payload.Length)) Pair.OnCopyKnown(0, now);
        Hold.MarkNext();
        Spool.Append(seq, Epoch.Initials.Build(Incarnation, seq, payload, unpackedLength, now, tenant), now.WallNanoseconds, marks);
        _batches.Add();
        return seq;
    }

    /// <summary>Stores source marks whose events the replicas have, although this spool does not know it.</summary>
    public void AdoptMarks(ReadOnlySpan<SourceMark> marks)
    {
        if (Domain.Has(Feature.SourceMarks)) Spool.Adopt(marks);
    }

    /// <summary>Stores a part of the next batch, with a trusted time. It is never sent.</summary>
    public void AppendPart(byte[] part, long wallNanoseconds) => Spool.AppendPart(part, wallNanoseconds);

    /// <summary>Ends a turn: everything published in it is synced once.</summary>
    public void EndTurn(in ClockReading now)
    {
        var again = IsEnding ? End.FindUndelivered(Epoch, Core, IsRestored, now.Now) : End.Leave(Epoch, Core, IsRestored);
        if (again is not null) BeginNewIncarnation(again, now);
        if (!_isCopy && _empty.TakeLost(Epoch, now.Now) is { } from) ReplaceLost(from, now);
        Spool.EndTurn();
        Hold.EndTurn(_syncs.Last);
        TellBacklog(now.Now);
        var isLinked = Epoch.Reachable.Contains(true);
        if (_health.Update(Core, Spool.Newest, Domain.Quorums, Epoch.Agreement, isLinked, now.Now) && End.IsTwin) Core.End();
    }

    /// <summary>
    /// Tells the replicas how far the spool goes while batches wait: an operator who removes this node would lose them. Each time it takes
    /// another path, and a lost message does not matter.
    /// </summary>
    private void TellBacklog(Instant now)
    {
        var isDue = now >= _backlogDue;
        if (Released == Spool.Newest) _backlogDue = null;
        else if (isDue || _backlogDue is null) _backlogDue = now.PlusMilliseconds(BacklogMs);
        if (!isDue || _backlogDue is null) return;
        SendToReplicas(EnvelopeContent.Backlog, BacklogBody.Build(Incarnation, Spool.Newest, Core.WaitsForCredit));
    }

    /// <summary>Processes a frame from a neighbour. A source accepts only messages of replicas in envelopes.</summary>
    public void OnFrame(NodeIndex from, ReadOnlySpan<byte> frame, in ClockReading now)
    {
        if ((FrameType)Frames.TypeOf(frame) != FrameType.Envelope)
        {
            Parts.Links.Close(from, $"an edge does not accept frames of type {Frames.TypeOf(frame)}");
            return;
        }

        if (Epoch.Open(from, frame, _now = now.Now, out var envelope) is not { } replica) return;
        if (envelope.Content == EnvelopeContent.Status) OnStatus(replica, envelope.Body, now);
        else if (envelope.Content == EnvelopeContent.DeliveredAnswer) End.Query?.OnResponse(replica, envelope.Body);
        else Epoch.Take(replica, envelope, now);
    }

    private void OnStatus(ReplicaId replica, ReadOnlySpan<byte> body, in ClockReading now)
    {
        var count = StatusFrame.ReadForSource(body, _statuses, out var canAgree, out var credit);
        if (count < 0)
        {
            _malformed.Add();
            return;
        }

        Epoch.Agreement.OnStatus(replica, canAgree, now.Now);
        for (var i = 0; i < count; i++)
        {
            if (_statuses[i].Incarnation.Stream != Incarnation.Stream) continue;
            _verdicts.Count(Core.OnStatus(replica, _statuses[i], now.Now, _effects, credit));
            CarryOut();
        }

        Epoch.Credits[replica.Index] = Math.Min(credit, ArchiveCredit.Initial);
        Core.OnCredit(replica, Epoch.Credits[replica.Index], now.Now, _effects);
        CarryOut();
    }

    /// <summary>The link to a neighbour came up or went down.</summary>
    public void OnLinkChange(in ClockReading now)
    {
        Epoch.Sender.OnLinkChange(_now = now.Now);
        for (byte i = 0; i < Epoch.Reachable.Length; i++)
        {
            var reachable = Epoch.Sender.HasPathTo(new(i));
            if (reachable == Epoch.Reachable[i]) continue;
            Epoch.Reachable[i] = reachable;
            Core.OnReplicaReachable(new(i), reachable, now.Now, _effects);
        }

        CarryOut();
    }

    /// <summary>The disk finished a sync. The batches that it covers may be sent (R0).</summary>
    public void OnSynced(long ticket, in ClockReading now)
    {
        _now = now.Now;
        var newest = Spool.OnSynced(ticket);
        for (var seq = Core.Newest + 1; seq <= newest; seq++)
        {
            Core.OnBatchDurable(seq, now.Now, _effects);
            _synced.Add();
        }

        if (Hold.EndsWith(ticket)) EndHold(now);
        else CarryOut();
    }

    /// <inheritdoc cref="BroadcastSource.Pause" />
    public void Pause(bool isPaused, Instant now)
    {
        Core.Pause(isPaused, _now = now, _effects);
        CarryOut();
    }

    /// <summary>Processes expired deadlines.</summary>
    public void OnDeadline(in ClockReading now)
    {
        Epoch.Sender.OnDeadline(now);
        Core.OnDeadline(_now = now.Now, _effects);
        CarryOut();
    }

    /// <summary>Sends the batches that were held back, which keep their numbers.</summary>
    internal void EndHold(in ClockReading now)
    {
        Hold.End();
        Core.HoldsNew = false;
        Core.OnBatchDurable(Core.Newest, now.Now, _effects);
        CarryOut();
    }

    private void BeginNewIncarnation(IEnumerable<ulong> again, in ClockReading now)
    {
        if (IsEnding) Parts.Counters.Of("massif_spool_lost_total").Add();
        Repeated += End.Repeated;
        var batches = again.Select(seq => Spool.ReadWithMarks(seq)).ToList();
        _beforeSpool = LastBatch - (ulong)batches.Count; // The last batch keeps its number.
        Spool = OpenSpool(Spool.Incarnation, (ulong)batches.Count, now, Marks.ToArray());
        Hold = new(Spool);
        (End, _empty) = (new(Spool, Hold), new(Spool));
        Core = NewCore(Spool.Oldest, Spool.Newest);
        Epoch.Sender.ForgetBatches();
        Array.Clear(Epoch.Reachable);
        foreach (var batch in batches)
        {
            var message = InitialBuilder.Read(batch.Initial.Span);
            Publish(message.Payload, message.Header.UnpackedLength, now, message.Header.Tenant, batch.Marks);
        }

        OnLinkChange(now);
    }

    private void ReplaceLost(ulong from, in ClockReading now)
    {
        var last = Spool.Oldest - 1;
        Lost = new(_beforeSpool + from, _beforeSpool + last);
        Parts.Counters.Of("massif_batches_lost_total").Add((long)(last + 1 - from));
        (Core, _empty.UpTo) = (NewCore(from, Core.Newest), last);
        Array.Clear(Epoch.Reachable);
        OnLinkChange(now);
    }

    private Spool OpenSpool(ulong above, ulong moved, in ClockReading now, SourceMark[]? marks = null) => new(
        Parts.Disk,
        Spool.NameOf(Domain.Channels[Parts.Channel].Class),
        new(Parts.SpoolLimitBytes, Parts.StopAtFreePercent),
        new(above, Math.Max((ulong)now.WallNanoseconds, _incarnationBeside + 1), _syncs, moved, Parts.Machine) { Marks = marks },
        Parts.Counters);

    private BroadcastSource NewCore(ulong oldest, ulong newest)
    {
        var constants = Domain.Protocol;
        var options = new SourceOptions
        {
            Window = constants.Window,
            RtoMs = constants.RtoMinMilliseconds,
            RtoMaxMs = constants.RtoMaxMilliseconds,
            UsesCredit = Domain.Has(Feature.Credit),
            StatusWaitMs = Domain.Has(Feature.ErasedCopies) ? BacklogMs + constants.StatusIntervalMilliseconds : 0, // See R9.
        };
        var stream = new StreamId(Parts.Self.Value, Domain.Channels[Parts.Channel].Class);
        newest = Hold.Limit(newest); // The core sends at once what it is given here.
        var core = new BroadcastSource(new(stream, Spool.Incarnation), Domain.Quorums, options, oldest, newest, BytesOf)
        {
            HoldsNew = Hold.HoldsNew,
            Shared = Spool.Incarnation == Core?.Incarnation.Number ? Core.Shared : 0,
        };
        // No replica is reachable yet.
        for (byte i = 0; i < Epoch.Credits.Length; i++) core.OnCredit(new(i), Epoch.Credits[i], default, _effects);
        return core;
    }

    private void CarryOut()
    {
        foreach (ref readonly var effect in _effects.Items)
        {
            switch (effect.Kind)
            {
                case SourceEffectKind.SendInitial: SendInitial(effect); break;
                case SourceEffectKind.Release:
                    Spool.Release(effect.Seq);
                    _released.Value = (long)effect.Seq;
                    break;
                case SourceEffectKind.ReleasedLost: _empty.LostFrom = effect.Seq; break; // At the end of the turn.
                case SourceEffectKind.SpoolLost: break; // A new incarnation begins at the end of the turn.
                default: throw new InvariantViolationException($"No rule for effect {effect.Kind}.");
            }
        }

        _effects.Clear();
    }

    private void SendInitial(in SourceEffect effect)
    {
        if (effect.Attempt > 0) _repeats.Add(effect.To.Count);
        Epoch.Sender.SendInitial(effect, Message(effect.Seq).Span, _now);
    }

    private ReadOnlyMemory<byte>? MessageToResend(ulong seq)
    {
        if (Core.SpoolLost || seq < Spool.Oldest || seq <= Released) return null;
        return Message(seq);
    }

    private ReadOnlyMemory<byte> Message(ulong seq) => _empty.MessageOf(Epoch, Incarnation, seq);

    private int BytesOf(ulong seq) => _empty.BytesOf(Epoch, seq);
}
