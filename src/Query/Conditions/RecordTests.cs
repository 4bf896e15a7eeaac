using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Creates conditions on records with these fields.</summary>
internal class RecordTests<T>(IReadOnlyList<RecordField<T>> fields, Dialect dialect) : IConditionMaker<Predicate<T>, RecordField<T>>
{
    private const int NamesShown = 8;

    /// <inheritdoc />
    public virtual string Hint => $"; there are {string.Join(", ", fields.Take(NamesShown).Select(one => one.Name))}"
        + (fields.Count > NamesShown ? " and others" : "");

    /// <inheritdoc />
    public Dialect Dialect => dialect;

    /// <inheritdoc />
    public FieldShape ShapeOf(RecordField<T> field) => new(field.Kind, field.IsLabel, field.Words);

    /// <inheritdoc />
    public virtual bool TryFind(string name, [MaybeNullWhen(false)] out RecordField<T> field) =>
        (field = fields.FirstOrDefault(one => one.Name == name)) is not null;

    /// <inheritdoc />
    public Predicate<T> All(ImmutableArray<Predicate<T>> parts) => record => parts.All(part => part(record));

    /// <inheritdoc />
    public Predicate<T> Any(ImmutableArray<Predicate<T>> parts) => record => parts.Any(part => part(record));

    /// <inheritdoc />
    public Predicate<T> Not(Predicate<T> part) => record => !part(record);

    /// <inheritdoc />
    public Predicate<T> Exists(RecordField<T> field) => record => field.Read(record).Any();

    /// <inheritdoc />
    public virtual Predicate<T> Equal(RecordField<T> field, List<Token> values)
    {
        switch (field.Kind)
        {
            case FieldKind.Text when dialect >= Dialect.Typed && field.IsLabel:
                return Passes(field, new IsValue(field.Name, values, dialect));
            case FieldKind.Address when dialect >= Dialect.Typed:
                return InNetworks(field, values);
            case FieldKind.Address:
                var addresses = values.Select(TokenValues.Address).ToList();
                return Test(field, text => IpAddress.TryParse(text, out var address) && addresses.Contains(address));
            case FieldKind.Number:
                var numbers = (dialect >= Dialect.Typed ? values.ConvertAll(TokenValues.Whole) : values).ConvertAll(TokenValues.Number);
                return Test(field, text => TryReadNumber(text, out var number) && numbers.Contains(number));
            case FieldKind.Set:
                throw new PredicateException(values[0], $"'{field.Name}' is a set: write '{field.Name} has {values[0].Text}'");
            default:
                if (field.Kind == FieldKind.Word)
                    foreach (var value in values) TokenValues.Word(value, field.Name, field.Words);
                var texts = values.Select(value => value.Text).ToList();
                return Test(field, texts.Contains);
        }
    }

    /// <inheritdoc />
    public Predicate<T> StartsWith(RecordField<T> field, Token op, Token value) =>
        Test(OfText(field, op), text => text.StartsWith(value.Text, StringComparison.Ordinal));

    /// <inheritdoc />
    public Predicate<T> EndsWith(RecordField<T> field, Token op, Token value) =>
        Test(OfText(field, op), text => text.EndsWith(value.Text, StringComparison.Ordinal));

    /// <inheritdoc />
    public Predicate<T> Like(RecordField<T> field, Token op, List<Token> patterns, PatternBudget budget) =>
        Passes(field, new IsLike(patterns, budget, dialect));

    /// <inheritdoc />
    public Predicate<T> Matches(RecordField<T> field, Token op, Token expression, PatternBudget budget) =>
        Passes(field, MatchesExpression.Parse(expression, budget, dialect));

    /// <inheritdoc />
    public Predicate<T> SameAs(RecordField<T> field, Token op, RecordField<T> other) => record =>
        field.Read(record).Any(one => other.Read(record).Any(two => string.Equals(one, two, StringComparison.OrdinalIgnoreCase)));

    /// <inheritdoc />
    public Predicate<T> Contains(RecordField<T> field, Token op, Token value) =>
        Test(OfText(field, op), text => text.Contains(value.Text, StringComparison.Ordinal));

    /// <inheritdoc />
    public Predicate<T> Has(RecordField<T> field, Token op, Token value) => field.Kind == FieldKind.Set
        ? Test(field, text => text == value.Text)
        : dialect >= Dialect.Typed && field.IsLabel ? Equal(field, [value])
        : throw new PredicateException(op, $"'has' works only with sets; '{field.Name}' is not a set");

    /// <inheritdoc />
    public virtual Predicate<T> Compare(RecordField<T> field, Token op, Token value)
    {
        // A record's own texts are names, which have no order.
        var hasOrder = field.Kind is FieldKind.Number or FieldKind.Address
            || (field.Kind != FieldKind.Time && ConditionField.TryResolve(field.Name, out _));
        if (dialect >= Dialect.Decoded && hasOrder)
            return Passes(field, ComparesTo.Natural(ShapeOf(field), field.Name, op, value));
        if (dialect >= Dialect.Typed && (field.Kind == FieldKind.Number || field.IsLabel))
            return Passes(field, new ComparesTo(op, value));
        if (field.Kind != FieldKind.Number)
            throw new PredicateException(op, $"'{op.Text}' works only with numbers; '{field.Name}' is not a number");
        var limit = TokenValues.Number(value);
        return Test(field, text => TryReadNumber(text, out var number) && op.Text switch
        {
            "<" => number < limit,
            "<=" => number <= limit,
            ">" => number > limit,
            _ => number >= limit,
        });
    }

    /// <summary>Returns the test of an address against addresses and networks.</summary>
    protected Predicate<T> InNetworks(RecordField<T> field, List<Token> values)
    {
        var networks = values.ConvertAll(TokenValues.Network);
        return Test(field, text => IpAddress.TryParse(text, out var address)
            && networks.Exists(network => address.Value >= network.First.Value && address.Value <= network.Last.Value));
    }

    private Predicate<T> Passes(RecordField<T> field, TextTest test) => Test(field, text => test.Holds(Encoding.UTF8.GetBytes(text)));

    private Predicate<T> Test(RecordField<T> field, Func<string, bool> test) => dialect >= Dialect.Typed && field.IsLabel
        ? record => field.Read(record).SelectMany(WithItems).Any(test)
        : record => field.Read(record).Any(test);

    private static List<string> WithItems(string text)
    {
        List<string> values = [text];
        if (!LabelItems.TryOpen(Encoding.UTF8.GetBytes(text), out var items)) return values;
        while (items.MoveNext()) values.Add(Encoding.UTF8.GetString(items.Current));
        return values;
    }

    private static RecordField<T> OfText(RecordField<T> field, Token op) => field.Kind is FieldKind.Text or FieldKind.Word
        ? field
        : throw new PredicateException(op, $"'{op.Text}' works only with text fields; '{field.Name}' is not a text field");

    private static bool TryReadNumber(string text, out long number) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out number);
}
