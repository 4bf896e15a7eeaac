using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using static Massif.Cep.TypedSearchScanner;

namespace Massif.Cep;

/// <summary>How a part of a search is interpreted.</summary>
public enum TypedRole
{
    /// <summary>An unquoted word that is searched in the line.</summary>
    Text,

    /// <summary>The left side of a comparison, even if no such field exists.</summary>
    Field,

    /// <summary>The value in <c>FIELD:VALUE</c>.</summary>
    Value,

    /// <summary>A regular expression between slashes.</summary>
    Expression,

    /// <summary>A <c>-</c> or <c>!</c> that negates the next term.</summary>
    Exclusion,

    /// <summary>A <c>+</c>, <c>-</c> or <c>!</c> that applies to one side of an OR, whereas Lucene applies it to both.</summary>
    AmbiguousPrefix,

    /// <summary>A boost such as <c>^2</c>, which is ignored.</summary>
    Boost,
}

/// <summary>A part of a search.</summary>
/// <param name="Index">Its offset in the typed text.</param>
/// <param name="Text">The part as typed.</param>
/// <param name="Role">How it is interpreted.</param>
/// <param name="Field">The field of a value.</param>
public sealed record TypedWord(int Index, string Text, TypedRole Role, string? Field = null);

/// <summary>Translates words, addresses, KQL and Lucene into a condition of the rule language, which is all that cores know.</summary>
/// <remarks>
/// A search that is a condition already stays as it is. Precedence, nesting and the types of values are left to the parser of conditions.
/// docs/detect/search.md lists the forms.
/// </remarks>
public sealed class TypedSearch
{
    private const int MaxLength = 4096;
    private const string Existence = "_exists_", Absence = "_missing_";
    private const string WordEnd = """(?![^\s()"'])""";
    private const string WordOperators = "starts_with|ends_with|contains|like|matches|same_as|has|listed_in";

    private static readonly Regex Joiner = Form($@"(?<and>&&|(?i:and){WordEnd})|\|\||(?i:or){WordEnd}");
    private static readonly Regex Negation = Form($@"(not|NOT|!){WordEnd}|Not(?=\s+(\(|[\w.]+\.\w+\s*:))"); // "404 Not Found" is text.
    private static readonly Regex Prefix = Form(@"[-+!](?![-+!=\s)]|0[0-9]|$)"); // Not --force, != or the time zone -0500.
    private static readonly Regex FieldAndColon = Form("""(?<quote>"?)(?<name>[@\w./-]+)\k<quote>\s*(:|=(?!=))""");
    private static readonly Regex AnyField = Form(@"\*\s*:(?![0-9])"); // Not the listening address *:80.
    private static readonly Regex Operator = Form($@"(?<name>[=!<>]=|[<>]|({WordOperators}){WordEnd}|in(?=\s*\())");
    private static readonly Regex SqlOperator = Form($@"(?i:(?<not>not\s+)?(?<name>{WordOperators}|in){WordEnd})");
    private static readonly Regex Comparator = Form("[=!<>]=|[<>]");
    private static readonly Regex Proximity = Form("""(?<=["'])~[0-9]*""");
    private static readonly Regex Range = Form("""[\[{]\s*"?(?<low>[^\s"]+)"?\s+(?i:TO)\s+"?(?<high>[^\s"\]}]+)"?\s*(?<close>[\]}])?""");
    private static readonly Regex Slashes = Form(@"/(?!\s)(?<body>((?!\s(?i:and|or)\s)[^/\\]|\\.)+)(?<![\s:])/(?<caseless>i)?(?![^\s)^])");
    private static readonly Regex Metacharacter = new(@"\.\*|[\[({|\\^$+?]");
    private static readonly Regex MayHoldPath = new(@"^(url\.[pq]|file\.|labels\.|message$)|\.(original|executable|command_line)$");

    private readonly string _typed;
    private readonly TypedSearchScanner _input;
    private readonly StringBuilder _condition = new();
    private readonly List<(int Written, int Typed)> _offsets = [];
    private readonly List<TypedWord> _words = [];
    private readonly Stack<Level> _levels = new([new(null)]);
    private bool _isAfterTerm, _isAfterAlternative, _isModified;

    private TypedSearch(string typed) => (_typed, _input) = (typed, new(typed) { At = 0 });

    /// <summary>Translates a search.</summary>
    /// <param name="typed">The search as typed.</param>
    /// <param name="condition">The same in the rule language.</param>
    /// <param name="error">The first error, with its column in the typed text.</param>
    public static bool TryRead(string typed, [NotNullWhen(true)] out string? condition, [NotNullWhen(false)] out string? error)
    {
        (condition, error) = (typed, null);
        if (IsCondition(typed)) return true;
        var search = new TypedSearch(typed);
        if ((search.Translate() ?? search.Validate()) is { } found)
        {
            (condition, error) = (null, string.Create(CultureInfo.InvariantCulture, $"column {found.Column}: {found.Message}"));
            return false;
        }

        condition = search._condition.ToString();
        return true;
    }

