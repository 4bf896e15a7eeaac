using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>Operators who replace the response policy and the assets, and switch contexts while alarms fire and cores restart.</summary>
internal sealed class PolicyDecisions(DomainWorld world, Prng prng)
{
    private const int MaxDecisions = 12;

    // The alarms come from IntelDecisions.Rule.
    private const string Policy = """
        organization: simulation
        roles: {clients: {addresses: [10.0.0.0/30]}}
        activities: {sql: [tcp/5432]}
        views: {databases: {addresses: [192.0.2.5]}}
        contexts:
          listed: {alarm: listed, about: clients, for: 10s, limit: 2}
          drill: {about: clients, for: 10s}
        rules:
          - {prohibit: clients, activity: sql, view: databases, context: listed}
          - {prohibit: clients, activity: sql, view: databases, context: drill}

        """;

    private int _decisions;

    /// <summary>Returns a decision, which is submitted only once; null if none is due.</summary>
    public SignedText? Next()
    {
        var cores = world.CorrectCores.Where(core => core.Host is not null).ToArray();
        if (_decisions == MaxDecisions || world.HasHealed || cores.Length == 0 || prng.OneIn(2)) return null;
        var state = prng.Pick(cores).Host!.State;
        var current = state.Policy.Current;
        var (kind, text) = current.Revision == 0 || prng.OneIn(5)
            ? (DecisionKind.Policy, new PolicyDecision(current.Revision, Policy + (prng.OneIn(3) ? "" : "mode: enforced\n")).ToString())
            : prng.OneIn(4) ? (DecisionKind.Assets, new RulesDecision(Assets(), RulesDecision.HashOf(state.Assets.Source.Text)).ToString())
            : (DecisionKind.Contexts, Switch(current).ToString());
        var signed = world.Kit.SignInRun(world.Domain, kind, ++_decisions, text);
        world.Administration.Note(signed);
        if (world.Trace.IsRead) world.Trace.Write($"an operator decides on the {kind} while {current.Contexts.Count} contexts are active");
        return signed;
    }

    private string Assets() => $"assets: [{{name: Client, worth: 3, addresses: [10.0.0.{prng.Below(3)}]}}]\n";

    private ContextSwitch Switch(PolicyResponse current) => current.Contexts is [var oldest, ..] && prng.OneIn(2)
        ? new(oldest.Name, Start: false, oldest.Subject)
        : new("drill", Start: true, $"10.0.0.{prng.Below(3)}");
}
