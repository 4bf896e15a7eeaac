using Massif.Client;

namespace Massif.Admin;

/// <summary>The domain has a recent complete backup. Reports nothing for a new domain that has none yet.</summary>
internal sealed class BackupCheck : StateCheck
{
    // A daily schedule must pass, also if a run takes two hours. The alert MassifBackupOld has the same limit.
    private const long MaxAgeSeconds = 26 * TimeSpan.SecondsPerHour;

    private const string Remedy = "run massif domain backup on a schedule, and read its errors; see docs/operate/backup.md";
    private const string GapRemedy = "massif domain backup names it; remove its cause, and run that again";

    /// <inheritdoc />
    public override string Name => "backup";

    /// <summary>Judges the last backup of a domain whose archives reach back some seconds.</summary>
    internal static IEnumerable<Finding> Check(LastBackup? last, long historySeconds) => last switch
    {
        { AgeSeconds: <= MaxAgeSeconds } => [Finding.Ok($"the last complete backup was taken {last}")],
        not null => [Finding.Warning($"the last complete backup was taken {last}", Remedy)],
        null when historySeconds > MaxAgeSeconds => [Finding.Warning("the cores know of no complete backup", Remedy)],
        null => [],
    };

    /// <summary>Reports that the latest backup has a gap.</summary>
    internal static Finding DescribeGap(DateTimeOffset time) =>
        Finding.Problem(FormattableString.Invariant($"the latest backup, of {time.UtcDateTime:u}, has a gap"), GapRemedy);

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        if (domain.Status.IncompleteBackup is { } time) return [DescribeGap(time)];
        var spans = domain.Answers.Select(core => core.Report.Retention?.Archive?.SpanSeconds ?? 0);
        return Check(domain.Status.LastBackup, new Votes(domain.Status.Faults).Highest(spans));
    }
}