    /// <summary>Returns how the parts of a search are interpreted, whether or not the search is valid.</summary>
    public static IReadOnlyList<TypedWord> WordsOf(string typed)
    {
        var search = new TypedSearch(typed);
        _ = search.Translate();
        return search._words;
    }

    // The rule language would read labels.size:>5 as a comparison of the label "size:".
    private static bool IsCondition(string text) => PredicateParser.TryParse(text, out _, out _, maker: FieldTests.SearchMaker)
        && PredicateScanner.TryScan(text, out var tokens, out _)
        && !tokens.Exists(token => token is { Kind: TokenKind.Word, Text: [.., ':'] } && IsField(token.Text));

    private static bool IsField(string name) => ConditionField.TryParseInSearch(name, out _);

    private static PredicateException Error(int at, string message) => new(new(TokenKind.Word, "", at + 1), message);

    private PredicateError? Validate()
    {
        if (PredicateParser.TryParse(_condition.ToString(), out _, out var error, maker: FieldTests.SearchMaker)) return null;
        var at = error.Column > _condition.Length ? _typed.Length : _offsets.FindLast(one => one.Written < error.Column).Typed;
        return error with { Column = at + 1 };
    }

    private PredicateError? Translate()
    {
        if (_typed.Length > MaxLength) return new(MaxLength + 1, $"a query can have at most {MaxLength} characters");
        try
        {
            while (!_input.IsAtEnd) ReadPart(_input.At, _levels.Peek());
            CheckPrefix(_levels.Peek());
            return null;
        }
        catch (PredicateException invalid)
        {
            return invalid.Error;
        }
    }

    private void ReadPart(int at, Level level)
    {
        if (_input.Take(')'))
        {
            if (_levels.Count > 1) CheckPrefix(_levels.Pop());
            Write(")", at);
            (_isAfterTerm, _isAfterAlternative) = (true, false);
        }
        else if (_input.Take(Joiner) is { } joiner) Join(isOr: !joiner.Groups["and"].Success, at);
        else if (level.Field is not null && _input.Take(',')) Join(isOr: true, at);
        else if (_input.Take(Boost) is not null) Note(at, TypedRole.Boost);
        else if (_input.Peek(Proximity) is not null)
            throw Error(at, "proximity searches are not supported. Omit the quotes to find the words anywhere in a line");
        else if (_input.Take(Negation) is not null) Modify(negates: true, at);
        else if (_input.Take(Prefix) is { } prefix) ReadPrefix(prefix, level);
        else if (_input.Take('(')) Open(level.Field, at);
        else if (TakeField() is { } field) ReadAfterColon(field);
        else if (level.Field is not null) ReadValue(level.Field, isInGroup: true);
        else if (_input.Take(AnyField) is null) ReadTerm(at);
    }

    private void ReadPrefix(Match prefix, Level level)
    {
        if (_isAfterTerm || _condition.Length == 0) level.Prefix ??= new(prefix.Index, prefix.Value, TypedRole.AmbiguousPrefix);
        if (prefix.Value != "+") Note(prefix.Index, TypedRole.Exclusion);
        Modify(negates: prefix.Value != "+", prefix.Index);
    }

    private void CheckPrefix(Level level)
    {
        if (level is { HasOr: true, Prefix: { } prefix }) _words.Add(prefix);
    }

    private string? TakeField()
    {
        if (_input.Peek(FieldAndColon)?.Groups["name"] is not { } name) return null;
        if (IsField(name.Value)) _words.Add(new(name.Index, name.Value, TypedRole.Field));
        else if (name.Value is not (Existence or Absence)) return null;
        _input.Take(FieldAndColon);
        return name.Value;
    }

    private void ReadAfterColon(string field)
    {
        var at = _input.At;
        if (_input.Take('(')) Open(field, at);
        else ReadValue(field, isInGroup: false);
    }

    private void ReadValue(string field, bool isInGroup)
    {
        var at = _input.At;

        // A field has one value, so f:(a b) can only mean either.
        var isAlternative = isInGroup && !TypedTerms.IsFullText(field) && field != "tags";
        if (!ConditionField.TryParseInSearch(field, out var known))
        {
            Term($"{(field == Absence ? "not " : "")}exists {Value().Token.InCondition}", at);
            Note(at, TypedRole.Field);
        }
        else if (_input.Take(Comparator) is { } comparator) Term($"{field} {comparator.Value} {Value().Token.InCondition}", at);
        else if (TakeRange(known) is { } range) Term(range, at, isAlternative);
        else if (TakeExpression(field) is { } expression) Term(expression, at, isAlternative);
        else
        {
            Term(TypedTerms.Equal(field, Value()), at, isAlternative);
            Note(at, TypedRole.Value, field);
        }
    }

