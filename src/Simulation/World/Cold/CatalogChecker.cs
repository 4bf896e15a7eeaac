using Massif.Archive;
using Massif.Contracts;

namespace Massif.Simulation;

/// <summary>Compares the catalogs of the correct cores with what the store really holds. It never reads through a core.</summary>
internal sealed class CatalogChecker(ColdWorld world)
{
    private static readonly TimeSpan ComparisonLimit = TimeSpan.FromHours(1) + ColdPlan.Tick;

    private readonly Dictionary<(string Disk, ColdObject Entry), Loss> _losses = [];

    /// <summary>No forged object is listed. A lost one is reported in time, and stays so, also directly after a restart.</summary>
    public void Check(ColdCore core)
    {
        foreach (var listed in core.ListAll())
        {
            var entry = listed with { IsDamaged = false };
            var isGenuine = world.Store.GenuineBytesOf(entry.Name) is not null;
            Demand.That(isGenuine, "NothingForged", $"{core.Id} lists {entry.Name}, which no correct core has uploaded");

            // A core also reads the current version, which another core may have uploaded again.
            if (world.Checker.HasExpired(entry) || world.Store.IsIntact(entry) || world.Store.IsIntact(entry with { Version = null }))
            {
                _losses.Remove((core.Disk, entry));
                continue;
            }

            if (!_losses.TryGetValue((core.Disk, entry), out var loss)) _losses[(core.Disk, entry)] = loss = new(world.Context.Time);
            if (listed.IsDamaged) CheckReport(core, entry, loss);
            else CheckUnreported(core, entry, loss);
        }
    }

    private void CheckReport(ColdCore core, ColdObject entry, Loss loss)
    {
        if (loss.ReportedAt is null) world.Context.Note(ColdOccurrence.ReportedLoss, $"{core.Id}, {entry.Name}");
        loss.ReportedAt ??= world.Context.Time;
        if (core.View.WriteOffs.Covers(entry)) return;
        Demand.That(core.Report is { Damaged: > 0, Error: not null }, "LossReported", $"the status of {core.Id} omits {entry.Name}");

        // It counts as lost, and not only as damaged, after the first attempt to repair it.
        if (Undisturbed(core, loss.ReportedAt.Value) <= ComparisonLimit) return;
        var losses = core.Archive.Losses.ListObjects(LossApi.MaxRanges);
        var isListed = losses.Any(span => span.Channel == entry.Channel && span.First <= entry.First && span.Last >= entry.Last);
        Demand.That(isListed || core.View.LocalCopyOf(entry) is not null, "LossReported", $"the losses of {core.Id} omit {entry.Name}");
    }

    private void CheckUnreported(ColdCore core, ColdObject entry, Loss loss)
    {
        Demand.That(loss.ReportedAt is null, "LossStaysReported", $"{core.Id} no longer reports {entry.Name}");
        var undisturbed = Undisturbed(core, loss.Since);

        // The comparison sees only names and lengths, of all versions.
        if (!world.Store.List(entry.Name).Exists(one => one.Name == entry.Name && one.Version.Bytes!.Length == entry.Length))
        {
            Demand.That(undisturbed <= ComparisonLimit, "LossReported", $"{core.Id} has not missed {entry.Name} for {undisturbed}");
            return;
        }

        // The scrub reads each table, but only a sample of the rest. Objects come and go meanwhile, so it gets two passes.
        var table = ObjectFormat.HeaderBytes..(int)ObjectFormat.TableOf(entry).End;
        var bytes = world.Store.Find(entry.Name, entry.Version)?.Bytes;
        var genuine = world.Store.GenuineBytesOf(entry.Name);
        if (bytes?.Length == entry.Length && bytes.AsSpan(table).SequenceEqual(genuine.AsSpan(table))) return;
        loss.MaxObjects = Math.Max(loss.MaxObjects, core.View.Cold.Objects);
        var scrubLimit = ComparisonLimit + (2 * loss.MaxObjects * ColdPlan.Tick);
        Demand.That(undisturbed <= scrubLimit, "Scrubbed", $"{core.Id} has not read the table of {entry.Name} for {undisturbed}");
    }

    private TimeSpan Undisturbed(ColdCore core, DateTimeOffset since) =>
        world.Context.Time - new[] { since, world.Injector.LastMisbehavior, core.StartedAt }.Max();

    /// <summary>An object that a core lists, and that is not intact in the store.</summary>
    private sealed record Loss(DateTimeOffset Since)
    {
        public DateTimeOffset? ReportedAt { get; set; }

        public long MaxObjects { get; set; }
    }
}
