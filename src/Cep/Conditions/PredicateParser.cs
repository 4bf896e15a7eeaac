using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;

namespace Massif.Cep;

/// <summary>A field that a condition names, with its comparison. <c>exists</c> has no operator.</summary>
internal sealed record FieldUse(string Name, string Operator, List<Token> Values);

/// <summary>Reads the predicate language of rules.</summary>
/// <remarks>
/// <code>
/// any   = all { "or" all }
/// all   = part { "and" part }
/// part  = "not" part | "(" any ")" | "exists" field | "tags" "has" value | field "listed_in" value
///       | field ( "==" | "!=" ) value | field "in" "(" value { "," value } ")"
///       | field ( "starts_with" | "ends_with" | "contains" ) value          texts and words
///       | field "like" ( value | "(" value { "," value } ")" ) | field "matches" value | field "same_as" field
///       | field ( "&lt;" | "&lt;=" | "&gt;" | "&gt;=" ) number              numbers
/// </code>
/// A value is a single word or text in quotes. The depth is limited, so that no text can cause a stack overflow.
/// </remarks>
/// <typeparam name="TCondition">What it makes.</typeparam>
/// <typeparam name="TField">How the conditions name a field.</typeparam>
internal sealed class PredicateParser<TCondition, TField>
    where TCondition : class
{
    private const int DepthMax = 50;

    /// <summary>Most searches in texts, for each event, in a condition that anybody may send. Everything else takes little time.</summary>
    public const int SearchesMax = 64;

    private readonly List<Token> _tokens;
    private readonly IConditionMaker<TCondition, TField> _make;
    private readonly int _searchesMax;
    private readonly PatternBudget _budget;
    private int _at, _depth, _searches;

    private PredicateParser(List<Token> tokens, IConditionMaker<TCondition, TField> make, int searchesMax, PatternBudget budget)
    {
        _tokens = tokens;
        _make = make;
        _searchesMax = searchesMax;
        _budget = budget;
    }

    private List<FieldUse>? Uses { get; init; }

    private Token Current => _tokens[_at];

    /// <summary>Reads a predicate. The error has the column of the first mistake.</summary>
    public static bool TryParse(
        string text,
        IConditionMaker<TCondition, TField> make,
        [NotNullWhen(true)] out TCondition? condition,
        [NotNullWhen(false)] out PredicateError? error,
        int searchesMax = SearchesMax,
        List<FieldUse>? uses = null,
        PatternBudget? budget = null)
    {
        condition = null;
        budget ??= PatternBudget.Unlimited();

        // With the token for the end, a scan that stops early is above the budget.
        _ = PredicateScanner.TryScan(text, out var tokens, out error, make.IsTyped, budget.BytesLeft / PatternBudget.TokenBytes);
        var bytes = ((long)tokens.Count * PatternBudget.TokenBytes) + ((long)text.Length * sizeof(char));
        if (budget.Add(bytes) is { } excess) error = new(1, excess);
        if (error is not null) return false;
        try
        {
            var parser = new PredicateParser<TCondition, TField>(tokens, make, searchesMax, budget) { Uses = uses };
            var parsed = parser.Any();
            if (parser.Current.Kind != TokenKind.End) throw parser.Expected("'and', 'or' or the end");
            condition = parsed;
            return true;
        }
        catch (PredicateException failure)
        {
            error = failure.Error;
            return false;
        }
    }

    private TCondition Any()
    {
        var parts = ImmutableArray.CreateBuilder<TCondition>();
        do parts.Add(All());
        while (TryTake("or"));
        return parts.Count == 1 ? parts[0] : _make.Any(parts.ToImmutable());
    }

    private TCondition All()
    {
        var parts = ImmutableArray.CreateBuilder<TCondition>();
        do parts.Add(Part());
        while (TryTake("and"));
        return parts.Count == 1 ? parts[0] : _make.All(parts.ToImmutable());
    }

    private TCondition Part()
    {
        if (++_depth > DepthMax) throw Error(Current, $"more than {DepthMax} nested levels");
        var part = Nested();
        _depth--;
        return part;
    }

    private TCondition Nested()
    {
        if (TryTake("not")) return _make.Not(Part());
        if (TryTake("exists")) return _make.Exists(Field(out _));
        if (!TryTake("(")) return Test();
        var inner = Any();
        return TryTake(")") ? inner : throw Expected("')'");
    }

    private TCondition Test()
    {
        var field = Field(out var name);
        var op = Take();
        if (Uses is not null) Uses[^1] = Uses[^1] with { Operator = op.Text };
        return op.Text switch
        {
            _ when op.Kind is not (TokenKind.Word or TokenKind.Symbol) => throw NoOperator(op, name),
            "==" => _make.Equal(field, [Value()]),
            "!=" => _make.Not(_make.Equal(field, [Value()])),
            "in" => _make.Equal(field, Values()),
            "starts_with" => _make.StartsWith(field, op, Value()),
            "ends_with" => _make.EndsWith(field, op, Value()),
            "contains" => _make.Contains(field, op, Searched(op, Value())),
            "like" => _make.Like(field, op, Patterns(op), _budget),
            "matches" => _make.Matches(field, op, Searched(op, Value()), _budget),
            "same_as" => _make.SameAs(field, op, Field(out _)),
            "listed_in" => _make.ListedIn(field, op, Searched(op, Value())),
            "has" => _make.Has(field, op, Value()),
            "<" or "<=" or ">" or ">=" => _make.Compare(field, op, Value()),
            _ => throw NoOperator(op, name),
        };
    }

    private List<Token> Patterns(Token op)
    {
        var values = Current is { Kind: TokenKind.Symbol, Text: "(" } ? Values() : [Value()];
        foreach (var value in values) Searched(op, value);
        return values;
    }

    private Token Searched(Token op, Token value) => ++_searches <= _searchesMax
        ? value
        : throw Error(op, $"'contains', 'like' and 'matches' can have {_searchesMax} values");

    private static PredicateException NoOperator(Token op, string field) => Error(
        op,
        $"{op} is not a comparison: '{field}' is followed by ==, !=, in, starts_with, ends_with, contains, like, matches, same_as, has, " +
        "listed_in, <, <=, > or >=");

    private TField Field(out string name)
    {
        var token = Current;
        if (token.Kind != TokenKind.Word && !(_make.IsTyped && token.Kind is TokenKind.Name or TokenKind.Quoted))
            throw Expected("a field name");
        if (!_make.TryFind(token.Text, out var field)) throw Error(token, $"there is no field '{token.Text}'{_make.Hint}");
        _at++;
        name = token.Text;

        // The colon of labels.size:>5 belongs to the search syntax.
        if (_make.IsTyped && token is { Kind: TokenKind.Word, Text: [.. var bare, ':'] } && Current.Text is ['<' or '>', ..]
            && _make.TryFind(bare, out var meant))
            (field, name) = (meant, bare);
        Uses?.Add(new(name, "", []));
        return field;
    }

    private Token Value()
    {
        if (Current.Kind is not (TokenKind.Word or TokenKind.Quoted)) throw Expected("a value");
        Uses?[^1].Values.Add(Current);
        return Take();
    }

    private List<Token> Values()
    {
        if (!TryTake("(")) throw Expected("'(' and a list of values");
        var values = new List<Token>();
        do values.Add(Value());
        while (TryTake(","));
        return TryTake(")") ? values : throw Expected("',' or ')'");
    }

    private Token Take() => Current.Kind == TokenKind.End ? Current : _tokens[_at++];

    // Words of the language are never quoted, so a quoted "and" is a value.
    private bool TryTake(string text)
    {
        if (Current.Kind is not (TokenKind.Word or TokenKind.Symbol) || Current.Text != text) return false;
        _at++;
        return true;
    }

    private PredicateException Expected(string what) => Error(Current, $"{what} was expected instead of {Current}");

    private static PredicateException Error(Token token, string message) => new(token, message);
}

/// <summary>Reads conditions on events.</summary>
internal static class PredicateParser
{
    /// <summary>Reads a predicate. The error has the column of the first mistake.</summary>
    public static bool TryParse(
        string text,
        [NotNullWhen(true)] out Condition? condition,
        [NotNullWhen(false)] out PredicateError? error,
        int searchesMax = PredicateParser<Condition, ConditionField>.SearchesMax,
        IConditionMaker<Condition, ConditionField>? maker = null,
        PatternBudget? budget = null) =>
        PredicateParser<Condition, ConditionField>.TryParse(
            text, maker ?? FieldTests.Maker, out condition, out error, searchesMax, budget: budget);
}

/// <summary>Thrown at the first mistake, and caught inside the parser.</summary>
internal sealed class PredicateException(Token token, string message) : Exception(message)
{
    public PredicateError Error { get; } = new(token.Column, message);
}
