using Massif.Cep.Probes;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Tenants;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.AccessPoints;

/// <summary>How messages arrived. All messages of one chunk share it.</summary>
internal struct Receipt
{
    /// <summary>The number of their input.</summary>
    public int Input;

    /// <summary>Their tenant, which the input or the agent's enrollment has decided.</summary>
    public TenantPath Tenant;

    /// <summary>What the edge knows of them.</summary>
    public ReceiveContext Context;

    /// <summary>When the host got them.</summary>
    public ClockReading Now;

    /// <summary>The time for an event whose line has none, nanoseconds since 1970 UTC; null for none.</summary>
    public long? DefaultTime;

    /// <summary>Whether an agent has marked the message as its own report.</summary>
    public bool IsReport;

    /// <summary>The mark that is stored with the event. A message that has one shares its receipt with no other.</summary>
    public SourceMark Mark;
}

/// <summary>One message of a bundle.</summary>
/// <param name="At">Where its bytes begin.</param>
/// <param name="Length">Their number.</param>
/// <param name="Flags">The flags that its event gets.</param>
/// <param name="Receipt">The number of its receipt.</param>
/// <param name="IsCut">Whether the input has cut it.</param>
internal readonly record struct BundleMessage(int At, int Length, EventFlags Flags, int Receipt, bool IsCut);

/// <summary>Messages in the order of their arrival, and the events that an access point has made of the first ones.</summary>
/// <remarks>
/// The host fills it and offers it. From then on the host only reads it, and one access point writes the events. Neither waits for the
/// other: the host takes the events that are there, and parses the other messages itself. The bundle is filled again only after the
/// access point has released it.
/// </remarks>
public sealed class MessageBundle
{
    /// <summary>Most messages. They share the cost of waking an access point.</summary>
    public const int MessagesMax = 256;

    /// <summary>Most bytes of all messages: 48 KiB.</summary>
    internal const int TextBytesMax = 48 * 1024;

    /// <summary>Most bytes of what inputs know of the messages: 128 KiB. Senders choose the labels in it.</summary>
    internal const int FactBytesMax = 128 * 1024;

    /// <summary>Memory of a bundle in bytes.</summary>
    internal const int MemoryBytes =
        TextBytesMax + FactBytesMax + (2 * EventBytesMax) + (MessagesMax * ((2 * EncodedEvents.PlaceBytes) + 384));

    private const int EventBytesMax = 128 * 1024;

    private readonly byte[] _text = new byte[TextBytesMax];
    private readonly BundleMessage[] _messages = new BundleMessage[MessagesMax];
    private readonly Receipt[] _receipts = new Receipt[MessagesMax];
    private readonly EncodedEvents _events;
    private readonly bool[] _hasEvent = new bool[MessagesMax];
    private readonly EncodedEvent?[] _replaced = new EncodedEvent?[MessagesMax];
    private int _textUsed;
    private int _factsUsed;
    private int _receiptsUsed;
    private bool _needsHost; // Whether an access point has left an event, or its completion, to the host.
    private volatile int _read;
    private volatile bool _isProbed;
    private volatile bool _isTakenBack;
    private volatile bool _isOffered;

    /// <summary>Creates a bundle for the access points of the edge.</summary>
    internal MessageBundle() => _events = new(MessagesMax, EventBytesMax);

    /// <summary>Creates a bundle for members. These share their memory for events, as the host reads one reply at a time.</summary>
    internal MessageBundle(EncodedEvents shared) => (_events, IsRouted) = (shared, true);

    /// <summary>Gets the number of messages.</summary>
    public int Count { get; private set; }

    /// <summary>Gets whether it is a bundle for members.</summary>
    internal bool IsRouted { get; }

    /// <summary>Gets the parsers that held when the messages arrived.</summary>
    internal EventTranslator Translator { get; private set; } = EventTranslator.Standard;

    /// <summary>Gets how many messages, from the first, the access point is done with.</summary>
    internal int ParsedCount => _read;

    /// <summary>Gets whether an access point has made the final event of every message.</summary>
    internal bool HasAllEvents => _read == Count && !_needsHost;

    /// <summary>Gets or sets whether it was added to <see cref="BundleProbes"/>.</summary>
    internal bool IsForProbes { get; set; }

