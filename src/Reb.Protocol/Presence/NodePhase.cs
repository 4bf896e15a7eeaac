namespace Massif.Reb.Protocol;

/// <summary>The agreed reachability of a node (T16).</summary>
/// <param name="Changes">How often it has changed between up and down. Every node starts as up.</param>
public readonly record struct NodePhase(uint Changes)
{
    /// <summary>Gets whether the node is down.</summary>
    public bool IsDown => Changes % 2 == 1;

    /// <summary>Gets the phase that follows.</summary>
    public NodePhase Next => new(Changes + 1);

    /// <summary>Returns the only statement that ends this phase. It names the phase, so it cannot end a later one.</summary>
    /// <param name="node">The index of the node in the domain description.</param>
    public CoreStatement EndedBy(ushort node) => new(IsDown ? StatementKind.NodeUp : StatementKind.NodeDown, node, new(Changes, 0, 0, 0));
}
