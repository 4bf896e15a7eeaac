using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Events;
using static Massif.Cep.UserSearchScanner;

namespace Massif.Cep;

/// <summary>How a part of a search is interpreted.</summary>
public enum WordRole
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
public sealed record SearchWord(int Index, string Text, WordRole Role, string? Field = null);

/// <summary>Translates words, addresses, KQL and Lucene into a condition of the rule language.</summary>
/// <remarks>
/// A search that is a condition already stays as it is. Precedence, nesting and the types of values are left to the parser of conditions.
/// docs/detect/search.md lists the forms.
/// </remarks>
public sealed class UserSearch
{
    internal const int MaxLength = 4096;

    private const string Existence = "_exists_", Absence = "_missing_";
    private const string WordEnd = """(?![^\s()"'])""";
    private const string WordOperators = "starts_with|ends_with|contains|like|matches|same_as|has|listed_in";

    private static readonly TypedTests Tests = new(FieldTests.SearchMaker);
    private static readonly Regex Joiner = Form($@"(?<and>&&|(?i:and){WordEnd})|\|\||(?i:or){WordEnd}");
    private static readonly Regex Negation = Form($@"(not|NOT|!){WordEnd}|Not(?=\s+(\(|[\w.]+\.\w+\s*:))"); // "404 Not Found" is text.
    private static readonly Regex Prefix = Form(@"[-+!](?![-+!=\s)]|0[0-9]|$)"); // Not --force, != or the time zone -0500.
    private static readonly Regex Colon = Form(":|=(?!=)");
    private static readonly Regex Alternatives = Form("""(?<value>"[^"]*"|[^\s()"]+)(\s+(?i:or)\s+(?<value>"[^"]*"|[^\s()"]+))+\s*\)""");
    private static readonly Regex AnyField = Form(@"\*\s*:(?![0-9])"); // Not the listening address *:80.
    private static readonly Regex Operator = Form($@"(?<name>[=!<>]=|[<>]|({WordOperators}){WordEnd}|in(?=\s*\())");
    private static readonly Regex SqlOperator = Form($@"(?i:(?<not>not\s+)?(?<name>{WordOperators}|in){WordEnd})");
    private static readonly Regex Comparator = Form("[=!<>]=|[<>]");
    private static readonly Regex Proximity = Form("""(?<=["'])~[0-9]*""");
    private static readonly Regex Range = Form("""[\[{]\s*"?(?<low>[^\s"]+)"?\s+(?i:TO)\s+"?(?<high>[^\s"\]}]+)"?\s*(?<close>[\]}])?""");
    private static readonly Regex Slashes = Form(@"/(?!\s)(?<body>((?!\s(?i:and|or)\s)[^/\\]|\\.)+)(?<![\s:])/(?<caseless>i)?(?![^\s)^])");
    private static readonly Regex Metacharacter = new(@"\.\*|[\[({|\\^$+?]");
    private static readonly Regex MayHoldPath = new(@"^(url\.[pq]|file\.|message$)|\.(original|executable|command_line)$");

    private readonly string _entered;
    private readonly UserSearchScanner _input;
    private readonly StringBuilder _condition = new();
    private readonly List<(int Written, int Entered)> _offsets = [];
    private readonly List<SearchWord> _words = [];
    private readonly Stack<Level> _levels = new([new(null)]);
    private readonly Func<string, FieldShape?> _shapeOf;
    private readonly bool _isStrict;
    private bool _isAfterTerm, _isAfterAlternative, _isModified;
    private int _comparisonEnd = -1;

    /// <summary>Prepares a translation.</summary>
    /// <param name="typed">The text.</param>
    /// <param name="shapeOf">Finds a field.</param>
    /// <param name="isStrict">Whether to apply <see cref="StrictSyntax"/>.</param>
    internal UserSearch(string typed, Func<string, FieldShape?> shapeOf, bool isStrict = false) =>
        (_entered, _input, _shapeOf, _isStrict) = (typed, new(typed) { At = 0 }, shapeOf, isStrict);

    /// <summary>Gets the result of <see cref="Read"/>.</summary>
    internal string Condition => _condition.ToString();

    /// <summary>Translates a search.</summary>
    /// <param name="typed">The search as typed.</param>
    /// <param name="condition">The same in the rule language.</param>
    /// <param name="error">The first error, with its column in the typed text.</param>
    public static bool TryRead(string typed, [NotNullWhen(true)] out string? condition, [NotNullWhen(false)] out string? error)
    {
        (condition, error) = (typed, null);
        if (IsCondition(typed)) return true;
        var search = new UserSearch(typed, ShapeInSearch);
        error = search.Read(ErrorInSearch)?.ToString();
        condition = error is null ? search.Condition : null;
        return error is null;
    }

