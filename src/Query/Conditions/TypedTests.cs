using System.Collections.Immutable;
using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Creates conditions that know ECS names, and read labels as numbers, booleans, addresses and arrays.</summary>
/// <param name="plain">Creates the tests of the schema's fields.</param>
/// <param name="dialect">How texts and values are compared.</param>
internal sealed class TypedTests(FieldTests plain, Dialect dialect) : IConditionMaker<Condition, ConditionField>
{
    public string Hint => "";

    public Dialect Dialect => dialect;

    public bool TryFind(string name, out ConditionField field) =>
        ConditionField.TryResolve(name, out field) || plain.TryFind(name, out field);

    public FieldShape ShapeOf(ConditionField field) => plain.ShapeOf(field);

    // One item of an array must be within both bounds. A range has no operator, so that cores at every level accept it.
    public Condition All(ImmutableArray<Condition> parts) =>
        parts is [LabelCompares { Limit.IsBound: true } low, LabelCompares { Limit.IsBound: true } high] && low.Field == high.Field
            ? Passes(low.Field, new PassesBoth(low.Limit, high.Limit))
            : plain.All(parts);

    public Condition Any(ImmutableArray<Condition> parts) => plain.Any(parts);

    public Condition Not(Condition part) => plain.Not(part);

    public Condition Exists(ConditionField field) => InPlaces(field, plain.Exists);

    public Condition Equal(ConditionField field, List<Token> values)
    {
        if (!field.IsLabel) return plain.Equal(field, field.Kind == FieldKind.Number ? values.ConvertAll(TokenValues.Whole) : values);
        var test = new AnyItem(new IsValue(field.Name, values, dialect));
        var equal = InPlaces(field, place => place.Kind switch
        {
            _ when place.IsLabel => new TextPasses(place, test),
            FieldKind.Text => plain.Equal(place, values),
            FieldKind.Address when values.TrueForAll(value => TokenValues.TryNetwork(value.Text, out _)) => plain.Equal(place, values),
            FieldKind.Number when values.TrueForAll(value => TokenValues.TryNumber(value.Text, out _)) => plain.Equal(place, values),
            _ => new TextPasses(place, test),
        });

        // Outputs give this kind to events that have no other.
        return field.Name == "event.kind" && test.Holds("event"u8) ? Any([equal, Not(Exists(field))]) : equal;
    }

    public Condition StartsWith(ConditionField field, Token op, Token value) =>
        field.IsLabel ? Passes(field, new StartsWithText(Encoding.UTF8.GetBytes(value.Text))) : plain.StartsWith(field, op, value);

    public Condition EndsWith(ConditionField field, Token op, Token value) =>
        field.IsLabel ? Passes(field, new EndsWithText(Encoding.UTF8.GetBytes(value.Text))) : plain.EndsWith(field, op, value);

    public Condition Contains(ConditionField field, Token op, Token value) =>
        field.IsLabel ? Passes(field, new ContainsText(Encoding.UTF8.GetBytes(value.Text))) : plain.Contains(field, op, value);

    public Condition Like(ConditionField field, Token op, List<Token> patterns, PatternBudget budget) =>
        Passes(FieldTests.WithText(field, op), new IsLike(patterns, budget, dialect));

    public Condition Matches(ConditionField field, Token op, Token expression, PatternBudget budget) =>
        Passes(FieldTests.WithText(field, op), plain.Expression(expression, budget, dialect));

    public Condition SameAs(ConditionField field, Token op, ConditionField other) =>
        InPlaces(field, one => InPlaces(other, two => plain.SameAs(one, op, two)));

    public Condition Has(ConditionField field, Token op, Token value) =>
        field.IsLabel ? Equal(field, [value]) : plain.Has(field, op, value);

    public Condition ListedIn(ConditionField field, Token op, Token list) =>
        InPlaces(field, place => plain.ListedIn(place, op, list, readsItems: place.IsLabel));

    public Condition Compare(ConditionField field, Token op, Token value)
    {
        if (field is { IsLabel: false, Kind: not FieldKind.Number }) return plain.Compare(field, op, value);
        var limit = new ComparesTo(op, value);
        return InPlaces(field, place => Compare(place, limit));
    }

    /// <summary>Returns the test of one place with a limit.</summary>
    public static Condition Compare(ConditionField place, ComparesTo limit) => place.IsLabel ? new LabelCompares(place, limit)
        : place.Kind == FieldKind.Number ? new NumberInRange(place.Field, limit.Least, limit.Most)
        : new TextPasses(place, limit);

    /// <summary>Returns the test of a field's text, or of each item of a label.</summary>
    public Condition Passes(ConditionField field, TextTest test) =>
        InPlaces(field, place => new TextPasses(place, place.IsLabel ? new AnyItem(test) : test));

    /// <summary>Returns a test of the first place that an event has of a name, or of all places of a union.</summary>
    public Condition InPlaces(ConditionField field, Func<ConditionField, Condition> test)
    {
        if (field.Sources is not var (places, isUnion)) return test(field);
        if (places is [var only]) return test(only);
        return new AnyOf([.. places.Select((place, index) => isUnion || index == 0
            ? test(place)
            : new AllOf([.. places[..index].Select(earlier => new Not(plain.Exists(earlier))), test(place)]))]);
    }
}
