using Massif.Storage;

namespace Massif.Reb.Kernel;

/// <summary>
/// Reads a journal at the start. The first pass builds the index and finds complete snapshots; the second restores the state from one
/// of them. Files before the second-newest snapshot are read only if they have no valid <see cref="JournalIndex"/>.
/// </summary>
/// <remarks>Each protocol decides how it uses the records of a damaged journal (<see cref="Journal.WasDamaged"/>).</remarks>
internal sealed class JournalReader
{
    private readonly RecordLog _log;
    private readonly JournalIndex _index;
    private readonly Applications _applications;
    private readonly IProtocol?[] _owners = new IProtocol?[256];
    private readonly bool[] _isHistory = new bool[256];
    private readonly List<(RecordAddress Begins, RecordAddress Ends)> _snapshots = [];
    private readonly List<(RecordAddress From, RecordAddress To)> _references = [];
    private RecordAddress _base; // Begin of the snapshot with the application state to use; default if there is none.
    private RecordAddress _indexed; // The protocols know the records before it; default if they know none.
    private bool _inBase;

    public JournalReader(RecordLog log, JournalIndex index, IReadOnlyList<IProtocol> protocols, Applications applications)
    {
        (_log, _index, _applications) = (log, index, applications);
        foreach (var protocol in protocols)
            foreach (var kind in protocol.RecordKinds)
                (_owners[kind.Number], _isHistory[kind.Number]) = (protocol, kind.IsHistory);
    }

    public void FindSnapshots()
    {
        var recent = FileOfSecondNewestSnapshot();
        if (recent > 0 && (_index.TryLoad(_log, recent) || _index.TryLoad(_log, recent - 1)))
            _indexed = RecordLog.FirstOf(recent = _index.LoadedBefore);
        else if (recent > 0 && TryBuildIndex(recent)) _indexed = RecordLog.FirstOf(recent);
        FindSnapshots(new(recent, 0), long.MaxValue);
        while (_snapshots is [.., var newest] && (IsDamaged(newest) || !HasSharedState(newest))) _snapshots.RemoveAt(_snapshots.Count - 1);
        if (_log.Damage.Count > 0) _index.Delete(); // Also if no snapshot is left: the next start may find an older one.
    }

    private bool HasSharedState((RecordAddress Begins, RecordAddress Ends) snapshot) => _references
        .Where(reference => reference.From > snapshot.Begins && reference.From < snapshot.Ends)
        .All(reference => _log.Read(reference.To, out _, out _) == LogReadResult.Read);

    /// <summary>Returns 0 if no file is before that snapshot, or if there is damage from there on.</summary>
    private long FileOfSecondNewestSnapshot()
    {
        var found = 0;
        for (var file = _log.NewestFile; file + found > _log.OldestFile + 1 && _log.Damage.Count == 0; file--)
        {
            _log.Scan(new(file, 0), file + 1, (_, kind, _) => found += kind == (byte)KernelRecord.SnapshotEnds ? 1 : 0);
            if (found > 1) return _log.Damage.Count == 0 ? file : 0;
        }

        return 0;
    }

    /// <summary>Makes both passes over the files before this one, and saves the result. False after the first if it finds damage.</summary>
    private bool TryBuildIndex(long before)
    {
        FindSnapshots(default, before);
        if (_log.Damage.Count > 0) return false;
        _base = RecordLog.FirstOf(before);
        var history = _log.OldestFile <= 1 ? default : _snapshots.Count > 0 ? _snapshots[0].Begins : _base;
        _log.Scan(history, before, (address, kind, body) =>
        {
            if (_isHistory[kind]) Take(kind, address, body);
        });
        _index.Write(_log, before, _index.Capture());
        return true;
    }

    private void FindSnapshots(RecordAddress from, long beforeFile)
    {
        var begins = default(RecordAddress);
        _log.Scan(from, beforeFile, (address, kind, body) =>
        {
            switch ((KernelRecord)kind)
            {
                case KernelRecord.SnapshotBegins: begins = address; break;
                case KernelRecord.SnapshotEnds when begins != default: // Otherwise its beginning was lost.
                    _snapshots.Add((begins, address));
                    begins = default;
                    break;
                case KernelRecord.SharedState: _references.Add((address, SharedState.ReadReference(body).Address)); break;
                default: _owners[kind]?.Index(new(kind, address, body, RecordPlace.Before)); break;
            }
        });
    }

    /// <exception cref="StorageFormatException">No state is left because of damage, or a record has another format version.</exception>
    public void Restore()
    {
        var isDamaged = _log.Damage.Count > 0;
        var isWhole = _log.OldestFile <= 1; // Nothing was deleted, so the first file begins with the empty state.
        var sound = isDamaged ? _snapshots.FindAll(snapshot => !IsDamaged(snapshot)) : _snapshots;
        if (sound.Count == 0 && !isWhole)
        {
            throw new StorageFormatException(
                "The journal is corrupt and has no complete snapshot. Move the node's data directory aside. The replica will start " +
                "empty, send no ECHO votes in this epoch, and fetch all batches that its peers still have.");
        }

        _base = sound.Count > 0 ? sound[^1].Begins : default;

        // State is read from the second-newest snapshot, because the records that the newest one depends on may not have been
        // durable. Older records are needed only to help replicas that are behind (R9, R11).
        var state = !isDamaged && (isWhole || sound.Count > 1) ? sound.Count > 1 ? sound[^2].Begins : default : _base;
        var history = isDamaged ? _base : _indexed != default ? _indexed : isWhole ? default : sound[0].Begins;
        _log.Scan(history, (address, kind, body) =>
        {
            if (address >= state || _isHistory[kind]) Take(kind, address, body);
        });
    }

    private bool IsDamaged((RecordAddress Begins, RecordAddress Ends) snapshot) => _log.Damage.Any(damage =>
        damage.FileIndex == snapshot.Begins.FileIndex
        && damage.Offset < snapshot.Ends.Offset
        && damage.Offset + damage.Bytes > snapshot.Begins.Offset);

    private void Take(byte kind, RecordAddress address, ReadOnlySpan<byte> body)
    {
        if (_owners[kind] is { } owner)
        {
            var place = _inBase ? RecordPlace.Inside : address >= _base ? RecordPlace.After : RecordPlace.Before;
            owner.Restore(new(kind, address, body, place));
            return;
        }

        switch ((KernelRecord)kind)
        {
            case KernelRecord.SnapshotBegins: _inBase = address == _base; break;
            case KernelRecord.SnapshotEnds when _inBase:
                _inBase = false;
                _applications.EndRestore();
                break;
            case KernelRecord.SharedState when _inBase:
                if (_log.Read(SharedState.ReadReference(body).Address, out _, out var part) != LogReadResult.Read)
                    throw DiskFailedException.Changed(_log.Damage[^1]);
                _applications.Restore(KernelRecord.ApplicationState, part);
                break;
            case KernelRecord.SnapshotEnds or KernelRecord.SharedState: break;
            case KernelRecord.Applied or KernelRecord.Application or KernelRecord.ApplicationState:
                if (_inBase) _applications.Restore((KernelRecord)kind, body);
                break;
            default:
                throw new StorageFormatException(
                    $"The journal has a record of kind {kind}, which this version does not support. Run the version that wrote it.");
        }
    }
}
