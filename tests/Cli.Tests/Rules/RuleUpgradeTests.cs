using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.Query;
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
    public async Task A_domain_of_the_second_release_gets_the_new_rules_and_techniques()
    {
        var order = StartWithOwnRules(ShippedRules.Released[^2]);
        Assert.Matches(@"(?m)^log-cleared +high +enabled +T1685\.005 ", (await DoAsync("rules", "ls")).Output);
        Assert.Equal(0, (await DoAsync("rules", "upgrade", "--yes")).Code);
        Assert.True(RuleChanges.Between(Parse(ShippedRules.Text), Parse(order.Rules.Text)).None);
    }

    [Fact]
    public void Earlier_levels_get_only_rules_in_their_language()
    {
        Assert.NotNull(RuleFile.Parse("rules", ShippedRules.At(2), new(), Dialect.Untyped));
        Assert.Contains(new RuleUpgrade(ShippedRules.At(2), ShippedRules.Text).Added, rule => rule.Id == "login-from-guessing-address");
    }

    [Fact]
    public void A_domain_at_level_3_gets_the_new_rules_that_work_there()
    {
        var offered = ShippedRules.RunnableAt(3);
        var rules = RuleFile.Parse("rules", offered, new(), Dialect.Typed)!;

        Assert.Null(RuleChanges.Between(RuleSet.Empty, rules).CostError());
        var failed = ExampleTest.Run(rules).Where(result => result.Difference is not null);
        Assert.Equal("", string.Join('\n', failed.Select(result => $"{result.Rule}: {result.Difference}")));
        Assert.InRange(new RuleUpgrade(ShippedRules.Released[^3], offered).Added.Count, 200, int.MaxValue);
        Assert.Contains(new RuleUpgrade(offered, ShippedRules.Text).Added, rule => rule.Schedule is not null);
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

        // The command promises that updated rules keep their state, except those that it names.
        Assert.Contains("device-changed-by-new-account", upgrade.Restarted);
        var properties = changes.Changed.Where(rule => !upgrade.Restarted.Contains(rule.After.Id))
            .SelectMany(rule => RuleChanges.Differences(rule.Before, rule.After)).Select(one => one.Property);
        Assert.Equal(["attack", "description", "title"], properties.Distinct().Order());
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
