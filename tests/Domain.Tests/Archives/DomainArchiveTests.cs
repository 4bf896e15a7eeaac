using Massif.Contracts;

namespace Massif.Domain.Tests.Archives;

public sealed class DomainArchiveTests : IDisposable
{
    private static readonly string KeyA = new('a', 64), KeyB = new('b', 64);

    private static readonly DomainColdStore Store = new("s3://logs/massif", KeyA)
    {
        OldKeys = [KeyB],
        ObjectLock = true,
        Endpoint = new("https://s3.example.org:9000"),
        Region = "null",
        PathStyle = false,
    };

    private static readonly DomainArchive Long = new(400) { Channels = new Dictionary<string, int> { ["audit"] = 730 }, Cold = Store };

    private readonly MadeDomain _made = new();

    private DomainDescription Founded => DomainDescription.Load(_made.At("domain.yaml")).Domain!;

    private DomainDescription Present => DomainEdit.Keep(Founded, Long);

    public static TheoryData<string, string, string> Shortenings => new()
    {
        { "  days: 400", "  days: 399", "days from 400 to 399" },
        { "days: 730", "days: 729", "days of audit from 730 to 729" },
        { "  channels: [{name: \"audit\", days: 730}]\n", "", "days of audit from 730 to 400" },
        { "days: 730}", "days: 730}, {name: debug, days: 3}", "days of debug from 400 to 3" },
        { "  cold: {", "  # {", "the cold store is removed" },
        { "logs/massif", "logs/other", "the cold store is moved" },
        { "example.org:9000", "example.org:9001", "the cold store is moved" },
        { "object_lock: true", "object_lock: false", "Object Lock is turned off" },
        { $"old_keys: [{KeyB}]", "old_keys: []", "the key bbbbbbbbbbbbbbbb is removed" },
    };

    public void Dispose() => _made.Dispose();

    [Fact]
    public void The_section_is_read_as_it_was_written_and_only_at_its_level()
    {
        Assert.Null(Founded.Archive);
        var text = DomainText.Of(Present);
        var read = DomainDescription.Parse(text).Domain!.Archive!;
        Assert.Equal((400, 730, 400), (read.Days, read.DaysOf("audit"), read.DaysOf("events")));
        Assert.Equal(Store.Describe(), read.Cold!.Describe());
        var earlier = text.Replace($"feature_level: {FeatureLevels.Newest}", "feature_level: 3", StringComparison.Ordinal);
        var errors = DomainDescription.Parse(earlier).Errors;
        Assert.Equal(("archive", "unknown key"), (Assert.Single(errors).Key, errors[0].Message));
    }

    [Fact]
    public void Every_other_edit_carries_the_section_and_drops_the_statement()
    {
        var present = DomainEdit.Keep(Present, Long with { Days = 300 });
        var core = present.Replicas[0];
        using var keys = NodeKeys.Create();
        DomainDescription[] edits =
        [
            DomainEdit.Next(present, present.Nodes),
            DomainEdit.Next(present, present.Channels),
            DomainEdit.Next(present, present.Operators),
            DomainEdit.Next(present, present),
            DomainEdit.Restart(present, present.Nodes, default, "operator"),
            DomainEdit.ResetTime(present),
            DomainEdit.Upgrade(present, present.FeatureLevel),
            Renewal.Next(present, core.Id, keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public),
        ];
        foreach (var next in edits)
        {
            Assert.Equal(present.Archive, next.Archive);
            Assert.Empty(NextDomain.Failures(present, next));
        }
    }

    [Theory]
    [MemberData(nameof(Shortenings))]
    public void A_description_that_gives_up_events_must_state_it(string old, string replacement, string loss)
    {
        var present = Present;
        var text = DomainText.Of(DomainEdit.Next(present, present.Nodes));
        Assert.Contains(old, text, StringComparison.Ordinal);
        var edited = DomainDescription.Parse(text.Replace(old, replacement, StringComparison.Ordinal)).Domain!;
        Assert.Contains($"({loss})", Assert.Single(NextDomain.Failures(present, edited)).Message, StringComparison.Ordinal);

        var stated = DomainDescription.Parse(DomainText.Of(DomainEdit.Keep(present, edited.Archive!))).Domain!;
        Assert.Empty(NextDomain.Failures(present, stated));
        Assert.Contains($"the archives give up: {loss}", DomainDifference.Between(present, stated));
    }

    [Fact]
    public void A_stale_description_is_rejected()
    {
        var present = Present;
        Assert.Equal("archive", Assert.Single(NextDomain.Failures(present, DomainEdit.Next(present, Founded))).Key);

        // The statement of one loss does not cover a greater one.
        var stated = DomainText.Of(DomainEdit.Keep(present, Long with { Days = 300 }));
        var edited = DomainDescription.Parse(stated.Replace("  days: 300", "  days: 3", StringComparison.Ordinal)).Domain!;
        Assert.Equal("archive", Assert.Single(NextDomain.Failures(present, edited)).Key);
    }

    [Fact]
    public void A_first_section_below_the_default_is_a_shortening()
    {
        Assert.Equal(["days from 30 to 7"], DomainEdit.Keep(Founded, new(7)).ArchiveShortened);
        Assert.Empty(Present.ArchiveShortened);
    }

    [Theory]
    [InlineData("{}", null, "30 days")]
    [InlineData("{days: 3}", null, "3 days")]
    [InlineData("{}", 7, "7 days (audit 90)")]
    [InlineData("{days: 3}", 7, "7 days (audit 90)")]
    [InlineData("{days: 400}", 7, "400 days (audit 400)")]
    [InlineData("{channels: [{name: audit, limit_gib: 1}, {name: debug, days: 9}]}", 7, "7 days (audit 90, debug 9)")]
    [InlineData("{days: 400, channels: [{name: audit, days: 2}]}", 7, "400 days (audit 90)")]
    public void A_core_keeps_the_longer_of_what_its_file_and_the_domain_set(string section, int? days, string expected)
    {
        var domain = days is null ? null : new DomainArchive(days.Value) { Channels = new Dictionary<string, int> { ["audit"] = 90 } };
        Assert.Equal(expected, Settings(section).Within(domain).Kept.DescribeDays());
    }

    [Fact]
    public void Credentials_stay_with_the_machine_and_its_own_store_overrides_the_domains()
    {
        var local = Settings("{limit_gib: 2, cold: {access_key_file: /id, secret_key_file: /secret}}");
        Assert.Null(local.Cold);
        var cold = local.Within(Long).Cold!;
        Assert.Equal((Store.Url, Store.Endpoint, true), (cold.Url, cold.Endpoint, cold.ObjectLock));
        Assert.Equal(("/id", "/secret", null), cold.CredentialFiles);
        Assert.Equal(local.LimitBytes, local.Within(Long).LimitBytes);
        Assert.Equal("s3://own", Settings("{cold: {url: 's3://own', key_file: /key}}").Within(Long).Cold!.Url);
    }

    private ArchiveSettings Settings(string section)
    {
        var file = _made.Node("core1");
        var text = File.ReadAllText(file).Replace("\ncore:\n", $"\ncore:\n  archive: {section}\n", StringComparison.Ordinal);
        var (options, errors) = NodeOptions.Parse(file, text);
        Assert.Empty(errors);
        return options!.Core!.Archive!;
    }
}
