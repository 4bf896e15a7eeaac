using System.Globalization;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Makes the list of blocks from the commands that are in force. A pure function.</summary>
internal static class BlockPlan
{
    /// <summary>
    /// Most ranges that exceptions may split a network into. Each one within a /48 makes up to 80, and all count in the firewall.
    /// </summary>
    public const int PartsMax = 1_024;

    /// <summary>Returns ranges that do not overlap: what is denied, without what is allowed or never blocked.</summary>
    /// <param name="commands">The commands.</param>
    /// <param name="never">What this edge never blocks.</param>
    /// <param name="offset">How far the clock of this machine is ahead of agreed time, in nanoseconds.</param>
    public static IReadOnlyList<Block> Of(
        IEnumerable<EdgeCommand> commands, IReadOnlyCollection<AddressRange> never, long offset = 0)
    {
        var (blocks, exempt) = (new List<Block>(), never.ToList());
        foreach (var command in commands)
        {
            if (AddressRange.Parse(command.Target, out _) is not { } range) continue;
            if (command.Kind == CommandKind.Allow) exempt.Add(range);
            else if (command.Kind == CommandKind.Deny)
                blocks.Add(new(range, TimeOf(command.Until + offset), command.Id.ToString("x16", null), command.Value));
        }

        // The larger ones first; a single address within one of them is blocked already.
        var (kept, networks) = (new List<Block>(), new List<AddressRange>());
        foreach (var block in blocks.OrderBy(block => block.Range.Prefix))
        {
            if (networks.Exists(larger => larger.Contains(block.Range)) || PartsOf(block.Range, exempt) is not { } parts) continue;
            if (!block.Range.IsSingle) networks.Add(block.Range);
            kept.AddRange(parts.Select(part => block with { Range = part }));
        }

        kept.Sort((one, other) => AddressRange.Compare(one.Range, other.Range));
        return kept;
    }

    /// <summary>Returns why commands block nothing, by their ids: everything in them is exempt, or too many parts are.</summary>
    public static IReadOnlyDictionary<ulong, string> WithoutEffect(
        IReadOnlyCollection<EdgeCommand> commands, IReadOnlyCollection<AddressRange> never)
    {
        var exempt = commands.Where(one => one.Kind == CommandKind.Allow).Select(one => AddressRange.Parse(one.Target, out _))
            .OfType<AddressRange>().Concat(never).ToList();
        var found = new Dictionary<ulong, string>();
        foreach (var command in commands.Where(one => one.Kind == CommandKind.Deny))
        {
            if (AddressRange.Parse(command.Target, out _) is not { } range) continue;
            var larger = exempt.FindIndex(one => one.Contains(range));
            if (larger >= 0) found.Add(command.Id, $"{exempt[larger]} is allowed, or never blocked at this edge");
            else if (!range.IsSingle && PartsOf(range, exempt) is null)
                found.Add(command.Id, $"what is allowed or never blocked would split it into more than {PartsMax} ranges");
        }

        return found;
    }

    /// <summary>Returns why commands fail that have no block of their own, because they are part of a larger one that has failed.</summary>
    public static IEnumerable<(ulong Command, string Reason)> FailedWith(
        IReadOnlyDictionary<string, string> failures, IReadOnlyList<Block> blocks, IEnumerable<EdgeCommand> commands)
    {
        var failed = blocks.Where(block => !block.Range.IsSingle && failures.ContainsKey(block.Command)).ToList();
        if (failed.Count == 0) yield break;
        foreach (var command in commands.Where(one => one.Kind == CommandKind.Deny))
        {
            if (AddressRange.Parse(command.Target, out _) is { } range && failed.Find(block => block.Range.Contains(range)) is { } larger)
                yield return (command.Id, $"it is part of {larger.Range}: {failures[larger.Command]}");
        }
    }

    /// <summary>Returns the ids of commands that block something in the second list, but did in the first one only in part.</summary>
    public static IEnumerable<ulong> Grown(IReadOnlyList<Block> before, IReadOnlyList<Block> after)
    {
        var (known, ranges) = (before.Select(block => block.Command).ToHashSet(), before.Select(block => block.Range).ToHashSet());
        var networks = ranges.Where(range => !range.IsSingle).ToList();
        return after.Where(block => known.Contains(block.Command) && !ranges.Contains(block.Range)
                && !networks.Exists(network => network.Contains(block.Range)))
            .Select(block => ulong.Parse(block.Command, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)).Distinct().ToList();
    }

    /// <summary>Returns what is left of a range; null if it has too many parts.</summary>
    private static List<AddressRange>? PartsOf(AddressRange range, List<AddressRange> exempt)
    {
        List<AddressRange> parts = [range];
        foreach (var one in exempt.Where(range.Overlaps))
        {
            parts = [.. parts.SelectMany(part => part.Without(one))];
            if (parts.Count > PartsMax) return null;
        }

        return parts;
    }

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100);
}
