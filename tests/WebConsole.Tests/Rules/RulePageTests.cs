using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.WebConsole.Access;
using Massif.WebConsole.Attack.Pages;
using Massif.WebConsole.Rules.Pages;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>The cores run the built-in rules, and one lies about them. Host1 sends to the channel events, host2 to payments.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class RulePageTests : IAsyncLifetime, IDisposable
{
    private static readonly RuleSnapshot Shipped = RuleSnapshot.Read(ShippedRules.Text)!;
    private readonly TestArchive _archive = new();
    private TestTeam _team = null!;

    public async Task InitializeAsync()
    {
        _team = await TestTeam.StartAsync(archive: _archive.Open);
        foreach (var core in _team.Replicas.Replicas) core.Lie = status => status with { VoteLog = "ok", RulesDigest = Shipped.Digest };
        _team.Replicas.Replicas[0].Rules = (RuleTemplate.For(null), 99);
        foreach (var line in new[] { Login("host1", "203.0.113.9"), Login("host2", "198.51.100.7") })
        {
            var time = (DateTimeOffset.UtcNow.AddMinutes(-5) - DateTimeOffset.UnixEpoch).Ticks * 100;
            _archive.Add(Samples.Batch(time, Enumerable.Repeat(Encoding.UTF8.GetBytes(line), 6)));
        }

        _archive.Open.Commit(100);
    }

    public async Task DisposeAsync() => await _team.DisposeAsync();

    public void Dispose() => _archive.Dispose();

    // A large file is deployed in parts.
    private async Task<string?> ReadDeployedAsync()
    {
        using var client = new VotingClient(_team.Replicas.Options);
        return await client.GetRuleFileAsync(_team.Order.Rules.Text, default);
    }

    [ToolFact("chromium")]
    public async Task A_search_becomes_a_rule_or_is_refused()
    {
        var search = Uri.EscapeDataString("event.action:logon | stats count() as n, dc(a) as `<img src=x>` by source.ip | where n > 4");
        await using var open = await _team.OpenAsync("ann", PersonRole.Analyst, $"/rules/-/new?search={search}");
        var page = open.Page;
        await page.GetByText("Did you mean login?").WaitForAsync();
        await page.GetByText("Left out: <img src=x>").WaitForAsync();
        var editor = page.GetByLabel("Rule definition").And(page.Locator(":enabled")); // A script fills it in, and then enables it.
        await editor.WaitForPropertyAsync("value", "threshold: 5");
        await open.CheckBothAsync("rule-from-search");
        await page.GotoAsync($"/rules/-/new?search={search}{Uri.EscapeDataString(" | top n")}");
        await page.GetByText("A rule cannot express 'top n'").WaitForAsync();
        await page.GetByText("start from the template").ClickAsync();
        await page.GetByText("The rule is valid").WaitForAsync();
    }

    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_analyst_creates_tests_removes_and_restores_a_large_rule()
    {
        await using var open = await _team.OpenAsync("ann", PersonRole.Analyst, "/rules");
        var (page, editor) = (open.Page, open.Page.GetByLabel("Rule definition"));
        await page.GetByLabel("Filter").PressSequentiallyAsync("password guessing");
        await page.Locator(".pager").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await page.GetByText("ssh-bruteforce").WaitForAsync();
        await open.CheckBothAsync("rules");

        await ClickAsync(page, "New rule");
        var text = RuleTemplate.For("T1110").Replace("Repeated", "<img src=x>", StringComparison.Ordinal);
        await editor.FillAsync(text.Replace("event.outcome", "event.outcom", StringComparison.Ordinal));
        await page.GetByText("Line 8, column 38").WaitForAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Cancel" }).ClickAsync(); // Playwright dismisses the confirmation.
        await open.CheckBothAsync("editor");
        await editor.FillAsync(text);
        await ClickAsync(page, "Run examples", "1 of 1 example passed");
        await ClickAsync(page, "Test lines", "Paste at least one");
        var lines = string.Join('\n', Enumerable.Repeat(Login("web", "192.0.2.1"), 500).Prepend(ConsoleFixture.Hostile));
        await page.GetByLabel("Log lines").RunAsync("(area, text) => area.value = text", lines);
        await ClickAsync(page, "Test lines", "500 of 501 lines counted, 1 alarm");
        await page.GetByText("Ignored: where is not true").ClickAsync();
        await page.GetByText("all of").WaitForAsync();
        await open.CheckBothAsync("lines");

        var comment = $"# {string.Join(' ', Enumerable.Repeat("größer", 10_000))}";
        await editor.FillAsync(text.Replace("# One", comment, StringComparison.Ordinal));
        await ClickAsync(page, "Review changes", "Add my-rule");
        await ClickAsync(page, "Apply", "Duplicate");
        await page.Locator("h1").WaitForPropertyAsync("innerText", "^<img src=x>");
        var applied = await ReadDeployedAsync();
        Assert.Contains(comment, applied, StringComparison.Ordinal);

        await ClickAsync(page, "Remove");
        await ClickAsync(page, "Remove rule", "New rule");
        Assert.Equal(ShippedRules.Text, await ReadDeployedAsync());
        await page.GetByText("Version history").ClickAsync();
        await page.GetByText("initial rules").WaitForAsync();
        await open.CheckBothAsync("history");
        await ClickAsync(page, "Compare", "Add my-rule");
        await ClickAsync(page, "Roll back", "Rolled back to version");
        Assert.Equal(applied, await ReadDeployedAsync());

        var removal = _team.Order.History.Last(one => one.Lines().Any(line => line.Contains("removed", StringComparison.Ordinal)));
        var automatic = removal with { Number = 99, Operator = "rule ann" };
        foreach (var core in _team.Replicas.Replicas) core.History = [.. _team.Order.History, automatic];
        await page.GotoAsync("/audit?filter=ann+removed+my-rule");
        await page.GetByText("All user actions 1").WaitForAsync();
        await page.GetByText("automatic 1").WaitForAsync();
        await open.CheckBothAsync("audit");
    }

    [ToolFact("chromium")]
    public async Task An_analyst_switches_a_rule_and_adds_an_exception()
    {
        _team.Decide(DecisionKind.Rules, RuleTemplate.For("T1110"));
        await using var open = await _team.OpenAsync("ann", PersonRole.Analyst, "/rules/my-rule");
        var page = open.Page;
        await page.GetByRole(AriaRole.Switch).ClickAsync();
        await page.Locator("fluent-button:text-is('Disable rule'):not([disabled])").ClickAsync();
        await page.GetByText("none given").WaitForAsync();
        await page.GotoAsync("/attack");
        await page.Locator(".attack-disabled", new() { HasText = "Brute Force" }).WaitForAsync();
        await page.GotoAsync("/rules/my-rule");
        await page.GetByRole(AriaRole.Switch, new() { Checked = false }).ClickAsync();
        await page.Locator("[role=switch][aria-checked=true]:enabled").WaitForAsync();

        await ClickAsync(page, "Add exception");
        await page.GetByLabel("Ignore events where").FillAsync("host.name:host2");
        await page.GetByLabel("Reason").FillAsync("being rebuilt");
        await ClickAsync(page, "Preview", "matches 6 of the rule's 12 events");
        await open.CheckBothAsync("tuning");
        await ClickAsync(page, "Create exception", "ignores events");
        await page.GetByLabel("Summary").GetByText("ann: being rebuilt").WaitForAsync();
        await open.CheckBothAsync("a rule with an exception");
        await page.GetByText("All exceptions").ClickAsync();
        await page.ConfirmAsync("End: exception 1", "End now");
        await page.GetByText("ended by ann").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task A_review_names_the_exceptions_that_end_and_the_list_that_is_missing()
    {
        const string Rule = "version: 1, title: T, severity: low, key: [source.ip], where: event.outcome == failure";
        _team.Decide(DecisionKind.Rules, $"rules:\n  - {{id: one, {Rule}}}\n  - {{id: two, {Rule}}}\n");
        _team.Decide(DecisionKind.Tuning, $"{new TuningEdit(TuningEdit.Except, ["one"], "a test", 3_600, "host.name == a")}");
        await using var open = await _team.OpenAsync("ann", PersonRole.Analyst, "/rules/one");
        var page = open.Page;
        await ClickAsync(page, "Remove", "This ends these exceptions");
        await open.CheckBothAsync("the removal of a rule");
        await page.GotoAsync("/rules/-/new");
        await page.GetByLabel("Rule definition").FillAsync(
            "rules:\n  - {id: listed, version: 1, title: Listed, severity: low, where: source.ip listed_in nolist, key: [source.ip]}");
        await page.GetByText("The cores will refuse this rule").WaitForAsync();
        await Expect(page.GetByText("The rule is valid")).ToHaveCountAsync(0);
    }

    [ToolFact("chromium")]
    public async Task A_concurrent_change_and_a_reaction_beyond_the_role_are_rejected()
    {
        await using var open = await _team.OpenAsync("ann", PersonRole.Analyst, "/rules/ssh-bruteforce/edit");
        var (page, source) = (open.Page, Shipped.SourceOf("ssh-bruteforce"));
        await page.GetByLabel("Rule definition").FillAsync(source.Replace("for: 1h", "for: 2h", StringComparison.Ordinal));
        await ClickAsync(page, "Review changes", "Change ssh-bruteforce");
        var theirs = ShippedRules.Text.Replace("Five or more logins", "Several logins", StringComparison.Ordinal);
        _team.Decide(DecisionKind.Rules, PackedText.Pack(theirs));
        await ClickAsync(page, "Apply", "changed by somebody else");
        await ClickAsync(page, "Back");
        await page.GetByLabel("Rule definition").FillAsync(source.Replace("mode: simulated", "mode: on", StringComparison.Ordinal));
        await ClickAsync(page, "Review changes", "Applying overwrites their change");
        await ClickAsync(page, "Apply", "operator");
        await open.CheckBothAsync("review");
        Assert.Equal(theirs, await ReadDeployedAsync());
    }

    [ToolFact("chromium")]
    public async Task The_matrix_ranks_the_settings_of_which_nothing_arrives()
    {
        string[] lines =
        [
            """{"Hostname":"pc","Channel":"Security","EventID":4688,"NewProcessName":"a.exe","CommandLine":""}""",
            """{"Hostname":"pc","Channel":"Microsoft-Windows-PowerShell/Operational","EventID":4104}""",
        ];
        var time = (DateTimeOffset.UtcNow.AddMinutes(-1) - DateTimeOffset.UnixEpoch).Ticks * 100;
        _archive.Add(Samples.Batch(time, lines.Select(Encoding.UTF8.GetBytes), parsers: ParserSet.Standard.Translator));
        _archive.Open.Commit(101);
        _team.Decide(DecisionKind.Rules, """
            rules:
              - {id: a, version: 1, title: A, attack: [T1490], key: [host.name], where: event.code == 4688 and process.command_line == x}
              - {id: b, version: 1, title: B, attack: [T1059], key: [host.name], where: event.action == script_run}
            """);
        await using var open = await _team.OpenAsync("bob", PersonRole.Viewer, "/attack");
        var gains = open.Page.Locator(".attack-gains");
        await gains.WaitForAsync();
        await Expect(gains).ToContainTextAsync("Audit process creation with command lines");
        await Expect(gains).Not.ToContainTextAsync("script block logging");
        await Expect(open.Page.Locator(".rule-note", new() { HasText = "search failed" })).ToHaveCountAsync(0);
        await open.CheckBothAsync("gains");
        await gains.Locator("summary").First.ClickAsync();
        await gains.Locator("a.technique").First.ClickAsync();
        await open.Page.Locator(".attack-detail").GetByText("No data").First.WaitForAsync();
    }

    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_viewer_goes_from_the_matrix_to_a_backtest_and_cannot_edit()
    {
        await using var open = await _team.OpenAsync("bob", PersonRole.Viewer, "/attack");
        var page = open.Page;
        await page.Locator(".attack-no-data", new() { HasText = "Escape to Host" }).WaitForAsync();
        await page.Locator(".attack-none", new() { HasText = "Acquire Infrastructure" }).WaitForAsync();
        await page.Locator(".attack-covered", new() { HasText = "Brute Force" }).ClickAsync();
        await page.Locator("#technique:focus").WaitForAsync();
        await open.CheckBothAsync("technique");
        await page.GotoAsync("/rules/ssh-bruteforce");
        await ClickAsync(page, "Backtest", "2 alarms from 12 events");
        await open.CheckBothAsync("backtest");
        await Expect(page.GetByText("Edit", new() { Exact = true })).ToHaveCountAsync(0);
        await page.GotoAsync("/rules/ssh-bruteforce?range=1m");
        await ClickAsync(page, "Backtest", "There are no events");
    }

    [ToolFact("chromium")]
    public async Task A_change_that_needs_approval_becomes_a_proposal()
    {
        var old = _team.Key.Domain;
        var domain = new DomainDescription(old.Name, 1, 0, 0, 1, false, old.Nodes, old.Channels, old.Protocol, old.FeatureLevel)
        {
            Operators = old.Operators,
            Approvals = new(new Dictionary<string, ApprovalRule> { ["rules"] = new(2, 0) }),
        };
        await using var console = await ConsoleServer.StartAsync(
            new(_team.Replicas.Options, new(OwnAddress.Value, 0), SignInKey.Create())
            {
                Key = new(domain, "operator", _team.OperatorKey),
                Home = _team.Files,
            },
            default);
        await using var open = await TestBrowser.OpenAsync(console.Address);
        var page = open.Page;
        await page.GotoAsync($"/rules/-/new{console.SignInAddress.Query}&copy=ssh-bruteforce");
        await ClickAsync(page, "Review changes", "signatures of 2 administrators");
        await Expect(page.GetByText("Apply", new() { Exact = true })).ToHaveCountAsync(0);
        var file = await page.RunAndWaitForDownloadAsync(() => ClickAsync(page, "Download rule file"));
        Assert.NotNull(RuleSnapshot.Read(await File.ReadAllTextAsync(await file.PathAsync()))!.Find("ssh-bruteforce-copy"));
        await ClickAsync(page, "Propose", "Nothing is in force yet");
        await page.GetByText("Open the proposals").ClickAsync();
        await page.GetByText("Needs 2 administrators").WaitForAsync();
        await page.GetByText("Review", new() { Exact = true }).ClickAsync();
        await page.Locator("article > .rule-diff", new() { HasText = "ssh-bruteforce-copy" }).WaitForAsync();
    }

    [Fact]
    public async Task Backtests_and_coverage_keep_to_their_channels_and_limits()
    {
        using var cores = new VotingClient(_team.Replicas.Options);
        var (rules, span) = (Shipped.Set, SearchSpan.Read(null, null, "1h", DateTimeOffset.UtcNow));
        var (result, _) = await TestRuns.BacktestAsync(new(cores, new Limited("payments")), rules, span, (_, _) => { }, default);
        Assert.Equal("198.51.100.7", Assert.Single(result.Alarms).Who);
        result = await new ArchiveBacktest(cores.SearchAsync, (_, _) => { }) { PageSize = 2, EventsMax = 4 }
            .RunAsync(rules, new(), default);
        Assert.Equal((4, true), (result.Events, result.IsTruncated));

        // Below level 5, != includes the events without the field.
        const string Scheduled = "rules: [{id: a, version: 1, title: A, every: 10s, over: 1h, key: [massif.channel], "
            + "search: '| where labels.absent != 1 | stats count by massif.channel'}]";
        foreach (var isExact in new[] { false, true })
        {
            result = await new ArchiveBacktest(cores.SearchAsync, (_, _) => { }) { HasExactStages = isExact }
                .RunAsync(RuleFiles.RuleFile.Parse("rules", Scheduled, new())!, new(), default);
            Assert.Equal(isExact, result.Alarms.Count == 0);
        }

        var disabled = new HashSet<string>();
        using var sources = new RecentSources(TimeProvider.System);
        Assert.True((await sources.GetAsync(new(cores, new Limited("payments")), Shipped, disabled)).HasData["ssh-bruteforce"]);
        Assert.False((await sources.GetAsync(new(cores, new Limited()), Shipped, disabled)).HasData["ssh-bruteforce"]);
    }

    private static string Login(string host, string address) =>
        $"<38>1 - {host} sshd 77 - - Failed password for root from {address} port 40000 ssh2";

    private static async Task ClickAsync(IPage page, string button, string? expected = null)
    {
        await page.Locator("fluent-button:not([disabled])").GetByText(button, new() { Exact = true }).First.ClickAsync();
        if (expected is not null) await page.GetByText(expected).First.WaitForAsync();
    }

    private sealed class Limited(params string[] channels) : CurrentUser
    {
        public override IReadOnlyList<string>? Channels => channels;

        public override string Signer => "";

        public override bool MayDecide(string kind) => false;
    }
}
