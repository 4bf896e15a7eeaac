using Massif.Contracts;

namespace Massif.Client;

/// <summary>The last complete backup of a domain.</summary>
/// <param name="Time">When its state was taken.</param>
/// <param name="AgeSeconds">Its age by the cores' clocks.</param>
public sealed record LastBackup(DateTimeOffset Time, long AgeSeconds)
{
    /// <summary>Returns a backup that is no later than one that a correct core knows; null unless f + 1 cores know of one.</summary>
    public static LastBackup? Of(IEnumerable<ReplicaReport?> reports, Votes votes)
    {
        var knowing = reports.OfType<ReplicaReport>().Where(report => report.LastBackup is not null).ToList();
        if (votes.Highest(knowing.Select(report => report.LastBackup)) is not { } time) return null;
        var age = votes.Lowest(knowing.Select(report => report.Time - report.LastBackup!.Value));
        return new(time, Math.Max(0, (long)age.TotalSeconds));
    }

    /// <summary>Returns the age and the time as a phrase.</summary>
    public override string ToString() =>
        FormattableString.Invariant($"{RetentionWarning.FormatSpan(AgeSeconds)} ago ({Time.UtcDateTime:u})");
}
