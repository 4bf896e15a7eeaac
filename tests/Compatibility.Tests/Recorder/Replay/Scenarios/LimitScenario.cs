using static Massif.Compatibility.Recorder.CommandScenario;

namespace Massif.Compatibility.Recorder;

/// <summary>What is evicted or rejected when the history, the exceptions and the proposals are full.</summary>
internal static class LimitScenario
{
    public static void Run(Scenario s)
    {
        s.RestoresOften = false;
        s.Start(RuleScenario.Reacting("mode: simulated"));
        string Except(int n) =>
            $"do: except\nalarms: [{new string('a', 32)}]\nrule: r\nkey: {{user.name: u{n}}}\nuntil: {s.In(86_400)}\ntext: x";
        for (var i = 0; i < 500; i++) s.Apply("ann", "alarms", Except(i));
        s.Reject("ann", "alarms", Except(500));
        s.Apply("ann", "alarms", "do: unexcept\nexception: 7");
        s.Apply("ann", "alarms", Except(501));

        // The history drops the entries of rules first, and then those about alarms.
        s.Cut("520 attackers", 1, () => s.Batch(s.FailedLogins(Addresses(1, 520))));
        s.Cut("520 simulated blocks");
        s.Expect(s.Host.History.Decisions.Count == 1000, "a full history");
        s.Apply("ann", "people", Fixture.Users);
        s.Apply("guest", "commands", Deny(string.Join(", ", Addresses(2, 1000))));
        s.Reject("guest", "commands", Deny("203.0.113.1"));
        s.Reject("ann", "commands", Deny(string.Join(", ", Addresses(3, 1001))));
        s.Restore();
        s.Apply("ann", "commands", Deny(string.Join(", ", Addresses(3, 600)), "seconds: 10"));
        s.Cut("more commands end than are kept", 2 * 86_400);
    }

    private static IEnumerable<string> Addresses(int network, int count) =>
        Enumerable.Range(0, count).Select(i => $"10.{network}.{i / 250}.{(i % 250) + 1}");
}
