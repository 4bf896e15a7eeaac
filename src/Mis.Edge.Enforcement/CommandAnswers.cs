using System.Globalization;
using System.Text;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Answers the questions that a command can ask an edge (<see cref="EdgeQuestion"/>): short texts for people.</summary>
internal static class CommandAnswers
{
    private const int MoreLength = 20; // Room for the number of what is left out.

    /// <summary>Returns what is blocked, and until when.</summary>
    /// <param name="blocks">The blocks.</param>
    /// <param name="restrictions">The flows and accounts.</param>
    /// <param name="failed">The ids of commands that are not in force everywhere.</param>
    /// <param name="isEnforced">Returns whether an enforcer applies a block, or a firewall has fetched it.</param>
    /// <param name="isStopped">Whether the operator of the edge has stopped all commands.</param>
    public static string OfBlocks(
        IEnumerable<Block> blocks, RestrictionList restrictions, IReadOnlySet<string> failed, Func<Block, bool> isEnforced, bool isStopped)
    {
        List<string> items =
        [
            .. restrictions.Flows.Select(one => OfBlock($"{one.Flow}", one.Until, failed.Contains(one.Command), true)),
            .. restrictions.Accounts.Select(one => OfBlock($"account {one.Account}", one.Until, failed.Contains(one.Command), true)),
            .. blocks.Select(one => OfBlock($"{one.Range}", one.Until, failed.Contains(one.Command), isEnforced(one))),
        ];
        return items.Count == 0
            ? $"nothing is blocked{(isStopped ? ": all commands are stopped at this edge" : "")}"
            : Join("block list: ", items, items.Count);
    }

    /// <summary>Returns the limits of an edge.</summary>
    public static string OfLimits(CommandOptions options, EdgeSurroundings surroundings)
    {
        var limits = string.Create(
            CultureInfo.InvariantCulture,
            $"at most {options.Most} ranges, each at most a /{options.PrefixMinIPv4} of IPv4 or a /{options.PrefixMinIPv6} of IPv6, for at most ")
            + CommandRequest.Shown(options.Longest);
        var never = options.Never.Select(one => $"{one} (node.yaml)")
            .Concat(options.NeverFlows.Select(one => $"{one} (node.yaml)"))
            .Concat(options.NeverAccounts.Select(one => $"account {one} (node.yaml)"))
            .Concat(surroundings.Never.OrderBy(one => one.Key, Comparer<AddressRange>.Create(AddressRange.Compare))
                .Select(one => $"{one.Key} ({one.Value})"));
        var count = options.Never.Count + options.NeverFlows.Count + options.NeverAccounts.Count + surroundings.Never.Count;
        return count == 0 ? limits : Join($"{limits}; never blocked: ", never, count);
    }

    /// <summary>Returns who sends events.</summary>
    /// <param name="names">The names of the sources.</param>
    /// <param name="count">How many there are.</param>
    public static string OfSources(IEnumerable<string> names, int count) =>
        count == 0 ? "no source has sent anything yet" : Join("busiest sources: ", names, count);

    private static string OfBlock(string target, DateTimeOffset until, bool hasFailed, bool isEnforced) =>
        $"{target} until {until.UtcDateTime:yyyy-MM-dd HH:mm:ss'Z'}"
        + (hasFailed ? " (an enforcer has not applied it)" : isEnforced ? "" : " (not enforced)");

    /// <summary>Lists as many items as a report has room for, and says how many are left out.</summary>
    private static string Join(string start, IEnumerable<string> items, int count)
    {
        var (text, listed) = (new StringBuilder(start), 0);
        foreach (var item in items)
        {
            if (text.Length + 2 + item.Length + MoreLength > CommandReport.DetailMax) break;
            text.Append(listed++ == 0 ? "" : ", ").Append(item);
        }

        if (listed < count) text.Append(CultureInfo.InvariantCulture, $"{(listed == 0 ? "" : " and ")}{count - listed} more");
        return text.ToString();
    }
}
