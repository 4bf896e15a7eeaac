using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Warden;

namespace Massif.Cli.Tests;

/// <summary>What a domain, a renewed core and a joining machine take from the settings in a <c>node.yaml</c>.</summary>
public sealed class ArchiveAdoptionTests : IDisposable
{
    private static readonly byte[] Key = new byte[32], OldKey = [1, .. new byte[31]], FalseKey = [2, .. new byte[31]];
    private static readonly DomainColdStore Store = new("s3://logs", ColdKeys.FingerprintOf(Key));
    private static readonly DomainArchive Usual = new(400) { Cold = Store };

    private readonly TemporaryDirectory _root = new();
    private readonly DomainDescription _domain;

    public ArchiveAdoptionTests()
    {
        Assert.Empty(DomainMaker.Create(_root["domain"], new() { Name = "acme", RulesText = "rules: []\n" }));
        _domain = DomainDescription.Load(_root["domain/domain.yaml"]).Domain!;
    }

    public void Dispose() => _root.Dispose();

    [Fact]
    public void A_liar_can_neither_shorten_the_retention_nor_choose_channels_the_store_or_keys()
    {
        var invented = new Dictionary<string, int> { ["invented"] = 1 };
        var lie = new DomainArchive(1) { Channels = invented, Cold = Store with { Url = "s3://bad" } };
        var expected = Usual with { Cold = Store with { OldKeys = [ColdKeys.FingerprintOf(OldKey)] } };
        Assert.Equal(expected, Adopt(lie, Usual, Usual, Usual).Archive);
        Assert.Equal(expected, Adopt(Usual, Usual, Usual, Usual).Archive);
    }

    [Fact]
    public void The_longest_retention_of_one_core_is_taken_but_not_locked_unchecked()
    {
        var open = Adopt(Usual with { Days = 36_500 }, Usual, Usual, Usual);
        Assert.Equal((36_500, null), (open.Archive.Days, open.LockRisk));
        Assert.Contains(open.Notes, note => note.Contains("only core1 reports more than 400 days", StringComparison.Ordinal));
        var locked = Usual with { Cold = Store with { ObjectLock = true } };
        Assert.NotNull(Adopt(locked with { Days = 36_500 }, locked, locked, locked).LockRisk);
        Assert.Null(Adopt(locked with { Days = 500 }, locked with { Days = 500 }, locked, locked).LockRisk);
    }

    [Fact]
    public void Separate_stores_are_not_taken()
    {
        var other = Usual with { Cold = Store with { Url = "s3://other" } };
        Assert.Null(Adopt(other, other, Usual, Usual).Archive.Cold);
    }

    [Fact]
    public void A_core_that_does_not_respond_keeps_its_default()
    {
        var cores = Coverages(new(7), new(7), new(7));
        Assert.Equal(7, ArchiveAdoption.Of(_domain, cores, [], []).Archive.Days);
        Assert.Equal(30, ArchiveAdoption.Of(_domain, cores, [new("core4", null, null)], []).Archive.Days);
        Assert.Equal(90, ArchiveAdoption.Of(_domain, cores, [new("core4", new(90), null)], []).Archive.Days);
    }

    [Fact]
    public void A_renewal_waits_for_a_template_that_keeps_less_but_not_on_the_word_of_one_core()
    {
        Assert.Contains("30 days instead of 400", Shortening(400, 400, 30, 30), StringComparison.Ordinal);
        Assert.Null(Shortening(400, 30, 30, 30));
        Assert.Null(Shortening(30, 400, 400, 400));

        static string? Shortening(params int[] days)
        {
            var cores = days.Select((kept, i) => new ReplicaStatus(
                $"core{i + 1}", default, null, new ReplicaReport { Retention = new() { Keeps = new(kept) } }));
            return RenewalGate.FindShortening(new("acme", 1, true, [.. cores], []), "core1", DomainArchive.Default);
        }
    }

    [Theory]
    [InlineData("log_level: debug\n", true)]
    [InlineData("key: /etc/old.pem\n", false)]
    public void A_joining_successor_keeps_the_old_settings_and_their_files_but_never_the_old_identity(string line, bool isKept)
    {
        var (old, home) = (Directory.CreateDirectory(_root["old"]).FullName, _root["domain/nodes/core1"]);
        var invited = File.ReadAllText(Path.Combine(home, "node.yaml"));
        const string Section = "  archive: {days: 400, cold: {url: 's3://logs', key_file: cold.key, ca_file: linked.pem}}\n";
        var lines = invited.Split('\n').Where(other => !other.StartsWith(line.Split(' ')[0], StringComparison.Ordinal));
        var edited = line + string.Join('\n', lines).Replace("\ncore:\n", $"\ncore:\n{Section}", StringComparison.Ordinal);
        File.WriteAllText(Path.Combine(old, "node.yaml"), edited);
        File.WriteAllText(Path.Combine(old, "cold.key"), new string('a', 64));
        File.CreateSymbolicLink(Path.Combine(old, "linked.pem"), _root["domain/domain.yaml"]);

        Assert.Equal(isKept, !KeptSettings.CarryOver(old, home)!.StartsWith("WARNING", StringComparison.Ordinal));
        Assert.Equal(isKept ? edited : invited, File.ReadAllText(Path.Combine(home, "node.yaml")));
        Assert.Equal(isKept, File.Exists(Path.Combine(home, "cold.key")));
        Assert.False(File.Exists(Path.Combine(home, "linked.pem")));
    }

    private static List<ArchiveCoverage> Coverages(params DomainArchive[] keeps) =>
        [.. keeps.Select((one, i) => new ArchiveCoverage($"core{i + 1}", one, null))];

    private ArchiveAdoption Adopt(params DomainArchive[] keeps)
    {
        var cores = Coverages(keeps);
        var keys = cores.Select(core => new CoreColdKeys(core.Core, core.Core == "core1" ? [Key, FalseKey] : [Key, OldKey], null));
        return ArchiveAdoption.Of(_domain, cores, [], [.. keys]);
    }
}
