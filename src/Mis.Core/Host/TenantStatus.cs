using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core;

/// <summary>Reduces what a core reports about itself to what one tenant may know.</summary>
/// <remarks>Each property is copied by name, so a new one is not disclosed until somebody adds it here.</remarks>
internal static class TenantStatus
{
    // The cause can name the nodes, files or amounts of other tenants.
    private const string AskProvider = "the provider can see the cause";

    /// <summary>Returns the status of a tenant. It must run in a turn of the host.</summary>
    public static ReplicaReport Of(ReplicaReport whole, CoreHost host, DomainTenant tenant)
    {
        var state = host.State.Of(tenant.Number) ?? throw new Api.StateMissingException();
        var view = state.Domain;
        // The sequence numbers of a shared edge count the batches of all its tenants.
        var own = view.OwnEdges.Select(edge => edge.Id).ToHashSet();
        var quotas = host.Replica.QuotaWarnings(host.Now).Where(one => one.Tenant.Number == tenant.Number).Select(one => one.Text);
        return new()
        {
            NodeId = whole.NodeId,
            Version = whole.Version,
            Runtime = whole.Runtime,
            ProcessId = whole.ProcessId,
            StartCounter = whole.StartCounter,
            Epoch = whole.Epoch,
            VoteLog = whole.VoteLog,
            LacksState = whole.LacksState,
            TimeOffsetSeconds = whole.TimeOffsetSeconds,
            RulesDigest = Convert.ToHexStringLower(state.Correlation.Rules.Digest.AsSpan()),
            Alarms = state.Correlation.Store.Alarms,
            AlarmsChanging = state.Correlation.ChangedAlarms,
            EventsDelivered = state.Correlation.EventsApplied,
            DiskTrouble = whole.DiskTrouble is null ? null : AskProvider,
            ArchiveTrouble = whole.ArchiveTrouble is null ? null : AskProvider,
            OrderTrouble = whole.OrderTrouble is null ? null : $"correlation is stalled; {AskProvider}",
            AgreementTrouble = whole.AgreementTrouble is null ? null : $"new events cannot be agreed on; {AskProvider}",
            StreamTroubles = [.. whole.StreamTroubles.Where(error => view.SourceEdges.Any(edge => IsAbout(error, edge)))],
            Warnings = [.. state.Correlation.Clocks.Warnings, .. host.WarningsOf(view.OwnEdges), .. quotas],
            EdgeTroubles = [.. state.EdgeErrors.All.Select(one => new EdgeTroubleReport(one.Edge, one.Reason))],
            EdgeMembers = [.. whole.EdgeMembers.Where(member => own.Contains(member.Edge))],
            Streams = [.. whole.Streams.Where(stream => own.Contains(stream.Edge))],
            Gaps = [.. whole.Gaps.Where(gap => own.Contains(gap.Edge))],
            Evidence = [.. whole.Evidence.Where(conflict => own.Contains(conflict.Against) && IsOfOwnBatch(conflict))],
            Peers = [.. whole.Peers.Where(peer => IsKnown(view, peer.Id))],
            Outputs = [.. OutputsOf(whole, tenant)],
        };

        bool IsOfOwnBatch(EvidenceReport conflict) => own.Contains(conflict.Instance.Split('/')[0]);
    }

    /// <summary>Returns the features without the digests of the state, whose counts include all tenants.</summary>
    public static CoreFeatures Of(CoreFeatures whole, DomainDescription view) =>
        new(whole.SupportedLevel, whole.FeatureLevel, whole.Epoch, [.. whole.Peers.Where(peer => IsKnown(view, peer.Id))], []);

    /// <summary>Returns the paths of the edges that send a tenant's events.</summary>
    public static PathsResponse Of(PathsResponse whole, DomainDescription view) => new(
        whole.FeatureLevel,
        [.. whole.Edges.Where(edge => IsKnown(view, edge))],
        [.. whole.Reports.Where(report => IsKnown(view, report.Edge))]);

    private static IEnumerable<OutputReport> OutputsOf(ReplicaReport whole, DomainTenant tenant) =>
        from output in whole.Outputs
        let parts = DomainTenant.Split(output.Name)
        where parts.Tenant == tenant.Name
        select output with { Name = parts.Name };

    private static bool IsKnown(DomainDescription view, string id) => view.Find(id) is { } node && TenantCopy.Has(node, view.Tenant);

    private static bool IsAbout(string error, DomainNode edge) => error.StartsWith($"events of {edge.Id} ", StringComparison.Ordinal);
}
