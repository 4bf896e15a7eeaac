using System.Buffers;
using System.Security.Cryptography;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Storage;

namespace Massif.Reb.Protocols.Transfer;

/// <summary>
/// The checkpoints that this replica can send to a peer. Their states are in the journal; memory has only the addresses.
/// </summary>
/// <remarks>
/// For each incarnation it has the checkpoints of <see cref="CheckpointRetention"/> and the last one of an idle stream. The last
/// eight and the one of the idle stream are never deleted by retention: peers may be before or after the newest one, and a checkpoint
/// must not disappear while a peer fetches it. Older ones are deleted together with their file, like the batches after them.
/// </remarks>
internal sealed class CheckpointStore(Journal journal, int interval)
{
    private readonly Dictionary<StreamIncarnation, List<KeptCheckpoint>> _incarnations = [];
    private readonly List<(RecordAddress Address, int Length)> _parts = []; // While records are read: of an unfinished checkpoint.

    /// <summary>Gets all checkpoints; those of one incarnation in the order in which they were added.</summary>
    public IEnumerable<KeptCheckpoint> All => _incarnations.Values.SelectMany(ofIncarnation => ofIncarnation);

    /// <summary>Writes a checkpoint into the journal while the applications write their state.</summary>
    /// <param name="incarnation">The incarnation.</param>
    /// <param name="seq">The last seq in the state.</param>
    /// <param name="chain">The chained digest up to that seq.</param>
    /// <param name="write">Writes the state.</param>
    /// <param name="shared">Leaves out what the last checkpoint made with it has too; null to write everything.</param>
    public void Make(StreamIncarnation incarnation, ulong seq, in Digest chain, Action<IBufferWriter<byte>> write,
        SharedState? shared = null)
    {
        using var record = new CheckpointRecord(journal);
        if (shared is null)
        {
            var parts = new PartWriter(record.Add);
            write(parts);
            parts.End();
        }
        else
        {
            shared.Write(write, record.AddStored);
            shared.EndVersion();
        }

        Add(record.End(incarnation, seq, chain));
    }

    /// <summary>Takes a record that was found in the journal. A checkpoint that it completes is kept if its state can be read.</summary>
    public void Index(TransferRecord kind, ReadOnlySpan<byte> body, RecordAddress address)
    {
        if (kind == TransferRecord.CheckpointState) _parts.Add((address, body.Length));
        if (kind == TransferRecord.SharedState) _parts.Add(SharedState.ReadReference(body));
        if (kind == TransferRecord.Withdrawn) _incarnations.Remove(TransferRecords.ReadWithdrawn(body));
        if (kind != TransferRecord.Checkpoint) return;
        var (incarnation, offer) = TransferRecords.ReadCheckpoint(body);
        var parts = new List<CheckpointPart>();
        for (var (i, end) = (_parts.Count - 1, offer.Length); i >= 0 && end > 0; i--) // Parts of an incomplete one may be before them.
        {
            end -= _parts[i].Length;
            parts.Insert(0, new(end, _parts[i].Length, _parts[i].Address));
        }

        _parts.Clear();
        var found = new KeptCheckpoint(incarnation, offer, parts, Record: 0);
        if (parts.Count == 0 || parts[0].Offset != 0 || found.OldestFile < journal.OldestFile) return;

        // The scan has checked every record. A file can have many checkpoints that share a large state, so they are not all read again.
        if (journal.Damage.Count == 0 || IsIntact(found)) Add(found);
    }

    /// <summary>Returns the last checkpoint that was made of an incarnation; null if there is none.</summary>
    public KeptCheckpoint? Newest(StreamIncarnation incarnation) => _incarnations.GetValueOrDefault(incarnation)?.LastOrDefault();

