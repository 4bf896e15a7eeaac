using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Massif.Broker.Queues;
using Massif.Broker.Sessions;
using Massif.Contracts;
using Massif.Reb.Protocol;
using Massif.Storage;
using Massif.Telemetry;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Broker.Clients;

/// <summary>Sends the messages of a session over its connection, as fast as the client reads and acknowledges them.</summary>
internal sealed class Delivery(BrokerContext context, MessageStore store, ClientWire wire, Session session, int receiveMaximum)
{
    private const int BudgetPerTurn = 8 * 1024;

    private readonly Queue<SentMessage> _toResend = new(session.InFlight.All);
    private readonly RecordAddress[] _resendAt = new RecordAddress[Lane.Count];
    private readonly MqttPublishPacket _packet = new() { UserProperties = [] };
    private readonly byte[] _id = new byte[160], _position = new byte[32];
    private readonly Counters.Counter _delivered = context.Parts.Counters.Of("massif_mqtt_delivered_total");
    private Instant _progressAt = context.Now;
    private int _directBudget; // Separate, so that a core that floods a crash-tolerant topic cannot starve the others.
    private bool _wasDirect;

    /// <summary>Gets since when the client owes an acknowledgment without sending any; null if it owes none.</summary>
    public Instant? WaitingSince => Outstanding > 0 ? _progressAt : null;

    private int Outstanding => session.InFlight.Count - _toResend.Count;

    private bool HasRoom => wire.WaitingBytes < ClientWire.DeliveryBytesMax && Outstanding < receiveMaximum;

    public void OnAcknowledged(ushort id)
    {
        if (session.InFlight.Remove(id)) (_progressAt, session.IsDirty) = (context.Now, true);
    }

    /// <summary>Writes what fits. Returns whether it stopped only to give other clients their turn.</summary>
    public bool Advance()
    {
        if (Outstanding <= 0) _progressAt = context.Now;
        while (HasRoom && _toResend.TryDequeue(out var sent)) Resend(sent);
        var budget = _directBudget = BudgetPerTurn;
        while (HasRoom && !session.InFlight.IsFull && TryChoose(ref budget, out var reader))
        {
            if (session.Losses.ForNotice != default) Notify();
            if (reader is null) break;
            Send(reader);
        }

        foreach (var reader in session.Readers) reader.Release();
        _packet.Payload = default;
        return budget <= 0 || _directBudget <= 0;
    }

    private static ReadOnlyMemory<byte> TextOf(long number) => Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Merges the ordered queues by position (B11). Crash-tolerant messages alternate with the result.</summary>
    private bool TryChoose(ref int budget, out LaneReader? next)
    {
        var (bulk, urgent, direct) = (session.Readers[Lane.Bulk], session.Readers[Lane.Urgent], session.Readers[Lane.Direct]);
        next = null;
        var hasDirect = direct.Seek(ref _directBudget) && direct.Block is not null;
        if (store.IsAligned && (!hasDirect || _wasDirect))
        {
            if (!urgent.Seek(ref budget)) return false;
            var overtakes = urgent.Block is { } block
                && context.Table.Topics[block.Messages[urgent.Number].Topic].Order != TopicOrder.Total;
            if (!overtakes && !bulk.Seek(ref budget)) return false;
            var isUrgentFirst = bulk.Block is null || (urgent.Block is not null && bulk.Block.End.IsAfter(urgent.Block.End));
            next = overtakes || isUrgentFirst ? urgent : bulk;
        }

        if (next?.Block is null) next = hasDirect ? direct : null;
        _wasDirect = next == direct;
        return true;
    }

    private void Send(LaneReader reader)
    {
        var (block, lost) = (reader.Block!, session.Losses.ForMessage);
        ref readonly var message = ref block.Messages[reader.Number];
        (_packet.PacketIdentifier, _packet.Dup) = (reader.Qos == 0 ? default : session.InFlight.NextId, false);
        if (Write(block, message, lost))
        {
            if (reader.Qos > 0) session.InFlight.Add(reader.Lane, block.PlaceOf(message), lost);
            (session.Losses.ForMessage, session.IsDirty) = (default, true);
            _delivered.Add();
        }

        reader.Take();
    }

    private void Resend(in SentMessage sent)
    {
        if (!session.InFlight.Contains(sent.Id) || TryResend(sent)) return;
        session.InFlight.Remove(sent.Id);
        session.Losses.ForMessage = session.Losses.ForMessage.Plus(sent.Lost);
    }

    private bool TryResend(in SentMessage sent)
    {
        var block = store.Logs[sent.Lane].Find(sent.Before, ref _resendAt[sent.Lane]);
        if (block is null || block.End != sent.Place with { Index = Place.End })
        {
            session.Losses.AddOverflow();
            return false;
        }

        ref var message = ref block.Messages[block.CountUpTo(sent.Before)];
        if (!context.Table.MaySubscribe(message.Topic, session.Client)) return false;
        if (block.Check(ref message, context) is null)
        {
            session.Losses.AddRejected("protection");
            return false;
        }

        (_packet.PacketIdentifier, _packet.Dup) = (sent.Id, true);
        return Write(block, message, sent.Lost);
    }

    private bool Write(MessageBlock block, in Message message, LossCounts lost)
    {
        (_packet.Topic, _packet.Payload) = (message.Route.TopicName, new(block.PayloadOf(message)));
        _packet.QualityOfServiceLevel = (MqttQualityOfServiceLevel)Math.Sign(_packet.PacketIdentifier);
        if (wire.Codec.IsVersion5) SetProperties(block, message, lost);
        if (wire.Write(_packet)) return true;
        _packet.UserProperties.RemoveAll(static one => one.Name is "massif-id" or "massif-position" or "massif-publisher");
        if (wire.Write(_packet)) return true;
        session.Losses.AddRejected("too_large");
        return false;
    }

    private void SetProperties(MessageBlock block, in Message message, LossCounts lost)
    {
        message.Checked!.CopyTo(_packet, context.WaitedSince(store.TimeOf(block), message.Checked.ExpirySeconds ?? 0));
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
        wire.Write(new MqttPublishPacket
        {
            Topic = Topic.Lost,
            PayloadSegment = JsonSerializer.SerializeToUtf8Bytes(session.Losses.ForNotice, ApiJson.Options),
        });
        (session.Losses.ForNotice, session.IsDirty) = (default, true);
    }
}
