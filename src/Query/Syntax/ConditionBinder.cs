using System.Diagnostics;
using Massif.Events;

namespace Massif.Query;

/// <summary>Resolves the names of a syntax tree, checks its values, and makes the condition for one kind of record.</summary>
/// <typeparam name="TCondition">What it makes.</typeparam>
/// <typeparam name="TField">How the conditions name a field.</typeparam>
/// <param name="make">Makes the tests.</param>
internal sealed class ConditionBinder<TCondition, TField>(IConditionMaker<TCondition, TField> make)
    where TCondition : class
{
    private int _searches;

    /// <summary>Gets the most values that it may search for in texts.</summary>
    public int SearchesMax { get; init; } = int.MaxValue;

    /// <summary>Gets what limits the cost of its patterns.</summary>
    public PatternBudget Budget { get; init; } = PatternBudget.Unlimited();

    /// <summary>Gets the tests that it has bound.</summary>
    public List<FieldUse> Uses { get; } = [];

    /// <summary>Returns the condition.</summary>
    /// <exception cref="PredicateException">The tree has an error, or does not suit the record.</exception>
    public TCondition Bind(Node node) => node switch
    {
        AllNode all => make.All([.. all.Parts.Select(Bind)]),
        AnyNode any => make.Any([.. any.Parts.Select(Bind)]),
        NotNode not => make.Not(Bind(not.Part)),
        ParenthesesNode group => Bind(group.Inner),
        TestNode test => BindTest(test),
        _ => throw ErrorIn(node),
    };

    private static PredicateException ErrorIn(Node node) => node switch
    {
        ErrorNode invalid => new(new(TokenKind.End, "", invalid.Error.Column), invalid.Error.Message),
        SubsearchNode subsearch => new(subsearch.Query, "a subsearch works only in the filter of a search, with the CLI or the console"),
        _ => throw new UnreachableException("Only stages have this kind of node."),
    };

    private TCondition BindTest(TestNode test)
    {
        var op = test.Operator;
        var field = Find(test.Subject, op.Text == TestNode.Existence && test.Values.IsEmpty ? "" : op.Text);
        if (test.Values.IsEmpty) return make.Exists(field);
        if (op.Text == "same_as") return make.SameAs(field, op, Find(test.Values[0], ""));
        List<Token> values = [.. test.Values.Select(value => value is ValueNode literal ? literal.Value : throw ErrorIn(value))];
        Uses[^1].Values.AddRange(values);
        if (op.Text is "contains" or "like" or "matches" or "listed_in" || test.Field == ConditionField.AllValuesName)
            CountSearches(op, values.Count);

        return op.Text switch
        {
            "==" or "in" => Equal(field, values),
            "!=" => make.Not(Equal(field, values)),
            "starts_with" => make.StartsWith(field, op, values[0]),
            "ends_with" => make.EndsWith(field, op, values[0]),
            "contains" => make.Contains(field, op, values[0]),
            "like" => make.Like(field, op, values, Budget),
            "matches" => make.Matches(field, op, values[0], Budget),
            "listed_in" => make.ListedIn(field, op, values[0]),
            "has" => make.Has(field, op, values[0]),
            _ => make.Compare(field, op, values[0]),
        };
    }

    // Events omit empty values, so the empty text stands for a missing field too.
    private TCondition Equal(TField field, List<Token> values)
    {
        var kind = make.ShapeOf(field).Kind;
        var testsEmpty = make.Dialect >= Dialect.Decoded && kind != FieldKind.Set && values.Exists(value => value.Text.Length == 0);
        if (!testsEmpty) return make.Equal(field, values);
        var possible = kind == FieldKind.Text ? values : values.FindAll(value => value.Text.Length > 0);
        var absent = make.Not(make.Exists(field));
        return possible.Count == 0 ? absent : make.Any([make.Equal(field, possible), absent]);
    }

    private void CountSearches(Token op, int count)
    {
        _searches += count;
        if (_searches > SearchesMax) throw new PredicateException(op, $"'contains', 'like' and 'matches' can have {SearchesMax} values");
    }

    private TField Find(Node subject, string op)
    {
        var token = subject is NameNode named ? named.Name : throw ErrorIn(subject);
        var name = token.Text;
        if (!make.TryFind(name, out var field)) throw new PredicateException(token, $"there is no field '{name}'{make.Hint}");

        // The colon of labels.size:>5 belongs to the search syntax.
        if (make.Dialect >= Dialect.Typed && token is { Kind: TokenKind.Word, Text: [.. var bare, ':'] } && op is ['<' or '>', ..]
            && make.TryFind(bare, out var meant))
            (field, name) = (meant, bare);
        Uses.Add(new(name, op, []));
        return field;
    }
}
