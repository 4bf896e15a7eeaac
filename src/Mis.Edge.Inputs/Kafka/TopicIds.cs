using Confluent.Kafka;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>Asks the brokers for the IDs of topics. A topic that is recreated gets another; before Kafka 2.8 all have the same.</summary>
internal static class TopicIds
{
    /// <summary>Returns the ID of each topic. Blocks the calling thread.</summary>
    /// <exception cref="KafkaException">The brokers do not answer, or lack one of the topics.</exception>
    public static Dictionary<string, string> Read(IClient client, IEnumerable<string> topics, TimeSpan timeout)
    {
        using var admin = new DependentAdminClientBuilder(client.Handle).Build();
        var describing = admin.DescribeTopicsAsync(TopicCollection.OfTopicNames(topics), new() { RequestTimeout = timeout });
        return describing.GetAwaiter().GetResult().TopicDescriptions
            .Where(topic => IsUsable(topic.TopicId))
            .ToDictionary(topic => topic.Name, topic => $"{topic.TopicId}");
    }

    /// <summary>Brokers before Kafka 2.8 report zero, which would not tell a recreated topic from the old one.</summary>
    public static bool IsUsable(Uuid? id) => id is not null && (id.MostSignificantBits | id.LeastSignificantBits) != 0;
}
