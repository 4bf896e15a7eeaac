using System.Globalization;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Reb.Kernel;

/// <summary>The one journal of a replica, with the records of all its protocols in the order of their calls.</summary>
/// <remarks>
/// With one log and one sync per turn, the rules "payload and ECHO in one sync" (R3) and "a vote is durable before it is sent" (R13)
/// are the same rule. Every file begins with a snapshot. So a restart needs only the newest snapshots for the state, and the
/// oldest files can be deleted (R11).
/// </remarks>
public sealed class Journal
{
    /// <summary>Most bytes that are appended but not durable before new payloads are refused: 64 MiB.</summary>
    public const long UnsyncedBytesMax = 64 * 1024 * 1024;

    /// <summary>A value of <see cref="BacklogFrom"/> before all records.</summary>
    public const long Beginning = long.MinValue / 2;

    /// <summary>The backlog of outputs yields this many percent of the disk before new payloads would have to wait.</summary>
    private const int BacklogMarginPercent = 10;

    /// <summary>
    /// Records that are still needed are copied forward before retention reaches their file. One snapshot can free this many files.
    /// </summary>
    private const int FilesAhead = 4;

    private const string Name = "journal"; // With the number of the epoch behind it, from the second one on.

    private readonly IDisk _disk;
    private readonly RecordLog _log;
    private readonly Queue<(long Ticket, long Record, long Bytes)> _tickets = new();
    private readonly Queue<(long File, long Ticket)> _closed = new(); // Files closed since this start, with the sync that completes each.
    private readonly SharedState?[] _snapshots = new SharedState?[2]; // Used in turn, so that damage never takes two in a row.
    private readonly Counters.Counter _bytes;
    private readonly Counters.Counter _damage;
    private readonly long _limitBytes;
    private readonly int _stopAtFreePercent;
    private readonly long _newestAtStart;
    private object? _suspect; // The address of a record that another thread could not read.
    private long? _ceiling; // While the journals shrink to a lowered limit, the size up to which they wait for the archive.
    private bool _mayTrim = true;
    private long _ticket;
    private long _synced;
    private long _snapshotTicket; // Of the sync that completes the newest snapshot.
    private long _unsyncedBytes;
    private long _turnBytes;
    private long _bytesSinceSnapshot;
    private bool _wantsSnapshot;
    private long _movedUpTo; // Files up to here have nothing that must stay, as of the last snapshot, ...
    private long _oldestKept; // ... but for what could not move, from this one on.
    private long _purged; // The last file that a purge deletes; 0 if none has begun.

    /// <summary>Opens the journal of an epoch.</summary>
    internal Journal(IDisk disk, long limitBytes, int stopAtFreePercent, Counters counters, uint epoch = 1, int pageInterval = 0,
        bool isPast = false)
    {
        (_disk, _limitBytes, _stopAtFreePercent) = (disk, limitBytes, stopAtFreePercent);
        Epoch = epoch;
        FileBytes = (int)Math.Clamp(_limitBytes / 8, 64 * 1024, RecordLog.FileBytesDefault);
        Index = new(disk, NameOf(epoch), pageInterval);
        _log = RecordLog.Open(_disk, NameOf(epoch), FileBytes, isComplete: isPast);
        if (isPast && !Index.Has(_log.NewestFile + 1)) _log = RecordLog.Open(_disk, NameOf(epoch), FileBytes);
        _newestAtStart = _log.NewestFile;
        _bytes = counters.Of("massif_journal_bytes");
        _damage = counters.Of("massif_journal_damage_total");
    }

    /// <summary>Gets its size in bytes.</summary>
    public long TotalBytes => _log.TotalBytes;

    /// <summary>Gets its size limit in bytes, which the journals of earlier epochs share.</summary>
    public long LimitBytes => _limitBytes;

    /// <summary>Gets or sets the size of the journals of earlier epochs in bytes.</summary>
    public long PastBytes { get; set; }

    /// <summary>Gets or sets the agreed time of the oldest batch that it or an earlier epoch's journal holds; null if unknown.</summary>
    public DateTimeOffset? OldestBatchTime { get; set; }

    /// <summary>Gets or sets how many of the newest bytes the archive has not stored. A lowered limit does not delete them.</summary>
    public long UnarchivedBytes { get; set; }

    /// <summary>
    /// Gets or sets where the records begin that outputs need, on the scale of <see cref="AppendedBytes"/>; null if the limit is strict.
    /// </summary>
    public long? BacklogFrom { get; set; }

    /// <summary>Gets whether the disk has room for a backlog beyond the limit.</summary>
    public bool HasRoomForBacklog => _disk.FreeBytes > _disk.TotalBytes / 100 * (_stopAtFreePercent + BacklogMarginPercent);

