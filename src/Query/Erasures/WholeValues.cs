using System.Diagnostics.CodeAnalysis;
using Massif.Events;

namespace Massif.Query.Erasures;

/// <summary>A term of a query whose values may identify somebody, and not only the kind of the events.</summary>
/// <param name="Condition">The term in the rule language.</param>
/// <param name="Names">The values that it names, and those that it has matched.</param>
/// <param name="HasFurtherConditions">Whether an event must also match other terms.</param>
public sealed record NamingTerm(string Condition, IReadOnlyList<string> Names, bool HasFurtherConditions);

/// <summary>Selects the events that an erasure takes: those in which its query matches whole values.</summary>
/// <remarks>It counts the values as it goes, for a preview. Negated terms exclude as much as in a search. Not thread-safe.</remarks>
public sealed class WholeValues
{
    private readonly Part _root;

    private WholeValues(EventFilter filter, Dictionary<string, string> typedPatterns)
    {
        Filter = filter;
        _root = PartOf(filter.Tree, pattern => typedPatterns.GetValueOrDefault(pattern, pattern));
    }

    /// <summary>Gets the query as a search reads it. It finds every event that can be selected.</summary>
    public EventFilter Filter { get; }

    /// <summary>Gets the values that the query has matched in the selected events.</summary>
    public ValueTally Matched { get; } = new();

    /// <summary>Gets the longer values in the events that were left out.</summary>
    public ValueTally Longer { get; } = new();

    /// <summary>Gets the number of events that a search finds, and that were left out.</summary>
    public int LeftOut { get; private set; }

    /// <summary>Reads a query.</summary>
    /// <param name="condition">The query in the rule language.</param>
    /// <param name="typed">The same as the person has typed it, because the condition has lost the wildcards at the ends of words.</param>
    /// <param name="selection">The result.</param>
    /// <param name="error">Why it cannot be used.</param>
    public static bool TryParse(
        string condition, string typed, [NotNullWhen(true)] out WholeValues? selection, [NotNullWhen(false)] out string? error)
    {
        selection = null;
        if (!EventFilter.TryParseSearch(condition, out var filter, out error)) return false;
        try
        {
            selection = new(filter, ListTypedPatterns(typed));
            return true;
        }
        catch (Exception unsupported) when (unsupported is NotSupportedException or ArgumentException)
        {
            error = $"an erasure cannot use this regular expression: {unsupported.Message}";
            return false;
        }
    }

    /// <summary>Returns whether the erasure takes an event for which <see cref="Filter"/> is true, and counts its values.</summary>
    public bool Take(in EventView view)
    {
        var (whole, longer) = (new List<(ValueTerm Term, string Value)>(), new List<string>());
        if (!IsWhole(_root, view, whole, longer))
        {
            LeftOut++;
            Longer.Add(longer);
            return false;
        }

        foreach (var values in whole.GroupBy(one => one.Term, one => one.Value)) values.Key.Matched.Add(values);
        Matched.Add(whole.Select(one => one.Value));
        return true;
    }

    /// <summary>Returns the terms that are not negated and may identify somebody.</summary>
    public IReadOnlyList<NamingTerm> ListNamingTerms() => [.. TermsOf(_root, hasFurtherConditions: false)];

    /// <summary>Returns whether a text has a whole value of one of those terms.</summary>
    public bool IsNamedIn(string text) => new ErasedNames([.. ListNamingTerms().SelectMany(term => term.Names)]).OccursIn(text);

    private static IEnumerable<NamingTerm> TermsOf(Part part, bool hasFurtherConditions) => part.Term is { IsDescriptive: false } term
        ? [new($"{part.Node}", [.. term.ListNames()], hasFurtherConditions)]
        : part.Parts.SelectMany(inner => TermsOf(inner, hasFurtherConditions || !part.IsAny));

    private static Dictionary<string, string> ListTypedPatterns(string typed)
    {
        var patterns = new Dictionary<string, string>();
        foreach (var word in UserSearch.WordsOf(typed))
        {
            if (word.Role is not (WordRole.Text or WordRole.Value) || !word.Text.Contains('*', StringComparison.Ordinal)) continue;
            var value = new UserSearchScanner(word.Text, Dialect.Decoded).Next();
            foreach (var contained in SearchTerms.Equal(ConditionField.AllValuesName, value).Literals)
                patterns[contained.Text] = value.Pattern;
        }

        return patterns;
    }

    private static Part PartOf(Node node, Func<string, string> asTyped)
    {
        node = node.Unwrapped;
        var condition = ConditionReader.Bind(node, FieldTests.SearchMaker.At(Dialect.Decoded), int.MaxValue).Condition!;
        List<Part> parts = node is AllNode or AnyNode ? [.. node.Children.Select(child => PartOf(child, asTyped))] : [];
        return new(node, condition, node is TestNode test ? ValueTerm.Of(test, asTyped) : null, parts);
    }

    /// <summary>Returns whether a part that is true stays so if only whole values match.</summary>
    private static bool IsWhole(Part part, in EventView view, List<(ValueTerm, string)> whole, List<string> longer)
    {
        if (part.Term is { } term)
        {
            var found = term.Find(view);
            whole.AddRange(found.Where(one => one.IsWhole).Select(one => (term, one.Value)));
            if (!term.MatchesParts || found.Exists(one => one.IsWhole)) return true;
            longer.AddRange(found.Select(one => one.Value));
            return false;
        }

        var (before, holding, passing) = (whole.Count, 0, 0);
        foreach (var inner in part.Parts)
        {
            if (part.IsAny && !inner.Condition.Holds(view)) continue;
            holding++;
            if (IsWhole(inner, view, whole, longer)) passing++;
        }

        // If no alternative is true here, the search had more to go by, such as an indicator list.
        var isWhole = part.IsAny ? passing > 0 || (holding == 0 && part.Parts.Exists(inner => !inner.MatchesParts)) : passing == holding;
        if (!isWhole) whole.RemoveRange(before, whole.Count - before);
        return isWhole;
    }

    private sealed record Part(Node Node, Condition Condition, ValueTerm? Term, List<Part> Parts)
    {
        public bool IsAny => Node is AnyNode;

        public bool MatchesParts => Term?.MatchesParts ?? Parts.Exists(part => part.MatchesParts);
    }
}
