using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Tells a tenant of a recent restore or recovery. The provider has seen the output of that command.</summary>
internal sealed class RestoreCheck : IDomainCheck
{
    private static readonly TimeSpan NoticePeriod = TimeSpan.FromDays(30);

    /// <inheritdoc />
    public string Name => "restore";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel) =>
        domain.Client.Options.Tenant == DomainTenant.DefaultName || !domain.Description.Has(Feature.RestoreNotices)
            ? []
            : [.. Check(await domain.Client.GetHistoryAsync(cancel) ?? [], TimeProvider.System.GetUtcNow())];

    /// <summary>Returns a warning for each recent notice in a history.</summary>
    internal static IEnumerable<Finding> Check(IEnumerable<PastDecision> history, DateTimeOffset now) =>
        from entry in history
        where now - entry.Time < NoticePeriod
        from change in entry.Details ?? []
        where change.Code == LostDecisions.Code
        select Finding.Warning(LostDecisions.Describe(change), $"{LostDecisions.Remedy}; see: massif history");
}
