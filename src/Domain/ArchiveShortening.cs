using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>Lists what a change of the section <c>archive</c> gives up. The next description must state exactly that.</summary>
/// <remarks>So neither a stale nor a hand-edited description deletes events by accident. The cores compare the wording.</remarks>
public static class ArchiveShortening
{
    /// <summary>The key of the statement in a description.</summary>
    public const string Key = "archive_shortened";

    /// <summary>The line for another location of the cold store.</summary>
    public const string Moved = "the cold store is moved";

    // The days of both sections' channels, all keys, all tenants, and the few other lines.
    private const int MaxLines = (2 * DomainArchive.MaxChannels) + ColdKeys.MaxOld + DomainTenant.MaxCount + 8;

    /// <summary>Returns one line for each loss; empty if the cores keep at least as much as before.</summary>
    /// <param name="before">The section of the current description; null if it has none.</param>
    /// <param name="after">The section of the next one; null if it has none.</param>
    public static IReadOnlyList<string> Between(DomainArchive? before, DomainArchive? after)
    {
        // Without the section a node.yaml alone counts, and it may keep a single day.
        if (after is null) return before is null ? [] : ["the section archive is removed"];
        before ??= DomainArchive.Default;
        var lines = new List<string>();
        foreach (var (channel, days, shorter) in before.ShorterIn(after))
            lines.Add(Invariant($"{(channel is null ? "days" : $"days of {channel}")} from {days} to {shorter}"));
        if (before.Cold is not { } store) return lines;
        if (after.Cold is not { } next) return [.. lines, "the cold store is removed"];
        if (store.Location() != next.Location()) lines.Add(Moved);
        if (store.ObjectLock && !next.ObjectLock) lines.Add("Object Lock is turned off");
        lines.AddRange(store.AllKeys().Except(next.AllKeys()).Select(key => $"the key {ColdKeys.IdOf(key)} is removed"));
        return lines;
    }

    /// <summary>Returns the same for a description, with a line for each tenant whose own retention is involved.</summary>
    internal static IReadOnlyList<string> Between(DomainDescription present, DomainArchive? archive, IReadOnlyList<DomainTenant> tenants)
    {
        var shortened = from pair in present.Tenants.Zip(tenants)
                        where !pair.Second.IsRemoved && (pair.First.Archive ?? pair.Second.Archive) is not null
                        let before = pair.First.Archive ?? present.Archive ?? DomainArchive.Default
                        where before.ShorterIn(pair.Second.Archive ?? archive ?? DomainArchive.Default).Any()
                        select $"days of the tenant {pair.Second.Name}";
        return [.. Between(present.Archive, archive), .. shortened];
    }

    /// <summary>Returns why the next description does not state what it gives up; null if it does.</summary>
    internal static string? Error(DomainDescription present, DomainDescription next)
    {
        var losses = Between(present, next.Archive, next.Tenants);
        if (losses.SequenceEqual(next.ArchiveShortened)) return null;
        return losses.Count == 0
            ? $"has {Key}, but shortens nothing"
            : $"would give up archived events ({string.Join("; ", losses)}). To do so, use massif retention set or archive set";
    }

    internal static List<string> Read(YamlMap map)
    {
        var lines = new List<string>();
        foreach (var item in map.List(Key, 0, MaxLines))
        {
            if (item is YamlScalar { Text: { Length: <= 100 } text } && text.All(c => c is >= ' ' and <= '~')) lines.Add(text);
            else map.Error(item, "is not a line of text", "up to 100 printable characters");
        }

        return lines;
    }
}
