namespace Massif.Cep;

/// <summary>Reads the conditions of rules, settings and requests, in the rule language or the search syntax.</summary>
internal static class ConditionReader
{
    // Translating a character of the search syntax takes as long as building so many bytes of a pattern.
    private const int BytesPerSearchCharacter = 128;

    /// <summary>Returns the condition and its text in the rule language, or an error with its column in the given text.</summary>
    public static (TCondition? Condition, string Text, PredicateError? Error) Read<TCondition, TField>(
        string text,
        IConditionMaker<TCondition, TField> make,
        int searchesMax = PredicateParser<Condition, ConditionField>.SearchesMax,
        List<FieldUse>? uses = null,
        PatternBudget? budget = null)
        where TCondition : class
    {
        TCondition? condition = null;
        var error = Parse(text);
        if (error is null || !make.IsTyped || budget?.IsExceeded == true) return (condition, text, error);
        if (text.Length > UserSearch.MaxLength)
            return (null, text, error with { Message = $"{error.Message} (the search syntax ends at {UserSearch.MaxLength} characters)" });
        if (budget?.Add(BytesPerSearchCharacter * text.Length) is { } excess) return (null, text, new(1, excess));
        var search = new UserSearch(text, name => make.TryFind(name, out var field) ? make.ShapeOf(field) : null, isStrict: true);
        if (search.Read(Parse) is not { } other) return (condition, search.Condition, null);
        if (budget?.IsExceeded == true) return (null, text, other);

        // The syntax that gets further is the one that was meant.
        return (null, text, error.Column > other.Column && PredicateScanner.TryScan(text, out _, out _) ? error : other);

        PredicateError? Parse(string written)
        {
            uses?.Clear();
            return PredicateParser<TCondition, TField>.TryParse(written, make, out condition, out var found, searchesMax, uses, budget)
                ? null
                : found;
        }
    }
}
