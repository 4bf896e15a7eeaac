using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>The decisions in an audit report. Times are days since the start of a period of ten days.</summary>
public sealed class AuditChangeTests : IDisposable
{
    private static readonly DateTimeOffset Since = new(2026, 11, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DomainTenant Acme = new(1, "acme");

    private readonly ApiDomain _test = new();
    private readonly DatedLedger _ledger = new();

    public void Dispose() => _test.Dispose();

    [Theory]
    [InlineData(false, "ann")]
    [InlineData(true, "bob")]
    public async Task A_report_lists_only_the_changes_of_its_tenant_and_period(bool isOfAcme, string who)
    {
        Decide(-1, "early", DecisionKind.People, "people: []\n");
        Decide(1, "ann", DecisionKind.People, "people: []\n");
        Decide(2, "bob", DecisionKind.People, "people: []\n", Acme.Name);
        Decide(11, "late", DecisionKind.People, "people: []\n");

        var (figures, _) = await ReadAsync(isOfAcme ? Acme : DomainTenant.Default);
        Assert.Equal([$"{who} {DecisionKind.People}"], figures.Changes.Major.Texts("who", "kind"));
    }

    [Fact]
    public async Task A_change_is_described_by_its_text_or_else_by_its_place_in_the_ledger()
    {
        Decide(1, "ann", DecisionKind.Holds, new HoldDecision(new("lawsuit", Since)).ToText());
        Decide(2, "ann", DecisionKind.Rules, "rules: []\n");

        var changes = (await ReadAsync(DomainTenant.Default)).Figures.Changes.Major.Texts("change");
        Assert.Contains("lawsuit", changes[0], StringComparison.Ordinal);
        Assert.Contains("entry 1 ", changes[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_erasure_after_the_period_is_listed_as_an_erasure_but_not_as_a_change()
    {
        var events = new ErasedEvents(1, "events", Since.ToUnixTimeSeconds(), [0]);
        Decide(12, "ann", DecisionKind.Erasure, new EventErasure("asked", [events]).ToText());

        var (figures, _) = await ReadAsync(DomainTenant.Default);
        Assert.Equal(["ann 0"], figures.Erasures.Texts("who", "entry"));
        Assert.Empty(figures.Changes.Major.Rows);
    }

    [Theory]
    [InlineData("alarms/guess", false, 1)]
    [InlineData("alarms/guess", true, 0)]
    [InlineData("changes/acme/guess", true, 1)]
    [InlineData("changes/acme/guess", false, 0)]
    [InlineData("faults/core1", false, 0)]
    public async Task Alarms_and_changes_beyond_a_quota_make_only_the_report_of_their_tenant_incomplete(
        string account, bool isOfAcme, int missing)
    {
        _ledger.Add(Since.AddDays(1), LeafKind.Summary, Encoding.UTF8.GetBytes($$"""[{"account": "{{account}}"}]"""));
        Assert.Equal(missing, (await ReadAsync(isOfAcme ? Acme : DomainTenant.Default)).Scope.Missing.Count);
    }

    private void Decide(int day, string who, string kind, string text, string tenant = DomainTenant.DefaultName)
    {
        var decision = new SignedText(kind, 1, who, Since.AddDays(day), $"{text.TrimEnd()}\n", new byte[64]);
        _ledger.Add(decision.Time, LeafKind.Decision, decision.ToFile(), Leaf.FieldsOf(tenant, kind));
    }

    private async Task<(LedgerFigures Figures, ReportScope Scope)> ReadAsync(DomainTenant tenant)
    {
        var scope = new ReportScope(_test.Domain, tenant, Since, Since.AddDays(10), []);
        var figures = new LedgerFigures(scope, new([], new Dictionary<string, string>(), [], []));
        await figures.ReadAsync(_ledger.Reader, _ledger.Size, () => { }, default);
        return (figures, scope);
    }
}
