using Massif.Contracts;

namespace Massif.Domain.Tests;

public sealed class FeatureLevelTests : IDisposable
{
    private readonly MadeDomain _made = new(options => options with { FeatureLevel = FeatureLevels.Level1 });

    private DomainDescription Level1 => DomainDescription.Load(_made.At("domain.yaml")).Domain!;

    private DomainDescription Level2 => DomainEdit.Upgrade(Level1, FeatureLevels.Level2);

    public void Dispose() => _made.Dispose();

    [Fact]
    public void Level_1_appears_neither_in_the_file_nor_in_the_hash()
    {
        Assert.Equal(1, Level1.FeatureLevel);
        Assert.DoesNotContain("feature_level", File.ReadAllText(_made.At("domain.yaml")), StringComparison.Ordinal);
        Assert.DoesNotContain("feature_level", Level1.CanonicalText(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_new_domain_starts_at_the_newest_level()
    {
        using var made = new MadeDomain();
        Assert.Equal(FeatureLevels.Newest, DomainDescription.Load(made.At("domain.yaml")).Domain!.FeatureLevel);
    }

    [Fact]
    public void An_upgrade_changes_only_the_level_and_the_hash_covers_it()
    {
        Assert.Empty(NextDomain.Failures(Level1, Level2));
        Assert.StartsWith("feature_level", Assert.Single(DomainDifference.Between(Level1, Level2)), StringComparison.Ordinal);
        Assert.NotEqual(DomainEdit.Next(Level1, Level1.Nodes).Hash, Level2.Hash);
        Assert.Equal(Level2.Hash, DomainDescription.Parse(DomainText.Of(Level2)).Domain!.Hash);
    }

    [Fact]
    public void Other_changes_keep_the_level()
    {
        Assert.Equal(1, DomainEdit.Next(Level1, Level1.Nodes).FeatureLevel);
        Assert.Equal(2, DomainEdit.Next(Level2, Level2.Nodes).FeatureLevel);
        Assert.Equal(2, DomainEdit.Restart(Level2, Level2.Nodes, default, "operator").FeatureLevel);
    }

    [Fact]
    public void The_level_cannot_be_lowered() =>
        Assert.Equal("feature_level", Assert.Single(NextDomain.Failures(Level2, DomainEdit.Upgrade(Level2, FeatureLevels.Level1))).Key);

    [Theory]
    [InlineData("feature_level: 0")]
    [InlineData("feature_level: 1")] // Release 0.1.0 would reject the key.
    [InlineData("feature_level: two")]
    [InlineData("feature_level: 99\nkey_of_level_99: true")]
    public void An_invalid_level_is_the_only_key_reported(string lines)
    {
        var (domain, errors) = DomainDescription.Parse($"{DomainText.Of(Level1)}{lines}\n");
        Assert.Null(domain);
        Assert.Equal(["feature_level"], errors.Select(error => error.Key));
    }

    [Fact]
    public void A_node_does_not_start_on_data_of_a_newer_level()
    {
        Assert.True(OperatorKeys.TryReadSignatureKey(File.ReadAllText(_made.At("clients", "operator", "key.pem")), out var key));
        using var owned = key;
        SignedText UpgradeTo(int level) => SignedText.Sign(
            Level1, DecisionKind.Domain, "operator", key, DateTimeOffset.UnixEpoch, DomainText.Of(DomainEdit.Upgrade(Level1, level)));
        Assert.Null(NextDomain.LevelError(Level1, UpgradeTo(FeatureLevels.Newest)));
        Assert.Contains("is 99", NextDomain.LevelError(Level1, UpgradeTo(99)), StringComparison.Ordinal);

        var data = _made.At("nodes", "core1", "data");
        Directory.Delete(data, recursive: true); // As on a new volume.
        new DescriptionFiles(data).Store(UpgradeTo(99));
        var error = Assert.Single(NodeConfig.Check(_made.Node("core1"), MadeDomain.ReadEdge));
        Assert.Equal((Path.Combine(data, "domain-2.yaml"), "feature_level"), (error.File, error.Key));
        Assert.False(NodeConfig.WasReplaced(_made.Node("core1"), MadeDomain.ReadEdge));
    }
}
