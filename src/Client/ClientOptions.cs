using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Massif.Domain;

namespace Massif.Client;

/// <summary>The address of one replica's API.</summary>
/// <param name="Id">Its id in the domain description, which must be in its certificate.</param>
/// <param name="Host">Address or host name.</param>
/// <param name="Port">Port of the API.</param>
public sealed record ReplicaAddress(string Id, string Host, int Port)
{
    /// <summary>
    /// Gets the public key that the domain description pins (SubjectPublicKeyInfo, DER). The replica is trusted by this key alone, whoever
    /// signed its certificate.
    /// </summary>
    public ReadOnlyMemory<byte> PublicKey { get; init; }
}

/// <summary>The information that a client needs to query a domain.</summary>
/// <param name="Domain">Name of the domain, as in its certificates.</param>
/// <param name="Faults">f, the number of replicas that may be Byzantine. An answer of f+1 identical replicas is accepted.</param>
/// <param name="Replicas">All replicas, in the order of the domain description.</param>
/// <param name="Certificate">The operator's certificate with its key.</param>
/// <param name="Tenant">The tenant for which the client reads and signs. The known description may not have it yet.</param>
public sealed record ClientOptions(
    string Domain,
    int Faults,
    IReadOnlyList<ReplicaAddress> Replicas,
    X509Certificate2 Certificate,
    string Tenant)
{
    /// <summary>Gets how long a replica may take before it counts as silent. Default 2 s.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Gets the longer limit that applies while more than f replicas have not answered. The likely reason is then a busy machine, not
    /// so many faults. Default 10 s.
    /// </summary>
    public TimeSpan LongestTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Gets whether a search gives every replica <see cref="Timeout"/> to answer. By default the last ones get less once enough have
    /// answered, so that a dead replica delays nobody for long.
    /// </summary>
    public bool SearchWaitsForAll { get; init; }

    /// <summary>Gets the callback for a one-line message when a query takes longer than <see cref="Timeout"/> for that reason.</summary>
    public Action<string>? OnSlow { get; init; }

    /// <summary>
    /// Gets the silence after which a live stream counts as broken. Default 5 s; replicas send a heartbeat every second.
    /// </summary>
    public TimeSpan StreamTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Gets the longest event or alarm of a live stream, in bytes of JSON; longer ones are skipped. Default 4 MiB: the longest event that
    /// the format allows has less, even when every byte of it is escaped (tests/Events.Tests/FieldLimitTests.cs).
    /// </summary>
    public int LineBytesMax { get; init; } = 4 * 1024 * 1024;

    /// <summary>Gets the pause before a broken live stream is opened again. Default 500 ms.</summary>
    public TimeSpan RetryPause { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Gets whether the domain restricts this operator to channels, so that the cores deny requests for other data.</summary>
    public bool IsRestricted { get; init; }

    /// <summary>Gets whether the cores deny stages that read tables, assets or indicator lists.</summary>
    public bool ReadsOnlyEvents { get; init; }

    /// <summary>Gets the source of the cores' current keys; null to accept only those in <see cref="Replicas"/>.</summary>
    public DomainFollower? Follower { get; init; }

    /// <summary>Gets the function that merges the partial SQL rows of several domains locally; null to refuse such searches.</summary>
    /// <remarks>It takes the statement, the rows and the most rows to return, and returns the response.</remarks>
    public Func<string, ReadOnlyMemory<byte>, int, CancellationToken, Task<JsonElement>>? MergeSql { get; init; }

    /// <summary>Gets how many replicas must give the same answer, so that at least one of them is correct: f + 1.</summary>
    public int OneCorrect => Faults + 1;

    /// <summary>Gets the ways to count the responses.</summary>
    public Votes Votes => new(Faults);

    /// <summary>Gets how many replicas answer if at most f are faulty: n - f.</summary>
    public int AllCorrect => Replicas.Count - Faults;

    /// <summary>Explains why a request for data that belongs to no single channel has no result.</summary>
    /// <param name="what">The data, such as "the list of users".</param>
    public string WhyUnknown(string what) => IsRestricted
        ? $"An operator who is restricted to channels cannot read {what}."
        : $"Fewer than f + 1 cores agree on {what}. See: massif status";

    /// <summary>Returns "fewer than f + 1" with a plural noun, in words that also suit a single core.</summary>
    public string TooFew(string what = "cores", bool beginsSentence = false) =>
        Faults == 0 ? $"{(beginsSentence ? "No" : "no")} {what}" : $"{(beginsSentence ? "Fewer" : "fewer")} than {OneCorrect} {what}";

    /// <summary>Gets the number of events from which a search is sliced. Below it all cores are asked, which names every liar.</summary>
    internal long SlicedFromEvents { get; init; } = 128 * 1024;

    /// <summary>Gets about the most events in a slice.</summary>
    internal long MaxSliceEvents { get; init; } = 8 * 1024 * 1024;

    /// <summary>Gets the number of events from which slices save more time than a download for their merge takes.</summary>
    internal long MergedFromEvents { get; init; } = 2 * 1024 * 1024;

    /// <summary>Gets the same for SQL. Each slice and the merge start a process, which costs as much as a long scan.</summary>
    internal long SlicedSqlFromEvents { get; init; } = 16 * 1024 * 1024;

    /// <summary>Gets whether epochs end without anybody's action, so that all cores can be briefly unavailable at any time.</summary>
    internal bool ExpectsRenewals => Follower is { Current.HasWardens: true };

    /// <summary>Gets the feature level of the description that they were made from. The domain may have a higher one by now.</summary>
    internal int FeatureLevel { get; private init; } = FeatureLevels.Newest;

    /// <summary>Returns the default options for a tenant at the cores of a domain description.</summary>
    public static ClientOptions For(DomainDescription domain, X509Certificate2 certificate, string tenant) =>
        new(domain.Name, domain.Quorums.Faults, [.. domain.Replicas.Select(AddressOf)], certificate, tenant)
        {
            FeatureLevel = domain.FeatureLevel,
        };

    /// <summary>Returns these options for the cores of another epoch.</summary>
    public ClientOptions In(DomainDescription domain) =>
        this with { Faults = domain.Quorums.Faults, Replicas = [.. domain.Replicas.Select(AddressOf)] };

    private static ReplicaAddress AddressOf(DomainNode node) =>
        new(node.Id, node.ApiAddress!.Value.Host, node.ApiAddress.Value.Port) { PublicKey = node.PublicKey };
}
