using System.Security.Cryptography;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>Configures the cores, and does the routine work of an operator. It never forces anything.</summary>
internal sealed class ColdOperator(ColdWorld world, Prng prng)
{
    private int _replaced, _toReplace;

    public static byte[] Key { get; } = SHA256.HashData("the cold key of the simulation"u8);

    /// <summary>Gets the retention that the operator has decided on.</summary>
    public DomainArchive Retention { get; private set; } = DomainArchive.Default;

    private ColdKeyring Keyring => ColdKeyring.In(world.Context.Directory);

    private DomainColdStore Store => new("s3://simulated", ColdKeys.FingerprintOf(Key)) { ObjectLock = world.Plan.HasLocks };

    public void Found()
    {
        Keyring.Add([Key], Store);
        Configure();
        foreach (var core in world.Cores) core.Start();
    }

    public void Act()
    {
        if (Occurs(ColdOccurrence.RetentionChange, 150)) ChangeRetention();
        if (Occurs(ColdOccurrence.Offload, 60)) Offload();
        if (Occurs(ColdOccurrence.ObjectPutBack, 40)) PutBack();
        if (Occurs(ColdOccurrence.WriteOff, 20) && world.CalmFor > TimeSpan.FromHours(1)) WriteOffLosses();
        if (Occurs(ColdOccurrence.Replacement, 150)) _toReplace = world.CorrectCores.Count;
        if (_toReplace > 0 && prng.OneIn(2)) TryReplaceNext();
    }

    public void Offload()
    {
        world.Context.Note(ColdOccurrence.Offload, "all cores that run");
        foreach (var core in world.Cores.Where(core => core.IsUp)) core.Tier.Offload(world.History.Head);
    }

    /// <summary>Writes off what f + 1 correct cores report as lost. All of them must run.</summary>
    public void WriteOffLosses()
    {
        var reports = world.CorrectCores.Select(core => core.Archive.Losses.ListObjects(LossApi.MaxRanges).Concat(core.ListGaps())
            .Select(span => new LostSpan(span.Channel, span.First, span.Last)));
        var losses = new Votes(world.Faults).Items(reports).ToList();
        foreach (var loss in losses) world.Context.Note(ColdOccurrence.WriteOff, loss.ToString());
        world.SetWriteOffs([.. world.WriteOffs, .. losses]);
    }

    private bool Occurs(ColdOccurrence operation, int onceInTicks) => world.Plan.Has(operation) && prng.OneIn(onceInTicks);

    private void Configure()
    {
        Retention = world.Plan.DrawRetention(prng);
        if (world.Plan.HasDomainSettings) world.BeginEpoch(Retention with { Cold = Store });
        foreach (var core in world.Cores) core.Local = NodeFile(world.Plan.HasDomainSettings ? null : Retention);
        world.Context.Write($"the retention is {Retention.DescribeDays()}");
    }

    /// <summary>Returns the section of a <c>node.yaml</c> with a retention and the store, or else with neither.</summary>
    private ArchiveSettings NodeFile(DomainArchive? retention)
    {
        var access = new ColdSettings("", "") { Keyring = Keyring };
        var settings = new ArchiveSettings("", DomainArchive.Default.Days, long.MaxValue) { Access = access };
        return retention is null ? settings : settings with
        {
            Days = retention.Days,
            HasOwnDays = true,
            Channels = [.. retention.Channels.Select(channel => new ArchiveChannel(channel.Key, channel.Value, null, null))],
            Cold = access with { Url = Store.Url, ObjectLock = Store.ObjectLock },
        };
    }

    private void ChangeRetention()
    {
        Configure();
        world.Checker.NoteExpiry(); // A shorter retention applies at once.
        world.Context.Note(ColdOccurrence.RetentionChange, Retention.DescribeDays());
        foreach (var core in world.Cores.Where(core => core.IsUp))
        {
            core.Stop();
            core.Start();
        }
    }

    private void PutBack()
    {
        var lost = world.CorrectCores.Where(core => core.IsUp).SelectMany(core => core.ListAll())
            .FirstOrDefault(entry => entry.IsDamaged && world.Store.IntactCopiesOf(entry).Count == 0);
        if (lost is null || world.Store.GenuineBytesOf(lost.Name) is not { } bytes) return;
        world.Store.Put(lost.Name, [.. bytes]);
        world.Context.Note(ColdOccurrence.ObjectPutBack, lost.Name);
    }

    // The conditions are those of massif domain replace.
    private void TryReplaceNext()
    {
        var leaving = world.CorrectCores[_replaced % world.CorrectCores.Count];
        var others = world.Cores.Where(core => core != leaving && core.IsUp).ToList();
        if (others.Count < world.Cores.Count - world.Faults || others.Exists(core => core.IsCorrect && core.IsBackfilling)) return;

        // A stale file is from before the operator lengthened the retention.
        var isStale = world.Plan.Has(ColdOccurrence.StaleReplacement) && prng.Chance(70);
        var shortest = new DomainArchive(1) { Channels = Retention.Channels.ToDictionary(channel => channel.Key, _ => 1) };
        var file = isStale ? NodeFile(shortest) : leaving.Local;
        var remaining = others.ConvertAll(core => core.Coverage);
        var refusal = ReplacementRule.Refusal(
            leaving.IsUp ? leaving.Coverage : ReplacementRule.Assume(leaving.Id, remaining, world.Faults),
            new(leaving.Id, file.Within(world.Domain.Archive).Kept, null), remaining, world.Faults, world.Context.Time);
        if (refusal is not null)
        {
            world.Context.Note(ColdOccurrence.RefusedReplacement, refusal.Reason);
            return;
        }

        world.Context.Note(isStale ? ColdOccurrence.StaleReplacement : ColdOccurrence.Replacement, leaving.Id);
        leaving.Stop();
        world.BeginEpoch(world.Domain.Archive, leaving.Id);
        leaving.Local = file;
        leaving.StartEmpty(world.History.Head);
        _replaced++;
        _toReplace--;
    }
}
