using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Query;

/// <summary>Creates the conditions of <see cref="Dialect.Decoded"/>, which are about an event as a person sees it.</summary>
/// <param name="typed">Creates the tests that the earlier dialect has too.</param>
internal sealed class DecodedTests(TypedTests typed) : IConditionMaker<Condition, ConditionField>
{
    public string Hint => typed.Hint;

    public Dialect Dialect => typed.Dialect;

    public bool TryFind(string name, out ConditionField field)
    {
        field = ConditionField.AllValues;
        return name == ConditionField.AllValuesName || typed.TryFind(name, out field);
    }

    public FieldShape ShapeOf(ConditionField field) => typed.ShapeOf(field);

    public Condition All(ImmutableArray<Condition> parts) => typed.All(parts);

    public Condition Any(ImmutableArray<Condition> parts) => typed.Any(parts);

    public Condition Not(Condition part) => typed.Not(part);

    public Condition Exists(ConditionField field) =>
        AnyPlace(field, place => place.IsLabel ? new HasLabelOrMembers(place.Label) : typed.Exists(place));

    public Condition Equal(ConditionField field, List<Token> values)
    {
        if (field.Kind == FieldKind.Time) return TimeTests.Equal(field, values);
        var exact = typed.Equal(One(field, values[0]), values);
        var hasOthers = false;
        var others = typed.InPlaces(field, place =>
        {
            var test = WindowsNames.Equal(place, values);
            hasOthers |= test is not null;
            return test ?? new AnyOf([]);
        });
        return hasOthers ? new AnyOf([exact, others]) : exact;
    }

    public Condition StartsWith(ConditionField field, Token op, Token value) => typed.StartsWith(One(field, op), op, value);

    public Condition EndsWith(ConditionField field, Token op, Token value) => typed.EndsWith(One(field, op), op, value);

    public Condition Contains(ConditionField field, Token op, Token value) =>
        field.IsAllValues ? AllValueTests.Contains(value) : typed.Contains(field, op, value);

    public Condition Like(ConditionField field, Token op, List<Token> patterns, PatternBudget budget)
    {
        if (field.IsAllValues) return AllValueTests.Like(patterns, budget);
        if (patterns.Exists(pattern => AllValueTests.MayBeEscaped(field, pattern)))
            return AllValueTests.InMessage(field, new IsLike(patterns, budget, Dialect));
        if (WindowsNames.ExecutableOf(field) is not { } executable) return typed.Like(field, op, patterns, budget);
        var test = new IsLike(patterns, budget, Dialect);
        return new AnyOf([typed.Passes(field, test), WindowsNames.InExecutable(executable, test)]);
    }

    public Condition Matches(ConditionField field, Token op, Token expression, PatternBudget budget) => field.IsAllValues
        ? AllValueTests.Matches(expression, MatchesExpression.Parse(expression, budget, Dialect))
        : typed.Matches(field, op, expression, budget);

    public Condition SameAs(ConditionField field, Token op, ConditionField other) => typed.SameAs(One(field, op), op, One(other, op));

    public Condition Has(ConditionField field, Token op, Token value) => field switch
    {
        { IsAllValues: true } => AllValueTests.HasAddress(value),
        { IsLabel: true } => Equal(field, [value]),
        _ => typed.Has(field, op, value),
    };

    public Condition ListedIn(ConditionField field, Token op, Token list) => typed.ListedIn(One(field, op), op, list);

    public Condition Compare(ConditionField field, Token op, Token value) => One(field, op).Kind == FieldKind.Time
        ? TimeTests.Compare(field, op, value)
        : OrderTests.Compare(typed, field, op, value);

    private static ConditionField One(ConditionField field, Token at) => field.IsAllValues ? throw AllValueTests.Unsupported(at) : field;

    private static Condition AnyPlace(ConditionField field, Func<ConditionField, Condition> test) =>
        (field.Sources?.Fields ?? [field]) is var places && places is [var only] ? test(only) : new AnyOf([.. places.Select(test)]);
}
