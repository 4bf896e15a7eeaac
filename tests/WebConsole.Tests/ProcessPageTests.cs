using System.Text;
using Massif.Admin;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Processing.Parsers;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class ProcessPageTests() : AlarmPages()
{
    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_prediction_is_listed_and_its_open_page_shows_the_withdrawal()
    {
        var text = ShippedRules.Files.Single(file => file.Name == "processes.yaml").Text
            .Replace("midway: true", "grace: 0s", StringComparison.Ordinal).Replace("[active]", "[<i>in use]", StringComparison.Ordinal);
        Assert.Null(Team.Order.Force(new(DecisionKind.Rules, 1, "operator", DateTimeOffset.UtcNow, text, default)));
        foreach (var core in Team.Replicas.Replicas) core.Engine = new(RuleSnapshot.Read(text)!.Set);
        Send("add 'dave' to group 'sudo'", "add 'vendor' to group 'sudo'", "lock user 'dave' password", "lock user 'vendor' password");

        await using var ann = await OpenAsync("ann", PersonRole.Analyst, "/processes");
        await Section("Model").Locator("text", new() { HasText = "<i>in use" }).WaitForAsync();
        await Section("Predictions").GetByText("app-1 dave").ClickAsync();
        await Section("Process finding").GetByText("has not been violated yet").WaitForAsync();
        Send("delete 'dave' from group 'sudo'", "unlock user 'vendor' password");
        await Section("Process finding").GetByText("The prediction was withdrawn").WaitForAsync();
        await ann.CheckBothAsync("a withdrawn prediction");

        await ann.Page.GetByText("Model and findings").ClickAsync();
        await Section("Violations").GetByText("app-1 vendor").WaitForAsync();
        await Section("Past predictions").GetByText("came true").WaitForAsync();
        await Section("Predictions").GetByText("None.").WaitForAsync();
        await ann.CheckBothAsync("a process");

        ILocator Section(string name) => ann.Page.GetByRole(AriaRole.Region, new() { Name = name, Exact = true });
    }

    private void Send(params string[] messages)
    {
        var lines = Encoding.UTF8.GetBytes(string.Concat(messages.Select(text => $"<86>1 - app-1 usermod 7 - - {text}\n")));
        using var log = new LogReader(new MemoryStream(lines), ParserSet.Standard.Translator, new());
        var batch = new BatchBuilder();
        while (log.Read()) batch.TryAdd(log.Draft);
        Deliver(batch.Build());
    }
}
