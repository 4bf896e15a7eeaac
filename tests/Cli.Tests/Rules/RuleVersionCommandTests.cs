using System.Text.Json;

namespace Massif.Cli.Tests;

/// <summary>An operator changes the rules of a domain and goes back: real signatures, and an order without the protocols.</summary>
public sealed class RuleVersionCommandTests : OperatorCommands
{
    [Fact]
    public async Task Any_earlier_version_of_the_rules_can_hold_again()
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        foreach (var file in Directory.GetFiles(DomainDirectory, "rules.yaml", SearchOption.AllDirectories))
            await File.WriteAllTextAsync(file, TextOf("own")); // These rules hold until the first change.
        Assert.Equal("The rules have not been changed yet.\n", (await DoAsync("rules", "history")).Output);
        await ApplyAsync("one");
        await ApplyAsync("one", "two");
        await ApplyAsync("three");
        var (_, table, _) = await DoAsync("rules", "history");
        Assert.Contains("1 rule added: two", table, StringComparison.Ordinal);
        Assert.Contains("operator  1      1 rule added: three; 2 rules removed: one, two", table, StringComparison.Ordinal);
        var versions = (await DoAsync("rules", "history", "--json")).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal([0, 1, 2, 3], versions.Select(line => JsonElement.Parse(line).GetProperty("number").GetInt32()));

        var (code, output, error) = await DoAsync("rules", "rollback", "--to", "1");
        Assert.Equal((0, ""), (code, error));
        Assert.EndsWith("All cores use the 1 rules of version 1.\n", output, StringComparison.Ordinal);
        Assert.Equal(TextOf("one"), order.Rules.Text);
        Assert.Equal(0, (await DoAsync("rules", "rollback")).Code);
        Assert.Equal(TextOf("three"), order.Rules.Text);

        Assert.Equal(0, (await DoAsync("rules", "rollback", "--to", "0")).Code);
        Assert.Equal(TextOf("own"), order.Rules.Text);

        (code, _, error) = await DoAsync("rules", "rollback", "--to", "77");
        Assert.Equal((1, "The cores do not have version 77. See: massif rules history\n"), (code, error));
        (code, _, error) = await DoAsync("rules", "rollback", "--to", "x");
        Assert.Equal(2, code);
        Assert.Contains("--to is x; allowed: a number", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rules_are_switched_and_get_exceptions()
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        foreach (var file in Directory.GetFiles(DomainDirectory, "rules.yaml", SearchOption.AllDirectories))
            await File.WriteAllTextAsync(file, TextOf("own"));
        await ApplyAsync("one", "two");
        await ExpectAsync(0, "removed: one", "rules rm one --dry-run");
        await ExpectAsync(0, "Dry run: rule one disabled", "rules disable one --dry-run");
        await ExpectAsync(0, "rule two disabled for 4 h", "rules disable t* --for 4h --reason noise");
        await ExpectAsync(0, "one +medium +enabled.*two +medium +disabled until", "rules ls");
        await ExpectAsync(0, "rule two enabled", "rules enable two");
        await ExpectAsync(2, "no field 'usr.name", "rules except one --where usr.name:a --for 1d --reason ours");
        await ExpectAsync(0, "ignores events", "rules except one --where user.name:a --for 1d --reason ours");
        await ExpectAsync(0, "exception 1 ended", "alarm unexcept 1");
        await ExpectAsync(0, "where user.name:a +0 events", "alarm exceptions");

        async Task ExpectAsync(int expected, string pattern, string command)
        {
            var (code, output, error) = await DoAsync(command.Split(' '));
            Assert.Matches($"(?s)^{expected} .*{pattern}", $"{code} {output}{error}");
        }
    }

    private static string TextOf(params string[] rules)
    {
        var lines = rules.Select(id => $"  - {{id: {id}, version: 1, title: T, where: exists source.ip, key: [source.ip]}}\n");
        return $"rules:\n{string.Concat(lines)}";
    }

    private async Task ApplyAsync(params string[] rules)
    {
        var file = Path.Combine(DirectoryPath, "rules.yaml");
        await File.WriteAllTextAsync(file, TextOf(rules));
        var (code, _, error) = await DoAsync("rules", "apply", file, "--yes");
        Assert.True(code == 0, error);
    }
}
