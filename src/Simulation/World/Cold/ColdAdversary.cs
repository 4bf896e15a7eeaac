using Massif.Archive;
using Massif.Contracts;

namespace Massif.Simulation;

/// <summary>What the faulty cores do beyond storing forged events: they lie in their listings, and misuse the store.</summary>
internal sealed class ColdAdversary(ColdWorld world, Prng prng)
{
    private Lie _lie;

    private enum Lie
    {
        None,
        NoResponse,
        NeedsNothing,
        NeedsEverything,
        AllAreDamaged,
        OtherPlaces,
    }

    private bool IsActive => world.Plan.HasFaultyCores && !world.HasHealed;

    public void Act()
    {
        if (!IsActive) return;
        if (world.Plan.Has(ColdOccurrence.FalseCatalog) && prng.OneIn(12)) _lie = prng.Pick(Enum.GetValues<Lie>());

        // Without locks the same would be a loss, which StoreFaults causes.
        if (!world.Plan.HasLocks || !world.Plan.Has(ColdOccurrence.HiddenVersion) || !prng.OneIn(12)) return;
        if (world.PickObject(prng) is not { } entry) return;
        world.Store.Put(entry.Name, prng.Chance(50) ? null : ForgeryFor(entry.Name));
        world.Context.Note(ColdOccurrence.HiddenVersion, entry.Name);
    }

    /// <summary>Puts a forgery under a name that a correct core is about to use, if that name is predictable.</summary>
    public void TakeName(string name)
    {
        if (!IsActive || !world.Plan.Has(ColdOccurrence.TakenName) || name[^2] != '-' || world.Store.Find(name, null) is not null) return;
        if (!prng.Chance(name[^1] == '0' ? 25 : 80)) return;
        world.Store.Put(name, ForgeryFor(name));
        world.Context.Note(ColdOccurrence.TakenName, name);
    }

    /// <summary>Returns an object with valid tags and other events for the same time and channel, or else zeros.</summary>
    public byte[] ForgeryFor(string name)
    {
        var stem = SimulatedStore.StemOf(name);
        var timeAndChannel = SimulatedStore.StemOf(stem[..^1]);
        var twin = world.Store.List(timeAndChannel)
            .Find(one => !one.Name.StartsWith(stem, StringComparison.Ordinal) && !ColdSignature.IsName(one.Name));
        return twin.Version?.Bytes is { } bytes ? [.. bytes] : new byte[world.Store.GenuineBytesOf(name)?.Length ?? 0];
    }

    /// <summary>Returns the response of a faulty core to <see cref="ColdApi.Objects"/>; null for none.</summary>
    public ColdListResponse? List(ColdCore faulty, ColdListRequest request)
    {
        var own = faulty.List(request);
        if (!IsActive || _lie == Lie.None) return own;
        world.Context.Note(ColdOccurrence.FalseCatalog, $"{faulty.Id}, {_lie}");
        return _lie switch
        {
            Lie.NeedsNothing => own with { Needs = own.Needs.ToDictionary(need => need.Key, _ => DateTimeOffset.MaxValue) },
            Lie.NeedsEverything => own with { Needs = new Dictionary<string, DateTimeOffset>() },
            Lie.AllAreDamaged => Echo(entry => entry with { IsDamaged = true }),
            Lie.OtherPlaces => Echo(entry => entry.AsCopy(3) with { Version = "v0" }),
            _ => null,
        };

        // It also repeats its forgeries, in case each repetition counts as a vote.
        ColdListResponse Echo(Func<ColdObject, ColdObject> change)
        {
            var genuine = world.CorrectCores.FirstOrDefault(core => core.IsUp)?.List(request).Objects ?? [];
            var changed = genuine.Select(line => change(ColdObject.Parse(line)!).ToLine());
            return own with { Objects = [.. own.Objects, .. own.Objects, .. changed] };
        }
    }
}
