using System.Globalization;
using System.Text;
using Massif.Contracts;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>A block in the list for remediation components. CrowdSec calls it a decision.</summary>
/// <param name="Id">Its number. A block that changes gets a new one.</param>
/// <param name="Block">The block.</param>
/// <param name="Since">The version of the list in which it first was.</param>
internal sealed record Decision(long Id, Block Block, long Since)
{
    public const string Origin = "massif";
    public const string Type = "ban";

    private const int ReasonLengthMax = 200;

    /// <summary>Gets what components show as the cause: the command and its reason.</summary>
    public string Scenario => Block.Reason.Length == 0 ? $"massif/{Block.Command}" : $"massif/{Block.Command}: {ReasonOf(Block.Reason)}";

    /// <summary>Gets how many entries it has at most in an answer: an IPv4 network may be given address by address.</summary>
    public long Entries => EntriesOf(Block.Range);

    /// <summary>Returns how many entries a range has at most in an answer.</summary>
    public static long EntriesOf(AddressRange range) => range.IsIPv6 ? 1 : 1L << (32 - range.Prefix);

    /// <summary>Returns a duration as Go writes it, rounded up to whole seconds, for example <c>3h59m50s</c>.</summary>
    /// <remarks>The Lua library of the nginx bouncer cannot parse fractions, and would keep such a block forever.</remarks>
    public static string DurationText(TimeSpan duration)
    {
        var (total, fraction) = Math.DivRem(duration.Ticks, TimeSpan.TicksPerSecond);
        if (fraction > 0) total++;
        var sign = total < 0 ? "-" : "";
        var (hours, rest) = Math.DivRem(Math.Abs(total), 3600);
        var (minutes, seconds) = Math.DivRem(rest, 60);
        return hours > 0 ? string.Create(CultureInfo.InvariantCulture, $"{sign}{hours}h{minutes}m{seconds}s")
            : minutes > 0 ? string.Create(CultureInfo.InvariantCulture, $"{sign}{minutes}m{seconds}s")
            : string.Create(CultureInfo.InvariantCulture, $"{sign}{seconds}s");
    }

    // Runes, so that half a character becomes one that JSON can have.
    private static string ReasonOf(string reason)
    {
        var text = new StringBuilder(reason.Length);
        foreach (var rune in reason.EnumerateRunes().Take(ReasonLengthMax)) text.Append(Rune.IsControl(rune) ? " " : rune.ToString());
        return text.ToString();
    }
}

/// <summary>A block that is no longer in the list.</summary>
/// <param name="Decision">The block.</param>
/// <param name="At">When it ended.</param>
/// <param name="Version">The first version of the list without it.</param>
internal sealed record EndedDecision(Decision Decision, DateTimeOffset At, long Version);
