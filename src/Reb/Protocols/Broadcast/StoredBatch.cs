using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Where a delivered batch is: in memory or in a journal. The host looks that up, and any thread can then read it.</summary>
public sealed class StoredBatch
{
    private readonly EncodedBatch _held;
    private readonly SegmentReader? _journal;
    private readonly RecordAddress _address;

    /// <summary>Refers to a batch in memory.</summary>
    public StoredBatch(EncodedBatch held) => _held = held;

    internal StoredBatch(SegmentReader journal, RecordAddress address) => (_journal, _address) = (journal, address);

    /// <summary>Returns the batch; null if retention has deleted it in the meantime, or it is corrupt.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public EncodedBatch? Read()
    {
        if (_journal is null) return _held;
        return _journal.Read(_address, out _) is { Length: > BatchHeader.Length } body
            ? new(body.AsMemory(0, BatchHeader.Length), body.AsMemory(BatchHeader.Length))
            : null;
    }
}
