using Massif.Cep;
using Massif.Domain;
using Massif.Replicated.Renewals;

namespace Massif.Simulation;

/// <summary>All clocks step together to the next renewal, by a quarter year at most.</summary>
internal sealed class DecadeScenario(DomainWorld world, Prng prng) : TimeDriver(world)
{
    /// <summary>The other cores keep their disks for the whole run, because a renewal would hide what grows.</summary>
    private const int Wardens = 2;

    private const int Years = 10;

    private static readonly TimeSpan Quarter = TimeSpan.FromDays(92);

    private readonly List<RunEpoch> _epochs = [world.Newest];

    public static Scenario Definition { get; } = new(
        "Decade",
        "Ten years of agreed time pass, with renewals, expiry and certificates. No store may outgrow its bound.",
        Draw)
    {
        MinReplicas = 6,
        SweepSizes = [6],
    };

    private DateTimeOffset Now => AgreedRenewals.TimeOf(Wall);

    private AgreedRenewals? Renewals => World.Cores[^1] is { Host: { LacksState: false } host } core
        && core.Domain.Epoch == World.Domain.Epoch ? host.State.Renewals : null;

    protected override IEnumerable<string> Steps()
    {
        using var files = new SimulatedCredentials(World);
        var wardens = World.ByzantineCores.Select(core => new SimulatedWarden(World, core, prng.Fork(core.Name))).ToList();
        while (World.Administration.Missing() is { } missing) yield return missing;
        for (var (step, end) = (1, Now.AddYears(Years) + Quarter); Now < end; step++)
        {
            while (Renewals?.Current.Cores.All(core => core.FreshAt is not null) != true) yield return "the schedule has not begun";
            var toSlot = Renewals.Current.Cores.Min(Renewals.Rules.NextSlot)!.Value - Now;
            foreach (var node in World.Nodes) node.Clock.Jump(Math.Clamp(toSlot.Ticks + 1, 0, Quarter.Ticks) * 100);
            var block = Block(step);
            while (!Apply(block)) yield return $"the block of {Now:u} is not applied";

            while (Renewals is not { } state || state.Current.Cores.Any(one => one.Grant is not null || state.Rules.NextSlot(one) <= Now))
            {
                if (Renewals?.Current is { } current) wardens.ForEach(warden => warden.Next(current, Now, mayAsk: true));
                yield return $"the renewal of {Now:u} does not finish";
            }

            NoteEpoch();
            if (files.NextAuthorities() is { } trusted)
            {
                var change = World.Kit.Sign(World.Domain, DomainEdit.Trust(World.Domain, trusted));
                while (!Apply(change)) yield return "the CA is not replaced";
                NoteEpoch();
            }

            while (World.Nodes.Any(node => node.Domain.Epoch < World.Domain.Epoch)) yield return "a node stays in an earlier epoch";
            _epochs[..^1].ForEach(World.Kit.Forget);
            _epochs.RemoveRange(0, _epochs.Count - 1);
            files.Maintain();
            new StoreBounds(World, step).Check(files.Directories);
        }

        var renewals = Renewals!.Current.Cores.Min(core => core.Renewals);
        var alarms = Host.Correlation.Store.After(0, 1_000).Alarms.Select(alarm => alarm.Read().RuleId);
        var isOverdue = alarms.Contains(BuiltInRule.RenewalOverdue.Id);
        Demand.That(renewals >= Years && !isOverdue, "Progress", $"a core was renewed {renewals} times; overdue: {isOverdue}");
    }

    /// <summary>Lines without faults. The journals reach their limit after a few years.</summary>
    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = TimelyScenario.DrawWithoutFaults(settings, prng).WithDescribableConstants().WithMinutes();
        return plan.WithDriver("decade", (world, choices) => new DecadeScenario(world, choices)) with
        {
            Wardens = Wardens,
            Renewals = RecoverySchedule.Default with { Every = TimeSpan.FromDays(365) },
            SecondOperator = OperatorRole.Holder,
            HasOutputs = true,
            CorrectEdges = 1,
            LinesPerEdge = 20,
            FaultyPeriod = 15 * VirtualTime.Second,
            JournalLimit = 1024 * 1024,
        };
    }

    private void NoteEpoch()
    {
        if (_epochs[^1].Domain.Epoch < World.Domain.Epoch) _epochs.Add(World.Newest);
    }
}
