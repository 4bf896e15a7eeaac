using Massif.Domain;
using Massif.Reb.Kernel;

namespace Massif.Replicated.Tenants;

/// <summary>The applications of one tenant, and whether they take part in the cut under way.</summary>
internal sealed class TenantState
{
    public TenantState(ReplicatedState state)
    {
        State = state;
        foreach (var application in state.Applications) Applications.Add(application);
    }

    public ReplicatedState State { get; }

    public DomainTenant Tenant => State.Domain.Tenant;

    public Applications Applications { get; } = new();

    public bool IsInCut { get; set; }

    /// <summary>Gets whether batches wait for their place in time, which any cut can give them.</summary>
    public bool HasWaitingBatches => State.Correlation.Waiting > 0;

    /// <summary>Gets or sets when its applications wanted a cut when they were last called. It is not replicated.</summary>
    public long? Deadline { get; set; }
}
