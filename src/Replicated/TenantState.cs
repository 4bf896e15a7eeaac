using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Detection;

namespace Massif.Replicated;

/// <summary>The applications of one tenant, and whether they take part in the cut under way.</summary>
internal sealed class TenantState
{
    public TenantState(ReplicatedState state)
    {
        State = state;
        Correlation = state.Correlation;
        SourceEdges = [.. state.Domain.SourceEdges.Select(edge => edge.Index.Value)];
        foreach (var application in state.Applications) Applications.Add(application);
    }

    public ReplicatedState State { get; }

    public Correlation Correlation { get; }

    /// <summary>Gets the positions of the edges that may send its events.</summary>
    public HashSet<ushort> SourceEdges { get; }

    public DomainTenant Tenant => State.Domain.Tenant;

    public Applications Applications { get; } = new();

    public bool IsInCut { get; set; }

    /// <summary>Gets whether batches wait for their place in time, which any cut can give them.</summary>
    public bool HasWaitingBatches => Correlation.Waiting > 0;
}
