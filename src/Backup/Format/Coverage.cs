using Massif.Archive;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Finds the ranges that the parts of a backup leave out.</summary>
internal static class Coverage
{
    private const int MaxListed = 5;

    /// <summary>Returns the ranges between two bounds that no part covers, in ascending order.</summary>
    public static List<(long First, long Last)> Holes(IEnumerable<Part> parts, long first, long last)
    {
        var holes = new List<(long, long)>();
        foreach (var part in parts.Where(part => part.First <= last).OrderBy(part => part.First))
        {
            if (part.First > first) holes.Add((first, part.First - 1));
            first = Math.Max(first, part.Last + 1);
        }

        if (first <= last) holes.Add((first, last));
        return holes;
    }

    /// <summary>Returns the parts with the events of a channel; for null, of the channels that no part names.</summary>
    public static IEnumerable<Part> EventsOf(IEnumerable<Part> parts, string? channel) =>
        parts.Where(part => part.Kind is Part.Events or Part.Cold or Part.Expired or Part.WrittenOff
            && (channel is null ? part.Only is null : part.ToSpan().Channels.Has(channel)));

    /// <summary>Returns whether the backup has copies of all events of a cold object.</summary>
    /// <remarks>For many objects, use one <see cref="CopiedRanges"/>.</remarks>
    public static bool IsCopied(IEnumerable<Part> parts, ColdObject entry) => new CopiedRanges(parts).Has(entry);

    /// <summary>Returns the number of events that the backup only refers to, so that a restore needs their cold objects.</summary>
    public static long CountReferred(IReadOnlyList<Part> parts)
    {
        var copies = new CopiedRanges(parts);
        return parts.Where(part => part.Kind == Part.Cold && !copies.Has(part)).Sum(part => part.Uncopied ?? part.Count ?? 0);
    }

    /// <summary>Returns a sentence for each channel that lacks events between the oldest in the backup and its state.</summary>
    public static IEnumerable<string> DescribeGaps(Manifest manifest)
    {
        var shared = Holes(EventsOf(manifest.Parts, null), manifest.FirstPosition, manifest.Point.Position);
        if (shared.Count > 0) yield return $"The events at {Text(shared)} are missing.";
        foreach (var channel in manifest.Parts.SelectMany(part => part.Except ?? []).Distinct())
        {
            var own = EventsOf(manifest.Parts, channel).ToList();
            if (own.Count > 0 && Holes(own, own.Min(part => part.First), manifest.Point.Position).Except(shared).ToList() is [_, ..] holes)
                yield return $"The events of the channel {channel} at {Text(holes)} are missing.";
        }
    }

    private static string Text(List<(long First, long Last)> holes) =>
        "positions " + string.Join(", ", holes.Take(MaxListed).Select(hole => Format(hole.First, hole.Last)))
        + (holes.Count > MaxListed ? Invariant($" and in {holes.Count - MaxListed} more ranges") : "");

    private static string Format(long first, long last) => first == last ? Invariant($"{first}") : Invariant($"{first} to {last}");
}
