using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Kernel;

/// <summary>
/// The applications of a replica, side by side: each gets every batch, as it is delivered or in the one order, and owns a section of the
/// snapshot.
/// </summary>
public sealed class Applications
{
    private const int EntryLength = 11 + 8; // An incarnation, a seq.

    private readonly List<IApplicationState> _states = [];
    private readonly List<IApplication> _applications = [];
    private readonly List<IOrderedApplication> _ordered = [];
    private readonly Dictionary<StreamIncarnation, ulong> _applied = [];
    private ArrayBufferWriter<byte> _state = new(); // Of the application that is being restored.
    private (IApplicationState Application, byte Version)? _restoring;

    internal IReadOnlyList<IApplicationState> All => _states;

    /// <summary>Returns the highest seq that was applied of an incarnation; 0 if none.</summary>
    public ulong Applied(StreamIncarnation incarnation) => _applied.GetValueOrDefault(incarnation);

    /// <summary>
    /// Passes a delivered batch to every application. After a restart, call <see cref="Applied"/> first, because they may already
    /// have it.
    /// </summary>
    public void Deliver(in BatchHeader header, in Digest digest, ReadOnlyMemory<byte> payload)
    {
        ref var applied = ref CollectionsMarshal.GetValueRefOrAddDefault(_applied, header.Instance.Incarnation, out _);
        Invariant.Holds(header.Instance.Seq == applied + 1); // R10
        applied++;
        foreach (var application in _applications) application.Apply(header, digest, payload);
    }

    /// <summary>Writes the state of the applications for one incarnation, which has equal bytes at all correct replicas (R11).</summary>
    /// <remarks>Names, versions and lengths follow the states, so that a state can be written before its length is known.</remarks>
    public void Checkpoint(StreamIncarnation incarnation, IBufferWriter<byte> destination)
    {
        var table = new ArrayBufferWriter<byte>();
        foreach (var application in _applications)
        {
            var state = new MeasuringWriter(destination);
            application.Checkpoint(incarnation, state);
            WriteTitle(application, table);
            BinaryPrimitives.WriteInt32LittleEndian(table.GetSpan(sizeof(int)), state.Written);
            table.Advance(sizeof(int));
        }

        destination.Write(table.WrittenSpan);
        BinaryPrimitives.WriteInt32LittleEndian(destination.GetSpan(sizeof(int)), table.WrittenCount);
        destination.Advance(sizeof(int));
    }

    /// <summary>
    /// Jumps to a checkpoint of another replica, if it is ahead. False if it is from other applications or versions; then nothing is
    /// changed.
    /// </summary>
    public bool TryJump(StreamIncarnation incarnation, ulong seq, in Digest chain, ReadOnlySpan<byte> checkpoint)
    {
        if (seq <= Applied(incarnation)) return true;
        if (!TryReadLengths(checkpoint, out var lengths)) return false;
        for (var i = 0; i < lengths.Length; i++)
        {
            if (!_applications[i].TryJump(incarnation, seq, chain, checkpoint[..lengths[i]]))
            {
                if (i == 0) return false;
                throw new InvariantViolationException(
                    $"{_applications[i].Name} cannot read a checkpoint of its own version, and earlier applications have accepted it.");
            }

            checkpoint = checkpoint[lengths[i]..];
        }

        _applied[incarnation] = seq;
        return true;
    }

    internal void Begin(StreamIncarnation incarnation, ulong seq, in Digest chain)
    {
        _applied[incarnation] = seq;
        foreach (var application in _applications) application.Begin(incarnation, seq, chain);
    }

    /// <summary>Passes a decision to the ordered applications.</summary>
    public void Decide(SignedText decision, long time)
    {
        foreach (var application in _ordered) application.Decide(decision, time);
    }

    /// <summary>Gets when an ordered application wants a cut although nothing arrives, in agreed time; null for never.</summary>
    public long? OrderedDeadline => _ordered.Min(application => application.Deadline);

    /// <summary>Passes the next batch of the order to the ordered applications.</summary>
    public void Order(BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        foreach (var application in _ordered)
        {
            if (!application.Rejects(header, payload.Span)) continue;
            header = header with { PayloadLength = 1, UnpackedLength = 1 };
            payload = new byte[1];
        }

        foreach (var application in _ordered) application.Apply(header, payload);
    }

    /// <summary>Begins a cut in the ordered applications.</summary>
    public void BeginCut(long time)
    {
        foreach (var application in _ordered) application.BeginCut(time);
    }

