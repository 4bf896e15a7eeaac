using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using Massif.Events;

namespace Massif.Query;

/// <summary>Finds the subsearches of a condition, and puts their values in their place. Only clients do this.</summary>
public static class Subsearches
{
    private static readonly SearchRules Rules = UserSearch.RulesOf(Dialect.Decoded);

    /// <summary>Returns the distinct queries between brackets in a condition of the rule language.</summary>
    public static IReadOnlyList<string> In(string? condition) =>
        condition?.Contains('[', StringComparison.Ordinal) == true ? [.. QueriesIn(Parse(condition)).Distinct()] : [];

    /// <summary>Returns a condition with literals instead of its subsearches.</summary>
    /// <param name="condition">The condition, in the rule language.</param>
    /// <param name="values">The values of each query that <see cref="In"/> returns.</param>
    /// <param name="replaced">The condition for the cores.</param>
    /// <param name="error">Why there is none.</param>
    public static bool TryReplace(
        string condition, IReadOnlyDictionary<string, IReadOnlyList<string>> values,
        [NotNullWhen(true)] out string? replaced, [NotNullWhen(false)] out string? error)
    {
        var tree = Parse(condition).WithTests(test => test.Values is [SubsearchNode subsearch]
            ? IsOneOf(test.Field, values[subsearch.Query.Text])
            : test);
        error = Bind(tree).Error?.Message;
        replaced = error is null ? tree.ToString() : null;
        return error is null;
    }

    /// <summary>Reads a search that has subsearches, but not what is between their brackets; null if it has none.</summary>
    internal static ReadCondition<Condition>? Read(string typed, SearchRules rules)
    {
        if (rules.Dialect < Dialect.Decoded || !typed.Contains('[', StringComparison.Ordinal)) return null;
        var search = Check(new SearchReader(typed, rules).Read(), rules.Moment);
        if (search is null && typed.Length <= SearchReader.MaxLength) return null; // "message in [queue]" is text.
        return Check(Parse(typed), rules.Moment) is { Error: null } rule ? rule : search;
    }

    private static ReadCondition<Condition>? Check(Node tree, SearchMoment? moment)
    {
        if (!QueriesIn(tree).Any()) return null;
        tree = moment?.Resolve(tree) ?? tree;
        var standIn = tree.WithTests(test => test.Values is [SubsearchNode] ? test with { Values = [] } : test);
        return Bind(standIn) with { Text = tree.ToString() };
    }

    private static Node Parse(string condition) => ConditionReader.ParseRule(condition, Dialect.Decoded, new(PatternCost.OfQuery));

    private static ReadCondition<Condition> Bind(Node tree) =>
        ConditionReader.Bind(tree, FieldTests.SearchMaker.At(Dialect.Decoded), budget: new(PatternCost.OfQuery));

    private static IEnumerable<string> QueriesIn(Node tree) => tree.Descendants().OfType<SubsearchNode>().Select(node => node.Query.Text);

    /// <summary>Returns the test of some values. It leaves out those that the field cannot have, like a name for an address.</summary>
    private static Node IsOneOf(string field, IReadOnlyList<string> values)
    {
        var shape = Rules.ShapeOf(field);
        if (shape is null || shape.Kind is FieldKind.Time or FieldKind.Attributes || field == ConditionField.AllValuesName)
            return new ErrorNode(new(1, $"'{field}' cannot be compared with the values of a subsearch"));

        List<Token> literals = [];
        List<Node> tests = [];
        foreach (var value in values.Where(value => value.Length > 0))
        {
            var literal = SearchTerms.Literal(shape, new(TokenKind.Quoted, value, 1));
            if (shape.Kind == FieldKind.Set) tests.Add(TestNode.Of(1, field, "has", literal));
            else if (!NeedsExpression(value, shape)) literals.Add(literal);
            else if (shape.Kind == FieldKind.Text) tests.Add(TestNode.Of(1, field, "matches", Token.OfValue($"^{Regex.Escape(value)}$")));
        }

        literals.RemoveAll(literal => !Rules.IsValid(TestNode.Of(1, field, "==", literal)));
        if (shape.Kind == FieldKind.Set) tests.RemoveAll(test => !Rules.IsValid(test));
        if (literals.Count > 0) tests.Insert(0, TestNode.Of(1, field, "in", literals));
        var nothing = new NotNode(TestNode.Of(1, FieldNames.NameOf(EventField.Channel), TestNode.Existence)); // Every event has one.
        return tests.Count > 0 ? Node.AnyOf(tests) : new ParenthesesNode(nothing);
    }

    // As a literal, a sender's "0.0.0.0/0" would stand for every address, and the mark for invalid UTF-8 would not match those bytes.
    private static bool NeedsExpression(string value, FieldShape shape)
    {
        var readsNetworks = shape.IsLabel || shape.Kind == FieldKind.Address;
        var isNetwork = value.Contains('/', StringComparison.Ordinal) && TokenValues.TryNetwork(value, out _);
        return (readsNetworks && isNetwork) || value.Contains('\uFFFD', StringComparison.Ordinal);
    }
}
