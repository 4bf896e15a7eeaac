using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Paths;
using Massif.Reb.Wire;

namespace Massif.Mis.Core;

/// <summary>Converts the path reports of edges for the API.</summary>
internal static class PathListing
{
    /// <summary>Returns a copy of the reports. Must run in a turn of the host.</summary>
    public static PathsResponse Of(DomainDescription domain, PathProtocol? paths, Instant now) => new(
        domain.FeatureLevel,
        [.. domain.Members.Where(node => node.Role == NodeRole.Edge).Select(node => node.Id)],
        [
            .. (paths?.Reports ?? []).Select(received => new StreamPaths(
                domain[received.Edge].Id,
                received.Report.Machine,
                received.Report.Class == StreamClass.Bulk ? "bulk" : "urgent",
                received.Report.Time,
                (now.Nanoseconds - received.At.Nanoseconds) / 1_000_000,
                [.. received.Report.Rows.Select(row => PathOf(domain, row))])),
        ]);

    private static MeasuredPath PathOf(DomainDescription domain, PathRow row) => new(
        domain.Replicas[row.Replica.Index].Id,
        row.Via is { } relay ? domain[relay].Id : null,
        row.States.HasFlag(PathStates.Paranoid),
        row.States.HasFlag(PathStates.InUse),
        row.States.HasFlag(PathStates.Working),
        row.States.HasFlag(PathStates.Blamed),
        row.RoundTripMicroseconds,
        row.LossPerMille,
        row.Faults,
        row.Cost);
}