    /// <summary>Gets or sets whether new payloads must wait, because they would displace those that the archive has no space for.</summary>
    public bool WaitsForArchive { get; set; }

    /// <summary>Gets the size of the oldest file in bytes.</summary>
    internal long OldestFileBytes => TotalBytes - _log.BytesFrom(new(OldestFile + 1, 0));

    /// <summary>Gets or sets whether this turn has logged a decided cut, after which no sync may come for a while.</summary>
    internal bool EndsRound { get; set; }

    /// <summary>Gets whether a state may refer to the records of an earlier one.</summary>
    internal bool SharesState { get; init; }

    /// <summary>Gets the index of the closed files.</summary>
    internal JournalIndex Index { get; }

    /// <summary>Gets its epoch.</summary>
    public uint Epoch { get; }

    /// <summary>Gets the number of bytes appended since this start.</summary>
    public long AppendedBytes { get; private set; }

    /// <summary>Gets the size in bytes at which a file is full.</summary>
    public int FileBytes { get; }

    /// <summary>Gets the index of the oldest file; 0 when there is none.</summary>
    public long OldestFile => _log.OldestFile;

    /// <summary>Gets the index of the file appended to.</summary>
    public long NewestFile => _log.NewestFile;

    /// <summary>Gets the number of the last appended record, counted from 1 since this start.</summary>
    public long LastRecord { get; private set; }

    /// <summary>Gets the number of the last durable record.</summary>
    public long DurableRecord { get; private set; }

    /// <summary>Gets whether it was damaged when it was read at the start. It is then unknown which records are missing.</summary>
    public bool WasDamaged { get; private set; }

    /// <summary>Gets the damage that was found.</summary>
    public IReadOnlyList<LogDamage> Damage => _log.Damage;

    /// <summary>Gets whether new payloads must wait: the disk does not keep up, cannot write, or is full.</summary>
    public bool IsBehind => _unsyncedBytes + _turnBytes > UnsyncedBytesMax || _disk.Error is not null || IsFull;

    /// <summary>Gets why the disk accepts no new payloads, as a message for the operator; null if it does.</summary>
    public string? Error => IsShortOfSpace
        ? $"less than {_stopAtFreePercent} % of the file system is free (stop_at_free_percent), so new batches wait. Free up disk space."
        : IsShortOfInodes ? "the file system has too few free inodes, so new batches wait. Delete other files on it."
        : WaitsForArchive ? "the disk of the archive is full or fails, so new batches wait. Free up disk space."
        : _disk.Error;

    /// <summary>Gets whether the journal or the archive has less free space than the operator allows.</summary>
    public bool IsFull => IsShortOfSpace || IsShortOfInodes || WaitsForArchive;

    /// <summary>
    /// Gets whether nothing needs the files that <see cref="BeginPurge"/> has marked. A restart reads two snapshots.
    /// </summary>
    public bool CanPurge => NewestFile >= _purged + 2 && _oldestKept > _purged && HasSynced(_snapshotTicket);

    /// <summary>Gets the newest file that <see cref="BeginPurge"/> has marked.</summary>
    public long LastPurged => _purged;

    private bool IsShortOfSpace => _disk.FreeBytes < _disk.TotalBytes / 100 * _stopAtFreePercent;

    private bool IsShortOfInodes => _disk.Inodes.AreBelow(_stopAtFreePercent);

    /// <summary>Returns the epochs that have a journal on a disk.</summary>
    internal static IReadOnlyCollection<uint> EpochsOn(IDisk disk)
    {
        var epochs = new SortedSet<uint>();
        foreach (var file in disk.Files)
        {
            if (!file.StartsWith(Name, StringComparison.Ordinal)) continue;
            var number = file[Name.Length..].Split('-')[0]; // Empty for the first epoch.
            if (number.Length == 0) epochs.Add(1);
            else if (uint.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var epoch)) epochs.Add(epoch);
        }

