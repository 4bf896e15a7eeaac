using System.Collections.Immutable;
using System.Text;
using Massif.Events;
using Massif.Query.Intel;

namespace Massif.Query;

/// <summary>Creates conditions on events, and checks that the values match the kind of the field.</summary>
/// <param name="needleOf">Returns a text that every match of a regular expression contains.</param>
internal sealed class FieldTests(Func<string, byte[]> needleOf) : IConditionMaker<Condition, ConditionField>
{
    /// <summary>The error for <c>listed_in</c> where no lists are available.</summary>
    public const string NoLists = "'listed_in' works only on events, in rules and in searches of the archive";

    /// <summary>Gets the default instance.</summary>
    public static FieldTests Maker { get; } = new(ExpressionNeedle.Of);

    /// <summary>Gets the instance for searches, which also know the late mark.</summary>
    public static FieldTests SearchMaker { get; } = ForSearch(new());

    /// <inheritdoc />
    public string Hint => "";

    private bool IsForSearch { get; init; }

    private IndicatorSource? Source { get; init; }

    /// <summary>Returns an instance for rules that read the given lists.</summary>
    public static FieldTests ForRules(IndicatorSource lists) => new(ExpressionNeedle.Of) { Source = lists };

    /// <summary>Returns an instance for searches that read the given lists.</summary>
    public static FieldTests ForSearch(IndicatorSource lists) => new(ExpressionNeedle.Of) { Source = lists, IsForSearch = true };

    /// <inheritdoc />
    public FieldShape ShapeOf(ConditionField field) =>
        new(field.Kind, field.IsLabel, field.Kind == FieldKind.Word ? WordsOf(field.Field) : []);

    /// <inheritdoc />
    public bool TryFind(string name, out ConditionField field) =>
        IsForSearch ? ConditionField.TryParseInSearch(name, out field) : ConditionField.TryParse(name, out field);

    /// <inheritdoc />
    public Condition All(ImmutableArray<Condition> parts) => new AllOf(parts);

    /// <inheritdoc />
    public Condition Any(ImmutableArray<Condition> parts) => new AnyOf(parts);

    /// <inheritdoc />
    public Condition Not(Condition part) => new Not(part);

    /// <inheritdoc />
    public Condition Exists(ConditionField field) => field.IsLabel ? new HasLabel(field.Label) : new Exists(field.Field);

    /// <inheritdoc />
    public Condition Equal(ConditionField field, List<Token> values) => field.Kind switch
    {
        FieldKind.Text when field.IsLabel => new TextPasses(field, new IsOneOf([.. values.Select(Bytes)])),
        FieldKind.Text => new TextEquals(field.Field, [.. values.Select(Bytes)]),
        FieldKind.Word => new WordIn(field.Field, values.Aggregate(0UL, (all, value) => all | BitOf(field.Field, value))),
        FieldKind.Address when values.Any(value => value.Text.Contains('/', StringComparison.Ordinal)) =>
            new AddressInNetwork(field.Field, [.. values.Select(TokenValues.Network)]),
        FieldKind.Address => new AddressEquals(field.Field, [.. values.Select(TokenValues.Address)]),
        FieldKind.Number => new NumberEquals(field.Field, [.. values.Select(TokenValues.Number)]),
        _ => throw NotComparable(field, values[0], isValue: true),
    };

    /// <inheritdoc />
    public Condition StartsWith(ConditionField field, Token op, Token value) =>
        IsWord(field, op) ? WordsWith(field.Field, word => word.StartsWith(value.Text, StringComparison.Ordinal))
        : field.IsLabel ? new TextPasses(field, new StartsWithText(Bytes(value)))
        : new TextStartsWith(field.Field, Bytes(value));

    /// <inheritdoc />
    public Condition EndsWith(ConditionField field, Token op, Token value) => IsWord(field, op)
        ? WordsWith(field.Field, word => word.EndsWith(value.Text, StringComparison.Ordinal))
        : new TextPasses(field, new EndsWithText(Bytes(value)));

    /// <inheritdoc />
    public Condition Contains(ConditionField field, Token op, Token value) =>
        IsWord(field, op) ? WordsWith(field.Field, word => word.Contains(value.Text, StringComparison.Ordinal))
        : field.IsLabel ? new TextPasses(field, new ContainsText(Bytes(value)))
        : new TextContains(field.Field, Bytes(value));

    /// <inheritdoc />
    public Condition Like(ConditionField field, Token op, List<Token> patterns, PatternBudget budget) =>
        new TextPasses(WithText(field, op), new IsLike(patterns, budget, Dialect.Untyped));

    /// <inheritdoc />
    public Condition Matches(ConditionField field, Token op, Token expression, PatternBudget budget) =>
        new TextPasses(WithText(field, op), Expression(expression, budget, Dialect.Untyped));

