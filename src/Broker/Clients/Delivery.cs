using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Massif.Broker.Queues;
using Massif.Broker.Sessions;
using Massif.Contracts;
using Massif.Reb.Protocol;
using Massif.Telemetry;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Broker.Clients;

/// <summary>Sends the messages of a session over its connection, as fast as the client reads and acknowledges them.</summary>
internal sealed class Delivery(BrokerContext context, MessageStore store, ClientWire wire, Session session, int receiveMaximum)
{
    private readonly Queue<SentMessage> _toResend = new(session.InFlight.All);
    private readonly SessionReader _reader = new(context, store, session);
    private readonly Dictionary<ushort, (Session Group, SentMessage Message)> _borrowed = [];
    private readonly Dictionary<string, ushort> _aliases = [];
    private readonly List<Subscription> _matching = [];
    private readonly List<uint> _identifiers = [];
    private readonly MqttPublishPacket _packet = new() { UserProperties = [] };
    private readonly byte[] _id = new byte[160], _position = new byte[32];
    private readonly Counters.Counter _delivered = context.Parts.Counters.Of("massif_mqtt_delivered_total");
    private Instant _progressAt = context.Now;

    public bool AddsProperties { get; init; }

    public bool MergesOverlaps { get; init; }

    /// <summary>Gets how many topic names get an alias.</summary>
    public int AliasesMax { get; init; }

    /// <summary>Gets since when the client owes an acknowledgment without sending any; null if it owes none.</summary>
    public Instant? WaitingSince => Outstanding > 0 ? _progressAt : null;

    /// <summary>Gets the identifiers that the client may hold. They need PUBREL even if the resend went at QoS 1.</summary>
    public HashSet<ushort> ResentQos2 { get; } = [];

    private int Outstanding => session.InFlight.Count - _toResend.Count;

    private bool HasRoom => !context.WithholdsAll && wire.WaitingBytes < ClientWire.DeliveryBytesMax && Outstanding < receiveMaximum;

    public bool Takes(int qos) => HasRoom && _toResend.Count == 0 && session.InFlight.HasRoom(qos, session.ExpirySeconds > 0);

    public void OnAcknowledged(ushort id)
    {
        ResentQos2.Remove(id);
        if (session.InFlight.Remove(id)) (_progressAt, session.IsDirty) = (context.Now, true);
        if (_borrowed.Remove(id, out var loan)) loan.Group.IsDirty |= loan.Group.Lent.Remove(loan.Message);
    }

    /// <summary>Sends PUBREL, after which the message itself is never sent again.</summary>
    public void Release(ushort id)
    {
        if (session.InFlight.Contains(id) && session.InFlight.Released.Add(id)) wire.IsHeld |= session.ExpirySeconds > 0;
        wire.Write(new MqttPubRelPacket { PacketIdentifier = id });
    }

    /// <summary>Gives the unacknowledged messages of groups back, for other members.</summary>
    public void Close()
    {
        foreach (var sent in session.InFlight.All.ToList())
        {
            if (!_borrowed.Remove(sent.Id, out var loan)) continue;
            session.InFlight.Remove(sent.Id);
            loan.Group.Losses.ForMessage = loan.Group.Losses.ForMessage.Plus(sent.Lost);
            loan.Group.Returned.Enqueue(loan.Message);
        }
    }

    /// <summary>Writes what fits. Returns whether it stopped only to give other clients their turn.</summary>
    public bool Advance()
    {
        if (Outstanding <= 0) _progressAt = context.Now;
        while (HasRoom && _toResend.TryPeek(out var sent) && CanResend(sent)) Resend(_toResend.Dequeue());
        for (var budget = SessionReader.BudgetPerTurn; session.Retained.Next is { } via;)
        {
            if (!Takes(via.Qos) || budget <= 0) return budget <= 0;
            session.IsDirty = true;
            if (session.Retained.Take(ref budget) is { Messages: [var one] } block)
                Send(Lane.Count, block, 0, Math.Min(via.Qos, one.Qos), new(via, one.Route.TopicName));
        }

        while (Takes(0) && _reader.TryChoose(out var reader))
        {
            if (session.Losses.ForNotice != default) Notify();
            if (reader is null || (reader.Qos == 2 && !Takes(2))) break;
            if (MergesOverlaps || !session.Subscriptions.HasIds) Send(reader.Lane, reader.Block!, reader.Number, reader.Qos, null);
            else if (!TrySendCopies(reader, reader.Block!)) break;
            reader.Take();
        }

        _packet.Payload = default;
        return _reader.EndTurn();
    }

