using System.Security.Cryptography;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Storage;

namespace Massif.Reb.Protocols.Transfer;

/// <summary>Appends one checkpoint to the journal: its state in parts, then its description.</summary>
internal sealed class CheckpointRecord(Journal journal) : IDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly List<CheckpointPart> _parts = [];
    private int _length;

    /// <summary>Appends the next part of the state. The journal owns the bytes from then on.</summary>
    public void Add(ReadOnlyMemory<byte> part) => AddStored(part.Span, journal.Append((byte)TransferRecord.CheckpointState, part));

    /// <summary>Adds the next part, which the caller has appended or referred to.</summary>
    public void AddStored(ReadOnlySpan<byte> part, RecordAddress address)
    {
        _parts.Add(new(_length, part.Length, address));
        _hash.AppendData(part);
        _length += part.Length;
    }

    /// <summary>Appends the description, which completes the checkpoint.</summary>
    public KeptCheckpoint End(StreamIncarnation incarnation, ulong seq, in Digest chain)
    {
        Span<byte> hash = stackalloc byte[Digest.Length];
        _hash.GetHashAndReset(hash);
        var offer = new CheckpointOffer(seq, chain, Digest.Read(hash), _length);
        var end = TransferRecords.Checkpoint(incarnation, offer);
        journal.Append((byte)TransferRecord.Checkpoint, end);
        return new(incarnation, offer, _parts, journal.LastRecord);
    }

    /// <inheritdoc />
    public void Dispose() => _hash.Dispose();
}
