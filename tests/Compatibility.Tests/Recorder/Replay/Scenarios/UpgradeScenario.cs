using Massif.Domain;

namespace Massif.Compatibility.Recorder;

/// <summary>A domain that starts at feature level 1 and is upgraded level by level, with open alarms and commands.</summary>
internal static class UpgradeScenario
{
    public static void Run(Scenario s)
    {
        s.Start(RuleScenario.Reacting("mode: on"), level: FeatureLevels.Level1);
        s.Attack("203.0.113.1");
        s.Apply("ann", "alarms", $"do: comment\nalarms: [{s.LastAlarm}]\ntext: before");
        s.Apply("ann", "outputs", OutputScenario.Listing(OutputScenario.Output("a")));
        s.Apply("guest", "commands", CommandScenario.Deny("203.0.113.2"));
        var proposal = s.LastCommand;
        foreach (var (kind, text) in Samples.OfLevel2(s, 0)) s.Submit(s.Sign("ann", kind, text), Outcome.Unordered);
        s.Post("core/core1", "custody", "{}", Outcome.Unordered);
        s.Audit("core/core1", "{}\n", Outcome.Unordered);
        s.Reject("ann", "rules", Fixture.Rules(Fixture.Rule(more: ", keep: 1y")));
        s.Reject("ann", "commands", "do: suspend\naccounts: [bob]");
        s.Reject("ann", "alarms", $"do: close\nalarms: [{s.LastAlarm}]\nverdict: benign");

        s.Change(DomainEdit.Upgrade(s.Domain, FeatureLevels.Level2));
        s.Apply("ann", "alarms", $"do: close\nalarms: [{s.LastAlarm}]\nverdict: benign");
        s.Apply("ann", "commands", CommandScenario.On("approve", proposal));
        s.Apply("ann", "rules", Fixture.Rules(Fixture.Rule(more: ", keep: 1y")));
        s.Attack("203.0.113.3");
        s.Submit(s.Sign("ann", "domain", DomainText.Of(DomainEdit.Upgrade(s.Domain, FeatureLevels.Level1))), Outcome.Unordered);
        foreach (var (kind, text) in Samples.OfLevel3(s, 0)) s.Submit(s.Sign("ann", kind, text));

        s.Change(DomainEdit.Upgrade(s.Domain, FeatureLevels.Level3));
        foreach (var (kind, text) in Samples.OfLevel3(s, 1)) s.Apply("ann", kind, text);
        s.Attack("203.0.113.3");

        s.Change(DomainEdit.Upgrade(s.Domain, FeatureLevels.Level4));
        s.Attack("203.0.113.4");

        s.Change(DomainEdit.Upgrade(s.Domain, FeatureLevels.Level5));
        s.Attack("203.0.113.5");
        s.Cut("the commands expire", 7200);
    }
}