    /// <summary>Sends a message for the first time. A retained one is in no lane, and so has <see cref="Lane.Count"/>.</summary>
    public void Send(int lane, MessageBlock block, int number, int qos, Origin? origin, uint? copyFor = null)
    {
        if (session is { ExpirySeconds: > 0, LastSave: RegisterOutcome.Unavailable }) qos = Math.Min(qos, 1);
        var id = qos == 0 ? default : session.InFlight.NextId;
        var sent = new SentMessage(id, lane, block.PlaceOf(block.Messages[number]), session.Losses.ForMessage, qos, origin)
        { CopyFor = copyFor };
        if (!Write(block, number, sent, isRepeated: false)) return;
        (session.Losses.ForMessage, session.IsDirty) = (default, true);
        _delivered.Add();
        if (qos == 0) return;
        session.InFlight.Add(sent);
        if (origin?.Group is not { } group) return;
        _borrowed[id] = (group, new() { Lane = lane, Place = sent.Place });
        group.Lent.Add(_borrowed[id].Message);
    }

    private static ReadOnlyMemory<byte> TextOf(long number) => Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Sends a copy for each identifier, because Node-RED discards a message with several. False if one must wait.</summary>
    private bool TrySendCopies(LaneReader reader, MessageBlock block)
    {
        var (message, budget) = (block.Messages[reader.Number], 0);
        _matching.Clear();
        session.Subscriptions.Match(reader.Lane, block, reader.Number, ref budget, _matching);
        foreach (var same in _matching.ToLookup(one => one.Id, one => one.Qos).OrderBy(same => same.Key))
        {
            if (reader.Copied.Place == block.PlaceOf(message) && same.Key <= reader.Copied.Id) continue;
            if (!Takes(reader.Qos)) return false;
            Send(reader.Lane, block, reader.Number, Math.Min(same.Max(), message.Qos), null, same.Key);
            reader.Copied = (block.PlaceOf(message), same.Key);
        }

        return true;
    }

    /// <summary>After a move or a restart, this gateway may not have the message yet.</summary>
    private bool CanResend(in SentMessage sent) => sent.Origin is not null ? context.Retained.Ready && !context.WithholdsOrdered
        : sent.Lane >= Lane.Direct || (store.IsAligned && !context.WithholdsOrdered && !sent.Place.IsAfter(store.HeadOf(sent.Lane)));

    private void Resend(in SentMessage sent)
    {
        if (!session.InFlight.Contains(sent.Id)) return;
        if (!session.InFlight.Released.Contains(sent.Id))
        {
            var number = 0;
            var block = sent.Origin is (var via, { } topic, _) ? session.Retained.Find(topic, via) : _reader.FindAgain(sent, out number);
            if (block is not null && Write(block, number, sent, isRepeated: true)) return;
            session.Losses.ForMessage = session.Losses.ForMessage.Plus(sent.Lost);
        }

        if (sent.Qos == 2) Release(sent.Id); // Also for a lost one: the client may hold its identifier, and would ignore the next use.
        else session.InFlight.Remove(sent.Id);
    }

