using System.Text.Json.Serialization;
using Massif.Admin;
using Massif.Archive;
using Massif.Client;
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

    private ulong? _lastPosition; // Of all tenants.

    public static NewerHistory None { get; } = new([], 0, 0, []);

    /// <summary>Gets the section <c>archive</c> of the store's newest description, unless the administrator's is as new.</summary>
    public DomainArchive? LaterArchive { get; init; }

    /// <summary>Gets the entries that erasures have put in place of some that the backup lists; null for none.</summary>
    public IReadOnlyList<string>? Replacements { get; init; }

    /// <summary>Gets the same as <see cref="Objects"/> for each other tenant that has some; null if none has.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>>? Tenants { get; init; }

    /// <summary>Gets the cores whose signatures count; null if the store was not searched. It is not stored.</summary>
    [JsonIgnore]
    public ColdTimeline? Timeline { get; init; }

    /// <summary>Gets the store's newest description; null for none. It is not stored.</summary>
    [JsonIgnore]
    public DomainDescription? Newest { get; init; }

    /// <summary>Looks in the store.</summary>
    /// <exception cref="BackupException">The store cannot be listed.</exception>
    public static async Task<NewerHistory> FindAsync(
        DomainSession session, OpenBackup backup, RestoreOptions options, CancellationToken cancel)
    {
        var manifest = backup.Manifest;
        var own = DomainDescription.Parse(manifest.Description).Domain!;
        if (options.Descriptions.FirstOrDefault(given => given.Name != own.Name) is { } other)
            throw Failure.Invalid($"--description names the domain {other.Name}, but the backup is of {own.Name}.");
        if (!session.Domain.Has(Feature.ColdTier)) return None;
        var keys = options.ColdKeysWith(backup);
        if (options.Store is null) await ColdRestore.GiveKeysAsync(session, keys, cancel);
        var canAdopt = session.Domain.Has(Feature.SignedColdObjects);
        var later = LaterEpochs.None;
        var chainError = default(string);
        try
        {
            DomainDescription[] trusted = [own, .. options.Descriptions, session.Domain];
            if (canAdopt) later = await new ChainSearch(session, options, keys).RunAsync(trusted, cancel);
        }
        catch (IOException failure)
        {
            chainError = failure.Message; // The domain may have no store, and the listing tells more about one that fails.
        }

        var known = backup.Later.Select(step => step.Domain).Concat(options.Descriptions);
        var timeline = ColdTimeline.Of([own, .. known, session.Domain], manifest.Point.Origin).With(later.Signers);
        var search = new StoreSearch(session, backup, options, timeline);
        var found = await search.RunAsync(cancel);
        if (!options.Force) await RequireKeysAsync(session, keys, found, cancel);
        var sorted = NewerObjects.Sort(found, canAdopt ? timeline : null, (ulong)manifest.Point.Position, manifest.Attestation.Time);
        var ofTenants = await new NewerOfTenants(session, backup, options).FindAsync(search, timeline, cancel);
        var leftOut = sorted.LeftOut.Concat(ofTenants.Values.SelectMany(tenant => tenant.LeftOut)).ToList();
        var adopted = ofTenants.Where(tenant => tenant.Value.Plan.Objects.Count > 0)
            .ToDictionary(one => one.Key, one => LinesOf(one.Value));
        if (chainError is not null && leftOut.Count > 0)
            throw new BackupException($"the descriptions in the cold store cannot be read ({chainError}). Nothing was changed. Try again");
        return new(
            LinesOf(sorted),
            leftOut.Count,
            leftOut.Sum(one => one.Entry?.Events ?? 0),
            [.. leftOut.Take(MaxExamples).Select(one => $"{one.Name}: {one.Cause}")])
        {
            Timeline = timeline,
            Newest = later.Newest,
            Tenants = adopted.Count == 0 ? null : adopted,
            LaterArchive = later.Newest?.Epoch > session.Domain.Epoch ? later.Newest.Archive : null,
        };

        static IReadOnlyList<string> LinesOf(NewerObjects newer) => [.. newer.Plan.Objects.Select(entry => entry.ToLine())];
    }

    public RestorePlan PlanFor(Manifest manifest, string tenant)
    {
        var own = tenant == DomainTenant.DefaultName ? Objects : Tenants?.GetValueOrDefault(tenant) ?? [];
        _lastPosition ??= Objects.Concat(Tenants?.Values.SelectMany(lines => lines) ?? []).Max(line => (ulong?)Parse(line).Last) ?? 0;
        return new((ulong)manifest.Point.Position, [.. own.Select(Parse)]) { LastOfTenants = _lastPosition.Value };

        static ColdObject Parse(string line) => ColdObject.Parse(line) ?? throw new BackupException("restore.pending is damaged");
    }

    /// <summary>Returns the lines that name the objects that are left out, and say how to read them.</summary>
    public IEnumerable<string> DescribeLeftOut(Manifest manifest)
    {
        if (LeftOut == 0) yield break;
        yield return $"The restore leaves out {BackupSummary.Count(LeftOut, "cold object", "cold objects")} newer than the backup, "
            + $"with at least {BackupSummary.Count(LeftOutEvents, "event", "events")}. They cannot be adopted later:";
        foreach (var example in Examples) yield return $"  {new string([.. example.Where(c => !char.IsControl(c))])}";
        var store = manifest.ColdStore?.Split(" at ")[0] ?? "URL";
        yield return FormattableString.Invariant(
            $"Read them with: massif cold export --store {store} --key FILE --since {manifest.Attestation.Time:s}Z");
    }

    // The restored domain uses the positions of every object that it leaves out, so a key that is supplied later comes too late.
    private static async Task RequireKeysAsync(
        DomainSession session, IReadOnlyList<byte[]> given, IReadOnlyList<FoundObject> found, CancellationToken cancel)
    {
        var missing = found.Where(one => one.Kind == FoundKind.OtherKey).Select(one => ColdKeys.IdOf(one.Name)).ToHashSet();
        var fingerprints = given.Select(ColdKeys.FingerprintOf).ToList();
        if (session.IsDryRun) missing.ExceptWith(fingerprints.Select(ColdKeys.IdOf)); // The cores were not given them.
        if (session.Domain.Archive?.Cold?.Key is { } current && !fingerprints.Contains(current))
        {
            var cores = await new ColdKeyClient(session.Cores).GetAsync(cancel);
            if (!cores.SelectMany(core => core.Keys).Select(ColdKeys.FingerprintOf).Contains(current)) missing.Add(ColdKeys.IdOf(current));
        }

        if (missing.Count == 0) return;
        var ids = string.Join(", ", missing.Order(StringComparer.Ordinal).Take(MaxExamples));
        throw new BackupException($"the cold key with the ID {ids} is missing. Nothing was changed. Add it with --key FILE. "
            + "With --force, the events that are newer than the backup and need that key can never be adopted");
    }
}
