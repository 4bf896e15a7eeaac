using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Simulation.Mqtt;

/// <summary>The topics, clients and rights of the broker scenario. A client's password is its name.</summary>
internal static class TopicPlan
{
    public const string Bulk = "bulk", Urgent = "urgent", Hashed = "hashed", Crash = "crash";

    /// <summary>The subscriber that loses its right to <see cref="Bulk"/>. It never has a right to publish.</summary>
    public const string Revoked = "revoked";

    public static readonly string[] Topics = [Bulk, Urgent, Hashed, Crash];
    public static readonly string[] Publishers = ["publisher-0", "publisher-1"];
    public static readonly string[] Subscribers = ["subscriber-0", "subscriber-1", "subscriber-2", "subscriber-3", Revoked];

    public static TopicDecision Revocation { get; } = new([], [new(TopicAction.Revoke, Bulk, Subscribe: [Revoked])]);

    /// <summary>Returns the first decision. Only the given edges may pass on messages of <see cref="Bulk"/>.</summary>
    public static TopicDecision Creation(string[] edges, TopicOrder? urgentOrder = null) => new(
        [
            .. Publishers.Concat(Subscribers).Select(name =>
                new ClientEdit(TopicAction.Add, name, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name))))),
        ],
        [
            new(TopicAction.Add, Bulk, Publishers, Subscribers, Edges: edges),
            new(TopicAction.Add, Urgent, Publishers, Subscribers, Channel: "urgent", Order: urgentOrder),
            new(TopicAction.Add, Hashed, Publishers, Subscribers, Protect: TopicProtection.Hash),
            new(TopicAction.Add, Crash, Publishers, Subscribers, Order: TopicOrder.None, Tolerate: TopicTolerance.Crash),
        ]);

    /// <summary>Returns a bundle with a message that nobody published.</summary>
    public static byte[] Forged(string topic, string client, bool isDirect = false)
    {
        var bundle = new ArrayBufferWriter<byte>();
        new PublishedMessage
        {
            Qos = 1,
            IsDirect = isDirect,
            Address = [127, 0, 0, 1],
            Client = Encoding.UTF8.GetBytes(client),
            ClientId = "forged"u8,
            Topic = Encoding.UTF8.GetBytes(topic),
            Payload = "forged"u8,
        }.WriteTo(bundle);
        return bundle.WrittenSpan.ToArray();
    }
}