    /// <summary>Tells the ordered applications that agreed time was reset.</summary>
    public void ResetTime(TimeReset reset)
    {
        foreach (var application in _ordered) application.ResetTime(reset);
    }

    internal void Accuse(NodeFault fault)
    {
        foreach (var application in _ordered) application.Accuse(fault);
    }

    /// <summary>Passes a confirmed statement to the ordered applications.</summary>
    public void Confirm(in CoreStatement statement, long time)
    {
        foreach (var application in _ordered) application.Confirm(statement, time);
    }

    /// <summary>Ends a cut in the ordered applications.</summary>
    public void EndCut()
    {
        foreach (var application in _ordered) application.EndCut();
    }

    /// <summary>Writes the state of the ordered applications: equal bytes at all correct replicas after the same cut (T11).</summary>
    public void CheckpointOrdered(IBufferWriter<byte> destination)
    {
        foreach (var application in _ordered)
        {
            // A state that may be left out is buffered, because its title comes first. The others can be large, and are not copied.
            var parts = application.LeavesOutEmptyState ? PartsOf(application) : null;
            if (parts is [{ IsEmpty: true }]) continue;
            WriteTitle(application, destination);
            LengthPrefix.Write(destination, parts is null ? application.Snapshot : state => parts.ForEach(part => state.Write(part.Span)));
        }
    }

    /// <summary>Restores some applications of a checkpoint, outside a replica. False if it has other ones or newer versions.</summary>
    /// <param name="all">All ordered applications, in their order.</param>
    /// <param name="checkpoint">Their state.</param>
    /// <param name="wanted">Those to restore.</param>
    public static bool TryInspect(IEnumerable<IOrderedApplication> all, ReadOnlySpan<byte> checkpoint, IOrderedApplication[] wanted)
    {
        var applications = new Applications();
        applications._ordered.AddRange(all);
        return applications.TryRestoreOrdered(checkpoint, wanted);
    }

    /// <summary>Restores a checkpoint. False if it has other applications or newer versions; nothing is changed then.</summary>
    public bool TryRestoreOrdered(ReadOnlySpan<byte> checkpoint, IOrderedApplication[]? only = null)
    {
        if (SectionsOf(checkpoint) is not { } sections) return false;
        foreach (var application in _ordered.Where(one => only?.Contains(one) != false))
        {
            var (version, range) = sections.GetValueOrDefault(application, (application.Version, 0..0));
            application.Restore(checkpoint[range], version);
        }

        return true;
    }

    /// <summary>Returns whether restoring a checkpoint migrates the state of an application.</summary>
    internal bool Migrates(ReadOnlySpan<byte> checkpoint) =>
        SectionsOf(checkpoint)?.Any(section => section.Value.Version < section.Key.Version) == true;

    /// <summary>Adds an application behind the others.</summary>
    public void Add(IApplicationState application)
    {
        if (_states.Exists(other => other.Name == application.Name))
            throw new ArgumentException($"Two applications have the name {application.Name}; each needs its own section of the snapshot.");
        _states.Add(application);
        if (application is IApplication fifo) _applications.Add(fifo);
        if (application is IOrderedApplication ordered) _ordered.Add(ordered);
    }

    internal void Snapshot(SnapshotWriter writer)
    {
        var applied = new PartWriter(part => writer.Append((byte)KernelRecord.Applied, part));
        foreach (var (incarnation, seq) in _applied)
        {
            var entry = new WireWriter(applied.GetSpan(EntryLength));
            entry.Incarnation(incarnation);
            entry.UInt64(seq);
            applied.Advance(EntryLength);
        }

        applied.End();
        foreach (var application in _states)
        {
            if (!application.IsStoredWhenEmpty && PartsOf(application) is [{ IsEmpty: true }]) continue;
            var title = new ArrayBufferWriter<byte>();
            WriteTitle(application, title);
            writer.Append((byte)KernelRecord.Application, title.WrittenMemory);
            writer.AppendState(application.Snapshot);
        }
    }

    /// <summary>Restores a record of a snapshot. An application that is newer than the snapshot begins with the next batch.</summary>
    internal void Restore(KernelRecord kind, ReadOnlySpan<byte> body)
    {
        switch (kind)
        {
            case KernelRecord.Applied:
                var reader = new WireReader(body);
                while (!reader.Rest.IsEmpty) _applied[reader.Incarnation()] = reader.UInt64();
                RecordFormat.Checked(reader, body.Length);
                break;
            case KernelRecord.Application:
                EndRestore();
                _restoring = Find(body);
                break;
            default: _state.Write(body); break;
        }
    }

