using Massif.Admin;
using Massif.Contracts;

namespace Massif.Backup;

/// <summary>Takes from the broker's restored table the clients, credentials and rights that a later one lacks.</summary>
internal static class TopicRevocations
{
    /// <summary>Returns the decision; null if none is needed.</summary>
    public static TopicDecision? Plan(TopicTable restored, SavedTopics later)
    {
        var clients = later.Clients.ToDictionary(client => client.Name);
        var topics = later.Topics.ToDictionary(topic => topic.Name);
        var decision = new TopicDecision(
            [.. restored.Clients.Select(client => Plan(client, clients.GetValueOrDefault(client.Name))).OfType<ClientEdit>()],
            [.. restored.Topics.Select(topic => Plan(topic, topics.GetValueOrDefault(topic.Name), clients)).OfType<TopicEdit>()]);
        return decision.Clients.Count + decision.Topics.Count > 0 ? decision : null;
    }

    private static ClientEdit? Plan(TopicClient client, TopicClient? later)
    {
        if (later is null) return new(TopicAction.Remove, client.Name);

        // The other keys do not sign in, and a restored topic may require them, so they are only replaced.
        var edit = new ClientEdit(
            TopicAction.Set, client.Name, Replace(client.PasswordSha256, later.PasswordSha256 ?? ""),
            Replace(client.CertificateKeySha256, later.CertificateKeySha256 ?? ""), Replace(client.SigningKey, later.SigningKey),
            Replace(client.EncryptionKey, later.EncryptionKey));
        return edit == new ClientEdit(TopicAction.Set, client.Name) ? null : edit;

        static string? Replace(string? restored, string? next) => restored is null || restored == next ? null : next;
    }

    // A removed client loses its rights by itself, and can no longer be named.
    private static TopicEdit? Plan(Topic topic, Topic? later, Dictionary<string, TopicClient> clients)
    {
        List<string> publishers = [.. topic.Publish.Except(later?.Publish ?? []).Where(clients.ContainsKey)];
        List<string> subscribers = [.. topic.Subscribe.Except(later?.Subscribe ?? []).Where(clients.ContainsKey)];
        return publishers.Count + subscribers.Count > 0 ? new(TopicAction.Revoke, topic.Name, publishers, subscribers) : null;
    }
}
