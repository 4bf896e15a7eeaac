namespace Massif.Domain;

/// <summary>Which epochs a proposal outlasts at feature level 2, whose descriptions do not count renewals.</summary>
internal static class Level2Proposals
{
    /// <summary>Returns whether each epoch after an earlier one is that in which a supervised core got its current keys.</summary>
    public static bool HasOnlyNewKeysSince(DomainDescription domain, uint epoch) => epoch < domain.Epoch && domain.RestartState is null
        && domain.Replicas.Where(core => core.Warden is not null && core.Since > epoch).DistinctBy(core => core.Since).Count()
            == domain.Epoch - epoch;
}
