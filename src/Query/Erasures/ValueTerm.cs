using System.Text;
using Massif.Events;

namespace Massif.Query.Erasures;

/// <summary>One test of a query that asks for a value, with the values that it has matched in the selected events.</summary>
internal sealed class ValueTerm
{
    // These say what kind of event it is, and not whom it is about.
    private static readonly string[] Descriptive = ["event.", "massif.", "log.", "tags", "process.name", "network.transport", "@timestamp"];

    private readonly ConditionField _field;
    private readonly List<string> _literals;
    private readonly List<ValuePattern?> _patterns; // Null where the test compares the whole field.

    private ValueTerm(TestNode test, ConditionField field, Func<string, string> asTyped)
    {
        (_field, _literals) = (field, [.. test.Literals.Select(value => value.Text)]);
        var isFullText = SearchTerms.IsFullText(test.Field);
        IsDescriptive = field.Kind is FieldKind.Number or FieldKind.Word
            || (!isFullText && Array.Exists(Descriptive, name => field.Name.StartsWith(name, StringComparison.Ordinal)));
        _patterns = [.. test.Literals.Select(value => test.Operator.Text switch
        {
            "has" when field.IsAllValues => ValuePattern.OfNetwork(TokenValues.Network(value)),
            "like" when isFullText => ValuePattern.OfLike(asTyped(value.Text)),
            "like" when ValuePattern.OpenEndsOf(value.Text) is (true, true) => ValuePattern.OfLike(value.Text),
            "contains" => ValuePattern.OfText(value.Text),
            "starts_with" => ValuePattern.OfText(value.Text, before: "^"),
            "ends_with" => ValuePattern.OfText(value.Text, after: "$"),
            "matches" => ValuePattern.OfExpression(value.Text),
            _ => null,
        })];
        if (_patterns.Contains(null) && test.Operator.Text == "like")
            WholeField = new([.. test.Literals.Where((_, at) => _patterns[at] is null)], PatternBudget.Unlimited(), Dialect.Decoded);
    }

    /// <summary>Gets whether its field only classifies events.</summary>
    public bool IsDescriptive { get; }

    /// <summary>Gets the values that it has matched as a whole in the selected events.</summary>
    public ValueTally Matched { get; } = new();

    /// <summary>Gets whether it can match a part of a value.</summary>
    public bool MatchesParts => _patterns.Exists(pattern => pattern is not null);

    private IsLike? WholeField { get; }

    /// <summary>Returns the term for a test; null if that asks for no value, as a range does.</summary>
    /// <param name="test">A valid test.</param>
    /// <param name="asTyped">Returns a pattern for a full text with only the asterisks that the person has typed.</param>
    public static ValueTerm? Of(TestNode test, Func<string, string> asTyped) =>
        test.Operator.Text is "==" or "in" or "has" or "like" or "contains" or "starts_with" or "ends_with" or "matches"
        && FieldTests.SearchMaker.At(Dialect.Decoded).TryFind(test.Field, out var field)
        && field.Kind is not (FieldKind.Set or FieldKind.Time or FieldKind.Attributes)
            ? new(test, field, asTyped)
            : null;

    /// <summary>Returns the texts in which a word is searched, and the parsed name of the user.</summary>
    public static List<string> AllTextsOf(in EventView view)
    {
        var texts = new List<string>();
        var values = new EventValues(view, stackalloc byte[EventValues.BufferBytes]);
        while (values.MoveNext()) texts.Add(EventText.Decode(values.Current));
        if (view.Has(EventField.UserName)) texts.Add(EventText.Decode(view.Text(EventField.UserName)));
        return texts;
    }

    /// <summary>Returns the values that it matches in an event for which its test is true.</summary>
    public List<FoundValue> Find(in EventView view)
    {
        var texts = _field.IsAllValues ? AllTextsOf(view) : TextsOf(view);
        List<FoundValue> found = [.. _patterns.OfType<ValuePattern>().SelectMany(pattern => texts.SelectMany(pattern.Find))];
        if (!_patterns.Contains(null)) return found;
        var values = MatchesParts ? texts.FindAll(text => WholeField!.Holds(Encoding.UTF8.GetBytes(text))) : ComparedIn(texts);
        return [.. found, .. values.Select(value => new FoundValue(value, IsWhole: true))];
    }

    /// <summary>Returns the values that it names, and those that it has matched.</summary>
    public IEnumerable<string> ListNames()
    {
        var named = _literals.Zip(_patterns, (text, pattern) => pattern is not null ? pattern.Literal : IsOneValue(text) ? text : null);
        return named.OfType<string>().Concat(Matched.Values).Where(name => name.Length > 0);

        bool IsOneValue(string text) =>
            WholeField is null && !(text.Contains('/', StringComparison.Ordinal) && TokenValues.TryNetwork(text, out _));
    }

    // A name can stand for several fields, and a label can be an array.
    private List<string> ComparedIn(List<string> texts)
    {
        var matching = texts.FindAll(text => WholeField?.Holds(Encoding.UTF8.GetBytes(text)) ?? NamedIn(text).Any());
        return [.. (matching.Count > 0 ? matching : texts.Take(1)).SelectMany(text => text is ['[', .., ']'] ? NamedIn(text) : [text])];

        IEnumerable<string> NamedIn(string text) => _literals.Where(literal => text.Contains(literal, StringComparison.OrdinalIgnoreCase));
    }

    private List<string> TextsOf(in EventView view)
    {
        var texts = new List<string>();
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        foreach (var place in _field.Sources?.Fields ?? [_field])
        {
            var label = Encoding.UTF8.GetBytes(place.Label);
            if (FieldText.TryRead(view, place, label, buffer, out var text)) texts.Add(EventText.Decode(text));
        }

        return texts;
    }
}
