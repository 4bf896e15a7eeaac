using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Where a delivered batch is: in memory or in a journal. The host looks that up, and any thread can then read it.</summary>
public sealed class StoredBatch
{
    private readonly EncodedBatch _held;
    private readonly Journal? _journal;
    private readonly JournalPlace _place;
    private readonly int? _indexInPage;

    /// <summary>Refers to a batch in memory.</summary>
    public StoredBatch(EncodedBatch held) => _held = held;

    internal StoredBatch(EncodedBatch held, JournalPlace place) => (_held, _place) = (held, place);

    /// <summary>Refers to a payload record or, with an index, to the entry of a page that has the payload's address.</summary>
    internal StoredBatch(Journal journal, RecordAddress address, int? indexInPage = null) =>
        (_journal, _place, _indexInPage) = (journal, new(journal.Epoch, address), indexInPage);

    /// <summary>Returns the batch; null if retention has deleted it in the meantime, or it is corrupt.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public EncodedBatch? Read() => Read(out _);

    /// <summary>Returns the batch as <see cref="Read()"/> does, and the location of its payload.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public EncodedBatch? Read(out JournalPlace place)
    {
        place = _place;
        if (_journal is null) return _held;
        if (_indexInPage is { } index)
        {
            if (_journal.ReadShared(place.Address) is not { } page) return null;
            place = place with { Address = BroadcastRecords.ReadPage(page).Batches[index].Address };
        }

        return _journal.ReadShared(place.Address) is { Length: > BatchHeader.Length } body
            ? new(body.AsMemory(0, BatchHeader.Length), body.AsMemory(BatchHeader.Length))
            : null;
    }
}