    private string? TakeRange(ConditionField field)
    {
        if (_input.Take(Range) is not { } range) return null;
        if (!range.Groups["close"].Success) throw Error(range.Index, "the range is not closed. Write [LOW TO HIGH]");
        return TypedTerms.Range(field, Bound("low"), Bound("high"), range.Value[0] == '[', range.Value[^1] == ']');

        Token Bound(string name) => new(TokenKind.Word, range.Groups[name].Value, range.Groups[name].Index + 1);
    }

    private string? TakeExpression(string field)
    {
        if (_input.Peek(Slashes) is not { } match) return null;
        var body = match.Groups["body"].Value;
        if (MayHoldPath.IsMatch(field) && !Metacharacter.IsMatch(body)) return null; // As in url.path:/admin/.
        _input.Take(Slashes);
        Note(match.Index, TypedRole.Expression, field);
        return TypedTerms.Matches(field, body, match.Groups["caseless"].Success);
    }

    private void ReadTerm(int at)
    {
        if (TakeExpression(TypedTerms.Line) is { } expression)
        {
            Term(expression, at);
            return;
        }

        var value = _input.Next();
        if (value.Token.Kind == TokenKind.Word)
        {
            if (TryExists(value.Token.Text, at) || TryComparison(value.Token, at)) return;
            Note(at, TypedRole.Text);
        }

        Term(TypedTerms.InLine(value), at);
    }

    private bool TryExists(string word, int at)
    {
        var next = _input.At;
        if (word is "exists" or "EXISTS" && _input.Next().Token is { Kind: TokenKind.Word } name && IsField(name.Text))
        {
            Note(next, TypedRole.Field);
            Term($"exists {name.InCondition}", at);
            return true;
        }

        _input.At = next;
        return false;
    }

    // An unknown field is compared too, so that a mistyped name is an error rather than an empty result.
    private bool TryComparison(Token field, int at)
    {
        var isCertain = IsField(field.Text) && field.Text != "message"; // "message in queue" is text.
        if ((_input.Take(Operator) ?? (isCertain ? _input.Take(SqlOperator) : null)) is not { } comparison) return false;
        _words.Add(new(at, field.Text, TypedRole.Field));
        if (comparison.Groups["not"].Success) Modify(negates: true, at);
        Term(field.InCondition, at);
        Write(comparison.Groups["name"].Value.ToLowerInvariant(), comparison.Index);
        for (var isInList = Copy() == "("; isInList && !_input.IsAtEnd;) isInList = Copy() != ")";
        return true;
    }

    private string Copy()
    {
        var token = _input.Next().Token;
        if (token.Kind != TokenKind.End) Write(token.InCondition, token.Column - 1);
        return token.InCondition;
    }

    private TypedValue Value()
    {
        var value = _input.Next();
        return value.Token.Kind is TokenKind.Word or TokenKind.Quoted
            ? value
            : throw new PredicateException(value.Token, $"a value was expected instead of {value.Token}");
    }

    private void Term(string condition, int at, bool isAlternative = false)
    {
        if (_isAfterTerm) Join(isOr: isAlternative && _isAfterAlternative, at);
        Write(condition, at);
        (_isAfterTerm, _isAfterAlternative, _isModified) = (true, isAlternative && !_isModified, false);
    }

    private void Modify(bool negates, int at)
    {
        if (_isAfterTerm) Join(isOr: false, at);
        if (negates) Write("not", at);
        _isModified = true;
    }

    private void Open(string? field, int at)
    {
        Term("(", at);
        _isAfterTerm = false;
        _levels.Push(new(field));
    }

    private void Join(bool isOr, int at)
    {
        if (!_isAfterTerm) throw Error(at, $"{(isOr ? "OR" : "AND")} needs a term before it. Quote it to search for the text");
        Write(isOr ? "or" : "and", at);
        _levels.Peek().HasOr |= isOr;
        _isAfterTerm = false;
    }

    private void Write(string text, int at)
    {
        if (_condition.Length > 0) _condition.Append(' ');
        _offsets.Add((_condition.Length, at));
        _condition.Append(text);
    }

    private void Note(int at, TypedRole role, string? field = null) => _words.Add(new(at, _typed[at.._input.At].TrimEnd(), role, field));

    /// <summary>The whole search or a pair of parentheses, whose values belong to a field in <c>FIELD:(...)</c>.</summary>
    private sealed record Level(string? Field)
    {
        public bool HasOr { get; set; }

        public TypedWord? Prefix { get; set; }
    }
}