    /// <summary>Returns how the parts of a search are interpreted, whether or not the search is valid.</summary>
    public static IReadOnlyList<SearchWord> WordsOf(string typed)
    {
        var search = new UserSearch(typed, ShapeInSearch);
        _ = search.Translate();
        return search._words;
    }

    /// <summary>Translates the text and has the result parsed. Returns the first error, with its column in the typed text.</summary>
    internal PredicateError? Read(Func<string, PredicateError?> parse)
    {
        if (Translate() is { } invalid) return invalid;
        if (parse(Condition) is not { } error) return null;
        var at = error.Column > _condition.Length ? _entered.Length : _offsets.FindLast(one => one.Written < error.Column).Entered;
        return error with { Column = at + 1 };
    }

    // Feature levels 1 and 2 would read labels.size:>5 as a comparison of the label "size:".
    private static bool IsCondition(string text) => ErrorInSearch(text) is null
        && PredicateScanner.TryScan(text, out var tokens, out _, isTyped: true)
        && !tokens.Exists(token => token is { Kind: TokenKind.Word, Text: [.., ':'] } && FieldSyntax.IsField(token.Text));

    private static PredicateError? ErrorInSearch(string condition) =>
        PredicateParser.TryParse(condition, out _, out var error, maker: Tests, budget: new(PatternCost.OfQuery)) ? null : error;

    private static FieldShape? ShapeInSearch(string name) => Tests.TryFind(name, out var field) ? Tests.ShapeOf(field) : null;

    private static PredicateException Error(int at, string message) => new(new(TokenKind.Word, "", at + 1), message);

    private bool IsField(string name) => _shapeOf(name) is not null;

    private PredicateError? Translate()
    {
        if (_entered.Length > MaxLength) return new(MaxLength + 1, $"a query can have at most {MaxLength} characters");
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
        else if (_input.Take(Boost) is not null) Note(at, WordRole.Boost);
        else if (_input.Peek(Proximity) is not null)
            throw Error(at, "proximity searches are not supported. Omit the quotes to find the words anywhere in a line");
        else if (_input.Take(Negation) is not null) Modify(negates: true, at);
        else if (!level.ListsOptions && _input.Take(Prefix) is { } prefix) ReadPrefix(prefix, level);
        else if (_input.Take('(')) Open(level.Field, at);
        else if (TakeField() is { } field) ReadAfterColon(field);
        else if (level.Field is not null) ReadValue(level.Field, isInGroup: true);
        else if (_input.Take(AnyField) is null) ReadTerm(at);
    }

    private void ReadPrefix(Match prefix, Level level)
    {
        if (_isAfterTerm || _condition.Length == 0) level.Prefix ??= new(prefix.Index, prefix.Value, WordRole.AmbiguousPrefix);
        if (prefix.Value != "+") Note(prefix.Index, WordRole.Exclusion);
        Modify(negates: prefix.Value != "+", prefix.Index);
    }

    private void CheckPrefix(Level level)
    {
        if (level is { HasOr: true, Prefix: { } prefix }) _words.Add(prefix);
    }

    private string? TakeField()
    {
        var at = _input.At;
        var name = _input.TakeName();
        if (_input.Peek(Colon) is null || !(name is Existence or Absence || IsField(name)))
        {
            _input.At = at;
            return null;
        }

        if (IsField(name)) Note(at, WordRole.Field);
        _input.Take(Colon);
        return name;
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
        var (known, name) = (_shapeOf(field), FieldSyntax.Quote(field));
        var isAlternative = isInGroup && !SearchTerms.IsFullText(field) && known?.Kind != FieldKind.Set;
        if (known is null)
        {
            Term($"{(field == Absence ? "not " : "")}exists {(TakeQuotedField() ?? Value()).Token.InCondition}", at);
            Note(at, WordRole.Field);
        }
        else if (_input.Take(Comparator) is { } op) Term($"{name} {op.Value} {SearchTerms.Literal(known, Value().Token)}", at);
        else if (TakeRange(name, known) is { } range) Term(range, at, isAlternative);
        else if (TakeExpression(field) is { } expression) Term(expression, at, isAlternative);
        else
        {
            Term(SearchTerms.Equal(name, Value(), known), at, isAlternative);
            Note(at, WordRole.Value, field);
        }
    }

