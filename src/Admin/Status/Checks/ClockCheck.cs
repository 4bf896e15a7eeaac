using System.Globalization;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>The clocks of the replicas and of this machine show the same time.</summary>
internal sealed class ClockCheck : IDomainCheck
{
    /// <summary>Batches wait so long for those of other edges (T10). With a larger difference events come late.</summary>
    public const double WarningSeconds = 0.15;

    /// <summary>With a larger difference people see wrong times.</summary>
    public const double ProblemSeconds = 1;

    /// <summary>What helps.</summary>
    public const string Next = "set the clock with NTP (chrony or systemd-timesyncd)";

    /// <inheritdoc />
    public string Name => "clocks";

    /// <summary>Judges a difference.</summary>
    /// <param name="whose">Whose clock it is.</param>
    /// <param name="aheadSeconds">How far it is ahead of this machine's, at least; negative if it is behind.</param>
    /// <returns>Null if it is within bounds.</returns>
    public static Finding? Judge(string whose, double aheadSeconds)
    {
        if (Math.Abs(aheadSeconds) <= WarningSeconds) return null;
        var word = aheadSeconds > 0 ? "ahead of" : "behind";
        var detail = string.Create(
            CultureInfo.InvariantCulture, $"the clock of {whose} is {InWords(Math.Abs(aheadSeconds))} {word} this machine's clock");
        return Math.Abs(aheadSeconds) > ProblemSeconds ? Finding.Problem(detail, Next) : Finding.Warning(detail, Next);
    }

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        // The time until an answer is the error of the measurement, and the first answers needed new connections. A difference within
        // the error is no sign of a wrong clock.
        var again = domain with { Status = await domain.Client.GetStatusAsync(cancel) };
        var measured = again.Answers
            .Where(answer => answer.Report.Measured!.ClockAheadSeconds is not null)
            .Select(answer => (answer.Id, Clock: answer.Report.Measured!))
            .Select(one => (one.Id, Ahead: one.Clock.ClockAheadSeconds!.Value, Error: one.Clock.ClockErrorSeconds))
            .ToArray();
        if (measured.Length == 0) return [Finding.NotDone("no replica reported its time")];
        var findings = measured.Select(one => Judge(one.Id, LeastOf(one.Ahead, one.Error))).OfType<Finding>().ToArray();
        if (again.Status.TimeOffsetSeconds is { } offset)
            return [Finding.Problem(WrongTime.Describe(offset), WrongTime.Remedy(domain.Description.FeatureLevel)), .. findings];
        if (findings.Length > 0) return findings;
        var most = measured.Max(one => Math.Abs(one.Ahead) + one.Error);
        return [Finding.Ok($"the replicas and this machine differ by less than {InWords(most)}")];
    }

    private static double LeastOf(double ahead, double error) => Math.Sign(ahead) * Math.Max(0, Math.Abs(ahead) - error);

    private static string InWords(double seconds) => seconds switch
    {
        < 1 => string.Create(CultureInfo.InvariantCulture, $"{Math.Ceiling(seconds * 1000)} ms"),
        < 7200 => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.0} s"),
        < 172_800 => string.Create(CultureInfo.InvariantCulture, $"{seconds / 3600:0.0} hours"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{seconds / 86_400:0.0} days"),
    };
}
