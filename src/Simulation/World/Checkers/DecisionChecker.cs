using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>
/// Holds the replicas to what they promise about decisions of operators: all have the same state at the same cut, each decision counts
/// once, and none comes back (T13).
/// </summary>
internal sealed class DecisionChecker(DomainWorld world)
{
    private readonly Dictionary<ulong, Decided> _states = []; // By the number of the cut.
    private readonly Dictionary<CoreProcess, (ulong Height, Decided State)> _last = [];
    private readonly Dictionary<uint, string> _domains = [];

    /// <summary>A correct replica begins to work in an epoch: in the same domain as the others.</summary>
    public void Restarted(CoreProcess core)
    {
        if (!world.Plan.HasOldDecisions) return;
        var text = DomainText.Of(core.Domain);
        if (_domains.TryAdd(core.Domain.Epoch, text)) return;
        Demand.That(_domains[core.Domain.Epoch] == text, "EqualDecisions", $"{core.Name} has other members in epoch {core.Domain.Epoch}");
    }

    /// <summary>Looks at a correct replica after a turn.</summary>
    public void Observe(CoreProcess core)
    {
        var order = core.Host!.Replica.Order;
        if (!world.Plan.HasOldDecisions || order.LacksStart || order.Core.Applied is not { } agreed) return;
        var known = _last.GetValueOrDefault(core);
        if (known.Height == agreed.Height) return;
        var state = StateOf(core);
        if (!_states.TryAdd(agreed.Height, state))
        {
            var other = _states[agreed.Height];
            Demand.That(state == other, "EqualDecisions", $"{core.Name} has {state} behind cut {agreed.Height}, and others have {other}");
        }

        // After a crash, a replica may be behind what it was.
        var isNewer = known.Height > agreed.Height || state.IsNotBefore(known.State);
        Demand.That(isNewer, "OldDecision", $"{core.Name} has {state} behind cut {agreed.Height}, and had {known.State} before");
        _last[core] = (agreed.Height, state);
    }

    private Decided StateOf(CoreProcess core)
    {
        var (rules, people, outputs) = (world.Administration!.Rules!.NumberOf(core), world.Administration.People!.NumberOf(core), 0);
        if (world.Administration.Outputs is { } decided) outputs = decided.NumberOf(core.Host!.Feed.Outputs.Text) ?? -1;
        Demand.That(Math.Min(rules, Math.Min(people, outputs)) >= 0, "OnlyDecided", $"{core.Name} has a text that does not count");
        var history = core.Host!.History.Decisions;
        var signed = history.Where(past => !PastDecision.IsAutomatic(past)).ToList();
        var times = signed.DistinctBy(past => (past.Kind, past.DecidedAt)).Count();
        Demand.That(times == signed.Count, "OldDecision", $"{core.Name} has a decision twice in its history");
        var state = core.Host.State;
        return new(rules, people, outputs, history.Count, state.EarlierRules.Versions.Count, state.Workspace.Current.Version);
    }

    /// <summary>What operators have decided.</summary>
    /// <param name="Rules">Which rules hold, by their number.</param>
    /// <param name="People">Which people there are, by their number.</param>
    /// <param name="Outputs">Which outputs there are, by their number.</param>
    /// <param name="History">How many decisions there were.</param>
    /// <param name="Versions">How many versions of the rules are kept for a rollback.</param>
    /// <param name="Workspace">The version of the workspace.</param>
    private readonly record struct Decided(int Rules, int People, int Outputs, int History, int Versions, long Workspace)
    {
        public bool IsNotBefore(in Decided other) =>
            Rules >= other.Rules && People >= other.People && Outputs >= other.Outputs && History >= other.History
            && Versions >= other.Versions && Workspace >= other.Workspace;
    }
}
