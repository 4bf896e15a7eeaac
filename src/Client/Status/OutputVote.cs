using System.Globalization;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Compares what replicas say about the outputs. A pure function.</summary>
internal static class OutputVote
{
    private const long LongestSeconds = 10L * 366 * 24 * 3600;

    /// <summary>
    /// Returns each output that f + 1 replicas know, with the figures that f + 1 of them reach at least: the gateway reports to all, but
    /// not at the same moment.
    /// </summary>
    public static IReadOnlyList<OutputReport> Count(IReadOnlyList<ReplicaStatus> replicas, Votes votes) =>
    [
        .. votes.GroupItems(replicas.Select(replica => replica.Report).OfType<ReplicaReport>().Select(OutputsOf), output => output.Name)
            .Select(reports => Count([.. reports], votes)).OfType<OutputReport>()
            .OrderBy(output => output.Name, StringComparer.Ordinal),
    ];

    private static IEnumerable<OutputReport> OutputsOf(ReplicaReport report) => report.Outputs.Select(output => output with
    {
        StandsSince = output.StandsSeconds is > 0 and < LongestSeconds ? SecondsBefore(report.Time, output.StandsSeconds) : null,
    });

    // The clock of a replica that lies can be anything.
    private static DateTimeOffset? SecondsBefore(DateTimeOffset time, long seconds) =>
        time > DateTimeOffset.UnixEpoch ? time.AddSeconds(-seconds) : null;

    /// <summary>Returns which output stands still, since when, why, and what helps; null if none does.</summary>
    public static string? ErrorOf(IReadOnlyList<OutputReport> outputs)
    {
        var stuck = outputs.Where(output => output.IsStuck).OrderByDescending(output => output.StandsSeconds).ToArray();
        if (stuck.Length == 0) return null;
        var first = stuck[0];
        var others = stuck.Length == 1 ? "" : $" Also {string.Join(", ", stuck.Skip(1).Select(output => output.Name))}.";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"output {first.Name} has written nothing since {first.StandsSince:yyyy-MM-dd HH:mm:ss} UTC: " +
            $"{first.Trouble ?? $"{first.Gateway} reports no reason"}. {first.Help}.{others}");
    }

    // Each figure is counted by itself, so a replica that lies decides none.
    private static OutputReport? Count(OutputReport[] reports, Votes votes)
    {
        if (votes.Group(reports, report => report.Gateway).FirstOrDefault() is not { Key: var gateway }) return null;
        var stalls = reports.Where(report => report.StandsSince is not null).ToList();
        var errors = reports.Select(report => report.Trouble).OfType<string>().ToList();
        return new()
        {
            Name = reports[0].Name,
            Gateway = gateway,
            Position = votes.Highest(reports.Select(report => report.Position)),
            LagEvents = votes.Highest(reports.Select(report => report.LagEvents)),
            Records = votes.Highest(reports.Select(report => report.Records)),
            Refused = votes.Highest(reports.Select(report => report.Refused)),
            Queued = votes.Highest(reports.Select(report => report.Queued).Where(count => count > 0)),
            Shortened = votes.Highest(reports.Select(report => report.Shortened).Where(count => count > 0)),
            Gaps = votes.Highest(reports.Select(report => report.Gaps).Where(count => count > 0)),
            WaitingSince = votes.Highest(reports.Select(report => report.WaitingSince)),
            StandsSeconds = votes.Highest(reports.Select(report => report.StandsSeconds)),
            StandsSince = stalls.Count < votes.OneCorrect ? null : votes.Lowest(stalls.Select(report => report.StandsSince)),
            Paused = votes.Highest(reports.Select(report => report.Paused)),
            OrderWaitMs = votes.Highest(reports.Select(report => report.OrderWaitMs).Where(wait => wait > 0)),
            GatewayIsLinked = votes.Lowest(reports.Select(report => report.GatewayIsLinked)),
            Trouble = errors.Count < votes.OneCorrect ? null
                : votes.Identical(errors).FirstOrDefault() ?? "the cores give different reasons",
        };
    }
}
