using Massif.Query.Stages;

namespace Massif.Query.Admission;

/// <summary>What a person's text is for.</summary>
public enum QueryUse
{
    /// <summary>A search, which can have stages.</summary>
    Search,

    /// <summary>The filter of an erasure, which selects whole values by itself.</summary>
    Erasure,

    /// <summary>A condition on events in a rule, an output or an exception.</summary>
    Condition,
}

/// <summary>A person's text as it is run or stored.</summary>
/// <param name="Filter">The filter: as typed, or in the rule language if that says better what was meant.</param>
/// <param name="Stages">The stages as typed, from their first <c>|</c>.</param>
/// <param name="Error">Why it is refused, with its column and the forms to type instead; null if it is admitted.</param>
public sealed record AdmittedQuery(string Filter, string Stages = "", string? Error = null)
{
    /// <summary>Gets the whole text.</summary>
    public string Text => Filter + Stages;
}

/// <summary>Decides what a new text means. It refuses what query languages read differently, and spells out what they read alike.</summary>
/// <remarks>
/// Only clients call it, so a stored text keeps its meaning, and replay does not depend on it. Admitting its result changes nothing.
/// A text with any other error is returned as it is, for its parser to report.
/// </remarks>
public static class QueryAdmission
{
    /// <summary>Admits a text about events.</summary>
    /// <param name="typed">The text.</param>
    /// <param name="use">What it is for.</param>
    /// <param name="moment">Makes the times of a rewritten filter absolute; null to leave them as typed.</param>
    public static AdmittedQuery Admit(string typed, QueryUse use, SearchMoment? moment = null)
    {
        if (use == QueryUse.Search)
        {
            (typed, var refusal) = SplunkQuery.Expand(typed);
            if (refusal is not null) return new(typed, Error: refusal);
        }

        var pipe = use == QueryUse.Condition ? -1 : StageSyntax.IndexOfStages(typed);
        var (filter, stages) = pipe < 0 ? (typed, "") : (typed[..pipe], typed[pipe..]);
        var rules = UserSearch.RulesOf(Dialect.Decoded) with { IsStrict = use == QueryUse.Condition, Moment = moment };
        var admitted = Admit(filter, FieldTests.SearchMaker.At(Dialect.Decoded), rules, matchesWholeText: use == QueryUse.Search);
        if (pipe < 0) return admitted;
        var error = admitted.Error ?? FindErrorOfLevel5(typed, pipe) ?? StageDoubts.Find(typed, pipe)?.ToString();
        stages = SplunkQuery.WithSubsearches(error is null ? SplunkActions.Rewrite(stages) : stages, query =>
        {
            if (error is not null) return query;
            var inner = Admit(query, use);
            if (inner.Error is not null) error = $"in the subsearch [search {query.Trim()}], {inner.Error}";
            return inner.Text;
        });
        return new(admitted.Filter == filter ? filter : $"{admitted.Filter} ", stages, error);
    }

    /// <summary>Returns a stored condition of the rule language as a person has to type it for the same meaning.</summary>
    public static string Retype(string stored) =>
        ExplicitText.Of(ConditionReader.ParseRule(stored, Dialect.Decoded, PatternBudget.Unlimited()));

    /// <summary>Returns the refusal of a <c>!=</c> that an edit has kept from a stored text, where it includes missing fields.</summary>
    /// <param name="edited">The new text.</param>
    /// <param name="stored">The texts that it replaces. Only those that were never admitted have the operator.</param>
    public static string? DoubtEdit(string edited, IEnumerable<string> stored)
    {
        var kept = stored.SelectMany(InequalitiesIn).ToHashSet();
        return InequalitiesIn(edited).FirstOrDefault(kept.Contains) is ({ } name, var value)
            ? $"the stored condition's {name} != {value} includes events without the field, and a new one does not. "
                + $"To include them, write not {name} == {value}. To exclude them, write exists {name} and not {name} == {value}"
            : null;
    }

    /// <summary>Returns the name of a field as a person has to type it in a filter.</summary>
    public static string Spell(string name) => name == ExplicitText.Transport ? $"`{name}`" : FieldSyntax.Quote(name);

    /// <summary>Returns the first word of a filter with a <c>|</c> that is meant to begin a stage; null if there is none.</summary>
    public static SearchWord? FindPipe(string filter) => FilterDoubts.FindPipe(filter, UserSearch.WordsOf(filter));

    /// <summary>Admits a condition on the records of a maker.</summary>
    internal static AdmittedQuery Admit<TCondition, TField>(string typed, IConditionMaker<TCondition, TField> make)
        where TCondition : class => Admit(typed, make, SearchRules.For(make) with { IsStrict = true }, matchesWholeText: false);

    // The compiler of rules reports the errors of feature level 4, which would only say that a newer stage is unknown.
    private static string? FindErrorOfLevel5(string typed, int pipe)
    {
        if (StagePlan.TryParse(typed, new() { IsExact = true }, out var plan, out var error, pipe)) return plan.CheckFilter(typed[..pipe]);
        return StagePlan.TryParse(typed, new(), out _, out var older, pipe) || older != error ? error : null;
    }

    private static IEnumerable<(string Name, string Value)> InequalitiesIn(string text)
    {
        var filter = StageSyntax.IndexOfStages(text) is >= 0 and var pipe ? text[..pipe] : text;
        var tree = ConditionReader.Read(filter, FieldTests.SearchMaker.At(Dialect.Decoded), int.MaxValue).Tree;
        return from test in tree?.Descendants().OfType<TestNode>() ?? []
               where Inequalities.NeedsValue(test)
               from value in test.Literals
               select (Spell(test.Field), Token.InQuotes(value.Text));
    }

    private static AdmittedQuery Admit<TCondition, TField>(
        string filter, IConditionMaker<TCondition, TField> make, SearchRules rules, bool matchesWholeText)
        where TCondition : class
    {
        if (string.IsNullOrWhiteSpace(filter)) return new(filter);
        // A search may look for damaged text. In a condition, it stands for a letter that will never match.
        if (rules.IsStrict && filter.IndexOf('\uFFFD', StringComparison.Ordinal) is >= 0 and var lost)
            return new(filter, Error: new PredicateError(lost + 1, "this character is not UTF-8. Save the file as UTF-8").ToString());
        var reader = new SearchReader(filter, rules);
        var rule = ConditionReader.ReadRule(filter, make, int.MaxValue).Tree;
        var tree = rule is not null && !rule.Descendants().Any(UserSearch.HasColon) ? rule : reader.Read();
        if (tree.Descendants().Any(node => node is ErrorNode)) return new(filter);
        if (new FilterDoubts(filter, rules).Find(tree, reader) is { } doubt) return new(filter, Error: doubt.ToString());
        var meant = new MeantFilter(filter, rules, matchesWholeText).Of(tree);
        if (ExplicitText.Of(meant) == tree.ToString()) return new(filter);
        return new(ExplicitText.Of(rules.Moment?.Resolve(meant) ?? meant));
    }
}
