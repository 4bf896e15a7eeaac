using Massif.Archive;
using Massif.Backup;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>What a restore does with cold objects that are newer than its backup, which ends at position 10.</summary>
public sealed class NewerHistoryTests
{
    private static readonly StateAttestation Attested =
        new(new(2026, 3, 4, 5, 6, 7, TimeSpan.Zero), "", "", new Dictionary<string, string>());

    private static readonly Manifest Saved = new(1, FeatureLevels.Newest, "acme", "", Attested, new(1, 10, "", 0, ""), [], []);

    [Fact]
    public void Without_newer_objects_the_feed_continues_after_the_backup_and_nothing_is_reported()
    {
        Assert.Equal(10ul, NewerHistory.None.PlanFor(Saved, "default").LastPosition);
        Assert.Empty(NewerHistory.None.PlanFor(Saved, "shop").Objects);
        Assert.Empty(NewerHistory.None.DescribeLeftOut(Saved));
    }

    [Theory]
    [InlineData("default", 20ul)]
    [InlineData("shop", 35ul)]
    [InlineData("bank", null)]
    public void Each_tenant_adopts_only_its_own_objects_and_all_continue_after_the_newest(string tenant, ulong? adoptedTo)
    {
        var ofTenants = new Dictionary<string, IReadOnlyList<string>> { ["shop"] = [LineOf(11, 35)] };
        var plan = new NewerHistory([LineOf(11, 20)], 0, 0, []) { Tenants = ofTenants }.PlanFor(Saved, tenant);
        Assert.Equal(adoptedTo, plan.Objects.SingleOrDefault()?.Last);
        Assert.Equal(35ul, plan.LastPosition);
    }

    [Fact]
    public void A_damaged_record_stops_the_restore_instead_of_dropping_an_object()
    {
        var damaged = new NewerHistory([LineOf(11, 20)[..^5]], 0, 0, []);
        Assert.Equal("restore.pending is damaged", Assert.Throws<BackupException>(() => damaged.PlanFor(Saved, "default")).Message);
    }

    [Theory]
    [InlineData("s3://logs/massif", "s3://logs/massif")]
    [InlineData("s3://logs/massif at store.example", "s3://logs/massif")]
    [InlineData(null, "URL")]
    public void Objects_that_are_left_out_are_named_without_control_characters_and_with_a_command_to_read_them(string? store, string url)
    {
        var lines = new NewerHistory([], 2, 1, ["odd\e[2J\nname: unsigned"]).DescribeLeftOut(Saved with { ColdStore = store }).ToList();
        Assert.Matches("2 cold objects .* at least 1 event\\.", lines[0]);
        Assert.Equal("  odd[2Jname: unsigned", lines[1]);
        Assert.EndsWith($"massif cold export --store {url} --key FILE --since 2026-03-04T05:06:07Z", lines[2], StringComparison.Ordinal);
    }

    private static string LineOf(ulong first, ulong last)
    {
        var name = $"{1:x16}-{2:x8}/2026-03-04/1-{3:x8}-{last:x32}-0";
        return new ColdObject(name, "", first, last, 1, 1, 1, Events: 1, 1, 1, 1, new('0', 64)).ToLine();
    }
}