    /// <summary>Returns a field after checking that it can be read as one text.</summary>
    public static ConditionField WithText(ConditionField field, Token op) =>
        field.Kind is FieldKind.Set or FieldKind.Attributes ? throw NotComparable(field, op) : field;

    /// <summary>Returns the test for a regular expression.</summary>
    public TextTest Expression(Token expression, PatternBudget budget, Dialect dialect) =>
        MatchesExpression.Parse(expression, budget, dialect, needleOf);

    /// <inheritdoc />
    public Condition SameAs(ConditionField field, Token op, ConditionField other)
    {
        foreach (var one in new[] { field, other })
            if (one.Kind is FieldKind.Set or FieldKind.Attributes) throw NotComparable(one, op);
        return new SameText(field, other);
    }

    /// <inheritdoc />
    public Condition Has(ConditionField field, Token op, Token value)
    {
        if (field.Kind != FieldKind.Set) throw new PredicateException(op, $"'has' works only with sets; '{field.Name}' is not a set");
        return HasTag.Of(value);
    }

    /// <inheritdoc />
    public Condition ListedIn(ConditionField field, Token op, Token list) => ListedIn(field, op, list, readsItems: false);

    /// <summary>Returns the test of an indicator list, which can also look up each item of an array.</summary>
    public Condition ListedIn(ConditionField field, Token op, Token list, bool readsItems)
    {
        if (Source is null) throw new PredicateException(op, NoLists);
        var mayBeKey = field.Kind == FieldKind.Number && list.Text != IndicatorList.Any;
        if (field.Kind is not (FieldKind.Text or FieldKind.Address) && !mayBeKey)
            throw new PredicateException(op, $"'listed_in' works only with address and text fields; '{field.Name}' is neither");
        if (list.Text != IndicatorList.Any && IndicatorList.CheckName(list.Text) is { } error) throw new PredicateException(list, error);
        return new ListedIn(field, list.Text, Source, readsItems);
    }

    /// <inheritdoc />
    public Condition Compare(ConditionField field, Token op, Token value)
    {
        if (field.Kind != FieldKind.Number && !field.IsLabel)
            throw new PredicateException(op, $"'{op.Text}' works only with numbers; '{field.Name}' is not a number");
        var number = TokenValues.Number(value);
        var (least, most) = op.Text switch
        {
            "<" => (long.MinValue, number - 1),
            "<=" => (long.MinValue, number),
            ">" => (number + 1, long.MaxValue),
            _ => (number, long.MaxValue),
        };
        return field.IsLabel ? new LabelInRange(field.Label, least, most) : new NumberInRange(field.Field, least, most);
    }

    private static bool IsWord(ConditionField field, Token op) => field.Kind is FieldKind.Text or FieldKind.Word
        ? field.Kind == FieldKind.Word
        : throw new PredicateException(op, $"'{op.Text}' works only with text fields; '{field.Name}' is not a text field");

    // An event that has no word in the field has number 0.
    private static WordIn WordsWith(EventField field, Func<string, bool> isWanted) => new(
        field,
        WordsOf(field)
            .Select((word, number) => word.Length > 0 && isWanted(word) ? 1UL << number : 0)
            .Aggregate(0UL, (all, one) => all | one));

    private static ulong BitOf(EventField field, Token word) => 1UL << TokenValues.Word(word, FieldNames.NameOf(field), WordsOf(field));

    private static byte[] Bytes(Token value) => Encoding.UTF8.GetBytes(value.Text);

    private static PredicateException NotComparable(ConditionField field, Token value, bool isValue = false) =>
        new(value, field.Kind == FieldKind.Set
            ? $"'{field.Name}' is a set: write '{field.Name} has {(isValue ? value.Text : "WORD")}'"
            : $"'{field.Name}' cannot be compared in a rule");

    /// <summary>Returns the words in the order of their numbers; a missing word is empty.</summary>
    public static ImmutableArray<string> WordsOf(EventField field) => field switch
    {
        EventField.Category => Words<EventCategory>(value => EventWords.Of(value)),
        EventField.Outcome => Words<EventOutcome>(value => EventWords.Of(value)),
        EventField.Parser => Words<EventParser>(value => EventWords.Of(value)),
        EventField.TimeQuality => Words<TimeQuality>(value => EventWords.Of(value)),
        EventField.Transport => Words<EventTransport>(value => EventWords.Of(value)),
        EventField.Level => [.. Enumerable.Range(0, 8).Select(i => Encoding.UTF8.GetString(EventWords.OfSeverity(i)))],
        _ => throw new ArgumentOutOfRangeException(nameof(field), field, "This field has no list of words."),
    };

    private static ImmutableArray<string> Words<T>(WordOfValue<T> word)
        where T : struct, Enum =>
        [.. Enum.GetValues<T>().Select(value => Encoding.UTF8.GetString(word(value)))];

    private delegate ReadOnlySpan<byte> WordOfValue<in T>(T value);
}
