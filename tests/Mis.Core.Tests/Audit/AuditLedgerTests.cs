using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>What the audit report reads from the ledger. Times are days since the start of a period of ten days.</summary>
public sealed class AuditLedgerTests : IDisposable
{
    private static readonly DateTimeOffset Since = new(2026, 11, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly ApiDomain _test = new();
    private readonly DatedLedger _ledger = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public async Task Entries_with_a_wrong_date_count_at_the_time_of_the_reset()
    {
        SignIn("before", -1);
        SignIn("ann", 1);
        for (var i = 0; i < 600; i++) SignIn("bob", 365);
        Raise(BuiltInRule.WrongTime, 365);
        Reset(3);
        SignIn("cy", 4);
        SignIn("after", 11);

        var (figures, scope) = await ReadAsync();
        Assert.Equal(
            ["ann 1 2026-11-02T00:00:00Z", "bob 600 2026-11-04T00:00:00Z", "cy 1 2026-11-05T00:00:00Z"],
            figures.Access.ListPeople().Texts("who", "sign_ins", "last"));
        Assert.Equal(["closed (reset of the time)"], figures.Alarms.ToTables()[^1].Texts("state", "closed_by"));
        Assert.Equal((2ul, (ulong)_ledger.Size - 1), figures.Positions);
        Assert.Contains("2026-11-04", Assert.Single(scope.Notes), StringComparison.Ordinal);
        Assert.Empty(scope.Missing);
    }

    [Theory]
    [InlineData("default", 1)]
    [InlineData("acme", 0)]
    public async Task An_erased_audit_record_is_missing_only_in_the_report_of_its_tenant(string tenant, int missing)
    {
        _ledger.Add(Since.AddDays(1), LeafKind.Audit, "{}"u8.ToArray(), Leaf.FieldsOfAudit("console", tenant));
        _ledger.EraseBodies();
        Assert.Equal(missing, (await ReadAsync()).Scope.Missing.Count);
    }

    [Fact]
    public async Task An_old_wrong_date_that_falls_into_the_period_is_not_counted()
    {
        SignIn("before", -300);
        for (var i = 0; i < 1_000; i++) SignIn("bob", 5);
        Reset(-299);
        SignIn("ann", 1);
        SignIn("after", 11);

        var (figures, scope) = await ReadAsync();
        Assert.Equal(["ann"], figures.Access.ListPeople().Texts("who"));
        Assert.Empty(scope.Missing.Concat(scope.Notes));
    }

    [Theory]
    [InlineData(9, 1)]
    [InlineData(11, 0)]
    public async Task A_wrong_time_that_may_have_begun_in_the_period_and_ended_after_it_makes_it_incomplete(int lastRight, int missing)
    {
        SignIn("ann", lastRight);
        SignIn("bob", 365);
        Reset(12);
        Assert.Equal(missing, (await ReadAsync()).Scope.Missing.Count);
    }

    [Fact]
    public async Task Every_outage_that_overlaps_the_period_is_listed_with_its_end()
    {
        Outage(-20, "earlier", "began");
        Outage(-19, "earlier", "ended");
        Outage(-9, "throughout", "began");
        Outage(-1, "into", "began");
        Outage(1, "into", "ended");
        Outage(2, "ancient", "ended");
        Outage(3, "foreign", "began", "@acme");
        Outage(9, "beyond", "began");
        Outage(11, "beyond", "ended");
        Outage(12, "later", "began");

        Assert.Equal(
            [
                "into 2026-10-31T00:00:00Z 2026-11-02T00:00:00Z", "ancient  2026-11-03T00:00:00Z",
                "beyond 2026-11-10T00:00:00Z 2026-11-12T00:00:00Z", "throughout 2026-10-23T00:00:00Z ",
            ],
            (await ReadAsync()).Figures.Outages.Texts("node", "since", "until"));

        void Outage(int day, params string[] fields) => _ledger.Add(Since.AddDays(day), LeafKind.Outage, null, fields);
    }

    [Theory]
    [InlineData(-3, -2, 0)]
    [InlineData(-3, 2, 1)]
    [InlineData(9, 12, 1)]
    [InlineData(11, 12, 0)]
    public async Task A_restore_that_may_have_lost_a_part_of_the_period_makes_it_incomplete(int backup, int restore, int missing)
    {
        SignIn("ann", backup);
        _ledger.Add(Since.AddDays(restore), LeafKind.Restart, null, "massif/test/0", "1", "root");
        var (figures, scope) = await ReadAsync();
        Assert.Equal((missing, missing), (scope.Missing.Count, figures.Recoveries.Rows.Count));
    }

    [Fact]
    public void Automatic_changes_and_timers_displace_no_change_by_a_person()
    {
        var changes = new ChangeTables(DomainTenant.Default);
        for (var i = 0; i < 10_000; i++)
        {
            changes.AddAutomatic(Since, "rule/brute-force", DecisionKind.Commands, "blocked an address", i);
            changes.Add(Since, "timer", DecisionKind.Commands, () => "blocked a list", i);
        }

        changes.Add(Since, "ann", DecisionKind.Commands, () => "unblocked an address", 0);
        changes.Add(Since, "ann", DecisionKind.Reports, () => "scheduled a report", 0);
        Assert.Equal(["rule/brute-force 10000", "timer 10000", "ann 1", "ann 1"], changes.ListTotals().Texts("who", "count"));
        Assert.Equal("unblocked an address", changes.Routine.Texts("change")[^1]);
        Assert.Equal(["scheduled a report"], changes.Major.Texts("change"));
    }

    private void SignIn(string user, int day)
    {
        var record = new AuditRecord(Since.AddDays(day), AuditAction.SignIn) { Claimant = "console/web", User = user };
        _ledger.Add(record.Time, LeafKind.Audit, record.ToJson(), "console");
    }

    private void Raise(BuiltInRule rule, int day)
    {
        var (time, bytes) = (Since.AddDays(day), new ArrayBufferWriter<byte>());
        using (var json = new Utf8JsonWriter(bytes)) AlarmJson.Write(json, Alarm.Of(rule, "test", DatedLedger.NanosecondsOf(time)));
        _ledger.Add(time, LeafKind.Alarm, bytes.WrittenSpan.ToArray());
    }

    private void Reset(int day) => _ledger.Add(Since.AddDays(day), LeafKind.Epoch, "{}"u8.ToArray(), "2");

    private async Task<(LedgerFigures Figures, ReportScope Scope)> ReadAsync()
    {
        var scope = new ReportScope(_test.Domain, DomainTenant.Default, Since, Since.AddDays(10), []);
        var figures = new LedgerFigures(scope, new([], new Dictionary<string, string>(), [], []));
        await figures.ReadAsync(_ledger.Reader, _ledger.Size, () => { }, default);
        return (figures, scope);
    }
}
