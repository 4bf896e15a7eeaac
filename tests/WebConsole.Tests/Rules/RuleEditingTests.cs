using Massif.Admin;
using Massif.Cep;
using Massif.WebConsole.Rules.Pages;
using Microsoft.Extensions.Time.Testing;

namespace Massif.WebConsole.Tests;

public sealed class RuleEditingTests
{
    private const string Where = "event.action == login and event.outcome == failure and not tags has same_attempt";
    private static readonly RuleSnapshot Shipped = RuleSnapshot.Read(ShippedRules.Text)!;

    [Theory]
    [InlineData("event.outcome", "event.outcom", 8, 38, "event.outcom")]
    [InlineData(Where, ">-\n      event.action == login\n      and usr.name == x", 10, 11, "usr.name")]
    [InlineData(Where, "\"message == \\\"a\\\" and usr.name == x\"", 8, 34, "usr.name")]
    [InlineData("threshold:", "treshold:", 11, 5, "Did you mean")]
    [InlineData("of one user", "of: one", 4, 37, "not valid YAML")]
    [InlineData("my-rule", "ssh-bruteforce", 2, 5, "already exists")]
    [InlineData("where: " + Where, "alarms_of: nothing", 8, 5, "nothing")]
    public void An_error_has_its_line_and_column(string from, string to, int line, int column, string message)
    {
        var error = Assert.Single(Draft(from, to).Errors);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.Equal((line, column), (error.Line, error.Column));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Every_unfinished_text_gives_a_rule_or_an_error()
    {
        var text = RuleTemplate.For("T1110");
        Assert.All(
            Enumerable.Range(0, text.Length).SelectMany(at => new[] { text[..at], text.Remove(at, 1), text.Insert(at, "\t\u00a0[") }),
            one => Assert.True(RuleDraft.Read(one, Shipped.Set, null) is { Rule: not null } or { Errors: [{ Line: > 0 }, ..] }));
    }

    [Theory]
    [InlineData("\n", "\r\n")]
    [InlineData("\n  ", "\n")]
    [InlineData("rules:", "---\nrules:")]
    [InlineData("[alice]", "[alice]\n...")]
    [Trait(Tier.Name, Tier.Deep)]
    public void Adding_and_removing_a_rule_leave_the_others_unchanged(string from, string to)
    {
        var added = RuleReview.Save(Shipped, Draft(from, to), OwnParsers.None, default);
        Assert.Equal(["my-rule"], added.Changed);
        Assert.Equal(RuleTemplate.For(null), added.After!.SourceOf("my-rule"));
        Assert.Equal(Shipped.File, RuleReview.Remove(added.After!, "my-rule").After!.File);
    }

    [Fact]
    public void Editing_a_rule_of_a_large_set_changes_one_part()
    {
        var large = RuleSnapshot.Read(GeneratedRules.File(800, 1_984))!;
        var text = large.SourceOf("generated-400").Replace("version: 1", "version: 2", StringComparison.Ordinal);
        var review = RuleReview.Save(large, RuleDraft.Read(text, large.Set, "generated-400"), OwnParsers.None, default);
        Assert.Equal(["generated-400"], review.Changed);
        Assert.Single(review.Parts.Except(Contracts.RuleFilePart.Split(large.File)));
        Assert.Equal(Contracts.RulePartList.Of(review.Parts), review.Packed);
    }

    [Fact]
    public void Failing_and_oversized_examples_prevent_a_change()
    {
        var review = RuleReview.Save(Shipped, Draft("threshold: 3", "threshold: 4"), OwnParsers.None, default);
        Assert.StartsWith("The example in line 14 fails", Assert.Single(review.Errors), StringComparison.Ordinal);
        var huge = Draft("- repeat: 3", $"- {{repeat: 5000, line: {new string('x', 10_000)}}}\n          - repeat: 3");
        Assert.Throws<InvalidDataException>(() => RuleReview.Save(Shipped, huge, OwnParsers.None, default));
    }

    [Fact]
    public void A_diff_has_the_changed_lines_and_their_context() => Assert.Equal(
        "…| 2| 3| 4|-5|+x| 6|-7",
        string.Join('|', LineDiff.Between("1\n2\n3\n4\n5\n6\n7", "1\n2\n3\n4\nx\n6").Select(line => line.Sign + line.Line)));

    [Fact]
    public async Task Runs_are_limited_in_number_and_time_and_can_be_canceled()
    {
        var clock = new FakeTimeProvider();
        var runs = new TestRuns(clock);
        using var stop = new CancellationTokenSource();
        var started = Enumerable.Range(0, 5)
            .Select(i => runs.RunAsync(null, new TaskCompletionSource<int>().Task.WaitAsync, TokenOf(i))).ToList();
        Assert.Contains("busy", (await started[4].WaitAsync(Wait.Hang)).Error, StringComparison.Ordinal);
        await stop.CancelAsync();
        Assert.Equal("Canceled.", (await started[0]).Error);
        clock.Advance(TimeSpan.FromMinutes(2));
        Assert.All(await Task.WhenAll(started[1..4]), run => Assert.StartsWith("Timed out", run.Error, StringComparison.Ordinal));

        CancellationToken TokenOf(int run) => run == 0 ? stop.Token : default;
    }

    [Theory]
    [InlineData("where: event.dataset == sshd and event.action == rare", true)]
    [InlineData("where: event.dataset == postfix and event.action == login", false)]
    [InlineData("where: event.dataset == postfix or event.action == login", true)]
    [InlineData("where: event.category == web and event.dataset != postfix", false)]
    [InlineData("where: event.dataset == windows.eventlog and labels.channel == Other", false)]
    [InlineData("where: event.dataset == windows.eventlog and labels.channel == Application", true)]
    [InlineData("where: event.dataset == massif.probe", false)]
    [InlineData("where: message contains x", null)]
    [InlineData("all_of: [{where: event.dataset == sshd}, {where: event.dataset == sudo}]", false)]
    [InlineData("alarms_of: ssh-bruteforce", true)]
    public void A_rule_has_data_if_its_source_sends(string condition, bool? expected)
    {
        var rule = RuleDraft.Read($"rules:\n- {{id: a, version: 1, title: A, key: [source.ip], {condition}}}", Shipped.Set, null).Rule!;
        var recent = new RecentEvents(
        [
            new("sshd", "authentication", "login"),
            new("massif.probe", "", ""),
            new("windows.eventlog", "", "", "1", "Application"),
        ]);
        Assert.Equal(expected, new SourceCoverage(TestRuns.ChainOf(rule, Shipped), recent, new HashSet<string>()).OfRules()["a"]);
    }

    [Fact]
    public void The_copy_of_an_imported_rule_belongs_to_no_source()
    {
        var rule = new RuleDefinition { Id = "sigma-a", Version = 1, Title = "A", Where = "exists source.ip", Key = ["source.ip"] };
        var text = $"rules:\n{RuleLanguages.RuleFileWriter.Items([ImportMerge.WithOrigin(rule, "hq")])}";
        var copy = RuleDraft.Read(RuleTemplate.CopyOf(text, rule.Id), Shipped.Set, null).Rule!;
        Assert.Equal(("sigma-a-copy", ""), (copy.Id, ImportMerge.OriginOf(copy)));
    }

    [Theory]
    [InlineData("T1070.001", "T1685", "Disable or Modify Tools: Clear Windows Event Logs")]
    [InlineData("T1089", "T1685", "Disable or Modify Tools")] // Its first successor was revoked too.
    public void A_revoked_technique_counts_for_its_successor(string id, string parent, string name) =>
        Assert.Equal((parent, name), (AttackCatalog.ParentOf(id), AttackCatalog.NameOf(id)));

    [Fact]
    public void Every_built_in_rule_has_named_techniques_and_no_data_without_events()
    {
        Assert.All(Shipped.Rules.SelectMany(rule => rule.Attack), id => Assert.NotNull(AttackCatalog.NameOf(id)));
        var coverage = new SourceCoverage(Shipped.Set, new([]), new HashSet<string>());
        Assert.DoesNotContain(coverage.OfRules(), rule => rule.Value == true);
    }

    private static RuleDraft Draft(string from, string to) =>
        RuleDraft.Read(RuleTemplate.For(null).Replace(from, to, StringComparison.Ordinal), Shipped.Set, null);
}
