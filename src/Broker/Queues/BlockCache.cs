using Massif.Storage;

namespace Massif.Broker.Queues;

/// <summary>The decoded blocks of one queue: those that cannot be read from the disk yet, and those in recent use.</summary>
internal sealed class BlockCache
{
    public const long BytesMax = 16 * 1024 * 1024;

    private readonly Dictionary<RecordAddress, MessageBlock> _blocks = [];
    private readonly Queue<RecordAddress> _durable = [], _appended = [];
    private readonly Queue<(long Ticket, RecordAddress Address)> _syncing = [];
    private long _bytes;

    /// <summary>Gets the memory of the blocks that are not durable yet.</summary>
    public long UnsyncedBytes { get; private set; }

    public bool NeedsSync => _appended.Count > 0;

    public MessageBlock? Find(RecordAddress address)
    {
        if (_blocks.TryGetValue(address, out var block)) block.WasUsed = true;
        return block;
    }

    public void AddAppended(RecordAddress address, MessageBlock block)
    {
        _blocks[address] = block;
        _appended.Enqueue(address);
        UnsyncedBytes += block.MemoryBytes;
    }

    public void AddDurable(RecordAddress address, MessageBlock block)
    {
        (_blocks[address], block.WasUsed) = (block, false);
        for (_bytes += block.MemoryBytes; _bytes > BytesMax && _durable.TryDequeue(out var oldest);)
        {
            var candidate = _blocks[oldest];
            if (candidate.WasUsed) _durable.Enqueue(oldest);
            else if (_blocks.Remove(oldest)) _bytes -= candidate.MemoryBytes;
            candidate.WasUsed = false;
        }

        _durable.Enqueue(address);
    }

    /// <summary>Drops the blocks of a durable file.</summary>
    public void Forget(long file)
    {
        for (var left = _durable.Count; left > 0; left--)
        {
            var address = _durable.Dequeue();
            if (address.FileIndex != file) _durable.Enqueue(address);
            else if (_blocks.Remove(address, out var block)) _bytes -= block.MemoryBytes;
        }
    }

    public void OnSyncRequested(long ticket)
    {
        while (_appended.TryDequeue(out var address)) _syncing.Enqueue((ticket, address));
    }

    public void OnSynced(long ticket)
    {
        while (_syncing.TryPeek(out var oldest) && oldest.Ticket <= ticket)
        {
            var block = _blocks[_syncing.Dequeue().Address];
            UnsyncedBytes -= block.MemoryBytes;
            AddDurable(oldest.Address, block);
        }
    }
}
