using System.Text;

namespace Massif.Query;

/// <summary>Writes a syntax tree in the rule language, in which conditions are sent to the cores.</summary>
internal static class RuleText
{
    /// <summary>Returns the text, which is parsed into the same tree again.</summary>
    public static string Of(Node tree) => Write(new(), tree).ToString();

    private static StringBuilder Write(StringBuilder text, Node node) => node switch
    {
        AllNode all => text.AppendJoined(all.Parts, " and "),
        AnyNode any => text.AppendJoined(any.Parts, " or "),
        NotNode not => Write(text.Append("not "), not.Part),
        ParenthesesNode group => Write(text.Append('('), group.Inner).Append(')'),
        TestNode test => text.AppendTest(test),
        NameNode { Name: var name } => text.Append(name.Kind == TokenKind.Word ? name.Text : FieldSyntax.Quote(name.Text)),
        ValueNode { Value: var value } => text.Append(value.Kind == TokenKind.Quoted ? Token.InQuotes(value.Text) : value.InCondition),
        SubsearchNode subsearch => text.Append('[').Append(subsearch.Query.Text).Append(']'),
        CallNode call => text.Append(call.Text),
        _ => text,
    };

    private static StringBuilder AppendTest(this StringBuilder text, TestNode test)
    {
        if (test.Values.IsEmpty) return Write(text.Append(test.Operator.Text).Append(' '), test.Subject);
        Write(text, test.Subject).Append(' ').Append(test.Operator.Text).Append(' ');
        var isList = test.Values.Length > 1 || test is { Operator.Text: "in", Values: [not SubsearchNode] };
        return isList ? text.Append('(').AppendJoined(test.Values, ", ").Append(')') : Write(text, test.Values[0]);
    }

    private static StringBuilder AppendJoined(this StringBuilder text, IEnumerable<Node> parts, string separator)
    {
        foreach (var (index, part) in parts.Index()) Write(index == 0 ? text : text.Append(separator), part);
        return text;
    }
}
