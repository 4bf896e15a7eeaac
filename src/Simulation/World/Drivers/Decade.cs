using Massif.Cep;
using Massif.Domain;
using Massif.Replicated.Renewals;

namespace Massif.Simulation;

/// <summary>The steps of <see cref="Scenario.Decade"/>. All clocks step together to the next renewal, by a quarter year at most.</summary>
internal sealed class Decade(DomainWorld world, TimeDriver driver)
{
    /// <summary>The other cores keep their disks for the whole run, because a renewal would hide what grows.</summary>
    public const int Wardens = 2;

    private const int Years = 10;

    private static readonly TimeSpan Quarter = TimeSpan.FromDays(92);

    private readonly List<RunEpoch> _epochs = [world.Newest];

    public static RecoverySchedule Schedule { get; } = RecoverySchedule.Default with { Every = TimeSpan.FromDays(365) };

    private DateTimeOffset Now => AgreedRenewals.TimeOf(driver.Wall);

    private AgreedRenewals? Renewals => world.Cores[^1] is { Host: { LacksState: false } host } core
        && core.Domain.Epoch == world.Domain.Epoch ? host.State.Renewals : null;

    /// <summary>Adapts a run of lines without faults. Its journals reach their limit after a few years.</summary>
    public static RunPlan Adapt(RunPlan plan) => plan with
    {
        IsDecade = true,
        IsTimely = false,
        HasOutputs = true,
        CorrectEdges = 1,
        LinesPerEdge = 20,
        FaultyPeriod = 15 * VirtualTime.Second,
        Constants = plan.Constants with { DigestMemory = 4_096, CheckpointInterval = 16 },
        JournalLimit = 1024 * 1024,
    };

    /// <summary>Takes the steps, and yields what it waits for.</summary>
    public IEnumerable<string> Run()
    {
        using var files = new SimulatedCredentials(world);
        var wardens = world.ByzantineCores.Select(core => new SimulatedWarden(world, core, world.Prng.Fork())).ToList();
        while (world.Administration!.Missing() is { } missing) yield return missing;
        for (var (step, end) = (1, Now.AddYears(Years) + Quarter); Now < end; step++)
        {
            while (Renewals?.Current.Cores.All(core => core.FreshAt is not null) != true) yield return "the schedule has not begun";
            var toSlot = Renewals.Current.Cores.Min(Renewals.Rules.NextSlot)!.Value - Now;
            foreach (var node in world.Nodes) node.Clock.Jump(Math.Clamp(toSlot.Ticks + 1, 0, Quarter.Ticks) * 100);
            var block = driver.Block(step);
            while (!driver.Apply(block)) yield return $"the block of {Now:u} is not applied";

            while (Renewals is not { } state || state.Current.Cores.Any(one => one.Grant is not null || state.Rules.NextSlot(one) <= Now))
            {
                if (Renewals?.Current is { } current) wardens.ForEach(warden => warden.Next(current, Now, mayAsk: true));
                yield return $"the renewal of {Now:u} does not finish";
            }

            NoteEpoch();
            if (files.NextAuthorities() is { } trusted)
            {
                var change = world.Kit.Sign(world.Domain, DomainEdit.Trust(world.Domain, trusted));
                while (!driver.Apply(change)) yield return "the CA is not replaced";
                NoteEpoch();
            }

            while (world.Nodes.Any(node => node.Domain.Epoch < world.Domain.Epoch)) yield return "a node stays in an earlier epoch";
            _epochs[..^1].ForEach(world.Kit.Forget);
            _epochs.RemoveRange(0, _epochs.Count - 1);
            files.Maintain();
            new StoreBounds(world, step).Check(files.Directories);
        }

        var renewals = Renewals!.Current.Cores.Min(core => core.Renewals);
        var alarms = driver.Host.Correlation.Store.After(0, 1_000).Alarms.Select(alarm => alarm.Read().RuleId);
        var isOverdue = alarms.Contains(BuiltInRule.RenewalOverdue.Id);
        Demand.That(renewals >= Years && !isOverdue, "Progress", $"a core was renewed {renewals} times; overdue: {isOverdue}");
    }

    private void NoteEpoch()
    {
        if (_epochs[^1].Domain.Epoch < world.Domain.Epoch) _epochs.Add(world.Newest);
    }
}
