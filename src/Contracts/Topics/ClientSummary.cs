namespace Massif.Contracts;

/// <summary>A client as the command line and the console list it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Credentials">The kinds of credentials that it has.</param>
/// <param name="Publish">The topics to which it may publish.</param>
/// <param name="Subscribe">The topics to which it may subscribe.</param>
public sealed record ClientSummary(
    string Name, IReadOnlyList<string> Credentials, IReadOnlyList<string> Publish, IReadOnlyList<string> Subscribe)
{
    /// <summary>Returns all clients of a table.</summary>
    public static IReadOnlyList<ClientSummary> AllOf(TopicTable table)
    {
        var (publish, subscribe) = (ByClient(topic => topic.Publish), ByClient(topic => topic.Subscribe));
        return [.. table.Clients.Select(Of)];

        ClientSummary Of(TopicClient one) => new(one.Name, [.. CredentialsOf(one)], [.. publish[one.Name]], [.. subscribe[one.Name]]);

        ILookup<string, string> ByClient(Func<Topic, IEnumerable<string>> clients) => table.Topics
            .SelectMany(clients, (topic, client) => (topic, client)).ToLookup(right => right.client, right => right.topic.Name);
    }

    private static IEnumerable<string> CredentialsOf(TopicClient client)
    {
        if (client.PasswordSha256 is not null) yield return "password";
        if (client.CertificateKeySha256 is not null) yield return "certificate";
        if (client.SigningKey is not null) yield return "signing_key";
        if (client.EncryptionKey is not null) yield return "encryption_key";
    }
}