        return epochs;
    }

    /// <summary>Appends a record, whose body is given in two parts that must not change afterwards. Returns its address.</summary>
    public RecordAddress Append(byte kind, ReadOnlyMemory<byte> first, ReadOnlyMemory<byte> second = default)
    {
        var address = _log.Append(kind, first, second);
        var bytes = first.Length + second.Length + RecordLog.RecordOverheadBytes;
        _turnBytes += bytes;
        _bytesSinceSnapshot += bytes;
        AppendedBytes += bytes;
        LastRecord++;
        return address;
    }

    /// <summary>Reads the body of a durable record; null if retention has deleted it or the disk has damaged it.</summary>
    public byte[]? Read(RecordAddress address)
    {
        var known = _log.Damage.Count;
        if (_log.Read(address, out _, out var body) == LogReadResult.Read) return body;
        if (_log.Damage.Count == known) return null;
        _damage.Add();
        Index.Delete();
        return null;
    }

    /// <summary>Reads as <see cref="Read"/> does, but on any thread. Damage is recorded by <see cref="CheckSuspect"/>.</summary>
    internal byte[]? ReadShared(RecordAddress address)
    {
        var body = _log.Reader.Read(address, out _);
        if (body is null) Volatile.Write(ref _suspect, address);
        return body;
    }

    /// <summary>Finds out whether the record that another thread could not read is damaged, or only deleted.</summary>
    internal void CheckSuspect()
    {
        if (_suspect is not null && Interlocked.Exchange(ref _suspect, null) is RecordAddress address) Read(address);
    }

    /// <summary>Returns the number of bytes in this journal at or after a place, which may be in another epoch.</summary>
    public long BytesFrom(JournalPlace place) => place.Epoch < Epoch ? TotalBytes : place.Epoch > Epoch ? 0 : _log.BytesFrom(place.Address);

    /// <summary>Loads the index of an earlier epoch's journal, and visits the records that it does not cover.</summary>
    internal void RestorePast(RecordVisitor visit)
    {
        _ = Index.TryLoad(_log, NewestFile + 1) || Index.TryLoad(_log, NewestFile);
        _log.Scan(new(Index.LoadedBefore, 0), visit);
    }

    /// <summary>All records are durable, and the journal is only read from here on.</summary>
    internal void Close()
    {
        OnSynced(long.MaxValue);
        Index.Close(_log);
    }

    /// <summary>Deletes the oldest file of a journal that is only read; false if that was the last one.</summary>
    internal bool DropOldest()
    {
        if (_log.DropOldest()) return true;
        Index.Delete();
        _log.DropNewest();
        return false;
    }

    /// <summary>Returns a writer for the versions of a state; null if each must be written in full.</summary>
    internal SharedState? Share(byte partKind, byte referenceKind) => SharesState ? new(this, partKind, referenceKind) : null;

    /// <summary>Returns whether a record stays at least until the next snapshot, in a file without known damage.</summary>
    internal bool MayReferTo(RecordAddress address) =>
        address.FileIndex > _movedUpTo && address.FileIndex >= OldestFile && !Damage.Any(damage => damage.FileIndex == address.FileIndex);

    /// <summary>Asks for a snapshot at the end of this turn: state has changed that no record tells.</summary>
    public void RequestSnapshot() => _wantsSnapshot = true;

    /// <summary>Marks all current files for deletion. The next snapshots copy what is still needed from them.</summary>
    public void BeginPurge() => (_purged, _wantsSnapshot) = (NewestFile, true);

    /// <summary>Asks for a sync at the end of this turn, and returns its ticket.</summary>
    public long RequestSync()
    {
        CountAppended(1);
        return _ticket + 1;
    }

    /// <summary>Returns whether the sync with a ticket is complete.</summary>
    public bool HasSynced(long ticket) => ticket <= _synced;

    /// <summary>Deletes the marked files, once <see cref="CanPurge"/> has been true.</summary>
    internal void Purge(IReadOnlyList<IProtocol> protocols)
    {
        for (var file = OldestFile; file <= _purged && _log.DropOldest(); file = OldestFile)
            foreach (var protocol in protocols) protocol.OnDropped(file);
    }

    /// <summary>Passes all records to the protocols and the applications.</summary>
    internal void Restore(IReadOnlyList<IProtocol> protocols, Applications applications)
    {
        var reader = new JournalReader(_log, Index, protocols, applications);
        reader.FindSnapshots();
        WasDamaged = _log.Damage.Count > 0;
        reader.Restore();
        WasDamaged = _log.Damage.Count > 0;
        _damage.Value = _log.Damage.Count;
        if (WasDamaged) Index.Delete();
    }

    /// <summary>Counts bytes that another log on the same disk has appended, so that they are synced and cause backpressure.</summary>
    public void CountAppended(long bytes) => _turnBytes += bytes;

    /// <summary>
    /// Requests one sync of everything appended in the turn. Returns the ticket for which its frames wait; 0 if there is none.
    /// </summary>
    internal long EndTurn()
    {
        CheckSuspect();
        EndsRound = false;
        if (_turnBytes > 0)
        {
            _disk.Sync(++_ticket);
            _tickets.Enqueue((_ticket, LastRecord, _turnBytes));
            _unsyncedBytes += _turnBytes;
            _turnBytes = 0;
        }

        _bytes.Value = _log.TotalBytes;
        return _tickets.Count > 0 ? _ticket : 0;
    }

    /// <summary>Everything up to a ticket is durable.</summary>
    internal void OnSynced(long ticket)
    {
        _synced = Math.Max(_synced, ticket);
        while (_tickets.TryPeek(out var first) && first.Ticket <= ticket)
        {
            DurableRecord = first.Record;
            _unsyncedBytes -= first.Bytes;
            _tickets.Dequeue();
        }
    }

    /// <summary>If the newest file is full, begins a new one with a snapshot.</summary>
    internal void RollIfDue(IReadOnlyList<IProtocol> protocols, Applications applications)
    {
        // Files are deleted only after a snapshot, and a full disk accepts none of the events that would cause one.
        var isTrim = _mayTrim && TotalBytes > _limitBytes && _disk.Error is null && IsShortOfSpace;
        _wantsSnapshot |= isTrim;

        // If a source leaves a whole window undecided, a snapshot alone can fill a file. It must not cause the next snapshot at
        // once.
        if (!_wantsSnapshot && (!_log.NeedsRoll || _bytesSinceSnapshot < FileBytes / 2)) return;
        (_wantsSnapshot, _mayTrim) = (false, !isTrim);
        foreach (var protocol in protocols) protocol.BeforeSnapshot();
        _movedUpTo = FileThatMayGoSoon();
        // A trim frees all files above the limit at once. Other snapshots must not: each would copy the same records again.
        while (isTrim && _movedUpTo < _log.NewestFile && _log.BytesFrom(new(_movedUpTo + 1, 0)) > _limitBytes) _movedUpTo++;
        _movedUpTo = Math.Max(_movedUpTo, _purged);
        _snapshotTicket = _ticket + 1;
        _closed.Enqueue((_log.NewestFile, _ticket + 1));
        var shared = _snapshots[NewestFile % 2] ??= Share((byte)KernelRecord.ApplicationState, (byte)KernelRecord.SharedState);
        var writer = new SnapshotWriter(this, _movedUpTo, shared);
        var index = Index.Capture(); // Before the snapshot, which copies records into the new file.
        _log.Roll(_ => writer.Write(protocols, applications));
        Index.Write(_log, _log.NewestFile, index);
        Index.Trim(_log.NewestFile);
        _oldestKept = writer.OldestKeptFile;
        _bytesSinceSnapshot = 0;
    }

    /// <summary>
    /// Deletes the oldest files above the size limit. Called after a new file, and after syncs that other files had to wait for.
    /// </summary>
    internal void KeepToLimit(IReadOnlyList<IProtocol> protocols)
    {
        while (MayDrop(TotalBytes, this) && _log.Files > 2 && _log.OldestFile < _oldestKept)
        {
            var dropped = _log.OldestFile;
            while (_closed.TryPeek(out var closed) && closed.File < dropped) _closed.Dequeue();
            if (dropped > _movedUpTo) break; // After the limit was lowered, the next snapshot first copies the needed records.
            if (_closed.TryPeek(out var oldest) && oldest.File == dropped && oldest.Ticket > _synced) break;
            if (!_log.DropOldest()) break;
            _mayTrim |= dropped <= _newestAtStart;
            foreach (var protocol in protocols) protocol.OnDropped(dropped);
        }
    }

    /// <summary>Returns whether journals of this size should lose the oldest file of one of them.</summary>
    internal bool MayDrop(long totalBytes, Journal oldest)
    {
        var all = TotalBytes + PastBytes;
        _ceiling = all <= _limitBytes ? 0 : _ceiling ?? (all + _limitBytes);
        if (totalBytes <= _limitBytes) return false;

        // Batches are not stored quite in the order of the feed, so one more file stays.
        var rest = totalBytes - oldest.OldestFileBytes - FileBytes;
        if (rest < AppendedBytes - BacklogFrom && HasRoomForBacklog) return false;
        return UnarchivedBytes == 0 || all > _ceiling || rest >= UnarchivedBytes;
    }

    private static string NameOf(uint epoch) =>
        epoch == 1 ? Name : string.Create(CultureInfo.InvariantCulture, $"{Name}{epoch}");

    /// <summary>
    /// Returns the last file that one of the next snapshots may free. While the journal is far below its limit, no file is due.
    /// </summary>
    private long FileThatMayGoSoon()
    {
        var isFar = _log.TotalBytes + ((long)FilesAhead * FileBytes) <= _limitBytes;
        return isFar ? _log.OldestFile - 1 : _log.OldestFile + FilesAhead;
    }
}
