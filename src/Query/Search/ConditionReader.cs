namespace Massif.Query;

/// <summary>The result of reading a condition: either the condition or an error.</summary>
/// <param name="Condition">The condition.</param>
/// <param name="Error">The first error, with its column in the given text.</param>
internal sealed record ReadCondition<TCondition>(TCondition? Condition, PredicateError? Error)
    where TCondition : class
{
    /// <summary>Gets the syntax tree; null after an error.</summary>
    public Node? Tree { get; init; }

    /// <summary>Gets the condition in the rule language; the given text if it is in that already, or has an error.</summary>
    public string Text { get; init; } = "";

    /// <summary>Gets its tests.</summary>
    public List<FieldUse> Uses { get; init; } = [];
}

/// <summary>Reads the conditions of rules, settings and requests, in the rule language or the search syntax.</summary>
internal static class ConditionReader
{
    /// <summary>Most searches in texts, for each event, in a condition that anybody may send. Everything else takes little time.</summary>
    public const int SearchesMax = 64;

    // Reading a character of the search syntax takes as long as building so many bytes of a pattern.
    private const int BytesPerSearchCharacter = 128;

    /// <summary>Reads a condition in either syntax.</summary>
    public static ReadCondition<TCondition> Read<TCondition, TField>(
        string text, IConditionMaker<TCondition, TField> make, int searchesMax = SearchesMax, PatternBudget? budget = null)
        where TCondition : class
    {
        budget ??= PatternBudget.Unlimited();
        var rule = ReadRule(text, make, searchesMax, budget);
        if (rule.Error is not { } error || make.Dialect == Dialect.Untyped || budget.IsExceeded) return rule;
        if (text.Length > SearchReader.MaxLength)
        {
            var message = $"{error.Message} (the search syntax ends at {SearchReader.MaxLength} characters)";
            return rule with { Error = new(error.Column, message) };
        }

        if (budget.Add(BytesPerSearchCharacter * text.Length) is { } excess) return rule with { Error = new(1, excess) };

        var tree = new SearchReader(text, SearchRules.For(make) with { IsStrict = true }).Read();
        var search = budget.Add((long)tree.Descendants().Count() * PatternBudget.TokenBytes) is { } tooLarge
            ? new(null, new(1, tooLarge))
            : Bind(tree, make, searchesMax, budget);
        if (search.Error is null) return search with { Text = tree.ToString() };

        // The syntax that gets further is the one that was meant.
        var isRule = !budget.IsExceeded && error.Column > search.Error.Column && PredicateScanner.TryScan(text, out _, out _);
        return isRule ? rule : search with { Text = text };
    }

    /// <summary>Reads a condition in the rule language.</summary>
    public static ReadCondition<TCondition> ReadRule<TCondition, TField>(
        string text, IConditionMaker<TCondition, TField> make, int searchesMax = SearchesMax, PatternBudget? budget = null)
        where TCondition : class
    {
        budget ??= PatternBudget.Unlimited();
        return Bind(ParseRule(text, make.Dialect, budget), make, searchesMax, budget) with { Text = text };
    }

    /// <summary>Returns the syntax tree of a text in the rule language.</summary>
    public static Node ParseRule(string text, Dialect dialect, PatternBudget budget)
    {
        // With the token for the end, a scan that stops early is above the budget.
        _ = PredicateScanner.TryScan(text, out var tokens, out var error, dialect, budget.BytesLeft / PatternBudget.TokenBytes);
        var bytes = ((long)tokens.Count * PatternBudget.TokenBytes) + ((long)text.Length * sizeof(char));
        if (budget.Add(bytes) is { } excess) error = new(1, excess);
        return error is null ? PredicateParser.Parse(tokens, dialect) : new ErrorNode(error);
    }

    /// <summary>Binds a syntax tree.</summary>
    public static ReadCondition<TCondition> Bind<TCondition, TField>(
        Node tree, IConditionMaker<TCondition, TField> make, int searchesMax = SearchesMax, PatternBudget? budget = null)
        where TCondition : class
    {
        budget ??= PatternBudget.Unlimited();
        var binder = new ConditionBinder<TCondition, TField>(make) { SearchesMax = searchesMax, Budget = budget };
        try
        {
            return new(binder.Bind(tree), null) { Tree = tree, Uses = binder.Uses };
        }
        catch (PredicateException invalid)
        {
            return new(null, invalid.Error);
        }
    }
}
