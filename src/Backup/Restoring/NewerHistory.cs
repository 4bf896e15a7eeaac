using Massif.Admin;
using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>What the cold store had beyond the backup when a restore began. It is stored, so that a repetition does the same.</summary>
/// <param name="Objects">The entries that the cores adopt, newest first.</param>
/// <param name="LeftOut">The number of objects that they do not.</param>
/// <param name="LeftOutEvents">The number of events in these, as far as they can be read.</param>
/// <param name="Examples">The first of them, each with the reason.</param>
internal sealed record NewerHistory(IReadOnlyList<string> Objects, int LeftOut, long LeftOutEvents, IReadOnlyList<string> Examples)
{
    private const int MaxExamples = 10;

    public static NewerHistory None { get; } = new([], 0, 0, []);

    /// <summary>Looks in the store.</summary>
    /// <exception cref="BackupException">The store cannot be listed.</exception>
    public static async Task<NewerHistory> FindAsync(
        DomainSession session, OpenBackup backup, RestoreOptions options, CancellationToken cancel)
    {
        var manifest = backup.Manifest;
        var own = DomainDescription.Parse(manifest.Description).Domain!;
        if (options.Descriptions.FirstOrDefault(given => given.Name != own.Name) is { } other)
            throw Failure.Invalid($"--description names the domain {other.Name}, but the backup is of {own.Name}.");
        var later = backup.Later.Select(step => step.Domain).Concat(options.Descriptions);
        var timeline = ColdTimeline.Of([own, .. later, session.Domain], manifest.Point.Origin);
        var found = await new StoreSearch(session, backup, options, timeline).RunAsync(cancel);
        var canAdopt = session.Domain.Has(Feature.SignedColdObjects);
        var sorted = NewerObjects.Sort(found, canAdopt ? timeline : null, (ulong)manifest.Point.Position, manifest.Attestation.Time);
        return new(
            [.. sorted.Plan.Objects.Select(entry => entry.ToLine())],
            sorted.LeftOut.Count,
            sorted.LeftOut.Sum(one => one.Entry?.Events ?? 0),
            [.. sorted.LeftOut.Take(MaxExamples).Select(one => $"{one.Name}: {one.Cause}")]);
    }

    public RestorePlan PlanFor(Manifest manifest) => new(
        (ulong)manifest.Point.Position,
        [.. Objects.Select(line => ColdObject.Parse(line) ?? throw new BackupException("restore.pending is damaged"))]);

    /// <summary>Returns the lines that name the objects that are left out, and say how to read them.</summary>
    public IEnumerable<string> DescribeLeftOut(Manifest manifest)
    {
        if (LeftOut == 0) yield break;
        yield return $"The restore leaves out {BackupSummary.Count(LeftOut, "cold object", "cold objects")} newer than the backup, "
            + $"with at least {BackupSummary.Count(LeftOutEvents, "event", "events")}:";
        foreach (var example in Examples) yield return $"  {new string([.. example.Where(c => !char.IsControl(c))])}";
        var store = manifest.ColdStore?.Split(" at ")[0] ?? "URL";
        yield return FormattableString.Invariant(
            $"Read them with: massif cold export --store {store} --key FILE --since {manifest.Attestation.Time:s}Z");
    }
}
