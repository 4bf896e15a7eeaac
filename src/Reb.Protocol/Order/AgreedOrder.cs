using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>What all correct replicas agree on after a cut. It is a function of the cuts up to that one.</summary>
public sealed class AgreedOrder
{
    /// <summary>How many cuts long a replica that failed as leader has no turn (T6).</summary>
    public const int SkippedCuts = 64;

    private const long Millisecond = 1_000_000;
    private const int IncarnationBytes = 2 + 1 + 8;
    private const int TipBytes = IncarnationBytes + 8;
    private const int SkippedBytes = 1 + 8;
    private const int FaultBytes = 2 + 1 + 8;
    private const byte HasEndedBit = 1;
    private const byte HasFaultsBit = 2; // Without one the state is as it was before faults were reported.
    private const byte ResetsTimeBit = 4;
    private const byte HasDebtBit = 8;
    private const int HeadBytes = (4 * 8) + Digest.Length + 2 + IncarnationBytes + 2;
    private const int LeadersAt = (3 * 8) + Digest.Length + 2 + IncarnationBytes; // Where their number is.

    private readonly Quorums _quorums;
    private readonly SortedDictionary<StreamIncarnation, ulong> _ordered = new(IncarnationComparer.Instance);
    private readonly List<(ReplicaId Replica, ulong Until)> _skipped = []; // The latest last.
    private readonly SortedDictionary<Fault, ReplicaSet> _faults = new(Fault.Order); // By which replicas each is reported in this epoch.
    private ImmutableArray<ReplicaId> _leaders;

    /// <summary>Makes the state before cut 1.</summary>
    public AgreedOrder(Quorums quorums)
    {
        _quorums = quorums;
        _leaders = [.. Enumerable.Range(0, quorums.Replicas).Select(index => new ReplicaId((byte)index))];
    }

    /// <summary>Gets h, the number of the last cut; 0 before the first.</summary>
    public ulong Height { get; private set; }

    /// <summary>Gets how many batches are ordered.</summary>
    public ulong Batches { get; private set; }

    /// <summary>Gets the agreed time of the last cut, nanoseconds since 1970 UTC; 0 before the first.</summary>
    public long Time { get; private set; }

    /// <summary>Gets the chained digest of all values: equal at equal heights.</summary>
    public Digest Chain { get; private set; }

    /// <summary>Gets or sets whether the next cut takes its time from the clocks even if that is earlier (T18).</summary>
    public bool ResetsTime { get; set; }

    /// <summary>Gets or sets the bytes that must be applied before the next regular checkpoint (<see cref="CheckpointPace"/>).</summary>
    public long CheckpointDebt { get; set; }

    /// <summary>Gets whether the last cut was the last of its epoch (T13).</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Gets how far each incarnation is ordered, in the order of <see cref="IncarnationComparer"/>.</summary>
    public IEnumerable<Tip> Tips => _ordered.Select(ordered => new Tip(ordered.Key, ordered.Value));

    /// <summary>Gets the last incarnation that a cut moved; reports begin after it, so that each has its turn (T1).</summary>
    public StreamIncarnation? LastMoved { get; private set; }

    /// <summary>Returns the last seq of an incarnation that is ordered; 0 when none is.</summary>
    public ulong OrderedOf(StreamIncarnation incarnation) => _ordered.GetValueOrDefault(incarnation);

    /// <summary>Returns whether a replica has reported a fault in this epoch (T14).</summary>
    public bool HasReported(ReplicaId replica, Fault fault) => _faults.GetValueOrDefault(fault).Contains(replica);

    /// <summary>Returns the leader of a view of the next cut (T6).</summary>
    public ReplicaId LeaderOf(uint view) => _leaders[(int)(view % (uint)_leaders.Length)];

    /// <summary>Returns whether the last cut has made a replica lose its turn as leader (T6).</summary>
    public bool HasJustFailed(ReplicaId leader) => _skipped.Contains((leader, Height + SkippedCuts));

    /// <summary>Takes the value that was decided for the next cut, and returns what it orders.</summary>
    public Cut Apply(CutValue value)
    {
        Invariant.Holds(value.At.Height == Height + 1 && !HasEnded);
        Height++;
        var clocks = TimeOf(value.Reports);
        long? resetFrom = ResetsTime ? Time : null;
        Time = ResetsTime ? clocks : Math.Max(Time + Millisecond, clocks);
        ResetsTime = false;
        Chain = Chain.Chain(value.Digest);
        var ranges = Move(TipsOf(value.Reports));
        var faults = Note(value.Reports);
        RotateLeaders(value);
        HasEnded = value.Request is { EndsEpoch: true } && (value.Request.ExpiresByClocks ? clocks : Time) <= value.Request.Expires;
        var lists = value.Reports.Select(report => report.Statements);
        var statements = value.Reports.All(report => report.Statements.IsEmpty)
            ? []
            : CoreStatement.Confirmed(lists, _quorums).AddRange(IdlePromise.Confirmed(lists, _quorums));
        return new(Height, Time, Chain, ranges, value.Request) { Faults = faults, Statements = statements, ResetFrom = resetFrom };
    }

