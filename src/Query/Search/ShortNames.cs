using System.Text.RegularExpressions;
using Massif.Events;

namespace Massif.Query;

/// <summary>Resolves the names in a search that are no fields: an alias, or else a label without <c>labels.</c>.</summary>
internal static class ShortNames
{
    // Shorter names are often one slip away from a field by chance, as "user.ip" is from "user.id".
    private const int OneSlipLengthMin = 7, TwoSlipsLengthMin = 12;

    private const string KeywordSuffix = ".keyword"; // The exact form of a field in Elasticsearch.

    private static readonly Regex Name = new(@"^[\p{L}_@][\w.@-]{0,254}$", RegexOptions.CultureInvariant);

    /// <summary>Gets the form of a name before <c>:</c> or <c>=</c>, other than a URL, a Windows path, or an IPv6 or MAC address.</summary>
    public static Regex Pair { get; } =
        UserSearchScanner.Form(@"(?![0-9A-Fa-f]{1,4}:[0-9A-Fa-f]{0,4}:)[\p{L}_@][\w.@-]*\s*(=(?!=)|:(?![:\\]|//))");

    /// <summary>Returns the fields that a short name stands for; null for a field, for no name, and for a likely typing error.</summary>
    /// <param name="name">The name.</param>
    /// <param name="rules">The rules of the search.</param>
    /// <param name="isAlsoText">Whether the name is also searched as text, so that it is no error in a search.</param>
    public static IReadOnlyList<string>? FieldsOf(string name, SearchRules rules, bool isAlsoText = false)
    {
        if (!rules.HasShortNames || !Name.IsMatch(name) || rules.ShapeOf(name) is not null) return null;
        if (FieldAliases.FieldsOf(name) is { } aliased) return aliased;
        if (name.EndsWith(KeywordSuffix, StringComparison.Ordinal) && name[..^KeywordSuffix.Length] is var parent)
            return rules.IsField(parent) ? [parent] : [ConditionField.LabelPrefix + name, .. FieldsOf(parent, rules, isAlsoText) ?? []];

        // Nobody notices when a rule finds nothing, so there an unknown member of an ECS object is an error too.
        var isSuspect = IsNearField(name) || (rules.IsStrict && EcsNames.HasObject(name));
        return isSuspect && (rules.IsStrict || !isAlsoText) ? null : [ConditionField.LabelPrefix + name];
    }

    /// <summary>Returns a condition that is true if any of some fields passes a test. It skips those that the test does not suit.</summary>
    /// <exception cref="PredicateException">The test cannot be made for the first field.</exception>
    public static Node InAny(IReadOnlyList<string> fields, SearchRules rules, Func<string, Node> test)
    {
        List<Node> tests = [test(fields[0]), .. fields.Skip(1).Select(field => Suitable(field, rules, test)).OfType<Node>()];
        if (tests.Count == 1 || !tests[0].Descendants().OfType<TestNode>().Any(TestsEmpty)) return Node.AnyOf(tests);

        // A name has no value only if none of its fields has one.
        var column = tests[0].Descendants().OfType<TestNode>().First().Operator.Column;
        var isEmpty = Node.AllOf([.. fields.Select(field => TestNode.Of(column, field, "==", Token.OfValue("")))]);
        return Node.AnyOf([isEmpty, .. tests.Select(WithoutEmpty).OfType<Node>()]);
    }

    /// <summary>Like <see cref="InAny"/> for a comparison. With <c>!=</c>, none of the fields may have the value.</summary>
    public static Node Compare(IReadOnlyList<string> fields, string op, SearchRules rules, Func<string, string, Node> test) =>
        op == "!=" && fields.Count > 1
            ? new NotNode(InAny(fields, rules, field => test(field, "==")))
            : InAny(fields, rules, field => test(field, op));

    private static bool TestsEmpty(TestNode test) =>
        test.Operator.Text is "==" or "in" && test.Literals.Any(value => value.Text.Length == 0);

    private static Node? WithoutEmpty(Node node) => node.Unwrapped switch
    {
        AnyNode any => any.Parts.Select(WithoutEmpty).OfType<Node>().ToList() is [_, ..] parts ? Node.AnyOf(parts) : null,
        TestNode test when TestsEmpty(test) =>
            test.Values.RemoveAll(value => value is ValueNode { Value.Text: "" }) is [_, ..] others ? test with { Values = others } : null,
        _ => node,
    };

    private static Node? Suitable(string field, SearchRules rules, Func<string, Node> test)
    {
        try
        {
            return Suitable(test(field), rules);
        }
        catch (PredicateException)
        {
            return null;
        }
    }

    // In "src in (10.0.0.1, gateway)", each value suits another field.
    private static Node? Suitable(Node node, SearchRules rules)
    {
        if (rules.IsValid(node)) return node;
        if (node.Unwrapped is AnyNode any)
            return any.Parts.Select(part => Suitable(part, rules)).OfType<Node>().ToList() is [_, ..] parts ? Node.AnyOf(parts) : null;
        if (node is not TestNode { Values.Length: > 1 } list) return null;
        var kept = list with { Values = [.. list.Values.Where(value => rules.IsValid(list with { Values = [value] }))] };
        return kept.Values.IsEmpty ? null : kept;
    }

    private static bool IsNearField(string name)
    {
        var slips = name.Length switch { >= TwoSlipsLengthMin => 2, >= OneSlipLengthMin => 1, _ => 0 };
        return FieldNames.All.Any(field => TypingErrors.AreNear(name, FieldNames.NameOf(field), slips));
    }
}
