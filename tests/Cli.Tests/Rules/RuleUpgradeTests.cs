using System.Security.Cryptography;
using System.Text;
using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Cli.Tests;

/// <summary>The built-in rules of a newer release reach a domain only through <c>massif rules upgrade</c>.</summary>
public sealed class RuleUpgradeTests : OperatorCommands
{
    private const string Rule = "    version: 1\n    title: T\n    where: exists source.ip\n    key: [source.ip]\n";

    [Fact]
    public async Task A_domain_of_the_first_release_keeps_its_rules_until_they_are_upgraded()
    {
        var order = StartWithOwnRules(ShippedRules.FirstRelease);
        var listed = (await DoAsync("rules", "ls")).Output;
        Assert.Contains("An account with the rights of root was made", listed, StringComparison.Ordinal);
        Assert.EndsWith("See: massif rules upgrade\n", listed, StringComparison.Ordinal);
        var (code, output, _) = await DoAsync("rules", "upgrade", "--dry-run", "--yes");
        Assert.Equal((0, ""), (code, order.Rules.Text));
        Assert.Matches("(?m)^update +second-root-account +.*UID 0", output);

        Assert.Equal(0, (await DoAsync("rules", "upgrade", "--yes")).Code);
        var upgraded = order.Rules.Text;
        Assert.True(RuleChanges.Between(Parse(ShippedRules.Text), Parse(upgraded)).None);
        Assert.Equal((0, "There are no built-in rules to add or update.\n", ""), await DoAsync("rules", "upgrade", "--yes"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_domain_of_the_second_release_gets_the_new_rules_and_techniques()
    {
        var order = StartWithOwnRules(ShippedRules.Released[^2]);
        Assert.Matches(@"(?m)^log-cleared +high +enabled +T1685\.005 ", (await DoAsync("rules", "ls")).Output);
        Assert.Equal(0, (await DoAsync("rules", "upgrade", "--yes")).Code);
        Assert.True(RuleChanges.Between(Parse(ShippedRules.Text), Parse(order.Rules.Text)).None);
    }

    /// <summary>The hashes are those of the <c>rules.yaml</c> that <c>massif init --feature-level</c> wrote.</summary>
    [Theory]
    [InlineData("1712c9a2d7942aee")] // 0.3.0 at level 2
    [InlineData("b02230d3bc8cf310")] // 0.4.0 at level 2
    [InlineData("8c273efeace1de71")] // 0.4.0 at level 3
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_domain_that_a_release_founded_at_an_earlier_level_gets_all_rules(string hash)
    {
        var order = StartWithOwnRules(Assert.Single(ShippedRules.Initial, text => HashOf(text).StartsWith(hash, StringComparison.Ordinal)));
        Assert.Equal(0, (await DoAsync("rules", "upgrade", "--yes")).Code);
        Assert.True(RuleChanges.Between(Parse(ShippedRules.Text), Parse(order.Rules.Text)).None);

        static string HashOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }

    [Fact]
    public void Repeated_lines_without_a_time_are_evenly_spaced()
    {
        var rules = Parse("""
            rules:
              - {id: many, version: 1, title: T, where: exists message, key: [host.name?], threshold: 50,
                examples: [{lines: [{repeat: 50, line: timeless}], alarms: ['']}]}
            """);
        Assert.Null(Assert.Single(ExampleTest.Run(rules)).Difference);
    }

    [Fact]
    public async Task Rules_that_exist_only_on_the_cores_are_not_overwritten()
    {
        var order = StartWithOwnRules($"rules:\n  - id: mine\n{Rule}");
        var (code, _, error) = await DoAsync("rules", "upgrade", "--yes");
        Assert.Equal((1, ""), (code, order.Rules.Text));
        Assert.Contains("massif rules apply", error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Edited_removed_and_custom_rules_stay_as_they_are()
    {
        var shipped = $"{ShippedRules.Text}\n  - id: newer\n{Rule}";
        var present = Without(ShippedRules.FirstRelease, "web-shell")
            .Replace("threshold: 600", "threshold: 700", StringComparison.Ordinal)
            .Replace("alarms: [dc-1.example]", "alarms: [dc-2.example]", StringComparison.Ordinal)
            .Replace("  - id: dns-tunnel", $"  - id: mine\n{Rule}  # A comment.\n  - id: dns-tunnel", StringComparison.Ordinal);
        var upgrade = new RuleUpgrade(present, shipped);
        Assert.Equal(["accounts-locked", "beaconing"], upgrade.Edited.Select(rule => rule.Id).Order());
        Assert.Equal("web-shell", Assert.Single(upgrade.Removed).Id);

        var next = upgrade.Apply(new())!;
        var changes = RuleChanges.Between(Parse(present), Parse(next));
        Assert.Empty(changes.Removed);
        Assert.Equal("newer", changes.Added[^1].Id);
        Assert.DoesNotContain(changes.Added, rule => rule.Id == "web-shell");
        Assert.Equal(upgrade.Updated.Select(rule => rule.Id).Order(), changes.Changed.Select(rule => rule.After.Id).Order());
        Assert.DoesNotContain(changes.Changed, rule => rule.After.Id is "beaconing" or "accounts-locked" or "mine");
        Assert.Contains("  # A comment.\n  - id: dns-tunnel", next, StringComparison.Ordinal);
        Assert.False(new RuleUpgrade(Without(next, "newer"), shipped).IsAvailable);
    }

    [Fact]
    public void A_new_rule_that_counts_a_removed_one_does_not_prevent_the_upgrade()
    {
        var shipped = $"{ShippedRules.Text}\n  - {{id: newer, version: 1, title: T, alarms_of: web-shell, key: [host.name?]}}";
        var upgrade = new RuleUpgrade(Without(ShippedRules.FirstRelease, "web-shell"), shipped);
        Assert.Equal("newer", Assert.Single(upgrade.Dependent).Id);
        Assert.NotNull(Parse(upgrade.Apply(new())!).Find("linux-intrusion-steps"));
    }

    private static RuleSet Parse(string rules) => RuleFile.Parse("rules", rules, new())!;

    private static string Without(string rules, string id) => RuleFileEdit.Replace(rules, one => one == id, "", new ConfigErrors())!;

    /// <summary>The cores use these rules until the first decision, and the operator's directory has no copy of them.</summary>
    private FakeOrder StartWithOwnRules(string own)
    {
        foreach (var file in Directory.GetFiles(DomainDirectory, "rules.yaml", SearchOption.AllDirectories)) File.Delete(file);
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas)
        {
            replica.Order = order;
            replica.Lie = status => status with
            {
                RulesDigest = Convert.ToHexStringLower(Parse(order.Rules.Text is "" ? own : order.Rules.Text).Digest.AsSpan()),
            };
        }

        return order;
    }
}
