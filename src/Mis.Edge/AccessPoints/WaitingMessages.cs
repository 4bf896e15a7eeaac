using Massif.Events;
using Massif.Get.Recognition;

namespace Massif.Mis.Edge.AccessPoints;

/// <summary>The messages of the present turn that are no events yet, in blocks and in the order of their arrival.</summary>
/// <remarks>While a block waits behind others, an access point reads it. Only the thread of the host uses this class.</remarks>
/// <param name="accessPoints">Get the blocks that are full.</param>
/// <param name="pass">Makes the events of the oldest block and passes them on.</param>
internal sealed class WaitingMessages(IAccessPoints accessPoints, Action<MessageBlock> pass)
{
    /// <summary>Most memory in bytes.</summary>
    public const int MemoryBytes = BlocksMax * MessageBlock.MemoryBytes;

    private const int WaitingMax = 6; // With the open one, the messages of about a millisecond.
    private const int BlocksMax = WaitingMax + 4; // The others are those that an access point has not released yet.

    private readonly MessageBlock?[] _blocks = new MessageBlock?[BlocksMax];
    private readonly Queue<MessageBlock> _full = [];
    private readonly int _blockMessages = accessPoints.BlockMessages;
    private MessageBlock? _open;

    /// <summary>
    /// Adds a copy of a message. False if it is too long, or if access points hold all blocks; then nothing waits any more, and the host
    /// has to make its event at once.
    /// </summary>
    /// <param name="message">The message.</param>
    /// <param name="flags">The flags that its event gets.</param>
    /// <param name="isCut">Whether the input has cut it.</param>
    /// <param name="receipt">How it arrived.</param>
    /// <param name="isSameReceipt">Whether the call before had this receipt too.</param>
    /// <param name="translator">The parsers. They change only while nothing waits.</param>
    public bool TryAdd(
        ReadOnlySpan<byte> message, EventFlags flags, bool isCut, in Receipt receipt, bool isSameReceipt, EventTranslator translator)
    {
        if (message.Length > MessageBlock.TextBytesMax)
        {
            PassAll();
            return false;
        }

        if (_open?.HasRoomFor(message.Length) == false) Close();
        if ((_open ??= Open(translator)) is not { } block) return false;
        if (!isSameReceipt || block.Count == 0) block.Add(receipt);
        block.Add(message, flags, isCut);
        if (block.Count == _blockMessages) Close();
        return true;
    }

    /// <summary>Passes all messages on.</summary>
    public void PassAll()
    {
        while (_full.TryDequeue(out var oldest)) Pass(oldest);
        if (_open is not { } last) return;
        _open = null;
        Pass(last);
    }

    private void Close()
    {
        var block = _open!;
        _open = null;
        _full.Enqueue(block);
        if (_full.Count == 1) return; // The host begins with this one, so an access point would come too late.
        block.Offer();
        accessPoints.Offer(block);
        if (_full.Count > WaitingMax) Pass(_full.Dequeue());
    }

    private MessageBlock? Open(EventTranslator translator)
    {
        while (true)
        {
            foreach (ref var block in _blocks.AsSpan())
            {
                block ??= new();
                if (block.IsAtHost || block.IsOffered) continue;
                block.Begin(translator);
                return block;
            }

            if (!_full.TryDequeue(out var oldest)) return null;
            Pass(oldest);
        }
    }

    private void Pass(MessageBlock block)
    {
        pass(block);
        block.IsAtHost = false;
    }
}
