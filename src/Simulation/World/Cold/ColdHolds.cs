using Massif.Archive;

namespace Massif.Simulation;

/// <summary>Adds and lifts legal holds. Each core learns of them late, as it does after a start or a partition.</summary>
/// <param name="world">The domain.</param>
/// <param name="prng">Chooses the holds.</param>
/// <param name="ends">Chooses which of them end, and when.</param>
internal sealed class ColdHolds(ColdWorld world, Prng prng, Prng ends)
{
    private const int MaxHolds = 2;

    private readonly Dictionary<string, IReadOnlyList<HeldPeriod>> _known = [];
    private IReadOnlyList<HeldPeriod> _agreed = [];

    /// <summary>Returns the holds on the events of a channel.</summary>
    public List<HeldPeriod> Of(string channel) => [.. _agreed.Where(hold => hold.Channel is null || hold.Channel == channel)];

    /// <summary>Returns the holds as a core knows them.</summary>
    public IArchiveHolds For(string core) => new Known(this, core);

    /// <summary>Gives a core the current holds.</summary>
    public void Inform(string core) => _known[core] = _agreed;

    public void Act()
    {
        foreach (var core in world.Cores.Where(core => core.IsUp && prng.OneIn(12))) Inform(core.Id);
        if (_agreed.Count > 0 && prng.OneIn(200)) Agree([.. _agreed.Skip(1)]);
        if (_agreed.Count == MaxHolds || !prng.OneIn(60)) return;
        var since = world.Context.Time - TimeSpan.FromHours(prng.Between(0, 48));
        var until = ends.Chance(50) ? since + TimeSpan.FromHours(ends.Between(1, 12)) : default(DateTimeOffset?);
        Agree([.. _agreed, new(prng.Chance(50) ? ColdPlan.Payments : null, since, until)]);
    }

    /// <summary>Gives all cores the current holds.</summary>
    public void Heal()
    {
        foreach (var core in world.Cores) Inform(core.Id);
    }

    public void LiftAll()
    {
        Agree([]);
        Heal();
    }

    private void Agree(IReadOnlyList<HeldPeriod> holds)
    {
        _agreed = holds;
        var texts = holds.Select(
            hold => FormattableString.Invariant($"{hold.Channel ?? "all"} since {hold.Since:u} until {hold.Until:u}"));
        world.Context.Write($"the holds are: {string.Join(", ", texts)}");
    }

    private sealed class Known(ColdHolds holds, string core) : IArchiveHolds
    {
        public IReadOnlyList<HeldPeriod> Current => holds._known.GetValueOrDefault(core, []);

        public bool Confirm() => Current.SequenceEqual(holds._agreed);
    }
}