    /// <summary>Gets whether they are done with it.</summary>
    internal bool IsProbed => _isProbed;

    /// <summary>Gets their alerts, each with the number of the message that it follows.</summary>
    internal Queue<(int After, ProbeAlert Alert)> Alerts { get; } = [];

    /// <summary>Gets whether the host parses the remaining messages itself.</summary>
    internal bool IsTakenBack => _isTakenBack;

    /// <summary>Gets or sets whether the host still uses it.</summary>
    internal bool IsAtHost { get; set; }

    internal ref readonly BundleMessage this[int number] => ref _messages[number];

    internal ReadOnlySpan<byte> BytesOf(in BundleMessage message) => _text.AsSpan(message.At, message.Length);

    internal ref readonly Receipt ReceiptOf(in BundleMessage message) => ref _receipts[message.Receipt];

    /// <summary>Gets whether an access point has it.</summary>
    internal bool IsOffered => _isOffered;

    /// <summary>Gets whether neither the host nor an access point uses it.</summary>
    internal bool IsFree => !IsAtHost && !_isOffered;

    /// <summary>Makes it empty, and gives it to the host.</summary>
    internal void Begin(EventTranslator translator)
    {
        Clear();
        (Translator, _read, _isTakenBack, IsAtHost) = (translator, 0, false, true);
        (_needsHost, IsForProbes, _isProbed) = (false, false, false);
    }

    /// <summary>Makes a free one empty, so that it keeps no other objects in memory.</summary>
    internal void Clear()
    {
        Invariant.Holds(IsFree);
        Array.Clear(_receipts, 0, _receiptsUsed);
        _events.Clear();
        Array.Clear(_replaced, 0, Count);
        (Translator, Count, _textUsed, _factsUsed, _receiptsUsed) = (EventTranslator.Standard, 0, 0, 0, 0);
    }

    internal bool HasRoomFor(int textBytes, int factBytes) =>
        textBytes <= TextBytesMax - _textUsed && factBytes <= FactBytesMax - _factsUsed;

    /// <summary>Adds the receipt of the next messages; at least one must follow.</summary>
    internal void Add(in Receipt receipt, int factBytes)
    {
        _receipts[_receiptsUsed++] = receipt;
        _factsUsed += factBytes;
    }

    internal void Add(ReadOnlySpan<byte> message, EventFlags flags, bool isCut)
    {
        message.CopyTo(_text.AsSpan(_textUsed));
        _messages[Count++] = new(_textUsed, message.Length, flags, _receiptsUsed - 1, isCut);
        _textUsed += message.Length;
    }

    internal void Offer() => _isOffered = true;

    internal void OnProbed() => _isProbed = true;

    internal void TakeBack() => _isTakenBack = true;

    /// <summary>Returns the event of a message below <see cref="ParsedCount"/>; null if it was left to the host.</summary>
    internal EncodedEvent? EventOf(int number) => _replaced[number] ?? (_hasEvent[number] ? _events[number] : null);

    /// <summary>Replaces an event with a copy whose time the host has decided.</summary>
    internal void Replace(int number, EncodedEvent copy) => _replaced[number] = copy;

    /// <summary>Stores the event of a message; null leaves the message to the host. False if there is no room for more.</summary>
    internal bool SetEvent(int number, EventDraft? draft)
    {
        _hasEvent[number] = draft is not null && _events.TrySet(number, draft);
        if (!_hasEvent[number] || EventMemory.Completes(draft!)) _needsHost = true;
        return draft is null || _hasEvent[number];
    }

    /// <summary>Stores the event that a member has made of a message. False if it is invalid or belongs to another message.</summary>
    internal bool SetEvent(int number, in EventView view, in HeaderWords words)
    {
        ref readonly var message = ref _messages[number];
        return _hasEvent[number] = view.TimeObserved == ReceiptOf(message).Context.Trusted.Nanoseconds
            && _events.TrySet(number, view, BytesOf(message), words);
    }

    /// <summary>Shows the host the events of so many messages.</summary>
    internal void Show(int read) => _read = read;

    /// <summary>The access point does not use it any more.</summary>
    internal void Release() => _isOffered = false;
}
