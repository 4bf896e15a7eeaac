using Massif.Events;

namespace Massif.Query;

/// <summary>Rewrites the tests of all values for feature levels 1 to 3, at which a word searches only the line.</summary>
internal static class LineWords
{
    private static readonly string Line = FieldNames.NameOf(EventField.Original);

    /// <summary>Returns the same condition as those levels have it.</summary>
    public static Node Lower(Node tree) => tree.WithTests(test => test switch
    {
        { Field: not ConditionField.AllValuesName } => test,
        { Operator.Text: "has", Values: [ValueNode { Value: var address }] } => OfAddress(address),
        _ => test with { Subject = new NameNode(Token.OfName(Line, test.Operator.Column)) },
    });

    private static Node OfAddress(Token address)
    {
        var (text, column) = (address.Text, address.Column);
        Node source = TestNode.Of(column, "source.ip", "==", address);
        Node destination = TestNode.Of(column, "destination.ip", "==", address);
        if (text.Contains('/', StringComparison.Ordinal)) return Node.AnyOf(source, destination);
        if (text.Contains(':', StringComparison.Ordinal))
            return Node.AnyOf(source, destination, TestNode.Of(column, Line, "like", Token.OfValue($"*{text}*")));

        // 10.0.0.1 must not match 10.0.0.10. The archive's index speeds up "contains", but not "matches".
        var whole = Token.OfValue($@"\b{text.Replace(".", @"\.", StringComparison.Ordinal)}\b");
        var inLine = new AllNode([TestNode.Of(column, Line, "contains", address), TestNode.Of(column, Line, "matches", whole)]);
        return Node.AnyOf(source, destination, inLine);
    }
}
