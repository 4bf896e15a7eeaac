using System.Security.Cryptography.X509Certificates;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Admin;

/// <summary>What the checks know about the domain.</summary>
/// <param name="Description">The domain description.</param>
/// <param name="Client">Asks the replicas.</param>
/// <param name="Status">What they answered before the first check.</param>
/// <param name="Operator">The certificate of the operator.</param>
/// <param name="Nodes">The directories of nodes beside the domain description; empty in a copy of <c>clients/operator</c>.</param>
/// <param name="Edges">Addresses of edges that the operator has named.</param>
/// <param name="Timeout">Time limit for each test.</param>
internal sealed record CheckedDomain(
    DomainDescription Description,
    VotingClient Client,
    DomainStatus Status,
    X509Certificate2 Operator,
    IReadOnlyList<NodeDirectory> Nodes,
    IReadOnlyDictionary<string, HostPort> Edges,
    TimeSpan Timeout)
{
    /// <summary>Gets the operator's <c>ca.pem</c>, which counts while the description names no CA.</summary>
    public string AuthorityFile { get; init; } = "ca.pem";

    /// <summary>Gets the domain directory, which has the addresses of edges that joined by token.</summary>
    public string Home { get; init; } = ".";

    /// <summary>Gets the events that were sent through edges, and that f+1 replicas have shown.</summary>
    public List<EventId> Arrived { get; } = [];

    /// <summary>Gets the replicas that answered, with their reports.</summary>
    public IReadOnlyList<(string Id, ReplicaReport Report)> Answers =>
        [.. Status.Replicas.Where(replica => replica.Report is not null).Select(replica => (replica.Id, replica.Report!))];

    /// <summary>Gets whether cores without the replicated state leave fewer than f + 1 that can say what it contains.</summary>
    public bool LacksState => Answers.Count(core => core.Report.LacksState != true) is var others
        && others < Answers.Count && others < Description.Quorums.OneCorrect;
}
