using System.Text.RegularExpressions;
using Massif.Events;

namespace Massif.Query.Admission;

/// <summary>Gives <c>=</c>, <c>!=</c> and <c>IN</c> the meaning that they have in Splunk, in terms of other operators.</summary>
/// <param name="typed">The filter.</param>
/// <param name="rules">The rules by which it was read.</param>
/// <param name="matchesWholeText">Whether <c>name=value</c> as text must be a whole name and a whole value.</param>
internal sealed class MeantFilter(string typed, SearchRules rules, bool matchesWholeText)
{
    private const int MaxPatterns = 4; // Each counts toward the searches of a condition, and an expression only once.

    /// <summary>Returns the condition that was meant.</summary>
    public Node Of(Node node) => TypedTerm.Of(node) is { } term ? WithActions(OfTerm(node, term), term) : node switch
    {
        AllNode all => new AllNode([.. all.Parts.Select(Of)]),
        AnyNode any => new AnyNode([.. any.Parts.Select(Of)]),
        NotNode not => new NotNode(Of(not.Part)),
        ParenthesesNode group => group with { Inner = Of(group.Inner) },
        _ => node,
    };

    private static TestNode InAnyValue(string op, string value) => TestNode.Of(1, ConditionField.AllValuesName, op, Token.OfValue(value));

    private static Node Either(params Node[] nodes) =>
        Node.AnyOf([.. nodes.SelectMany(node => node.Unwrapped is AnyNode any ? any.Parts : [node])]);

    // Only in a search: a rule or a pipeline must not act on more events than it names.
    private Node WithActions(Node meant, TypedTerm term)
    {
        if (!matchesWholeText || term.Operator is not ("=" or "!=" or "IN")) return meant;
        if (SplunkActions.ConditionsOf(term).ToList() is not [_, ..] further) return meant;
        return term.Operator == "!=" ? Node.AllOf(meant, new NotNode(Node.AnyOf(further))) : Either([meant, .. further]);
    }

    private Node OfTerm(Node node, TypedTerm term) => term switch
    {
        { Operator: TypedTerm.GroupAsText } when matchesWholeText => InAnyValue("like", $"*{LikePattern.Escape(term.Name)}*"),
        { Operator: "!=", Values: [{ Token.Text.Length: > 0 }] } => OfInequality(node, term),
        { Operator: "IN" } => InAnyCase(node),
        { Operator: "=" or ":", Values: [var value] } => OfPair(node, term, value),
        _ => node,
    };

    private Node OfInequality(Node node, TypedTerm term)
    {
        var equal = node switch
        {
            NotNode not => not.Part,
            TestNode { Values: [ValueNode] } test => test with { Operator = test.Operator with { Text = "==" } },
            _ => null,
        };
        if (equal is null || rules.ShapeOf(term.Fields[0]) is null or { Kind: FieldKind.Time }) return node;
        var differs = new NotNode(InAnyCase(equal));
        if (!rules.HasShortNames) return differs;
        return Node.AllOf(Node.AnyOf([.. term.Fields.Select(field => TestNode.Of(1, field, TestNode.Existence))]), differs);
    }

    private Node OfPair(Node node, TypedTerm term, SearchValue value)
    {
        var fields = term.InFields ?? node;
        if (term.Operator == "=") fields = InAnyCase(fields);
        var text = matchesWholeText && term.IsShort ? WholeText(term, value) : term.InText;
        return text is null ? fields : Either(fields, text);
    }

    // The index finds the loose form, and the expression then checks its ends.
    private Node WholeText(TypedTerm term, SearchValue value)
    {
        var loose = term.InText ?? InAnyValue("like", $"*{term.Name}{term.Operator}{value.Pattern}*");
        var isAfterSpace = char.IsWhiteSpace(typed[value.Token.Column - 2]);
        var isProse = term.Operator == ":" && isAfterSpace && FieldAliases.FieldsOf(term.Name) is null
            && value.Token.Text.All(char.IsLetter);
        if (isProse) return loose; // As in "error: connection refused".
        var start = term.Operator == "=" ? @"(^|[^\w.-]|\B[.-])" : @"(^|\W)"; // example.org:443 is also a part of www.example.org:443.
        var joiners = value.Token.Text.Contains('/', StringComparison.Ordinal) ? "/.@-" : ".@-";
        var body = Regex.Replace(value.Pattern, @"\\.|.", part => part.Value switch
        {
            "*" when value.HasWildcard => value.Token.Kind == TokenKind.Quoted ? ".*" : @"\S*",
            "?" when value.HasWildcard => ".",
            ['\\', var escaped] => Regex.Escape($"{escaped}"),
            var other => Regex.Escape(other),
        });
        var whole = $"""(?i){start}{Regex.Escape(term.Name)} *{term.Operator} *["']?{body}($|[^\w{joiners}]|[{joiners}]\B)""";
        return Node.AllOf(loose, InAnyValue("matches", whole));
    }

    // The equality stays, because it also finds the other spellings of Windows.
    private Node InAnyCase(Node node) => Either(node.WithTests(test =>
    {
        if (test.Operator.Text is not ("==" or "in") || rules.ShapeOf(test.Field)?.Kind != FieldKind.Text) return test;
        var words = test.Literals.Select(value => value.Text).Where(text => text.Any(char.IsLetter) && !IsValue.HasType(text)).ToList();
        if (words is []) return test;
        var others = words.Count <= MaxPatterns
            ? TestNode.Of(1, test.Field, "like", words.Select(word => Token.OfValue(LikePattern.Escape(word))))
            : TestNode.Of(1, test.Field, "matches", Token.OfValue($"(?i)^({string.Join('|', words.Select(Regex.Escape))})$"));
        return Node.AnyOf(test, others);
    }));
}
