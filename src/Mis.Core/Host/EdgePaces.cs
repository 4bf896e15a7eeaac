using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Topics;

namespace Massif.Mis.Core;

/// <summary>Says how often each edge may send bulk batches before this core gathers them (H11).</summary>
/// <param name="domain">The domain.</param>
/// <param name="topics">The topics of the broker; null if the domain has none.</param>
internal sealed class EdgePaces(DomainDescription domain, AgreedTopics? topics)
{
    private readonly Dictionary<ushort, int?> _tenants = [];
    private TopicTable? _table;

    /// <summary>Returns for how many tenants an edge sends; null if it may carry MQTT messages, for which subscribers wait.</summary>
    public int? TenantsOf(ushort edge)
    {
        if (_table != topics?.Table) _tenants.Clear();
        _table = topics?.Table;
        if (_tenants.TryGetValue(edge, out var known)) return known;
        var node = domain.Nodes[edge];
        var tenants = domain.PresentTenants().Count(tenant => node.MayDeliver(tenant.Name));
        return _tenants[edge] = _table?.Topics.Any(topic => MayEnter(topic, node)) == true ? null : Math.Max(1, tenants);
    }

    private static bool MayEnter(Topic topic, DomainNode edge) =>
        topic.Publish.Count > 0 && (topic.Edges.Count == 0 || topic.Edges.Contains(edge.Id));
}
