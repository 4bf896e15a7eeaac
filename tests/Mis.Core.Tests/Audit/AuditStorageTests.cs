using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>Lost history and legal holds in an audit report. Times are days since the start of a period of ten days.</summary>
public sealed class AuditStorageTests : IDisposable
{
    private static readonly DateTimeOffset Since = new(2026, 11, 1, 0, 0, 0, TimeSpan.Zero), Until = Since.AddDays(10);
    private static readonly AgreedFacts Nothing = new([], new Dictionary<string, string>(), [], []);

    private readonly ApiDomain _test = new();

    public void Dispose() => _test.Dispose();

    [Theory]
    [InlineData(-5, -1, 0)]
    [InlineData(-5, 1, 1)]
    [InlineData(9, 12, 1)]
    [InlineData(10, 12, 0)]
    public void A_write_off_that_overlaps_the_period_makes_the_report_incomplete(int since, int until, int count)
    {
        var scope = ScopeOf(DomainTenant.Default);
        var table = new StorageFigures(scope, WrittenOff(Loss(since, until)), Until).ListWriteOffs();
        Assert.Equal((count, count), (table.Rows.Count, scope.Missing.Count));
    }

    [Theory]
    [InlineData(false, "payments 7 ann a flood")]
    [InlineData(true, "payments   ")]
    public void Only_the_provider_learns_the_size_signer_and_reason_of_a_write_off(bool isOfTenant, string row)
    {
        var figures = new StorageFigures(ScopeOf(isOfTenant ? new(1, "acme") : DomainTenant.Default), WrittenOff(Loss(1, 2)), Until);
        Assert.Equal([row], figures.ListWriteOffs().Texts("channel", "events", "by", "reason"));
    }

    [Fact]
    public void A_core_with_many_gaps_displaces_none_of_another()
    {
        var flooding = new CoreStorage("core1", "default", Until, []) { Losses = [.. Enumerable.Repeat(Loss(1, 2), 10_000)] };
        var correct = new CoreStorage("core2", "default", Until, []) { Losses = [Loss(-3, -2), Loss(3, 4)] };
        var scope = ScopeOf(DomainTenant.Default, flooding, correct);

        var table = new StorageFigures(scope, Nothing, Until).ListLosses();
        Assert.Equal(["core1 2026-11-02T00:00:00Z", "core2 2026-11-04T00:00:00Z"], table.Texts("core", "since").Distinct());
        Assert.Contains("core1", Assert.Single(scope.Notes), StringComparison.Ordinal);
        Assert.False(table.IsCut);
    }

    [Fact]
    public void An_early_deletion_is_shown_only_for_the_channel_that_it_hit()
    {
        ChannelStorage[] channels = [new("", 30, 1, IsEvicted: false), new("payments", 365, 5, IsEvicted: true)];
        var core = new CoreStorage("core1", "default", Until, channels) { LastEviction = Since };
        var figures = new StorageFigures(ScopeOf(DomainTenant.Default, core, core with { Core = "core2" }), Nothing, Until);
        Assert.Equal(
            ["30 False ", "365 True 2026-11-01T00:00:00Z"],
            figures.ListCopies().Texts("configured_days", "ever_deleted_early", "last_early_deletion").Distinct());
    }

    [Fact]
    public void A_hold_is_listed_with_the_channels_that_it_covers()
    {
        LegalHold[] holds = [new("all", Since, "ann", Since, []), new("one", Since, "bob", Since, []) { Channel = "payments" }];
        var table = new StorageFigures(ScopeOf(DomainTenant.Default), Nothing with { Holds = holds }, Until).ListHolds();
        Assert.Equal(["all (all channels) ann", "one payments bob"], table.Texts("name", "channel", "added_by"));
    }

    private static HistoryLoss Loss(int since, int until) =>
        new("payments", 1, 9, Since.AddDays(since), Since.AddDays(until)) { Events = 7 };

    private static AgreedFacts WrittenOff(HistoryLoss loss) => Nothing with { WriteOffs = [new(loss, "a flood", "ann", Until, 1)] };

    private ReportScope ScopeOf(DomainTenant tenant, params CoreStorage[] storage) => new(_test.Domain, tenant, Since, Until, storage);
}
