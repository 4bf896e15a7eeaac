using Massif.Archive;

namespace Massif.Simulation;

/// <summary>Causes the faults of the store, the processes and the clocks.</summary>
internal sealed class ColdFaults(ColdWorld world, Prng prng)
{
    private static readonly ColdOccurrence[] Misbehaviors =
    [
        ColdOccurrence.Outage, ColdOccurrence.FailureAfterWrite, ColdOccurrence.AlteredRead, ColdOccurrence.AlteredUpload,
        ColdOccurrence.WrongLength, ColdOccurrence.FalseAcknowledgment, ColdOccurrence.IncompleteListing, ColdOccurrence.InventedListing,
        ColdOccurrence.IgnoredLock,
    ];

    private static readonly ColdOccurrence[] Losses =
        [ColdOccurrence.LostObject, ColdOccurrence.TruncatedObject, ColdOccurrence.AlteredObject];

    /// <summary>Gets the last time at which the store has misbehaved.</summary>
    public DateTimeOffset LastMisbehavior { get; private set; }

    public void Act()
    {
        ChangeBehavior();
        if (prng.OneIn(30)) Damage(prng.Pick(Losses));
        if (Occurs(ColdOccurrence.UndeletableObject, 100) && PickVersion() is var (_, version)) version.IsUndeletable = true;
        StepClocks();
        foreach (var core in world.CorrectCores) CrashOrRestart(core);
    }

    /// <summary>Ends all faults. What is lost stays lost.</summary>
    public void Heal()
    {
        world.Store.Misbehavior = null;
        foreach (var core in world.CorrectCores)
        {
            core.ClockError = TimeSpan.Zero;
            if (!core.IsUp) core.Start();
            core.Connection.CrashesAfterWrite = false;
        }
    }

    private bool Occurs(ColdOccurrence fault, int onceInTicks) => world.Plan.Has(fault) && prng.OneIn(onceInTicks);

    private void ChangeBehavior()
    {
        var before = world.Store.Misbehavior;
        if (before is not null && prng.OneIn(8)) world.Store.Misbehavior = null;
        if (before is null && prng.Pick(Misbehaviors) is var next && Occurs(next, 12)) world.Store.Misbehavior = next;
        if (world.Store.Misbehavior is not null) LastMisbehavior = world.Context.Time;
        if (world.Store.Misbehavior != before) world.Context.Write($"the store: {world.Store.Misbehavior?.ToString() ?? "works"}");
    }

    private (ColdObject Entry, StoredVersion Version)? PickVersion() =>
        world.PickObject(prng) is { } entry && world.Store.IsIntact(entry) ? (entry, world.Store.Find(entry.Name, entry.Version)!) : null;

    private void Damage(ColdOccurrence loss)
    {
        if (!world.Plan.Has(loss) || PickVersion() is not var (entry, version)) return;
        var bytes = version.Bytes!;
        if (loss == ColdOccurrence.LostObject) world.Store.Remove(entry.Name, version);
        else if (loss == ColdOccurrence.TruncatedObject) version.Bytes = bytes[..prng.Below(bytes.Length)];
        else if (prng.Chance(50)) version.Bytes = world.Adversary.ForgeryFor(entry.Name);
        else bytes[prng.Between(ObjectFormat.HeaderBytes, bytes.Length - 1)] ^= 1;
        world.Context.Note(loss, FormattableString.Invariant($"{entry.Name}, positions {entry.First} to {entry.Last}"));
    }

    private void StepClocks()
    {
        if (prng.OneIn(6))
            foreach (var core in world.Cores) core.ClockError = TimeSpan.Zero;
        if (!Occurs(ColdOccurrence.ClockStep, 200)) return;
        var cores = prng.Chance(50) ? world.Cores : [prng.Pick(world.Cores)];
        foreach (var core in cores) core.ClockError = TimeSpan.FromDays(365);
        world.Context.Note(ColdOccurrence.ClockStep, string.Join(", ", cores.Select(core => core.Id)));
    }

    private void CrashOrRestart(ColdCore core)
    {
        if (!core.IsUp)
        {
            if (prng.OneIn(8)) core.Start();
            return;
        }

        if (Occurs(ColdOccurrence.CrashInRequest, 200)) core.Connection.CrashesAfterWrite = true;
        if (!Occurs(ColdOccurrence.Crash, 120)) return;
        world.Context.Note(ColdOccurrence.Crash, core.Id);
        core.Stop();
        if (prng.Chance(50)) core.Start();
    }
}
