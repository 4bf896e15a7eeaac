using Massif.Broker.Queues;
using Massif.Storage;

namespace Massif.Broker.Sessions;

/// <summary>The cursor of a session in one queue. It passes over what does not match, and counts what is lost (B8).</summary>
internal sealed class LaneReader(BrokerContext context, MessageStore store, int lane, SubscriptionSet subscriptions, Losses losses)
{
    private const int BlockCost = 16, SignatureCost = 256; // In units of the time that it takes to match one message.

    private readonly MessageLog _log = store.Logs[lane];
    private RecordAddress _address;
    private int _rewrites; // Of the queue, when that address was found.
    private Place _connectedAt;
    private bool _isFound;

    public int Lane => lane;

    /// <summary>Gets or sets the place up to which everything has been delivered, counted or passed over.</summary>
    public Place Cursor { get; set; } = store.HeadOf(lane);

    /// <summary>Gets the block of the next message after <see cref="Seek"/>; null if there is none.</summary>
    public MessageBlock? Block { get; private set; }

    /// <summary>Gets the number of the next message in its block.</summary>
    public int Number { get; private set; }

    /// <summary>Gets the QoS at which the next message is delivered.</summary>
    public int Qos { get; private set; }

    /// <summary>Gets or sets the last message that was sent once for each subscription identifier, and up to which one.</summary>
    public (Place Place, uint Id) Copied { get; set; }

    public void OnConnected() => _connectedAt = _log.Last;

    /// <summary>Moves to the end of the queue if nothing before it can be for this session.</summary>
    public void SkipIfIdle()
    {
        var isCaughtUp = !_log.Last.IsAfter(Cursor) && Cursor.Position >= _log.CompleteAfter && store.IsAligned;
        if (subscriptions.All.Count == 0 || isCaughtUp) (Cursor, _address) = (Place.Max(Cursor, store.HeadOf(lane)), default);
    }

    /// <summary>Moves to the next message, or to the end of the queue. Returns false if the budget ran out first.</summary>
    public bool Seek(ref int budget)
    {
        while (!_isFound)
        {
            if (budget <= 0) return false;
            if (Block is null && !Enter())
            {
                Cursor = Place.Max(Cursor, store.HeadOf(lane));
                return _isFound = true;
            }

            _isFound = Scan(ref budget, discards: false);
        }

        return true;
    }

    /// <summary>Moves past the message that <see cref="Seek"/> found.</summary>
    public void Take() => (Cursor, _isFound) = (Block!.PlaceOf(Block.Messages[Number++]), false);

    /// <summary>Forgets the result of <see cref="Seek"/>, which is valid for one turn.</summary>
    public void Release() => (Block, _isFound) = (null, false);

    /// <summary>Counts the messages of the next block as lost, if it is not after a place up to which the queue is deleted.</summary>
    public void DiscardBlock(Place upTo, ref int budget)
    {
        if (Enter() && !Block!.End.IsAfter(upTo)) Scan(ref budget, discards: true);
        else Cursor = upTo;
        Release();
    }

    private bool Enter()
    {
        if (subscriptions.All.Count == 0) return false;
        if (_rewrites != _log.Rewrites) (_rewrites, _address) = (_log.Rewrites, default);
        Block = _log.Find(Cursor, ref _address);
        var complete = _log.CompleteAfter;
        var isBehind = Cursor.Position < complete || (Cursor.Position == complete && Cursor.Index != Place.End);
        if (isBehind && (lane != Queues.Lane.Direct || subscriptions.CoversCrashTopic)) losses.AddGap(lane, complete);
        Number = Block?.CountUpTo(Cursor) ?? 0;
        return Block is not null;
    }

    /// <summary>Returns whether the block has a message to deliver. At its end, the block is left.</summary>
    private bool Scan(ref int budget, bool discards)
    {
        var block = Block!;
        while ((Number = subscriptions.SkipIgnored(block.Messages, Number)) < block.Messages.Length)
        {
            Qos = subscriptions.Match(lane, block, Number, ref budget);
            if (Qos != SubscriptionSet.NoMatch && IsDeliverable(block, ref block.Messages[Number], discards, ref budget)) return true;
            Take();
            if (budget <= 0 && !discards) return false;
        }

        budget -= BlockCost + (block.Messages.Length / 2);
        (Cursor, _address, Block) = (block.End, block.Next, null);
        return false;
    }

    /// <summary>Messages arrive in batches, so a short queue must not overflow before a connected client could read them.</summary>
    private bool IsLive(MessageBlock block) => block.End.IsAfter(_connectedAt) && context.Now < block.ArrivedAt?.PlusMilliseconds(1_000);

    private bool IsDeliverable(MessageBlock block, ref Message message, bool discards, ref int budget)
    {
        var (topic, time) = (context.Table.Topics[message.Topic], store.TimeOf(block));
        var waited = (context.ExpiryTime(topic.KeepSeconds * BrokerContext.Second) - time) / BrokerContext.Second;
        if (!discards && !message.IsChecked && topic.Protect >= Contracts.TopicProtection.Signature) budget -= SignatureCost;
        if (waited >= topic.KeepSeconds) losses.AddExpired();
        else if (discards || (!IsLive(block) && _log.CountOf(topic.Name) - message.Number >= topic.Queue)) losses.AddOverflow();
        else if (Qos == SubscriptionSet.Undecidable) losses.AddRejected("not_parsed");
        else if (block.Check(ref message, context) is not { } properties) losses.AddRejected("protection");
        else if (properties.ExpirySeconds is { } expiry && context.WaitedSince(time, expiry) >= expiry) losses.AddExpired();
        else return true;
        return false;
    }
}