    /// <summary>Returns the state with which the next epoch begins, for its group of replicas (T13).</summary>
    /// <param name="quorums">The group.</param>
    /// <param name="unfinished">
    /// How far the last cut was handed on, if some of its batches cannot be had any more: what it orders behind them does not count. Only
    /// an operator can end an epoch there.
    /// </param>
    public AgreedOrder NextEpoch(Quorums quorums, CutProgress? unfinished = null)
    {
        var next = new AgreedOrder(quorums) { Height = Height, Batches = Batches, Time = Time, Chain = Chain, LastMoved = LastMoved };
        next.ResetsTime = ResetsTime;
        foreach (var (incarnation, seq) in _ordered) next._ordered.Add(incarnation, seq);
        if (unfinished is not { } progress) return next;
        for (var i = progress.Range; i < progress.Cut.Ranges.Length; i++)
        {
            var range = progress.Cut.Ranges[i];
            var last = range.First - 1 + (i == progress.Range ? progress.Batches : 0);
            next.Batches -= range.Last - last;
            next._ordered[range.Incarnation] = last;
            if (last == 0) next._ordered.Remove(range.Incarnation);
        }

        return next;
    }

    /// <summary>Writes the state: equal bytes at all correct replicas after the same cut.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        var bytes = destination.GetSpan(HeadBytes + _leaders.Length + (SkippedBytes * _skipped.Count) + (TipBytes * _ordered.Count)
            + (2 * sizeof(ulong)) + (FaultBytes * _faults.Count));
        var at = 0;
        Put(bytes, ref at, Height);
        Put(bytes, ref at, Batches);
        Put(bytes, ref at, (ulong)Time);
        Chain.Write(bytes[at..]);
        at += Digest.Length;
        bytes[at++] = (byte)((HasEnded ? HasEndedBit : 0) | (_faults.Count > 0 ? HasFaultsBit : 0) | (ResetsTime ? ResetsTimeBit : 0)
            | (CheckpointDebt > 0 ? HasDebtBit : 0));
        bytes[at++] = LastMoved is null ? (byte)0 : (byte)1;
        PutIncarnation(bytes, ref at, LastMoved ?? default);
        bytes[at++] = (byte)_leaders.Length;
        foreach (var leader in _leaders) bytes[at++] = leader.Index;
        bytes[at++] = (byte)_skipped.Count;
        foreach (var (replica, until) in _skipped)
        {
            bytes[at++] = replica.Index;
            Put(bytes, ref at, until);
        }

        Put(bytes, ref at, (ulong)_ordered.Count);
        foreach (var (incarnation, seq) in _ordered)
        {
            PutIncarnation(bytes, ref at, incarnation);
            Put(bytes, ref at, seq);
        }

        if (CheckpointDebt > 0) Put(bytes, ref at, (ulong)CheckpointDebt);
        if (_faults.Count > 0) Put(bytes, ref at, (ulong)_faults.Count);
        foreach (var (fault, reporters) in _faults)
        {
            BinaryPrimitives.WriteUInt16LittleEndian(bytes[at..], fault.Node);
            bytes[at + 2] = (byte)fault.Kind;
            at += 3;
            Put(bytes, ref at, reporters.Bits);
        }

        destination.Advance(at);
    }

    /// <summary>Reads what <see cref="Write"/> wrote and goes on behind it.</summary>
    /// <exception cref="FormatException">The bytes are no such state.</exception>
    public static AgreedOrder Read(Quorums quorums, ref ReadOnlySpan<byte> bytes)
    {
        try
        {
            var state = new AgreedOrder(quorums) { Height = Take(ref bytes), Batches = Take(ref bytes), Time = (long)Take(ref bytes) };
            state.Chain = Digest.Read(bytes);
            bytes = bytes[Digest.Length..];
            var bits = TakeByte(ref bytes);
            state.HasEnded = (bits & HasEndedBit) != 0;
            state.ResetsTime = (bits & ResetsTimeBit) != 0;
            var hasMoved = TakeByte(ref bytes) != 0;
            var moved = TakeIncarnation(ref bytes);
            if (hasMoved) state.LastMoved = moved;
            if (TakeByte(ref bytes) != quorums.Replicas) throw new FormatException("The state is of another group of replicas.");
            var leaders = ImmutableArray.CreateBuilder<ReplicaId>();
            for (var left = quorums.Replicas; left > 0; left--) leaders.Add(new(TakeByte(ref bytes)));
            state._leaders = leaders.ToImmutable();
            for (var left = TakeByte(ref bytes); left > 0; left--) state._skipped.Add((new(TakeByte(ref bytes)), Take(ref bytes)));
            for (var left = Take(ref bytes); left > 0; left--) state._ordered.Add(TakeIncarnation(ref bytes), Take(ref bytes));
            if ((bits & HasDebtBit) != 0) state.CheckpointDebt = (long)Take(ref bytes);
            if ((bits & HasFaultsBit) == 0) return state;
            for (var left = Take(ref bytes); left > 0; left--) state._faults.Add(TakeFault(ref bytes), new(Take(ref bytes)));
            return state;
        }
        catch (ArgumentException end) // Too short, or an incarnation twice.
        {
            throw new FormatException("The state of the order cannot be read.", end);
        }
        catch (IndexOutOfRangeException end)
        {
            throw new FormatException("The state of the order ends too early.", end);
        }
    }

    /// <summary>Reads only how far each incarnation is ordered, from a state of any group of replicas.</summary>
    /// <exception cref="FormatException">The bytes are no such state.</exception>
    public static IReadOnlyDictionary<StreamIncarnation, ulong> ReadTips(ReadOnlySpan<byte> bytes)
    {
        var replicas = bytes.Length >= HeadBytes ? bytes[LeadersAt] : 0;
        if (replicas is 0 or > ReplicaSet.Capacity) throw new FormatException("This is no state of the order.");
        return Read(Quorums.ForGroupOf(replicas), ref bytes)._ordered;
    }

    /// <summary>Returns a state of its own that is equal to this one.</summary>
    public AgreedOrder Copy()
    {
        var bytes = new ArrayBufferWriter<byte>();
        Write(bytes);
        var written = bytes.WrittenSpan;
        return Read(_quorums, ref written);
    }

    /// <summary>
    /// Returns per incarnation the highest seq that <see cref="Quorums.OneCorrect"/> reports reach: one correct replica has delivered it,
    /// so all of them will (T2).
    /// </summary>
    private SortedDictionary<StreamIncarnation, ulong> TipsOf(ImmutableArray<OrderReport> reports)
    {
        var reported = new SortedDictionary<StreamIncarnation, List<ulong>>(IncarnationComparer.Instance);
        foreach (var tip in reports.SelectMany(report => report.Tips))
        {
            if (!reported.TryGetValue(tip.Incarnation, out var seqs)) reported.Add(tip.Incarnation, seqs = []);
            seqs.Add(tip.Seq);
        }

        var tips = new SortedDictionary<StreamIncarnation, ulong>(IncarnationComparer.Instance);
        foreach (var (incarnation, seqs) in reported)
        {
            if (seqs.Count < _quorums.OneCorrect) continue; // The others stand at what is ordered.
            seqs.Sort();
            tips.Add(incarnation, seqs[^_quorums.OneCorrect]);
        }

        return tips;
    }

    /// <summary>Notes the faults in the reports, and returns those that are named by more replicas than before (T14).</summary>
    private ImmutableArray<ReportedFault> Note(ImmutableArray<OrderReport> reports)
    {
        if (reports.All(report => report.Faults.IsEmpty)) return [];
        foreach (var report in reports)
            foreach (var fault in report.Faults) _faults[fault] = _faults.GetValueOrDefault(fault).With(report.Replica);
        var named = reports.SelectMany(report => report.Faults).Distinct().Order(Fault.Order);
        return [.. named.Select(fault => new ReportedFault(fault, _faults[fault]))];
    }

    private ImmutableArray<OrderedRange> Move(SortedDictionary<StreamIncarnation, ulong> tips)
    {
        var ranges = ImmutableArray.CreateBuilder<OrderedRange>(tips.Count);
        foreach (var (incarnation, last) in tips)
        {
            var before = OrderedOf(incarnation);
            Invariant.Holds(last > before); // Reports name nothing that is ordered.
            ranges.Add(new(incarnation, before + 1, last));
            _ordered[incarnation] = last;
            Batches += last - before;
        }

        if (ranges.Count > 0) LastMoved = ranges[^1].Incarnation;
        return ranges.ToImmutable();
    }

    /// <summary>
    /// Returns the lower median of the synchronised clocks when there are so many that a correct one is on either side of it or is it, else
    /// that of all (T9).
    /// </summary>
    private long TimeOf(ImmutableArray<OrderReport> reports)
    {
        var clocks = reports.Where(report => report.Time.IsSynchronised).Select(report => report.Time.Nanoseconds).ToList();
        if (clocks.Count < _quorums.CorrectMajority) clocks = [.. reports.Select(report => report.Time.Nanoseconds)];
        clocks.Sort();
        return clocks[(clocks.Count - 1) / 2];
    }

    /// <summary>
    /// The next leaders: round robin from the one after the maker, first those that reported and are not skipped. A frozen replica costs
    /// one time-out, and a slow one a turn in n (T6).
    /// </summary>
    private void RotateLeaders(CutValue value)
    {
        _skipped.RemoveAll(skipped => skipped.Until <= Height);
        for (uint view = 0; view < Math.Min(value.At.View, (uint)_leaders.Length); view++)
        {
            var failed = LeaderOf(view);
            _skipped.RemoveAll(skipped => skipped.Replica == failed);
            _skipped.Add((failed, Height + SkippedCuts));
        }

        if (_skipped.Count > _quorums.Faults) _skipped.RemoveRange(0, _skipped.Count - _quorums.Faults);
        var turns = Enumerable.Range(1, _quorums.Replicas)
            .Select(step => new ReplicaId((byte)((value.Maker.Index + step) % _quorums.Replicas))).ToList();
        var reported = value.Reports.Select(report => report.Replica).ToHashSet();
        var first = turns.Where(replica => reported.Contains(replica) && !_skipped.Exists(skipped => skipped.Replica == replica)).ToList();
        _leaders = [.. first, .. turns.Except(first)];
    }

    private static void Put(Span<byte> bytes, ref int at, ulong value)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[at..], value);
        at += sizeof(ulong);
    }

    private static void PutIncarnation(Span<byte> bytes, ref int at, StreamIncarnation incarnation)
    {
        BinaryPrimitives.WriteUInt16LittleEndian(bytes[at..], incarnation.Stream.Source);
        bytes[at + 2] = (byte)incarnation.Stream.Class;
        at += 3;
        Put(bytes, ref at, incarnation.Number);
    }

    private static byte TakeByte(ref ReadOnlySpan<byte> bytes)
    {
        var value = bytes[0];
        bytes = bytes[1..];
        return value;
    }

    private static ulong Take(ref ReadOnlySpan<byte> bytes)
    {
        var value = BinaryPrimitives.ReadUInt64LittleEndian(bytes);
        bytes = bytes[sizeof(ulong)..];
        return value;
    }

    private static Fault TakeFault(ref ReadOnlySpan<byte> bytes)
    {
        var fault = new Fault(BinaryPrimitives.ReadUInt16LittleEndian(bytes), (EvidenceKind)bytes[2]);
        bytes = bytes[3..];
        return fault;
    }

    private static StreamIncarnation TakeIncarnation(ref ReadOnlySpan<byte> bytes)
    {
        var stream = new StreamId(BinaryPrimitives.ReadUInt16LittleEndian(bytes), (StreamClass)bytes[2]);
        bytes = bytes[3..];
        return new(stream, Take(ref bytes));
    }
}

