using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reports cores that share their administrators, however many machines and sites they have.</summary>
internal sealed class ClusterCheck : StateCheck
{
    public override string Name => "clusters";

    public override bool WorksWithoutReplicas => true;

    /// <summary>Returns the declared cluster, or else the one that the name of a Kubernetes Service reveals.</summary>
    public static string? ClusterOf(DomainNode node) => node.Cluster ?? node.Addresses
        .Select(address => address.Host.TrimEnd('.').Split('.') is [_, _, "svc", .. var zone] ? string.Join('.', zone) : null)
        .Select(zone => zone == "" ? "cluster.local" : zone).FirstOrDefault(zone => zone is not null);

    protected override IEnumerable<Finding> Look(CheckedDomain domain) =>
        from cluster in domain.Description.Replicas.ToLookup(ClusterOf)
        where cluster.Key is not null
        let fact = $"the cluster {cluster.Key} runs {string.Join(", ", cluster)}"
        select cluster.Count() <= domain.Description.Quorums.Faults
            ? Finding.Ok($"{fact}: the domain survives its compromise")
            : Finding.Warning(
                $"{fact}, and is one point of compromise: whoever controls it controls the domain, whatever the machines and sites",
                "give each cluster at most f cores; see docs/operate/kubernetes.md");
}
