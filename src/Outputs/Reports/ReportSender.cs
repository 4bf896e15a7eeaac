using System.Collections.Concurrent;
using System.Threading.Channels;
using Massif.Contracts;
using Massif.Outputs.Notifications.Mail;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Reports;

/// <summary>Sends the reports that are due: first the email, then a note on disk, then a post to the cores.</summary>
/// <remarks>Only a lost confirmation, or a crash before the note, repeats an email, which then has the same Message-ID.</remarks>
internal sealed partial class ReportSender(
    string directory, Func<DueReport, MailOutput?> findOutput, Counters counters, TimeProvider time, ILogger logger)
{
    // Each is in memory several times. A tenant has at most one of them, and queues again for its next report.
    private const int MaxAtOnce = 8;

    // Cores that are busy or behind usually recover within these attempts. After them, the report is sent and says what it lacks.
    private const int AttemptsForComplete = 6;

    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(5), LongestPause = TimeSpan.FromMinutes(10);

    // A query must not hold up the other reports of its tenant for longer.
    private static readonly TimeSpan RenderTimeout = TimeSpan.FromMinutes(30);

    private readonly Counters.Counter _sent = counters.Of("massif_reports_sent_total");
    private readonly Counters.Counter _failing = counters.Of("massif_reports_failing");
    private readonly Counters.Counter _expired = counters.Of("massif_reports_dropped_total{reason=\"backlog\"}");
    private readonly Counters.Counter _rejected = counters.Of("massif_reports_dropped_total{reason=\"rejected\"}");
    private readonly ConcurrentDictionary<string, Retry> _retries = new(StringComparer.Ordinal); // By ID, of due reports.
    private readonly HashSet<string> _busyTenants = new(StringComparer.Ordinal);
    private readonly Channel<DueReport> _turns = Channel.CreateBounded<DueReport>(MaxAtOnce); // Writers wait in order.
    private readonly SentReports _deliveries = new(directory);
    private readonly Lock _gate = new(); // For the busy tenants and the counters.

    /// <summary>Makes one attempt for each report that is not waiting for a retry.</summary>
    /// <remarks>Tenants are served concurrently. Calls may overlap, and skip the tenants that are being served.</remarks>
    public Task SendAsync(IReportSource source, IReadOnlyList<DueReport> due, CancellationToken cancel)
    {
        List<IGrouping<string, DueReport>> tenants;
        lock (_gate)
        {
            foreach (var id in _retries.Keys.Except(due.Select(report => report.Id))) _retries.TryRemove(id, out _);
            _failing.Value = _retries.Count;
            tenants = [.. due.GroupBy(report => report.Tenant).Where(reports => !_busyTenants.Contains(reports.Key))];
            _busyTenants.UnionWith(tenants.Select(reports => reports.Key));
        }

        return Task.WhenAll(tenants.Select(reports => ServeTenantAsync(source, reports, cancel)));
    }

    private async Task ServeTenantAsync(IReportSource source, IGrouping<string, DueReport> reports, CancellationToken cancel)
    {
        try
        {
            foreach (var report in reports) await ServeAsync(source, report, cancel);
        }
        finally
        {
            lock (_gate)
            {
                _busyTenants.Remove(reports.Key);
                _failing.Value = _retries.Count;
            }
        }
    }

    private async Task ServeAsync(IReportSource source, DueReport report, CancellationToken cancel)
    {
        var post = _deliveries.Find(report.Id)?.Post is { Outcome: not ReportOutcome.Failed } finished
            ? finished
            : await AttemptAsync(source, report, cancel);
        var isKnown = post is { Outcome: ReportOutcome.Failed } && post.Error == report.Error;
        if (post is null || isKnown) return;
        // The cores list the report until they have recorded the post, so a later call repeats a post that fails.
        if (await source.PostAsync(report.Tenant, post, cancel) is { } rejection)
            LogUnrecorded(logger, report.QualifiedName(), rejection.Message);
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
        await _turns.Writer.WriteAsync(report, cancel);
        try
        {
            using var timeout = new CancellationTokenSource(RenderTimeout, time);
            using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
            var rendered = await source.RenderAsync(report, end.Token);
            if (!rendered.IsComplete && !acceptsIncomplete)
                return ReportPost.Of(report, ReportOutcome.Failed, $"waiting for a complete result: {string.Join(' ', rendered.Warnings)}");
            if (findOutput(report)?.Run != output.Run)
                return ReportPost.Of(report, ReportOutcome.Failed, "events were erased or its output changed while its queries ran");
            var delivery = await ReportMail.SendAsync(output, report, rendered, _deliveries.Find(report.Id), time, cancel);
            Remember(report, delivery);
            return delivery.Post;
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return ReportPost.Of(report, ReportOutcome.Failed, "its queries did not finish in time");
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // No report may keep the others from being sent.
        {
            return ReportPost.Of(report, ReportOutcome.Failed, failure.Message);
        }
        finally
        {
            _turns.Reader.TryRead(out _);
        }
    }

    private void Finish(DueReport report, ReportPost post)
    {
        lock (_gate)
        {
            _retries.TryRemove(report.Id, out _);
            (post.Outcome == ReportOutcome.Sent ? _sent : _rejected).Add();
            _expired.Add(report.Skipped);
        }
    }

    private void Remember(DueReport report, ReportDelivery delivery)
    {
        try
        {
            _deliveries.Put(delivery);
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
