using System.Text;
using Massif.Broker.Packets;
using Massif.Broker.Queues;
using Massif.Broker.Sessions;
using Massif.Contracts;
using Massif.Reb.Protocol;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Broker.Clients;

/// <summary>Applies SUBSCRIBE and UNSUBSCRIBE to a session. Each method returns what writes the response.</summary>
internal sealed class SubscriptionRequests(BrokerContext context, MessageStore store, ClientWire wire, Session session)
{
    public const int SubscriptionsMax = 1024, ConditionsMax = 16;

    // A gateway that is catching up must not pass old messages to a new subscription. This much allows for its clock.
    private const long LagMax = 60 * BrokerContext.Second;

    public Action Subscribe(MqttSubscribePacket packet)
    {
        var conditions = (packet.UserProperties ?? []).Where(one => one.Name == "where")
            .Select(one => Encoding.UTF8.GetString(one.ValueBuffer.Span)).ToList();
        var where = conditions.Count > 1 ? string.Join(" and ", conditions.Select(one => $"({one})")) : conditions.FirstOrDefault();
        var (codes, first) = (new List<MqttSubscribeReasonCode>(), default(Reason));
        var count = session.Subscriptions.All.Count;
        foreach (var filter in packet.TopicFilters)
        {
            var rejection = codes.Count >= (where is null ? SubscriptionsMax : ConditionsMax) ? TooMany
                : packet.SubscriptionIdentifier != 0 ? Reason.Identifier
                : Add(filter, filter.Topic == Topic.Lost ? null : where);
            if (rejection is not null) wire.CountRejected("subscribe", rejection);
            codes.Add((MqttSubscribeReasonCode)(rejection?.Code ?? QosOf(filter)));
            first ??= rejection;
        }

        session.HasChangedFilters |= session.Subscriptions.All.Count > count;
        return () => wire.Write(
            wire.WantsReasons ? first?.Text : null,
            text => new MqttSubAckPacket { PacketIdentifier = packet.PacketIdentifier, ReasonCodes = codes, ReasonString = text });
    }

    public Action Unsubscribe(MqttUnsubscribePacket packet)
    {
        var left = session.Subscriptions.All.Select(one => one.Filter).ToHashSet();
        var codes = packet.TopicFilters.ConvertAll(
            filter => left.Remove(filter) ? MqttUnsubscribeReasonCode.Success : MqttUnsubscribeReasonCode.NoSubscriptionExisted);
        session.HasChangedFilters |= left.Count < session.Subscriptions.All.Count;
        session.Subscriptions.All = [.. session.Subscriptions.All.Where(one => left.Contains(one.Filter))];
        return () => wire.Write(new MqttUnsubAckPacket { PacketIdentifier = packet.PacketIdentifier, ReasonCodes = codes });
    }

    private static Reason TooMany => Reason.Quota.Because("a session can have 1,024 subscriptions, 16 of them with a condition");

    private static byte QosOf(MqttTopicFilter filter) => (byte)Math.Min(1, (int)filter.QualityOfServiceLevel);

    private Reason? Add(MqttTopicFilter filter, string? where)
    {
        if (filter.Topic.StartsWith("$share/", StringComparison.Ordinal)) return Reason.Shared;
        if (TopicFilter.ErrorIn(filter.Topic) is { } error) return Reason.BadFilter.Because($"the topic filter {error}");
        var before = session.Subscriptions.All;
        var replaced = before.FirstOrDefault(one => one.Filter == filter.Topic); // Its queue stays.
        var start = Place.Max(store.HeadOf(Lane.Bulk), new(context.Wall - LagMax, 0, 0));
        var (since, sinceDirect) = (replaced?.Since ?? start, replaced?.SinceDirect ?? store.HeadOf(Lane.Direct).Time);
        var added = new Subscription(filter.Topic, QosOf(filter), filter.NoLocal, null, since, sinceDirect);
        if (!added.IsAllowed(context.Table, session.Client))
            return Reason.NotAuthorized.Because($"{session.Client} has no right to subscribe to {filter.Topic}");
        if (where is not null)
        {
            if (added.TopicsIn(context.Table, session.Client).FirstOrDefault(topic => topic.Tolerate == TopicTolerance.Crash) is { } crash)
                return Reason.BadCondition.Because($"where: {crash.Name} is crash-tolerant, so it is delivered before it is parsed");
            added = added with { Where = ContentFilter.Parse(where, filter.Topic, out var invalid) };
            if (added.Where is null) return Reason.BadCondition.Because($"where: {invalid}");
        }

        List<Subscription> after = [.. before.Where(one => !ReferenceEquals(one, replaced)), added];
        if (after.Count > SubscriptionsMax || after.Count(one => one.Where is not null) > ConditionsMax) return TooMany;
        foreach (var reader in session.Readers) reader.SkipIfIdle();
        session.Subscriptions.All = after;
        if (session.ExpirySeconds == 0 || SessionFormat.Write(session).Length <= RegisterValue.DataBytesMax) return null;
        session.Subscriptions.All = before;
        return Reason.Quota.Because("the subscriptions of a persistent session must fit into 4 KiB; use wildcards");
    }
}
