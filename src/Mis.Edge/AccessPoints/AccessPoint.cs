using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.AccessPoints;

/// <summary>Makes the events of blocks of messages (MASSIF architecture section 4.1.1). Pure; one thread at a time may use it.</summary>
/// <remarks>
/// It knows nothing of earlier messages. What depends on them is left to the host: a message at which a parser fails or reaches its
/// limit, because the host counts and reports those, and the completion of audit records.
/// </remarks>
public sealed class AccessPoint
{
    private const int ShownTogether = 16; // The processors of access point and host share this number, and each change costs both.

    private readonly EventDraft _draft = new();
    private readonly ParserFailures _limits;
    private EventWord? _overLimit;

    /// <summary>Creates an access point.</summary>
    public AccessPoint() => _limits = new(parser => _overLimit = parser);

    /// <summary>Reads a block until its end, or until the host takes it back, and then releases it.</summary>
    /// <param name="block">A block that was offered.</param>
    /// <param name="most">It stops after so many messages, as one does that has no processor in time.</param>
    public void Read(MessageBlock block, int most = MessageBlock.MessagesMax)
    {
        ArgumentNullException.ThrowIfNull(block);
        var (read, count, receipt, context) = (0, Math.Min(most, block.Count), -1, default(ReceiveContext));
        for (var hasRoom = !block.IsTakenBack; read < count && hasRoom;)
        {
            ref readonly var message = ref block[read];
            if (message.Receipt != receipt)
                (receipt, context) = (message.Receipt, block.ReceiptOf(message).Context with { Failures = _limits, Audit = null });
            hasRoom = block.SetEvent(read++, TryTranslate(block, message, context) ? _draft : null);
            if (read % ShownTogether != 0) continue;
            block.Show(read);
            if (block.IsTakenBack) break;
        }

        block.Show(read);
        block.Release();
    }

    private bool TryTranslate(MessageBlock block, in BlockMessage message, in ReceiveContext context)
    {
        try
        {
            block.Translator.Translate(block.BytesOf(message), context, _draft, message.Flags);
            _draft.Time ??= block.ReceiptOf(message).DefaultTime;
            return _overLimit is null;
        }
        catch (ParserFailedException)
        {
            return false;
        }
        finally
        {
            if (_overLimit is not null) ForgetLimits();
        }
    }

    private void ForgetLimits()
    {
        _limits.ForgetAll();
        _overLimit = null;
    }
}
