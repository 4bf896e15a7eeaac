using System.Text.Json;
using Massif.Contracts;
using Massif.Query.Results;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>What a whole audit report says that it covers. Times are hours since the start of a period of six.</summary>
public sealed class AuditRunTests : IDisposable
{
    private const string Outage = "2024-11-01T02:00:00Z 2024-11-01T04:00:00Z";

    private readonly ReportingCore _core = new();

    public void Dispose() => _core.Dispose();

    [Fact]
    public async Task A_report_counts_the_events_of_its_period_and_lists_the_hours_without_any()
    {
        RecordAnOutage();

        var report = await _core.ReportAsync();
        Assert.True(JsonElement.Parse(report.Data).GetProperty("complete").GetBoolean());
        Assert.Equal(["4 4"], Rows(report, "totals", "events", "hours_with_events"));
        Assert.Equal([Outage], Rows(report, "quiet_hours", "since", "until"));
        Assert.Empty(Remarks(report, "notes"));
        Assert.DoesNotContain("INCOMPLETE", report.Page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_channel_with_a_short_retention_hides_no_outage_that_the_others_show()
    {
        RecordAnOutage();
        _core.Channels = [.. _core.Channels, new("payments", 1, First: 5, IsEvicted: false)];

        var report = await _core.ReportAsync();
        Assert.Equal([Outage], Rows(report, "quiet_hours", "since", "until"));
        Assert.Contains("2024-11-01T04:30:00Z in payments", Assert.Single(Remarks(report, "missing")), StringComparison.Ordinal);
        Assert.False(JsonElement.Parse(report.Data).GetProperty("complete").GetBoolean());
        Assert.Contains("INCOMPLETE", report.Page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hours_whose_events_have_expired_in_all_channels_are_missing_and_not_an_outage()
    {
        RecordAnOutage();
        _core.Channels = [new("", 1, First: 4, IsEvicted: false)];

        var report = await _core.ReportAsync();
        Assert.Equal([Outage], Rows(report, "quiet_hours", "since", "until"));
        Assert.Equal(["2"], Rows(report, "totals", "events"));
        Assert.Contains("2024-11-01T01:30:00Z", Assert.Single(Remarks(report, "missing")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Events_that_expired_before_the_period_leave_the_report_complete()
    {
        RecordAnOutage();
        _core.Channels = [new("", 1, First: 2, IsEvicted: false)];
        Assert.Empty(Remarks(await _core.ReportAsync(), "missing"));
    }

    [Theory]
    [InlineData("1", "notes", "missing")]
    [InlineData("7", "missing", "notes")]
    public async Task A_ledger_that_begins_late_lacks_history_only_if_the_domain_is_older(string epoch, string filled, string empty)
    {
        _core.BeginEpoch(4, epoch);
        _core.Receive(4.5, 5.5, 6.5);

        var report = await _core.ReportAsync();
        Assert.Contains("2024-11-01T04:00:00Z", Assert.Single(Remarks(report, filled)), StringComparison.Ordinal);
        Assert.Empty(Remarks(report, empty));
        Assert.Empty(Rows(report, "quiet_hours", "since"));
    }

    [Fact]
    public async Task A_core_without_a_statement_is_named_and_the_report_stays_complete()
    {
        RecordAnOutage();

        var report = await _core.ReportAsync(statements: 3);
        Assert.Contains("core4", Assert.Single(Remarks(report, "notes")), StringComparison.Ordinal);
        Assert.Empty(Remarks(report, "missing"));
    }

    [Fact]
    public async Task The_statement_of_one_core_yields_no_figures_about_events()
    {
        RecordAnOutage();

        var report = await _core.ReportAsync(statements: 1);
        Assert.Empty(Rows(report, "totals", "events"));
        Assert.Contains("f + 1", Assert.Single(Remarks(report, "missing")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_requester_cannot_leave_out_the_end_of_the_period_with_an_old_checkpoint()
    {
        RecordAnOutage();
        await Assert.ThrowsAsync<SearchException>(() => _core.ReportAsync(size: 3));
    }

    [Fact]
    public async Task Agreed_time_that_is_ahead_makes_the_report_incomplete()
    {
        RecordAnOutage();
        _core.Receive(1_000);
        Assert.Contains("time is ahead", Assert.Single(Remarks(await _core.ReportAsync(), "missing")), StringComparison.Ordinal);
    }

    private static List<string> Remarks(AuditReportResponse report, string kind) =>
        [.. JsonElement.Parse(report.Data).GetProperty(kind).EnumerateArray().Select(text => text.ToString())];

    private static List<string> Rows(AuditReportResponse report, string id, params string[] columns)
    {
        var parts = JsonElement.Parse(report.Data).GetProperty("parts").EnumerateArray();
        var table = parts.SelectMany(part => part.GetProperty("tables").EnumerateArray()).Single(one => $"{one.GetProperty("id")}" == id);
        return [.. table.GetProperty("rows").EnumerateArray().Select(row => string.Join(' ', columns.Select(row.GetProperty)))];
    }

    private void RecordAnOutage()
    {
        _core.BeginEpoch(-2);
        _core.Receive(-0.5, 0.5, 1.5, 4.5, 5.5, 6.5);
    }
}