    /// <summary>Adds a checkpoint that is already in the journal.</summary>
    public void Add(KeptCheckpoint checkpoint)
    {
        if (TryFind(checkpoint.Incarnation, checkpoint.Offer.Seq, out var same) && same.Offer == checkpoint.Offer) return;
        if (!_incarnations.TryGetValue(checkpoint.Incarnation, out var ofIncarnation))
            _incarnations.Add(checkpoint.Incarnation, ofIncarnation = []);
        ofIncarnation.Add(checkpoint);
        var newest = Newest(ofIncarnation);
        ofIncarnation.RemoveAll(kept => IsRegular(checkpoint)
            ? IsRegular(kept) && !CheckpointRetention.IsKept(kept.Offer.Seq, newest, interval)
            : !IsRegular(kept) && kept != checkpoint);
    }

    /// <summary>
    /// Returns the offers for a peer that can continue from a seq: checkpoints at or above it, lowest first, and always the newest
    /// ones.
    /// </summary>
    public IEnumerable<CheckpointOffer> OffersFrom(StreamIncarnation incarnation, ulong seq)
    {
        if (!_incarnations.TryGetValue(incarnation, out var ofIncarnation)) return [];
        var newest = Newest(ofIncarnation);
        return ofIncarnation
            .Where(kept => kept.Offer.Seq >= seq || kept.Offer.Seq == newest || !IsRegular(kept))
            .Select(kept => kept.Offer)
            .OrderBy(offer => offer.Seq);
    }

    public bool TryFind(StreamIncarnation incarnation, ulong seq, out KeptCheckpoint checkpoint)
    {
        var ofIncarnation = _incarnations.GetValueOrDefault(incarnation);
        checkpoint = ofIncarnation?.Find(kept => kept.Offer.Seq == seq)!;
        return checkpoint is not null;
    }

    /// <summary>Reads a state from an offset on, up to the length of one part; null if it does not exist or is not durable yet.</summary>
    public byte[]? ReadPart(KeptCheckpoint checkpoint, int offset)
    {
        if (offset >= checkpoint.Offer.Length) return null;
        var bytes = new byte[Math.Min(CheckpointOffer.PartBytes, checkpoint.Offer.Length - offset)];
        var filled = 0;
        foreach (var record in checkpoint.Parts)
        {
            var from = offset + filled - record.Offset;
            if (from < 0 || from >= record.Length || filled == bytes.Length) continue;
            if (ReadRecord(checkpoint, record) is not { } body) return null;
            var count = Math.Min(body.Length - from, bytes.Length - filled);
            body.AsSpan(from, count).CopyTo(bytes.AsSpan(filled));
            filled += count;
        }

        return filled == bytes.Length ? bytes : null;
    }

    /// <summary>Reads a whole state; null if it cannot be read or does not match its checkpoint.</summary>
    public ReadOnlyMemory<byte>? Read(KeptCheckpoint checkpoint)
    {
        var state = new ArrayBufferWriter<byte>(checkpoint.Offer.Length);
        foreach (var part in checkpoint.Parts)
        {
            if (ReadRecord(checkpoint, part) is not { } bytes) return null;
            state.Write(bytes);
        }

        if (Digest.Of(state.WrittenSpan) != checkpoint.Offer.State) return null; // In one expression, null would become an empty state.
        return state.WrittenMemory;
    }

    /// <summary>
    /// Copies the last checkpoints to the end of the journal if retention will soon reach their files. A file with a checkpoint that
    /// cannot be read yet is kept.
    /// </summary>
    public void Move(SnapshotWriter writer)
    {
        foreach (var ofIncarnation in _incarnations.Values)
        {
            var newest = Newest(ofIncarnation);
            for (var i = 0; i < ofIncarnation.Count; i++)
            {
                var file = ofIncarnation[i].OldestFile;
                if (!writer.IsDue(file) || !IsLast(ofIncarnation[i], newest)) continue;
                if (!IsDurable(ofIncarnation[i])) writer.Keep(file);
                else if (Moved(ofIncarnation[i], writer) is { } there) ofIncarnation[i] = there;
            }
        }
    }

    /// <summary>Removes the checkpoints of an incarnation, also for later starts.</summary>
    public void Withdraw(StreamIncarnation incarnation)
    {
        _incarnations.Remove(incarnation);
        journal.Append((byte)TransferRecord.Withdrawn, TransferRecords.Withdrawn(incarnation));
    }

