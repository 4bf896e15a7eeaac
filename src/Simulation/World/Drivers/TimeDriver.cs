using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core;

namespace Massif.Simulation;

/// <summary>A driver whose steps move the clocks of all cores together, while an operator blocks addresses.</summary>
internal abstract class TimeDriver(DomainWorld world) : Driver, IDisposable
{
    private const long Tick = 50 * VirtualTime.Millisecond;
    private const int BlockSeconds = 10;

    private IEnumerator<string>? _steps;
    private string? _missing = "nothing has begun";

    protected DomainWorld World => world;

    protected long Wall => world.CorrectCores.First().Clock.Read().WallNanoseconds;

    protected CoreHost Host => world.CorrectCores.First().Host!;

    protected bool IsReady => world.CorrectCores.All(core => core.Host is { LacksState: false });

    /// <summary>Gets whether the next step may be taken.</summary>
    protected virtual bool CanStep => true;

    public override void Begin() => world.ScheduleTurn(Tick, this);

    public override void Next()
    {
        _steps ??= Steps().GetEnumerator();
        if (CanStep) _missing = _steps.MoveNext() ? _steps.Current : null;
        if (_missing is not null) world.ScheduleTurn(Tick, this);
    }

    public override string? Missing() => _missing;

    public void Dispose()
    {
        _steps?.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Takes the steps, and yields what it waits for.</summary>
    protected abstract IEnumerable<string> Steps();

    protected SignedText Block(int number)
    {
        var request = new CommandRequest(CommandVerb.Deny)
        {
            Addresses = [AddressRange.Parse(FormattableString.Invariant($"203.0.113.{number}"), out _)!.Value],
            Length = TimeSpan.FromSeconds(BlockSeconds),
        };
        return world.Kit.Sign(world.Domain, DecisionKind.Commands, Wall / VirtualTime.Second, request.ToString());
    }

    /// <summary>Submits a decision to the cores that have not applied it, and returns whether all have.</summary>
    protected bool Apply(SignedText decision)
    {
        if (!IsReady) return false;
        var waiting = world.CorrectCores.Where(core => decision.Kind == DecisionKind.Domain
            ? core.Domain.Epoch == decision.Epoch
            : !core.Host!.State.Decisions.WasApplied(decision)).ToList();
        foreach (var core in waiting) core.Submit(decision.ToBytes());
        return waiting.Count == 0;
    }
}