    private bool Write(MessageBlock block, int number, in SentMessage sent, bool isRepeated)
    {
        ref readonly var message = ref block.Messages[number];
        var topic = message.Route.TopicName;
        var isKnown = _aliases.TryGetValue(topic, out var alias);
        _packet.TopicAlias = isKnown || _aliases.Count == AliasesMax ? alias : (ushort)(_aliases.Count + 1);
        (_packet.Topic, _packet.Payload) = (isKnown ? "" : topic, new(block.PayloadOf(message)));
        (_packet.PacketIdentifier, _packet.Dup, _packet.QualityOfServiceLevel) = (sent.Id, isRepeated, (MqttQualityOfServiceLevel)sent.Qos);
        wire.IsHeld |= sent.Qos == 2 && session.ExpirySeconds > 0;
        if (isRepeated && sent.Qos == 2) ResentQos2.Add(sent.Id);
        SetOptions(block, number, sent);
        if (wire.Codec.IsVersion5) SetProperties(block, message, sent.Lost);
        if (wire.Write(_packet, _identifiers))
        {
            if (!isKnown && _packet.TopicAlias > 0) _aliases[topic] = _packet.TopicAlias;
            return true;
        }

        _packet.TopicAlias = alias;
        _packet.UserProperties.RemoveAll(static one => one.Name is "massif-id" or "massif-position" or "massif-publisher");
        if (wire.Write(_packet, _identifiers)) return true;
        session.Losses.AddRejected("too_large");
        return false;
    }

    /// <summary>Sets the retain flag and the identifiers, which depend on the subscriptions that a message matches.</summary>
    private void SetOptions(MessageBlock block, int number, in SentMessage sent)
    {
        var (isRetained, budget) = (block.Messages[number].Retain, 0);
        _matching.Clear();
        _identifiers.Clear();
        if (sent.Origin is not null) _matching.Add(sent.Origin.Via);
        else if (isRetained || session.Subscriptions.HasIds) session.Subscriptions.Match(sent.Lane, block, number, ref budget, _matching);
        _packet.Retain = sent.Origin?.RetainedTopic is not null;
        foreach (var one in _matching)
        {
            if (one.Id != (sent.CopyFor ?? one.Id)) continue;
            _packet.Retain |= isRetained && one.RetainAsPublished;
            if (one.Id > 0 && !_identifiers.Contains(one.Id)) _identifiers.Add(one.Id);
        }
    }

    private void SetProperties(MessageBlock block, in Message message, LossCounts lost)
    {
        message.Checked!.CopyTo(_packet, context.WaitedSince(store.TimeOf(block), message.Checked.ExpirySeconds ?? 0));
        if (!AddsProperties) return;
        var (properties, isRecord) = (_packet.UserProperties, message.Route.Client.Length == 0);
        Utf8.TryWrite(_id, CultureInfo.InvariantCulture, $"{block.Id.AsSpan()}{message.Index}", out var length);
        properties.Add(new("massif-id", isRecord ? block.Id.AsMemory() : _id.AsMemory(0, length)));
        Utf8.TryWrite(_position, CultureInfo.InvariantCulture, $"{block.End.Position}/{message.Index}", out length);
        if (!block.IsDirect) properties.Add(new("massif-position", _position.AsMemory(0, length)));
        if (!isRecord) properties.Add(new("massif-publisher", message.Route.ClientBytes.AsMemory()));
        if (lost.Expired + lost.Overflow + lost.Rejected is > 0 and var count) properties.Add(new("massif-lost", TextOf(count)));
        if (lost.Gaps > 0) properties.Add(new("massif-gaps", TextOf(lost.Gaps)));
        if (lost.CrashGaps > 0) properties.Add(new("massif-crash-gaps", TextOf(lost.CrashGaps)));
    }

    private void Notify()
    {
        if (!session.Subscriptions.WantsLosses) return;
        var json = JsonSerializer.SerializeToUtf8Bytes(session.Losses.ForNotice, ApiJson.Options);
        wire.Write(
            new MqttPublishPacket { Topic = Topic.Lost, PayloadSegment = json },
            [.. session.Subscriptions.Scanned.Where(one => one.Id > 0 && one.Matches(Topic.Lost)).Select(one => one.Id)]);
        (session.Losses.ForNotice, session.IsDirty) = (default, true);
    }
}