    /// <summary>Removes the checkpoints in files up to this one.</summary>
    public void Forget(long fileIndex)
    {
        foreach (var (incarnation, ofIncarnation) in _incarnations)
        {
            ofIncarnation.RemoveAll(kept => kept.OldestFile <= fileIndex);
            if (ofIncarnation.Count == 0) _incarnations.Remove(incarnation);
        }
    }

    /// <summary>Checks a state against its digest, one part at a time.</summary>
    private bool IsIntact(KeptCheckpoint checkpoint)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var part in checkpoint.Parts)
        {
            if (ReadRecord(checkpoint, part) is not { } bytes) return false;
            hash.AppendData(bytes);
        }

        return Digest.Read(hash.GetHashAndReset()) == checkpoint.Offer.State;
    }

    private byte[]? ReadRecord(KeptCheckpoint checkpoint, in CheckpointPart part)
    {
        if (!IsDurable(checkpoint)) return null;
        return journal.Read(part.Address) is { } body && body.Length == part.Length ? body : null;
    }

    private bool IsDurable(KeptCheckpoint checkpoint) => checkpoint.Record <= journal.DurableRecord;

    private bool IsRegular(KeptCheckpoint checkpoint) => checkpoint.Offer.Seq % (ulong)interval == 0;

    private bool IsLast(KeptCheckpoint checkpoint, ulong newest) =>
        !IsRegular(checkpoint) || CheckpointRetention.IsOfTheLast(checkpoint.Offer.Seq, newest, interval);

    private ulong Newest(List<KeptCheckpoint> ofIncarnation)
    {
        ulong newest = 0;
        foreach (var kept in ofIncarnation)
            if (IsRegular(kept)) newest = Math.Max(newest, kept.Offer.Seq);
        return newest;
    }

    /// <summary>Writes a checkpoint again, with copies of the parts that are due. Null if one is damaged.</summary>
    /// <remarks>Below feature level 3 all parts are in one file, so all are due.</remarks>
    private KeptCheckpoint? Moved(KeptCheckpoint kept, SnapshotWriter writer)
    {
        var due = kept.Parts.Where(part => writer.IsDue(part.Address.FileIndex)).ToDictionary(part => part, part => ReadRecord(kept, part));
        if (due.ContainsValue(null)) return null;
        var parts = kept.Parts.ToArray();
        foreach (ref var part in parts.AsSpan())
        {
            if (due.GetValueOrDefault(part) is { } body)
                part = part with { Address = journal.Append((byte)TransferRecord.CheckpointState, body) };
            else journal.Append((byte)TransferRecord.SharedState, SharedState.Reference(part.Address, part.Length));
        }

        journal.Append((byte)TransferRecord.Checkpoint, TransferRecords.Checkpoint(kept.Incarnation, kept.Offer));
        return new(kept.Incarnation, kept.Offer, parts, journal.LastRecord);
    }
}

/// <summary>A part of a state in the journal.</summary>
/// <param name="Offset">Its offset in the state, in bytes.</param>
/// <param name="Length">Its length in bytes.</param>
/// <param name="Address">Its record.</param>
internal readonly record struct CheckpointPart(int Offset, int Length, RecordAddress Address);

/// <summary>One checkpoint and its position in the journal.</summary>
/// <param name="Incarnation">The incarnation.</param>
/// <param name="Offer">Its description for other replicas.</param>
/// <param name="Parts">The parts of its state, in order.</param>
/// <param name="Record">The number of its last journal record; 0 if it was found at the start.</param>
internal sealed record KeptCheckpoint(StreamIncarnation Incarnation, CheckpointOffer Offer, IReadOnlyList<CheckpointPart> Parts,
    long Record)
{
    /// <summary>Gets the oldest file with one of its parts.</summary>
    public long OldestFile => Parts.Min(part => part.Address.FileIndex);
}
