using System.Globalization;
using static System.FormattableString;
using Run = (ulong First, ulong Last);

namespace Massif.Events;

/// <summary>The feed positions whose events have expired, although a legal hold keeps earlier ones. Immutable.</summary>
/// <remarks>
/// A channel that is not listed has the ranges of the empty name. As text, the empty name with two ranges and a channel with
/// none are <c>:10-19_40-49,audit:</c>.
/// </remarks>
public sealed class ExpiredRanges : IEquatable<ExpiredRanges>
{
    private readonly SortedDictionary<string, Run[]> _channels = new(StringComparer.Ordinal) { [""] = [] };

    /// <summary>Joins the ranges of each channel, which may overlap and come in any order.</summary>
    public ExpiredRanges(IEnumerable<(string Channel, IEnumerable<Run> Runs)> channels)
    {
        foreach (var (channel, runs) in channels) _channels[channel] = Join(runs);
        Last = _channels.Values.Max(runs => runs is [.., var last] ? last.Last : 0);
    }

    /// <summary>Gets the value without ranges.</summary>
    public static ExpiredRanges None { get; } = new([]);

    /// <summary>Gets the highest position of any channel; 0 if there is none.</summary>
    public ulong Last { get; }

    /// <summary>Gets whether it has no ranges.</summary>
    public bool IsEmpty => Last == 0;

    /// <summary>Gets the listed channels, and the empty name.</summary>
    public IReadOnlyCollection<string> Channels => _channels.Keys;

    /// <summary>Reads the text; null if it is malformed.</summary>
    public static ExpiredRanges? Parse(string text)
    {
        var channels = new List<(string, IEnumerable<Run>)>();
        foreach (var part in text.Split(','))
        {
            if (part.Split(':') is not [var name, var list] || !name.All(IsOfName)) return null;
            var runs = list.Split('_', StringSplitOptions.RemoveEmptyEntries).Select(ParseRun).ToList();
            if (runs.Contains(null)) return null;
            channels.Add((name, runs.OfType<Run>()));
        }

        return new(channels);

        static bool IsOfName(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_';
    }

    /// <summary>Returns the positions that at least a number of some claims have.</summary>
    public static ExpiredRanges ClaimedBy(int count, IReadOnlyList<ExpiredRanges> claims)
    {
        var shared = Common("");
        var own = claims.SelectMany(claim => claim.Channels).Distinct().Select(name => (Name: name, Runs: Common(name)))
            .Where(one => !one.Runs.SequenceEqual(shared));
        return new(own.Append((Name: "", Runs: shared)).Select(one => (one.Name, one.Runs.AsEnumerable())));

        Run[] Common(string channel)
        {
            var edges = claims.SelectMany(claim => claim.Of(channel))
                .SelectMany(run => new[] { (Position: run.First, Step: 1), (Position: run.Last + 1, Step: -1) });
            var common = new List<Run>();
            var (depth, first) = (0, 0UL);
            foreach (var (position, step) in edges.Order())
            {
                depth += step;
                if (step > 0 && depth == count) first = position;
                if (step < 0 && depth == count - 1) common.Add((first, position - 1));
            }

            return Join(common);
        }
    }

    /// <summary>Returns the ranges of a channel in ascending order. No two of them touch.</summary>
    public IReadOnlyList<Run> Of(string channel) => _channels.GetValueOrDefault(channel) ?? _channels[""];

    /// <summary>Returns the last range of a channel that begins up to a position; zeros if there is none.</summary>
    public Run RunUpTo(string channel, ulong position)
    {
        var runs = Of(channel);
        for (var i = runs.Count - 1; i >= 0; i--)
            if (runs[i].First <= position) return runs[i];
        return default;
    }

    /// <summary>Returns whether a channel has expired at any of some positions.</summary>
    public bool Overlaps(string channel, ulong first, ulong last) =>
        RunUpTo(channel, last) is { Last: > 0 } run && run.Last >= first;

    /// <summary>Returns whether a channel has expired at all of some positions.</summary>
    public bool Covers(string channel, ulong first, ulong last) =>
        RunUpTo(channel, first) is { Last: > 0 } run && run.Last >= last;

    /// <inheritdoc />
    public bool Equals(ExpiredRanges? other) => other is not null && ToString() == other.ToString();

    /// <inheritdoc />
    public override bool Equals(object? obj) => Equals(obj as ExpiredRanges);

    /// <inheritdoc />
    public override int GetHashCode() => Last.GetHashCode();

    /// <summary>Returns the text.</summary>
    public override string ToString() => string.Join(',', _channels.Select(one => $"{one.Key}:{TextOf(one.Value)}"));

    private static string TextOf(Run[] runs) => string.Join('_', runs.Select(run => Invariant($"{run.First}-{run.Last}")));

    private static Run? ParseRun(string text) =>
        text.Split('-') is [var from, var to]
        && long.TryParse(from, NumberStyles.None, CultureInfo.InvariantCulture, out var first)
        && long.TryParse(to, NumberStyles.None, CultureInfo.InvariantCulture, out var last) && first > 0 && first <= last
            ? ((ulong)first, (ulong)last)
            : null;

    private static Run[] Join(IEnumerable<Run> runs)
    {
        var joined = new List<Run>();
        foreach (var run in runs.Where(run => run.First <= run.Last).Order())
        {
            if (joined is [.., var before] && run.First <= before.Last + 1)
                joined[^1] = (before.First, Math.Max(before.Last, run.Last));
            else
                joined.Add(run);
        }

        return [.. joined];
    }
}