    /// <summary>Passes the collected state to its application.</summary>
    internal void EndRestore()
    {
        if (_restoring is var (application, version)) application.Restore(_state.WrittenSpan, version);
        _restoring = null;
        _state = new(); // Releases several megabytes.
    }

    private (IApplicationState, byte) Find(ReadOnlySpan<byte> title)
    {
        var (name, version) = ReadTitle(ref title);
        var application = _states.Find(one => one.Name == name)
            ?? throw new StorageFormatException($"The journal has the state of {name}, which this version does not support. "
                + "Run the version that wrote it.");
        if (version <= application.Version) return (application, version);
        throw new StorageFormatException(
            $"The journal has version {version} of the state of {name}, but this program reads version {application.Version}. "
            + "Run the version that wrote the journal, or move the node's data directory aside to start with no data.");
    }

    /// <summary>Finds the states by name, because the level that wrote them may have another order. Null if they do not match.</summary>
    private Dictionary<IOrderedApplication, (byte Version, Range Range)>? SectionsOf(ReadOnlySpan<byte> checkpoint)
    {
        var sections = new Dictionary<IOrderedApplication, (byte, Range)>();
        for (var rest = checkpoint; !rest.IsEmpty;)
        {
            if (rest.Length < 2 + rest[0] + sizeof(int)) return null;
            var (name, version) = ReadTitle(ref rest);
            var length = BinaryPrimitives.ReadInt32LittleEndian(rest);
            rest = rest[sizeof(int)..];
            var application = _ordered.Find(one => one.Name == name);
            if (application is null || version > application.Version || length < 0 || length > rest.Length) return null;
            var at = checkpoint.Length - rest.Length;
            if (!sections.TryAdd(application, (version, at..(at + length)))) return null;
            rest = rest[length..];
        }

        return _ordered.TrueForAll(one => one.LeavesOutEmptyState || sections.ContainsKey(one)) ? sections : null;
    }

    /// <summary>Reads the table at the end of a checkpoint. It must name exactly these applications in this order.</summary>
    private bool TryReadLengths(ReadOnlySpan<byte> checkpoint, out int[] lengths)
    {
        lengths = new int[_applications.Count];
        if (checkpoint.Length < sizeof(int)) return false;
        var tableLength = BinaryPrimitives.ReadInt32LittleEndian(checkpoint[^sizeof(int)..]);
        checkpoint = checkpoint[..^sizeof(int)];
        if (tableLength < 0 || tableLength > checkpoint.Length) return false;
        var table = checkpoint[^tableLength..];
        long sum = tableLength;
        for (var i = 0; i < lengths.Length; i++)
        {
            if (table.IsEmpty || table.Length < 2 + table[0] + sizeof(int)) return false;
            var (name, version) = ReadTitle(ref table);
            if (name != _applications[i].Name || version != _applications[i].Version) return false;
            lengths[i] = BinaryPrimitives.ReadInt32LittleEndian(table);
            if (lengths[i] < 0) return false;
            sum += lengths[i];
            table = table[sizeof(int)..];
        }

        return table.IsEmpty && sum == checkpoint.Length;
    }

    private static List<ReadOnlyMemory<byte>> PartsOf(IApplicationState application)
    {
        var parts = new List<ReadOnlyMemory<byte>>();
        var state = new PartWriter(parts.Add);
        application.Snapshot(state);
        state.End();
        return parts;
    }

    private static void WriteTitle(IApplicationState application, IBufferWriter<byte> destination)
    {
        var length = Encoding.UTF8.GetByteCount(application.Name);
        var title = destination.GetSpan(2 + length);
        title[0] = checked((byte)length);
        Encoding.UTF8.GetBytes(application.Name, title[1..]);
        title[1 + length] = application.Version;
        destination.Advance(2 + length);
    }

    private static (string Name, byte Version) ReadTitle(ref ReadOnlySpan<byte> bytes)
    {
        int length = bytes[0];
        var title = (Encoding.UTF8.GetString(bytes.Slice(1, length)), bytes[1 + length]);
        bytes = bytes[(2 + length)..];
        return title;
    }

    private sealed class MeasuringWriter(IBufferWriter<byte> destination) : IBufferWriter<byte>
    {
        public int Written { get; private set; }

        public void Advance(int count)
        {
            destination.Advance(count);
            Written += count;
        }

        public Memory<byte> GetMemory(int sizeHint = 0) => destination.GetMemory(sizeHint);

        public Span<byte> GetSpan(int sizeHint = 0) => destination.GetSpan(sizeHint);
    }
}
