using Massif.Client;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>The first section <c>archive</c> of a domain, derived from what its cores keep by their <c>node.yaml</c>.</summary>
/// <param name="Archive">The longest retention of each channel, and the store that the cores share.</param>
/// <param name="Notes">What the user should know about it.</param>
/// <param name="LockRisk">Why the retention must not be taken unchecked; null if it can be.</param>
internal sealed record ArchiveAdoption(DomainArchive Archive, IReadOnlyList<string> Notes, string? LockRisk)
{
    /// <summary>Queries the cores.</summary>
    public static async Task<ArchiveAdoption> ReadAsync(DomainSession session, CancellationToken cancel)
    {
        var status = await session.Cores.GetStatusAsync(cancel);
        var cores = ArchiveCoverages.Of(status);
        var hasStore = cores.Any(core => core.Keeps?.Cold is not null);
        var keys = hasStore ? await new ColdKeyClient(session.Cores).GetAsync(cancel) : [];

        // An earlier version does not report its channels, so it counts as unknown as well.
        var unknown = status.Replicas.Where(core => core.Report?.Retention?.Keeps is null || cores.All(one => one.Core != core.Id))
            .Where(core => !cores.Any(one => one.Core == core.Id && one.Keeps is null))
            .Select(core => new ArchiveCoverage(core.Id, CopyOf(core.Id), null));
        return Of(session.Domain, cores, [.. unknown], keys);

        DomainArchive? CopyOf(string core) => session.Directory.NodeText(core) is { } text
            ? NodeOptions.Parse(Path.Combine(session.Home, "node.yaml"), text).Options?.Core?.Archive?.Kept
            : null;
    }

    /// <summary>Derives the section. A faulty core can lengthen the retention, but neither shorten it nor choose the store.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="cores">What the cores report.</param>
    /// <param name="unknown">The cores that do not, with the settings in the domain directory, if any.</param>
    /// <param name="keys">The keys that the cores have returned.</param>
    public static ArchiveAdoption Of(
        DomainDescription domain, IReadOnlyList<ArchiveCoverage> cores, IReadOnlyList<ArchiveCoverage> unknown,
        IReadOnlyList<CoreColdKeys> keys)
    {
        var faults = domain.Quorums.Faults;
        var votes = new Votes(faults);
        var archives = cores.Where(core => core.Keeps is not null).ToList();
        var reported = archives.ConvertAll(core => core.Keeps!);

        // One core must not be able to invent channels. A core keeps those that are left out by its own node.yaml.
        var channels = domain.Channels.Select(channel => channel.Name).Append("events")
            .Union(votes.Items(reported.Select(one => one.Channels.Keys))).ToHashSet();

        // Days in an unknown node.yaml still count on that core, but the default yields to the domain's retention.
        var assumed = unknown.Select(core => DomainArchive.Default.AtLeast(core.Keeps ?? DomainArchive.Default));
        var longest = reported.Concat(assumed).DefaultIfEmpty(DomainArchive.Default).Aggregate((one, other) => one.AtLeast(other));
        var (store, storeNote) = FindSharedStore(archives, keys, votes);
        var archive = new DomainArchive(longest.Days)
        {
            Channels = longest.Channels.Where(channel => channels.Contains(channel.Key)).ToDictionary(),
            Cold = store,
        };

        List<string?> notes = [$"The domain takes the longest retention of any core: {archive.DescribeDays()}.", storeNote];
        if (unknown.Count > 0)
        {
            notes.Add($"The settings of {Names(unknown)} are unknown, so it is at least the default and what this directory has for "
                + "them. Compare them later with: massif archive show");
        }

        var confirmed = ReplacementRule.Assume("", archives, faults + 1).Keeps ?? DomainArchive.Default;
        var alone = archives.FindAll(core =>
            core.Keeps!.ShorterIn(confirmed).Any(one => one.Channel is null || channels.Contains(one.Channel)));
        if (alone.Count == 0) return new(archive, [.. notes.OfType<string>()], null);
        var claim = $"only {Names(alone)} reports more than {confirmed.DescribeDays()}";
        notes.Add($"Warning: {claim}. A faulty core can report anything; compare its node.yaml.");
        var isLocked = archives.Exists(core => core.Keeps!.Cold?.ObjectLock == true);
        var risk = $"{claim}, and nobody can shorten an Object Lock. Correct its node.yaml, or accept its retention with --force";
        return new(archive, [.. notes.OfType<string>()], isLocked ? risk : null);
    }

    private static (DomainColdStore? Store, string? Note) FindSharedStore(
        List<ArchiveCoverage> archives, IReadOnlyList<CoreColdKeys> keys, Votes votes)
    {
        const string Otherwise = "Each core keeps using the store in its node.yaml. Give the domain one with: massif archive set --cold";
        var stores = archives.Where(core => core.Keeps!.Cold is not null).ToList();
        if (stores.Count == 0) return (null, null);
        var sharing = stores.GroupBy(core => core.Keeps!.Cold! with { OldKeys = [] }).MaxBy(same => same.Count())!;
        var users = sharing.Count();
        if (users <= votes.Faults || archives.Count - users > votes.Faults)
            return (null, $"The cores do not share one cold store and key. {Otherwise}");

        var responses = keys.Where(core => core.Error is null && sharing.Any(one => one.Core == core.Core)).ToList();
        var held = votes.Items(responses.Select(core => core.Keys.Select(ColdKeys.FingerprintOf))).ToList();
        if (!held.Remove(sharing.Key.Key) || users - responses.Count > votes.Faults)
            return (null, $"Too few cores have returned the keys of {sharing.Key.Location()}. {Otherwise}");
        var store = sharing.Key with { OldKeys = held };
        return store.FindErrors() is [var error, ..]
            ? (null, $"A description cannot name {store.Location()} ({error}). {Otherwise}")
            : (store, $"It also takes the cold store that {Names(sharing)} use: {store.Describe()}.");
    }

    private static string Names(IEnumerable<ArchiveCoverage> cores) => string.Join(", ", cores.Select(core => core.Core));
}
