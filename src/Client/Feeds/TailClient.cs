namespace Massif.Client;

/// <summary>Follows the feed.</summary>
public static class TailClient
{
    /// <summary>Follows new events or alarms. It reports the ID of each core from which items begin to arrive.</summary>
    public static IAsyncEnumerable<TailEntry> TailAsync(
        this VotingClient client, TailKind kind, CancellationToken cancel, Action<string>? connected = null) =>
        client.OpenTail(new(kind) { Connected = connected }).RunAsync(cancel);

    /// <summary>
    /// Returns a reader of events or alarms from any place on. Each comes once, in the one order of the domain, when f+1 replicas have sent
    /// identical bytes for it. If connections break or the caller is slow, nothing is missed.
    /// </summary>
    public static Tail OpenTail(this VotingClient client, TailRequest request) => new(request, client.Options, client.Connections);
}
