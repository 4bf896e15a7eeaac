using static System.FormattableString;

namespace Massif.Domain;

/// <summary>What one core keeps, and how far back it can search.</summary>
/// <param name="Core">Its ID.</param>
/// <param name="Keeps">Its effective settings; null if it has no archive.</param>
/// <param name="Oldest">When the oldest event that it can search was ordered; null if it has none.</param>
public sealed record ArchiveCoverage(string Core, DomainArchive? Keeps, DateTimeOffset? Oldest)
{
    /// <summary>Gets whether it knows that it lacks events within its retention.</summary>
    public bool HasGap { get; init; }

    /// <summary>Gets whether a size limit has ever deleted events within their retention.</summary>
    public bool HasEvicted { get; init; }

    /// <summary>Gets <see cref="Oldest"/> for each channel that has events in its own files; null if that is unknown.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset>? OldestByChannel { get; init; }

    /// <summary>Gets from when legal holds keep each channel's files, or the shared ones; null without holds.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset>? HeldSince { get; init; }

    /// <summary>Returns the time from which it keeps the files of a channel, if it has an archive.</summary>
    internal DateTimeOffset CutoffOf(string channel, DateTimeOffset now)
    {
        var cutoff = now.AddDays(-Keeps!.DaysOf(channel));
        return HeldSince is { } holds && holds.TryGetValue(channel, out var held) && held < cutoff ? held : cutoff;
    }
}

/// <summary>Decides whether a core can leave without shortening the span that a search covers, which needs f + 1 cores.</summary>
public static class ReplacementRule
{
    // Cores that have the same events can begin their blocks at slightly different times.
    private static readonly TimeSpan BlockTolerance = TimeSpan.FromMinutes(1);

    // Files expire whole and span up to a tenth of the retention, so complete archives differ by that much.
    private const int FilesPerSpan = 10;

    /// <summary>Returns why a core must not be replaced or removed; null if it can be.</summary>
    /// <param name="leaving">The core; see <see cref="Assume"/> if it does not respond.</param>
    /// <param name="successor">What its successor will keep; null if the core is removed.</param>
    /// <param name="remaining">The other cores that respond.</param>
    /// <param name="faults">f.</param>
    /// <param name="now">The time.</param>
    public static ReplacementRefusal? Refusal(
        ArchiveCoverage leaving, ArchiveCoverage? successor, IReadOnlyList<ArchiveCoverage> remaining, int faults, DateTimeOffset now)
    {
        if (leaving.Keeps is not { } keeps) return null;
        if (successor is not null && Shortfall(keeps, successor.Keeps) is { } less)
            return new($"the new {leaving.Core} would keep {less}", IsAboutSettings: true);

        var lacking = remaining.Where(core => Shortfall(keeps, core.Keeps) is not null).ToList();
        if (successor is null && lacking.Count > 0 && remaining.Count - lacking.Count <= faults)
            return new($"without {leaving.Core}, a search would depend on {lacking[0].Core}, which keeps "
                + Shortfall(keeps, lacking[0].Keeps), IsAboutSettings: true);

        foreach (var channel in keeps.Channels.Keys.Order(StringComparer.Ordinal).Prepend(""))
        {
            if (OldestOf(leaving, channel) is not { } oldest) continue;
            var cutoff = leaving.CutoffOf(channel, now);
            var needed = oldest > cutoff ? oldest : cutoff;
            var events = Invariant($"the events{(channel.Length == 0 ? "" : $" of {channel}")} since {needed:u}");
            var covering = remaining.Count(core => Covers(core, channel, needed, now));
            if (covering <= faults)
            {
                return new(
                    Invariant($"a search needs {faults + 1} cores, but without {leaving.Core} only {covering} would have {events}"),
                    IsAboutSettings: false);
            }

            // If f + 1 correct cores had the events, the gap would have been filled. So f of those that claim to may be lying.
            var unfilled = remaining.FirstOrDefault(core => core.HasGap && !Covers(core, channel, needed, now));
            if (unfilled is not null && covering <= 2 * faults)
                return new($"{unfilled.Core} has not been able to copy {events} from the other cores", IsAboutSettings: false);
        }

        return null;
    }

