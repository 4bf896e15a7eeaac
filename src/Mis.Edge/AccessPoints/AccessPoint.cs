using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Mis.Edge.AccessPoints;

/// <summary>Makes the events of bundles of messages (MASSIF architecture section 4.1.1). Pure; one thread at a time may use it.</summary>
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

    /// <summary>Reads a bundle until its end, or until the host takes it back, and then releases it.</summary>
    /// <param name="bundle">A bundle that was offered.</param>
    /// <param name="most">It stops after so many messages, as one does that has no processor in time.</param>
    public void Read(MessageBundle bundle, int most = MessageBundle.MessagesMax)
    {
        var (read, count, number, receipt) = (0, Math.Min(most, bundle.Count), -1, default(Receipt));
        for (var hasRoom = !bundle.IsTakenBack; read < count && hasRoom;)
        {
            ref readonly var message = ref bundle[read];
            if (message.Receipt != number) (number, receipt) = (message.Receipt, WithoutState(bundle.ReceiptOf(message)));
            hasRoom = bundle.SetEvent(read++, Translate(bundle.Translator, bundle.BytesOf(message), message.Flags, receipt));
            if (read % ShownTogether != 0) continue;
            bundle.Show(read);
            if (bundle.IsTakenBack) break;
        }

        bundle.Show(read);
        bundle.Release();
    }

    /// <summary>Returns a receipt for <see cref="Translate"/>, which does not refer to the state of the host.</summary>
    internal Receipt WithoutState(in Receipt receipt) =>
        receipt with { Context = receipt.Context with { Failures = _limits, Earlier = null } };

    /// <summary>Returns the event of a message, valid until the next call; null if the message is left to the host.</summary>
    internal EventDraft? Translate(EventTranslator translator, ReadOnlySpan<byte> message, EventFlags flags, in Receipt receipt)
    {
        try
        {
            translator.Translate(message, receipt.Context, _draft, flags);
            _draft.Time ??= receipt.DefaultTime;
            return _overLimit is null ? _draft : null;
        }
        catch (ParserFailedException)
        {
            return null;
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
