using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Removes the matches of disabled rules and of excepted events, whichever thread or machine has found them.</summary>
/// <remarks>
/// Events always count for <c>unless</c>, and a disabled process still follows its cases. Otherwise the gap would raise alarms.
/// </remarks>
/// <param name="rules">The rules.</param>
/// <param name="isDisabled">Returns whether a rule ID is disabled.</param>
/// <param name="exceptions">The exceptions by rule ID. An event is counted for the first one that matches.</param>
public sealed class MatchFilter(RuleSet rules, Predicate<string> isDisabled, ILookup<string, (long Number, EventFilter Where)> exceptions)
{
    private readonly bool[] _disabled = [.. rules.Rules.Select(rule => rule.Kind != RuleKind.Process && isDisabled(rule.Definition.Id))];
    private readonly (long Number, EventFilter Where)[][] _exceptions =
        [.. rules.Rules.Select(rule => exceptions[rule.Definition.Id].ToArray())];

    /// <summary>Gets the fuel, which all exceptions share for each event; null for none. An undecided one suppresses nothing.</summary>
    public Fuel? Fuel { get; init; }

    /// <summary>Filters the matches of a batch, and returns how many events each exception has suppressed.</summary>
    /// <param name="matches">The matches, which cannot be written afterward.</param>
    /// <param name="unpack">Returns the whole batch. It is called only if a rule with exceptions has matched.</param>
    public Dictionary<long, long> Apply(BatchMatches matches, Func<ReadOnlySpan<byte>> unpack)
    {
        var (suppressed, hasExceptions) = (new Dictionary<long, long>(), false);
        matches.Suppress(rules, match => _disabled[match.Rule]);
        foreach (ref readonly var match in matches.Items) hasExceptions |= _exceptions[match.Rule].Length > 0;
        if (!hasExceptions || !BatchReader.TryOpenStart(unpack(), out var batch)) return suppressed;

        var (excepted, index) = (new HashSet<(int Event, int Rule)>(), -1);
        var events = batch.GetEnumerator();
        var filledFor = -1;
        foreach (ref readonly var match in matches.Items)
        {
            if (_exceptions[match.Rule].Length == 0 || IsOnlyUnless(match)) continue;
            while (index < match.Index && events.MoveNext()) index++;
            if (index != match.Index || !events.Current.IsValid) continue;
            if (filledFor != index) Fuel?.Fill(events.Current);
            filledFor = index;
            foreach (var (number, where) in _exceptions[match.Rule])
            {
                var holds = Fuel is null ? where.Holds(events.Current) : where.Decide(events.Current, Fuel);
                if (holds is null) matches.AddUndecided(match.Rule, index);
                if (holds != true) continue;
                if (excepted.Add((index, match.Rule))) suppressed[number] = suppressed.GetValueOrDefault(number) + match.Count;
                break;
            }
        }

        matches.Suppress(rules, match => excepted.Contains((match.Index, match.Rule)));
        return suppressed;
    }

    private bool IsOnlyUnless(in RuleMatch match) => match.Value != 0 && rules.Rules[match.Rule].UnlessOf(match.Value) == match.Value;
}
