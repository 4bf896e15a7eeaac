using Massif.Contracts;
using Massif.Outputs.Notifications.Mail;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Reports;

/// <summary>Sends the reports that are due: first the email, then a note on disk, then a post to the cores.</summary>
/// <remarks>Only a crash between the first two steps repeats an email, which then has the same Message-ID.</remarks>
internal sealed partial class ReportSender(
    string directory, Func<DueReport, MailOutput?> findOutput, Counters counters, TimeProvider time, ILogger logger)
{
    // Cores that are busy or behind usually recover within these attempts. After them, the report is sent and says what it lacks.
    private const int AttemptsForComplete = 6;

    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(5), LongestPause = TimeSpan.FromMinutes(10);

    // A query must not hold up the other reports for longer.
    private static readonly TimeSpan RenderTimeout = TimeSpan.FromMinutes(30);

    private readonly Counters.Counter _sent = counters.Of("massif_reports_sent_total");
    private readonly Counters.Counter _failing = counters.Of("massif_reports_failing");
    private readonly Counters.Counter _expired = counters.Of("massif_reports_dropped_total{reason=\"backlog\"}");
    private readonly Counters.Counter _rejected = counters.Of("massif_reports_dropped_total{reason=\"rejected\"}");
    private readonly Dictionary<string, Retry> _retries = new(StringComparer.Ordinal); // By ID, only of reports that are due.

    private SentReports Finished => field ??= new(directory);

    /// <summary>Makes one attempt for each report that is not waiting for a retry. Calls must not overlap.</summary>
    public async Task SendAsync(IReportSource source, IReadOnlyList<DueReport> due, CancellationToken cancel)
    {
        foreach (var id in _retries.Keys.Except(due.Select(report => report.Id)).ToList()) _retries.Remove(id);
        foreach (var report in due)
        {
            var post = Finished.Find(report.Id) ?? await AttemptAsync(source, report, cancel);
            var isKnown = post is { Outcome: ReportOutcome.Failed } && post.Error == report.Error;
            if (post is null || isKnown) continue;
            // The cores list the report until they have recorded the post, so a later call repeats a post that fails.
            if (await source.PostAsync(report.Tenant, post, cancel) is { } rejection)
                LogUnrecorded(logger, report.QualifiedName(), rejection.Message);
        }

        _failing.Value = _retries.Count;
    }

    /// <summary>Returns the outcome; null while the report must wait.</summary>
    private async Task<ReportPost?> AttemptAsync(IReportSource source, DueReport report, CancellationToken cancel)
    {
        // A new definition or request clears the recorded error, and is tried at once.
        var retry = _retries.GetValueOrDefault(report.Id);
        if (retry is not null && retry.Definition == report.Definition && time.GetElapsedTime(retry.FailedAt) < retry.Pause)
        {
            if (report.Error is not null) _retries[report.Id] = retry with { IsRecorded = true };
            if (report.Error is not null || !retry.IsRecorded) return null;
        }

        if (findOutput(report) is not { } output) return null;
        var failures = retry?.Failures ?? 0;
        var post = await DeliverAsync(source, report, output, acceptsIncomplete: failures >= AttemptsForComplete, cancel);
        if (post.Error is { } error) LogError(logger, report.QualifiedName(), error);
        if (post.Outcome == ReportOutcome.Failed) _retries[report.Id] = new(report.Definition, failures + 1, time.GetTimestamp());
        else Finish(report, post);
        return post;
    }

    private async Task<ReportPost> DeliverAsync(
        IReportSource source, DueReport report, MailOutput output, bool acceptsIncomplete, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(RenderTimeout, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            var rendered = await source.RenderAsync(report, end.Token);
            if (!rendered.IsComplete && !acceptsIncomplete)
                return ReportPost.Of(report, ReportOutcome.Failed, $"waiting for a complete result: {string.Join(' ', rendered.Warnings)}");
            return await ReportMail.SendAsync(output, report, rendered, time, cancel);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return ReportPost.Of(report, ReportOutcome.Failed, "its queries did not finish in time");
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // No report may keep the others from being sent.
        {
            return ReportPost.Of(report, ReportOutcome.Failed, failure.Message);
        }
    }

    private void Finish(DueReport report, ReportPost post)
    {
        _retries.Remove(report.Id);
        (post.Outcome == ReportOutcome.Sent ? _sent : _rejected).Add();
        _expired.Add(report.Skipped);
        try
        {
            Finished.Add(post);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            LogError(logger, report.QualifiedName(), failure.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "report {Report}: {Error}")]
    private static partial void LogError(ILogger logger, string report, string error);

    [LoggerMessage(Level = LogLevel.Information, Message = "report {Report}: the cores have not recorded the attempt: {Reason}")]
    private static partial void LogUnrecorded(ILogger logger, string report, string reason);

    private sealed record Retry(ReportDefinition Definition, int Failures, long FailedAt, bool IsRecorded = false)
    {
        public TimeSpan Pause => TimeSpan.FromTicks(Math.Min(LongestPause.Ticks, FirstPause.Ticks << Math.Min(Failures - 1, 10)));
    }
}