    /// <summary>Returns why the cores of a new epoch would search less far back than so far; null if f + 1 keep enough.</summary>
    /// <param name="keeps">What a search has covered so far.</param>
    /// <param name="cores">The cores whose settings are known.</param>
    /// <param name="faults">f in the new epoch.</param>
    public static string? Shortening(DomainArchive keeps, IReadOnlyList<ArchiveCoverage> cores, int faults)
    {
        var lacking = cores.Where(core => Shortfall(keeps, core.Keeps) is not null).ToList();
        if (lacking.Count == 0 || cores.Count - lacking.Count > faults) return null;
        return $"{string.Join(", ", lacking.Select(core => core.Core))} would keep {Shortfall(keeps, lacking[0].Keeps)}";
    }

    /// <summary>Returns what a core that does not respond is taken to keep: whatever f others do, for it may be the one more.</summary>
    public static ArchiveCoverage Assume(string core, IReadOnlyList<ArchiveCoverage> remaining, int faults)
    {
        var archives = remaining.Select(one => one.Keeps).OfType<DomainArchive>().ToList();
        var rank = Math.Max(1, faults);
        if (archives.Count < rank) return new(core, null, null);
        var channels = archives.SelectMany(one => one.Channels.Keys).Distinct();
        var keeps = new DomainArchive(Longest(one => one.Days))
        {
            Channels = channels.ToDictionary(channel => channel, channel => Longest(one => one.DaysOf(channel))),
            Cold = archives.Where(one => one.Cold is not null).Take(rank).ToList() is var stores && stores.Count == rank
                ? stores[^1].Cold
                : null,
        };
        var byChannel = keeps.Channels.Keys.Where(channel => Earliest(channel) is not null)
            .ToDictionary(channel => channel, channel => Earliest(channel)!.Value);
        return new(core, keeps, Earliest(""))
        {
            OldestByChannel = byChannel.Count == 0 ? null : byChannel,
            HeldSince = remaining.Select(one => one.HeldSince).Where(held => held is not null).ElementAtOrDefault(rank - 1),
        };

        DateTimeOffset? Earliest(string channel) =>
            remaining.Select(one => OldestOf(one, channel)).Where(time => time is not null).Order().ElementAtOrDefault(rank - 1);

        int Longest(Func<DomainArchive, int> days) => archives.Select(days).OrderDescending().ElementAt(rank - 1);
    }

    /// <summary>Returns in which way other settings keep less; null if they do not.</summary>
    private static string? Shortfall(DomainArchive keeps, DomainArchive? other)
    {
        if (other is null) return "no archive";
        var parts = keeps.ShorterIn(other)
            .Select(one => Invariant($"{(one.Channel is null ? "" : $"{one.Channel} for ")}{one.Shorter} days instead of {one.Days}"))
            .ToList();

        // Another store will do, because a core copies the events that its own store lacks.
        if (keeps.Cold is { } store && other.Cold is null) parts.Add($"no cold store instead of {store.Location()}");
        return parts.Count == 0 ? null : string.Join(", and ", parts);
    }

    /// <summary>The empty name stands for the channels that share files.</summary>
    private static DateTimeOffset? OldestOf(ArchiveCoverage core, string channel) => channel.Length == 0
        ? core.Oldest
        : core.OldestByChannel is { } times && times.TryGetValue(channel, out var oldest) ? oldest : null;

    private static bool Covers(ArchiveCoverage core, string channel, DateTimeOffset needed, DateTimeOffset now)
    {
        if (core.Keeps is not { } keeps) return false;
        var oldest = OldestOf(core, channel);
        if (channel.Length > 0)
        {
            // A channel can be silent for months, so its oldest event shows a loss only on a core that has lost something.
            if (!core.HasGap && !core.HasEvicted) return core.CutoffOf(channel, now) <= needed;
            if (!keeps.Channels.ContainsKey(channel)) oldest = core.Oldest;
        }

        var tolerance = core.HasGap ? BlockTolerance : BlockTolerance + ((now - needed).Duration() / FilesPerSpan);
        return (oldest ?? now) - needed <= tolerance;
    }
}

/// <summary>Why a core must not leave.</summary>
/// <param name="Reason">What would be lost.</param>
/// <param name="IsAboutSettings">Whether other settings are the remedy. Otherwise the remaining cores must copy the events first.</param>
public sealed record ReplacementRefusal(string Reason, bool IsAboutSettings);
