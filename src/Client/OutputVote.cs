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
    public static IReadOnlyList<OutputReport> Count(IReadOnlyList<ReplicaStatus> replicas, int oneCorrect) =>
    [
        .. replicas.Select(replica => replica.Report).OfType<ReplicaReport>()
            .SelectMany(report => report.Outputs.DistinctBy(output => output.Name).Select(output => output with
            {
                StandsSince = output.StandsSeconds is > 0 and < LongestSeconds ? SecondsBefore(report.Time, output.StandsSeconds) : null,
            }))
            .GroupBy(output => output.Name)
            .Where(reports => reports.Count() >= oneCorrect)
            .Select(reports => Count([.. reports], oneCorrect))
            .OrderBy(output => output.Name, StringComparer.Ordinal),
    ];

    // The clock of a replica that lies can be anything.
    private static DateTimeOffset? SecondsBefore(DateTimeOffset time, long seconds) =>
        time > DateTimeOffset.UnixEpoch ? time.AddSeconds(-seconds) : null;

    /// <summary>Returns which output stands still, since when, why, and what helps; null if none does.</summary>
    public static string? TroubleOf(IReadOnlyList<OutputReport> outputs)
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

    private static OutputReport Count(OutputReport[] reports, int oneCorrect)
    {
        // Of each figure by itself the one that f + 1 replicas reach: a single replica that lies decides none.
        OutputReport Reached<T>(Func<OutputReport, T> figure) => reports.OrderByDescending(figure).ElementAt(oneCorrect - 1);
        var longest = Reached(report => report.StandsSince is null ? 0 : report.StandsSeconds);
        var troubles = reports.Where(report => report.Trouble is not null).ToArray();
        return new()
        {
            Name = reports[0].Name,
            Gateway = reports.GroupBy(report => report.Gateway).MaxBy(same => same.Count())!.Key,
            Position = Reached(report => report.Position).Position,
            LagEvents = Reached(report => report.LagEvents).LagEvents,
            Records = Reached(report => report.Records).Records,
            Refused = Reached(report => report.Refused).Refused,
            WaitingSince = Reached(report => report.WaitingSince ?? DateTimeOffset.MinValue).WaitingSince,
            StandsSeconds = longest.StandsSeconds,
            StandsSince = longest.StandsSince,
            Paused = reports.Count(report => report.Paused) >= oneCorrect,
            GatewayIsLinked = reports.Count(report => !report.GatewayIsLinked) < oneCorrect,
            Trouble = troubles.Length < oneCorrect ? null : troubles.GroupBy(report => report.Trouble).MaxBy(same => same.Count())!.Key,
        };
    }
}
