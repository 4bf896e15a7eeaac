using System.Globalization;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Detection;

namespace Massif.Cli.Tests;

/// <summary>The commands with rule sets that exceed one decision.</summary>
public sealed class LargeRuleSetTests : OperatorCommands
{
    private FakeOrder _order = null!;

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public Task A_large_set_is_deployed_edited_and_rolled_back() => UseAsync(GeneratedRules.File(800, 1_984), 800);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public Task So_are_20_000_rules() => UseAsync(GeneratedRules.File(20_000), 20_000);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_interrupted_upload_leaves_the_rules_and_can_be_repeated()
    {
        await StartAsync();
        var file = await WriteAsync(GeneratedRules.File(800, 1_984));
        var before = _order.Rules;
        _order.Before = decision =>
        {
            // The uploads are lost just before the decision that names them.
            if (decision.Kind == DecisionKind.Rules) _order.Query(Forget);
        };
        await ExpectAsync(1, "were not uploaded, or have expired; deploy the rules again", "rules", "apply", file, "--yes");
        Assert.Equal(before, _order.Rules);
        _order.Before = null;
        await ExpectAsync(0, "All cores use 800 rules", "rules", "apply", file, "--yes");

        static bool Forget(Replicated.ReplicatedState state)
        {
            state.Get<AgreedRuleParts>().Restore([]);
            return true;
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_core_compiles_a_large_set_before_it_admits_it()
    {
        await StartAsync();
        var pending = new List<Action?>();
        _order.Before = decision =>
        {
            var time = (decision.Time - DateTimeOffset.UnixEpoch).Ticks * 100;
            if (decision.Kind != DecisionKind.Rules) return;
            var other = decision with { Text = Configuration.PackedText.Compress(GeneratedRules.File(1)) };
            pending.Add(_order.Query(state => state.Decisions.FindSlowWork(decision, time)));
            pending.Add(_order.Query(state => state.Decisions.FindSlowWork(other, time))); // Its signature is wrong.
        };
        await ExpectAsync(0, "All cores use 800 rules", "rules", "apply", await WriteAsync(GeneratedRules.File(800, 1_984)), "--yes");
        Assert.Equal([null, null], pending);
    }

    [Fact]
    public async Task A_dry_run_uploads_nothing()
    {
        await StartAsync();
        await ExpectAsync(0, "800 rules added", "rules", "apply", await WriteAsync(GeneratedRules.File(800, 1_984)), "--dry-run");
        Assert.Equal(0, UploadedParts());
    }

    [Fact]
    public void Alarms_find_the_facts_of_a_rule_in_a_large_file()
    {
        var facts = RuleFacts.Read(GeneratedRules.File(800, 1_984) + "    author: Ann Example\n");
        Assert.Equal("Ann Example", facts.Of("generated-799").Author);
        Assert.Equal(1_984, facts.Of("generated-79").Description.Length);
        Assert.Same(RuleFact.None, facts.Of("generated"));
    }

    private async Task UseAsync(string text, int count)
    {
        await StartAsync();
        var file = await WriteAsync(text);
        await ExpectAsync(0, $"All cores use {count} rules", "rules", "apply", file, "--yes");
        Assert.True(RulePartList.Is(_order.Rules.Text));
        Assert.Equal(text, (await DoAsync("rules", "export")).Output);
        await ExpectAsync(0, "No difference", "rules", "diff", file);
        await ExpectAsync(0, $"generated-{count - 1} ", "rules", "ls");

        var parts = UploadedParts();
        var first = _order.Rules.Text;
        var shown = (await DoAsync("rules", "show", "generated-400")).Output;
        var edited = await WriteAsync(shown.Replace("version: 1", "version: 2", StringComparison.Ordinal));
        await ExpectAsync(0, "1 rule changed: generated-400 (version)", "rules", "add", edited, "--yes");
        Assert.Equal(parts + 2, UploadedParts()); // The rule has left one part, and joined the last.

        await ExpectAsync(0, $"All cores use the {count} rules", "rules", "rollback");
        Assert.Equal((first, parts + 2), (_order.Rules.Text, UploadedParts()));
        await ExpectAsync(0, $"{count} rules added", "rules", "history");
        await ExpectAsync(0, $"All cores use {count - 1} rules", "rules", "rm", "generated-7", "--yes");
    }

    private int UploadedParts() => _order.History.Where(entry => entry.Kind == DecisionKind.RuleParts)
        .Sum(entry => int.Parse(entry.Details![0]["parts"]!, CultureInfo.InvariantCulture));

    private async Task StartAsync()
    {
        _order = new(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = _order;
        foreach (var file in Directory.GetFiles(DomainDirectory, "rules.yaml", SearchOption.AllDirectories))
            await File.WriteAllTextAsync(file, "rules:\n" + GeneratedRules.Rule("own"));
    }

    private async Task<string> WriteAsync(string text)
    {
        var file = Path.Combine(DirectoryPath, "new.yaml");
        await File.WriteAllTextAsync(file, text);
        return file;
    }

    private async Task ExpectAsync(int expected, string text, params string[] arguments)
    {
        var (code, output, error) = await DoAsync(arguments);
        Assert.True(code == expected && (output + error).Contains(text, StringComparison.Ordinal), $"{code} {error}");
    }
}
