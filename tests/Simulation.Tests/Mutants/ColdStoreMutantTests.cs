namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects of the cold tier, each killed by a check of the scenario <see cref="Scenario.ColdStore"/> (G11).</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ColdStoreMutantTests
{
    private const string WriterFile = "src/Archive/Cold/ColdWriter.cs";
    private const string TierFile = "src/Archive/ColdTier.cs";
    private const string HistoryFile = "src/Archive/ColdHistory.cs";
    private const string KeyFile = "src/Archive/Cold/ColdKey.cs";
    private const string ComparisonFile = "src/Archive/Losses/CatalogComparison.cs";
    private const string ViewFile = "src/Archive/ArchiveView.cs";
    private const string PeersFile = "src/Mis.Core/Cold/ColdPeers.cs";
    private const string NewerFile = "src/Mis.Core/Cold/Adoption/NewerObjects.cs";
    private const string AdopterFile = "src/Mis.Core/Cold/Adoption/ColdAdopter.cs";

    public static IReadOnlyList<Mutant> Mutants { get; } =
    [
        Of("An upload is not read back", WriterFile,
            find: "await FindDamageAsync(entry, ColdDepth.Whole, now, cancel)) is null",
            replace: "await FindDamageAsync(entry, ColdDepth.Table, now, cancel)) is null",
            killedBy: "CopyKept", from: 10_000),
        Of("A copy is dropped before its upload", TierFile,
            find: "!_files.Cold.Uncovered(file.Blocks).Any() && ",
            replace: "",
            killedBy: "CopyKept", from: 10_006),
        Of("A valid tag is trusted without the hash", KeyFile,
            find: "hash is null || Convert",
            replace: "plain is not null || Convert",
            killedBy: "NothingForged|CopyKept", from: 10_006),
        Of("An ignored lock goes unnoticed", WriterFile,
            find: "IsLocked(await Store.LockAsync(entry.Name, entry.Version, until, cancel))",
            replace: "await Store.LockAsync(entry.Name, entry.Version, until, cancel) is not null",
            killedBy: "Locked", from: 10_012),
        Of("An object is deleted once any core no longer needs it", WriterFile,
            find: "floors.Exists(",
            replace: "floors.TrueForAll(",
            killedBy: "ObjectKept", from: 10_006),
        Of("A sweep ignores the retention of a channel", WriterFile,
            find: "core.Tagged[tag].DefaultIfEmpty(core.Others).Min()",
            replace: "core.Others",
            killedBy: "ObjectKept", from: 10_000),
        Of("A core does not need all that it lists", TierFile,
            find: "ColdObject.TimeOf(page.Oldest))",
            replace: "ColdObject.TimeOf(page.Oldest)).Take(0)",
            killedBy: "ObjectKept", from: 10_014),
        Of("An undeletable object ends the sweep", WriterFile,
            find: "await Store.FindAsync($\"{prefix}probe\", null, cancel);",
            replace: "throw;",
            killedBy: "ExpiredDeleted", from: 10_014),
        Of("The catalog expires by the wall clock", HistoryFile,
            find: "retention.Cutoff(now, retention.DaysOf(channel))",
            replace: "now.AddDays(-retention.DaysOf(channel))",
            killedBy: "Searchable|Recovered|Restored", from: 10_014),
        Of("The catalog never expires", HistoryFile,
            find: "if (old is null) continue;",
            replace: "if (old?.Last is null or > 0) continue;",
            killedBy: "ExpiredDeleted", from: 10_014),
        Of("The scrub reads no object", TierFile,
            find: "Wait(_writer.FindDamageAsync(_scrubbing.Current, ColdDepth.Sample, now, cancel))",
            replace: "default(string)",
            killedBy: "Scrubbed", from: 10_000),
        Of("The catalog is compared with the store only daily", ComparisonFile,
            find: "TimeSpan.FromHours(1)",
            replace: "TimeSpan.FromDays(1)",
            killedBy: "LossReported", from: 10_000),
        Of("The comparison ignores lengths", ComparisonFile,
            find: "if (stored.Length != entry.Length) return DamageKind.Unreadable;",
            replace: "",
            killedBy: "LossReported", from: 10_000),
        Of("A restart forgets the damage", TierFile,
            find: "Damages.Marks.Save();",
            replace: "",
            killedBy: "LossStaysReported", from: 10_000),
        Of("A search skips a lost object that is not written off", ViewFile,
            find: "block.IsDamaged) && WriteOffs.Covers(block);",
            replace: "block.IsDamaged);",
            killedBy: "CompleteResults", from: 10_000),
        Of("An upload is not signed", TierFile,
            find: "Signatures.Store(entry, now, cancel);",
            replace: "",
            killedBy: "Restored", from: 10_000),
        Of("The catalog of one core is adopted", PeersFile,
            find: "_votes.GroupItems(lists, entry => entry.Unplaced())",
            replace: "new Votes(0).GroupItems(lists, entry => entry.Unplaced())",
            killedBy: "NothingForged", from: 10_000),
        Of("A sweep does not wait for a core that is down", PeersFile,
            find: "ErrorsIn(replies) is { Length: > 0 } errors",
            replace: "ErrorsIn(replies) is { Length: > 9_999 } errors",
            killedBy: "ObjectKept", from: 10_000),
        Of("A restore adopts another timeline", NewerFile,
            find: "one.Standing == ColdStanding.Vouched",
            replace: "one.Standing != ColdStanding.Unvouched",
            killedBy: "NothingForged", from: 10_000),
        Of("An adoption accepts what too few cores have signed", AdopterFile,
            find: "judgment is null || judgment.Standing == ColdStanding.Unvouched",
            replace: "judgment is null",
            killedBy: "NothingForged", from: 10_000),
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Every_mutant_of_the_cold_tier_is_killed_by_the_check_that_it_breaks(string name) =>
        Killing.CheckAsync(Mutants.Single(mutant => mutant.Name == name));

    // It stops at the first seed that kills. The range is wide, because any change of the cold tier alters the course of every seed.
    private static Mutant Of(string name, string file, string find, string replace, string killedBy, ulong from) =>
        new(name, file, find, replace, Replicas: 4, killedBy, from, Seeds: 200, nameof(Scenario.ColdStore));
}
