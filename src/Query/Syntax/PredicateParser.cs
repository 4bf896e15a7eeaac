using System.Collections.Immutable;

namespace Massif.Query;

/// <summary>Builds the syntax tree from the tokens of a rule or a search. It knows no fields.</summary>
/// <remarks>
/// <code>
/// part  = "not" part | "(" any ")" | term | "exists" field | field "same_as" field
///       | field ( "==" | "!=" | "&lt;" | "&lt;=" | "&gt;" | "&gt;=" | "has" | "listed_in" ) value
///       | field ( "starts_with" | "ends_with" | "contains" | "matches" ) value
///       | field "like" ( value | list ) | field "in" ( list | subsearch )
/// list  = "(" value { "," value } ")"
/// </code>
/// A value is a single word or text in quotes. A term is a form that only the search syntax has.
/// </remarks>
internal sealed class PredicateParser : ConditionGrammar
{
    private readonly List<Token> _tokens;
    private readonly Queue<Node> _terms;
    private readonly Dialect _dialect;
    private int _at, _depth;
    private bool _hasFailed;

    private PredicateParser(List<Token> tokens, Queue<Node> terms, Dialect dialect) =>
        (_tokens, _terms, _dialect) = (tokens, terms, dialect);

    private Token Current => _tokens[_at];

    /// <summary>Returns the tree, which ends with an <see cref="ErrorNode"/> if the tokens are no condition.</summary>
    /// <param name="tokens">The tokens, the last of which is the end.</param>
    /// <param name="dialect">The dialect.</param>
    /// <param name="terms">What each <see cref="TokenKind.Term"/> stands for.</param>
    public static Node Parse(List<Token> tokens, Dialect dialect, Queue<Node>? terms = null)
    {
        var parser = new PredicateParser(tokens, terms ?? [], dialect);
        var tree = parser.ReadAny();
        if (parser._hasFailed || parser.Current.Kind == TokenKind.End) return tree;
        return new AllNode([tree, parser.Expected("'and', 'or' or the end")]);
    }

    protected override bool TakeOr() => TryTake("or");

    protected override bool TakeAnd() => TryTake("and");

    protected override Node ReadPart()
    {
        if (++_depth > DepthMax) return Fail(Current, TooDeep);
        var part = ReadNested();
        _depth--;
        return part;
    }

    private Node ReadNested()
    {
        var first = Current;
        if (first.Kind == TokenKind.Term) return ReadTerm();
        if (TryTake("not")) return new NotNode(ReadPart());
        if (TryTake(TestNode.Existence)) return new TestNode(ReadName(), first, []);
        if (!TryTake("(")) return ReadTest();
        var inner = ReadAny();
        return new ParenthesesNode(_hasFailed || TryTake(")") ? inner : new AllNode([inner, Expected("')'")]), first.Column);
    }

    private Node ReadTerm()
    {
        var (place, term) = (Take(), _terms.Dequeue());
        return term is TestNode || _depth < DepthMax ? term : Fail(place, TooDeep);
    }

    private Node ReadTest()
    {
        if (ReadName() is var subject && subject is not NameNode { Name: var name }) return subject;
        var op = Take();
        return new TestNode(subject, op, op switch
        {
            { Kind: not (TokenKind.Word or TokenKind.Symbol) } => [NoOperator(op, name)],
            { Text: "in" } when Current.Kind == TokenKind.Subsearch => [new SubsearchNode(Take())],
            { Text: "in" } => ReadList(),
            { Text: "like" } when Current is { Kind: TokenKind.Symbol, Text: "(" } => ReadList(),
            { Text: "same_as" } => [ReadName()],
            { Text: "==" or "!=" or "<" or "<=" or ">" or ">=" or "has" or "listed_in" } => [ReadValue()],
            { Text: "starts_with" or "ends_with" or "contains" or "like" or "matches" } => [ReadValue()],
            _ => [NoOperator(op, name)],
        });
    }

    private ErrorNode NoOperator(Token op, Token field) => Fail(
        op,
        $"{op} is not a comparison: '{field.Text}' is followed by ==, !=, in, starts_with, ends_with, contains, like, matches, same_as, " +
        "has, listed_in, <, <=, > or >=");

    private Node ReadName() =>
        Current.Kind == TokenKind.Word || (_dialect >= Dialect.Typed && Current.Kind is TokenKind.Name or TokenKind.Quoted)
            ? new NameNode(Take())
            : Expected("a field name");

    private Node ReadValue() => Current.Kind is TokenKind.Word or TokenKind.Quoted ? new ValueNode(Take()) : Expected("a value");

    private ImmutableArray<Node> ReadList()
    {
        if (!TryTake("(")) return [Expected("'(' and a list of values")];
        var values = ImmutableArray.CreateBuilder<Node>();
        do values.Add(ReadValue());
        while (TryTake(","));
        if (!_hasFailed && !TryTake(")")) values.Add(Expected("',' or ')'"));
        return values.DrainToImmutable();
    }

    private Token Take() => Current.Kind == TokenKind.End ? Current : _tokens[_at++];

    // Words of the language are never quoted, so a quoted "and" is a value.
    private bool TryTake(string text)
    {
        if (_hasFailed || Current.Kind is not (TokenKind.Word or TokenKind.Symbol) || Current.Text != text) return false;
        _at++;
        return true;
    }

    private ErrorNode Expected(string what) => Fail(Current, $"{what} was expected instead of {Current}");

    private ErrorNode Fail(Token token, string message)
    {
        _hasFailed = true;
        return new(new(token.Column, message));
    }
}