/// <summary>What one cut orders.</summary>
/// <param name="Height">h, its number.</param>
/// <param name="Time">Agreed time, nanoseconds since 1970 UTC.</param>
/// <param name="Chain">The chained digest up to it.</param>
/// <param name="Ranges">The batches, in their order.</param>
/// <param name="Request">The request of an operator, which comes after the batches; null for none.</param>
public sealed record Cut(ulong Height, long Time, Digest Chain, ImmutableArray<OrderedRange> Ranges, OrderRequest? Request = null)
{
    /// <summary>Gets the faults that replicas reported in it for the first time; handed on when the cut begins (T14).</summary>
    public ImmutableArray<ReportedFault> Faults { get; init; } = [];

    /// <summary>Gets the statements that f + 1 of its reports contain. They are applied when the cut begins (T15).</summary>
    public ImmutableArray<CoreStatement> Statements { get; init; } = [];

    /// <summary>Gets the agreed time before this cut if the cut resets it (T18); otherwise null.</summary>
    public long? ResetFrom { get; init; }
}

/// <summary>A fault, and the replicas that have reported it in this epoch (T14).</summary>
/// <param name="Fault">The fault.</param>
/// <param name="Reporters">Who has evidence of it. If they are f + 1, one of them is correct, so it is proved.</param>
public readonly record struct ReportedFault(Fault Fault, ReplicaSet Reporters);

/// <summary>A cut of which not everything is handed on.</summary>
/// <param name="Cut">The cut.</param>
/// <param name="Range">Index of the range under way.</param>
/// <param name="Batches">How many batches of that range are handed on.</param>
public readonly record struct CutProgress(Cut Cut, int Range, ulong Batches);

/// <summary>Batches of one incarnation, one after the other.</summary>
/// <param name="Incarnation">The incarnation.</param>
/// <param name="First">The first seq.</param>
/// <param name="Last">The last seq.</param>
public readonly record struct OrderedRange(StreamIncarnation Incarnation, ulong First, ulong Last);
