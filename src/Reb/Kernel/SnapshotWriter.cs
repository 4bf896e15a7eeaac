using System.Buffers;

namespace Massif.Reb.Kernel;

/// <summary>Writes the state of all protocols and applications as the first records of a journal file.</summary>
/// <remarks>
/// Older files may be deleted before this one is read. If the state refers to a record in an older file, the record must be
/// written again before retention reaches the file (<see cref="IsDue"/>). If that is not possible yet, the file is kept.
/// </remarks>
public sealed class SnapshotWriter
{
    private readonly Journal _journal;
    private readonly long _dueFile;
    private readonly SharedState? _shared;

    internal SnapshotWriter(Journal journal, long dueFile, SharedState? shared) =>
        (_journal, _dueFile, _shared) = (journal, dueFile, shared);

    internal long OldestKeptFile { get; private set; } = long.MaxValue;

    /// <summary>Appends a record to the snapshot.</summary>
    public void Append(byte kind, ReadOnlyMemory<byte> body) => _journal.Append(kind, body);

    /// <summary>Returns whether retention will soon reach a file, so that its needed records must be written again now.</summary>
    public bool IsDue(long file) => file <= _dueFile;

    /// <summary>Keeps a file and all later ones until the next snapshot, because a record in it is still needed.</summary>
    public void Keep(long file) => OldestKeptFile = Math.Min(OldestKeptFile, file);

    /// <summary>Appends the state of an application.</summary>
    internal void AppendState(Action<IBufferWriter<byte>> write)
    {
        if (_shared is not null)
        {
            _shared.Write(write);
            return;
        }

        var state = new PartWriter(part => Append((byte)KernelRecord.ApplicationState, part));
        write(state);
        state.End();
    }

    internal void Write(IReadOnlyList<IProtocol> protocols, Applications applications)
    {
        Append((byte)KernelRecord.SnapshotBegins, default);
        foreach (var protocol in protocols) protocol.Snapshot(this);
        applications.Snapshot(this);
        _shared?.EndVersion();
        Append((byte)KernelRecord.SnapshotEnds, default);
    }
}

/// <summary>Kinds of journal records that belong to the kernel: 1 to 15.</summary>
internal enum KernelRecord : byte
{
    /// <summary>First record of a snapshot. It replaces the state in earlier records.</summary>
    SnapshotBegins = 1,

    /// <summary>The applied seqs of incarnations, in a snapshot.</summary>
    Applied = 2,

    /// <summary>Name and version of an application, whose state follows, in a snapshot.</summary>
    Application = 3,

    /// <summary>A part of that state.</summary>
    ApplicationState = 4,

    /// <summary>Last record of a snapshot. The snapshot is complete, and the file continues from it.</summary>
    SnapshotEnds = 5,

    /// <summary>Refers to an earlier <see cref="ApplicationState"/>, and stands for a copy of it. Feature level 3.</summary>
    SharedState = 6,
}