    private string? TakeRange(string name, FieldShape field)
    {
        if (_input.Take(Range) is not { } range) return null;
        if (!range.Groups["close"].Success) throw Error(range.Index, "the range is not closed. Write [LOW TO HIGH]");
        return SearchTerms.Range(name, field, Bound("low"), Bound("high"), range.Value[0] == '[', range.Value[^1] == ']');

        Token Bound(string name) => new(TokenKind.Word, range.Groups[name].Value, range.Groups[name].Index + 1);
    }

    private string? TakeExpression(string field)
    {
        if (_input.Peek(Slashes) is not { } match) return null;
        var body = match.Groups["body"].Value;
        if ((MayHoldPath.IsMatch(field) || _shapeOf(field) is { IsLabel: true }) && !Metacharacter.IsMatch(body))
            return null; // As in url.path:/admin/.
        _input.Take(Slashes);
        Note(match.Index, WordRole.Expression, field);
        return SearchTerms.Matches(FieldSyntax.Quote(field), body, match.Groups["caseless"].Success);
    }

    private void ReadTerm(int at)
    {
        if (TakeExpression(SearchTerms.Line) is { } expression)
        {
            Term(expression, at);
            return;
        }

        if (TakeQuotedField() is { } quoted && TryComparison(quoted.Token, at)) return;
        _input.At = at;
        var value = _input.Next();
        if (value.Token.Kind == TokenKind.Word)
        {
            if (TryExists(value.Token.Text, at) || TryComparison(value.Token, at)) return;
            Note(at, WordRole.Text);
        }

        if (_isStrict) StrictSyntax.CheckText(_entered, value.Token, IsField, isAfterComparison: at == _comparisonEnd);
        Term(SearchTerms.InLine(value), at);
    }

    private SearchValue? TakeQuotedField()
    {
        var (at, end) = (_input.At, _input.At);
        if (FieldSyntax.ReadQuoted(_entered, ref end) is not { } name || name is "message" or "tags" || !IsField(name)) return null;
        _input.At = end;
        return new(new(TokenKind.Word, name, at + 1), name);
    }

    private bool TryExists(string word, int at)
    {
        var next = _input.At;
        if (word is "exists" or "EXISTS" && (TakeQuotedField() ?? _input.Next()).Token is { Kind: TokenKind.Word } name
            && IsField(name.Text))
        {
            Note(next, WordRole.Field);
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
        _words.Add(new(at, field.Text, WordRole.Field));
        if (comparison.Groups["not"].Success) Modify(negates: true, at);
        Term(field.InCondition, at);
        Write(comparison.Groups["name"].Value.ToLowerInvariant(), comparison.Index);
        var compared = comparison.Groups["name"].Value.ToUpperInvariant() is "==" or "!=" or "IN" or "HAS" ? _shapeOf(field.Text) : null;
        if (comparison.Value == "same_as" && TakeQuotedField() is { Token: var other }) Write(other.InCondition, other.Column - 1);
        else for (var isInList = Copy(compared) == "("; isInList && !_input.IsAtEnd;) isInList = Copy(compared) != ")";
        _comparisonEnd = _input.At;
        return true;
    }

    private string Copy(FieldShape? compared)
    {
        var value = _input.Next();
        var token = value.Token;
        if (_isStrict) StrictSyntax.CheckValue(token, hasLiteralWildcard: compared is not null && value.HasWildcard);
        if (token.Kind != TokenKind.End) Write(SearchTerms.Literal(compared, token), token.Column - 1);
        return token.InCondition;
    }

    private SearchValue Value()
    {
        var value = _input.Next();
        if (_isStrict) StrictSyntax.CheckValue(value.Token);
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
        _levels.Push(new(field) { ListsOptions = field is not null && ListsOptions(field) });
    }

    // KQL reads f:(-t or -c) as two values. As exclusions, they would match every event.
    private bool ListsOptions(string field)
    {
        if (SearchTerms.IsFullText(field) || _shapeOf(field)?.Kind != FieldKind.Text || _input.Peek(Alternatives) is not { } list)
            return false;
        var options = list.Groups["value"].Captures.Count(value => value.Value is ['-', not '-', ..]);
        return options >= (ConditionField.TryParseInSearch(field, out _) ? 2 : 1);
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

    private void Note(int at, WordRole role, string? field = null) => _words.Add(new(at, _entered[at.._input.At].TrimEnd(), role, field));

    /// <summary>The whole search or a pair of parentheses, whose values belong to a field in <c>FIELD:(...)</c>.</summary>
    private sealed record Level(string? Field)
    {
        public bool ListsOptions { get; init; }

        public bool HasOr { get; set; }

        public SearchWord? Prefix { get; set; }
    }
}
