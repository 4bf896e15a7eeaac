using Massif.Mis.Edge;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Reb.Kernel;

namespace Massif.Simulation;

/// <summary>
/// The firewall of an edge: takes its time, fails now and then, and keeps its blocks when the process of the edge ends, but not when the
/// machine does.
/// </summary>
internal sealed class SimulatedEnforcer(DomainWorld world, LineEdge edge, CommandChecker checker) : IEnforcement
{
    private readonly Prng _prng = edge.Prng.Fork("enforcer");
    private (long Number, IReadOnlyList<Block> Blocks, RestrictionList Restrictions) _next;

    public CommandChecker Checker => checker;

    /// <summary>Gets what is blocked.</summary>
    public IReadOnlyList<Block> Blocks { get; private set; } = [];

    /// <summary>Gets the restricted flows and suspended accounts.</summary>
    public RestrictionList Restrictions { get; private set; } = RestrictionList.None;

    /// <summary>Gets whether it has carried out what it was told last.</summary>
    public bool IsDone => Blocks == _next.Blocks;

    public void Enforce(long number, IReadOnlyList<Block> blocks, RestrictionList restrictions)
    {
        _next = (number, blocks, restrictions);
        Plan(_prng.Between(1, 20 * VirtualTime.Millisecond));
    }

    /// <summary>The time of a change has come; only the newest one counts.</summary>
    public void Apply(long number)
    {
        if (number != _next.Number || IsDone) return;
        var fails = !world.HasHealed && _prng.OneIn(8);
        var commands = _next.Blocks.Select(block => block.Command).Concat(_next.Restrictions.Commands);
        var failures = fails ? commands.Distinct().ToDictionary(id => id, _ => "it is busy") : [];
        if (fails) Plan(200 * VirtualTime.Millisecond);
        else (_, Blocks, Restrictions) = _next;
        edge.Tell(new(number, failures) { Error = fails ? "it is busy" : null, AppliedBy = "firewall" });
        if (!fails) checker.Enforced(edge);
    }

    /// <summary>The machine is off.</summary>
    public void Clear() => (Blocks, Restrictions, _next) = ([], RestrictionList.None, default);

    private void Plan(long delay) =>
        world.Schedule(delay, new(WorldEventKind.Enforce, edge.Index, edge.Incarnation, _next.Number, default));

    /// <summary>The result, as an input of the host.</summary>
    internal sealed class Answer(EnforcementResult result) : IHostRequest
    {
        void IHostRequest.Answer(object host) => ((EdgeHost)host).Modules.Commands.Post(result);
    }
}
