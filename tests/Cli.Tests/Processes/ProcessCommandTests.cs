using Massif.Admin;
using Massif.Configuration;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Cli.Tests;

public sealed class ProcessCommandTests : OperatorCommands
{
    private static readonly string Payment = Path.Combine(Checkout.Root, "samples", "shop", "payment.yaml");
    private static readonly string Model = Path.ChangeExtension(Payment, "bpmn");

    [Theory]
    [InlineData("add")]
    [InlineData("apply")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_cores_get_the_net_of_a_model(string command)
    {
        foreach (var file in Directory.GetFiles(DomainDirectory, "rules.yaml", SearchOption.AllDirectories)) File.Delete(file);
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        Assert.Equal(0, (await DoAsync("rules", command, Payment, "--yes")).Code);
        Assert.DoesNotMatch(@"(?m)^\W+payment\b", (await DoAsync("rules", "diff", Payment)).Output);
        Assert.NotNull(RuleFile.Parse("shown", (await DoAsync("rules", "show", "payment")).Output, new()));
        Assert.Matches("payment +3 +0 ", (await DoAsync("process", "list")).Output);
        Assert.Matches("(?s)Expedite.*four eyes.*No open findings", (await DoAsync("process", "show", "payment")).Output);
        Assert.Matches("(?s)^digraph.*label=\"Pay\"", (await DoAsync("process", "show", "payment", "--dot")).Output);
    }

    [Fact]
    public void A_model_keeps_the_line_numbers_and_is_never_read_for_an_editor()
    {
        using var directory = new TemporaryDirectory();
        var text = $"rules:\n- id: a\n  title: \U0001F600\n  process: {{model: '{Model}', case: [user.name]}} # model: x\n  version: 1";
        var source = RuleSource.Load(directory.Write("good.yaml", text), new())!;
        Assert.NotNull(RuleFile.Parse("deployed", source.Text, new()));
        var errors = new ConfigErrors();
        Assert.Null(RuleSource.Load(directory.Write("bad.yaml", text + "x"), errors));
        Assert.Equal(5, Assert.Single(errors.Items).Line);
        Assert.Contains(RuleDraft.Read(text, source.Rules, "a").Errors, one => one.Message.Contains("rules add", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Imported_and_written_rules_can_be_read_again()
    {
        var imported = (await InProcess.RunAsync("process", "import", Model)).Output;
        foreach (var text in new[] { imported, RuleSource.Load(Payment, new())!.Text, ShippedRules.Text })
        {
            var rules = RuleFile.Parse("rules", text, new())!.Rules.Select(rule => rule.Definition).Where(rule => rule.Process is not null);
            Assert.All(rules, rule => Assert.Empty(RuleChanges.Differences(
                rule with { Examples = [] }, RuleFile.Parse("x", $"rules:\n{RuleFileWriter.Items([rule])}", new())!.Rules[0].Definition)));
        }
    }

    [Fact]
    public void A_process_explains_lines_and_selects_its_stored_events()
    {
        var rules = RuleFile.Parse("rules", ShippedRules.Files.Single(file => file.Name == "processes.yaml").Text, new())!;
        const string Lines = "Dec  1 10:00:00 h usermod[1]: lock user 'a' password\nDec  1 10:00:00 h groupdel[1]: group 'g' removed";
        var lines = Admin.LineTest.Run(rules.Rules[0].Definition, rules, Lines, Admin.OwnParsers.None, default).Lines;
        Assert.Equal(["lock", "no activity matches"], lines.Select(line => line.Activity ?? line.Reason));
        Assert.StartsWith("(labels.activity ==", ArchiveBacktest.WhereOf(RuleSource.Load(Payment, new())!.Rules), StringComparison.Ordinal);
    }
}
