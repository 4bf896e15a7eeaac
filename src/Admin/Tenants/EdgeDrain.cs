using Massif.Domain;

namespace Massif.Admin;

/// <summary>Applies a description without losing the spooled events of a tenant that it takes from a shared edge.</summary>
/// <remarks>
/// That needs two epochs. In the first, the edge is <see cref="DomainNode.Draining"/> the tenant: it stops reading, and the cores still
/// accept its batches. The second begins when they have the whole spool, and ends that right.
/// </remarks>
internal static class EdgeDrain
{
    public static async Task<ChangeResult> ApplyAsync(
        DomainSession session, DomainDescription wanted, bool yes, CancellationToken cancel)
    {
        var present = session.Domain;
        var first = DomainEdit.Next(present, wanted, node => Drain(present, wanted, node));
        var change = new DomainChange(session, yes) { BeforeSigning = end => AwaitSpoolsAsync(session, first, end) };
        var draining = first.Edges.Where(edge => LostBy(first, wanted, edge.Id).Count > 0).Select(edge => edge.Id).ToList();
        if (draining.Count == 0) return await change.RunAsync(first, [], "", cancel);

        var rest = $"The cores accept the spool of {string.Join(", ", draining)} until \"draining\" is removed from the description.";
        session.Say(rest);
        await change.RunAsync(first, [], "", cancel);
        var last = DomainEdit.Next(session.Domain, [.. session.Domain.Nodes.Select(EndDraining)]);
        try
        {
            await AwaitSpoolsAsync(session, last, cancel);
        }
        catch (OperationException)
        {
            throw Failure.NotDone(
                $"The change is applied, but the cores do not have all spooled events yet. See: massif status. {rest} " +
                "Do that later, with: massif domain apply");
        }

        return await new DomainChange(session, yes: true).RunAsync(last, [], "", cancel);

        DomainNode EndDraining(DomainNode node) =>
            draining.Contains(node.Id) ? node with { Draining = wanted.Find(node.Id)!.Draining } : node;
    }

    /// <summary>Returns a node of the wanted description that is draining the tenants which it serves now, and would lose.</summary>
    private static DomainNode Drain(DomainDescription present, DomainDescription wanted, DomainNode node)
    {
        var lost = LostBy(present, wanted, node.Id).Where(name => present.Find(node.Id)!.MayServe(name));
        return node with { Draining = [.. node.Draining.Union(lost)] };
    }

    /// <summary>Returns the living tenants whose batches the cores accept from an edge in one epoch, and not in the next.</summary>
    private static List<string> LostBy(DomainDescription before, DomainDescription after, string id) =>
        before.Find(id) is { Role: NodeRole.Edge } edge && after.Find(id) is { Role: NodeRole.Edge } next
            ? [.. after.PresentTenants().Select(tenant => tenant.Name)
                .Where(name => before.FindTenant(name) is not null && edge.MayDeliver(name) && !next.MayDeliver(name))]
            : [];

    private static async Task AwaitSpoolsAsync(DomainSession session, DomainDescription next, CancellationToken cancel)
    {
        foreach (var edge in session.Domain.Edges.Where(edge => LostBy(session.Domain, next, edge.Id).Count > 0))
            await EdgeBacklog.EndAsync(session, edge.Id, cancel);
    }
}
