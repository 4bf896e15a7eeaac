using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>What an operator reads about the settings of the archives, and before a change of them.</summary>
public sealed class ArchiveSettingLinesTests
{
    private const string January = "from 2026-01-01 00:00:00Z to 2026-01-31 00:00:00Z";

    private static readonly DomainArchive Month = new(30), Year = new(365);
    private static readonly DomainColdStore Store = new("file:///srv/cold", "");
    private static readonly ArchivePreview Follows = new() { Keeps = Month };
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly ArchiveLoss Loss = new(12_000, 0, Start, Start.AddDays(30));

    [Fact]
    public void Equal_cores_share_a_line_and_one_that_keeps_more_is_pointed_out() => Assert.Equal(
        [
            "Domain: 30 days; no cold store",
            "core1, core3: 30 days; no cold store",
            "core2: 365 days; no cold store",
            "core2: node.yaml keeps more than the domain",
        ],
        ArchiveSettingLines.Of(new ArchiveOverview(Month, [Core("core1", Month), Core("core2", Year), Core("core3", Month)])));

    [Fact]
    public void A_domain_without_settings_warns_that_a_replaced_core_may_keep_less()
    {
        var own = new CoreArchive("core1", Year with { Cold = Store }, null, HasOwnStore: true, null);
        var lines = ArchiveSettingLines.Of(new ArchiveOverview(null, [own]));
        Assert.Contains("a replaced core may keep less", lines[0], StringComparison.Ordinal);
        Assert.Equal(["core1: 365 days; cold store file:///srv/cold (from node.yaml)"], lines.Skip(1));
    }

    [Fact]
    public void A_missing_archive_a_silent_core_and_an_unusable_key_can_be_told_apart()
    {
        var cold = Month with { Cold = Store };
        CoreArchive[] cores = [Core("core1", null), Core("core2", null, "timed out"), Core("core3", cold, "the key is missing")];
        Assert.Equal(
            [
                "core1: no archive",
                "core2: the settings are unknown: timed out",
                "core3: 30 days; cold store file:///srv/cold",
                "core3: the key is missing",
            ],
            ArchiveSettingLines.Of(new ArchiveOverview(cold, cores)).Skip(1));
    }

    [Fact]
    public void A_harmless_change_has_no_warnings() => Assert.Empty(Preview(Follows));

    [Fact]
    public void A_core_that_does_not_respond_is_not_taken_for_unaffected()
    {
        CorePreview[] cores = [new("core1", null, "timed out"), new("core2", new(), null)];
        var lines = ArchiveSettingLines.Of(new ArchivePlan(Month, Changed: true, [], ["A note."], cores));
        Assert.Equal(["A note.", "core1: the effect is unknown: timed out", "core2: no archive"], lines);
    }

    [Fact]
    public void A_shorter_retention_says_what_it_deletes_at_once()
    {
        Assert.Equal(["core1: no event expires at once"], Preview(Follows, isShorter: true));
        Assert.Equal([$"core1: will delete 12,000 events {January}"], Preview(Follows with { Expired = Loss }, isShorter: true));
        Assert.Equal(
            [
                $"core1: will delete 12,000 events {January} (cold objects: 4)",
                $"core1: will delete about 9 older objects in the store, {January}",
            ],
            Preview(Follows with { Expired = Loss with { Objects = 4 }, Uncataloged = Loss with { Objects = 9 } }, isShorter: true));
    }

    [Fact]
    public void Trouble_with_the_store_is_shown_before_the_change()
    {
        Assert.Equal(["core1: cannot use the store: access denied"], Preview(Follows with { StoreError = "access denied" }));
        Assert.Equal(["core1: tries the store when the proposal is submitted"], Preview(Follows with { IsStoreUntried = true }));
        Assert.Equal([$"core1: will lack the store or key of 12,000 events {January}"], Preview(Follows with { Unreachable = Loss }));
    }

    [Fact]
    public void Events_that_outlive_the_new_retention_are_pointed_out()
    {
        Assert.Equal(
            ["core1: earlier events of dns, web share files that are kept 30 days"],
            Preview(Follows with { SharedChannels = ["dns", "web"] }));
        Assert.Equal(
            ["core1: node.yaml still keeps 365 days; remove days there to follow the domain"], Preview(Follows with { Keeps = Year }));
    }

    [Fact]
    public void The_own_store_of_a_core_is_mentioned_only_if_it_is_another_place()
    {
        var own = new ArchivePreview { Keeps = Month with { Cold = Store }, HasOwnStore = true };
        Assert.Equal(["core1: node.yaml overrides the domain's store with file:///srv/cold"], Preview(own));
        Assert.Empty(Preview(own, store: Store with { Key = new('a', 64) }));
    }

    private static CoreArchive Core(string name, DomainArchive? keeps, string? error = null) => new(name, keeps, null, false, error);

    private static IReadOnlyList<string> Preview(ArchivePreview preview, bool isShorter = false, DomainColdStore? store = null) =>
        ArchiveSettingLines.Of(
            new ArchivePlan(Month with { Cold = store }, true, isShorter ? ["days"] : [], [], [new("core1", preview, null)]));
}
