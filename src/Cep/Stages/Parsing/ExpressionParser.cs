using System.Text.RegularExpressions;
using static Massif.Cep.Stages.StageScanner;

namespace Massif.Cep.Stages;

/// <summary>Reads the expressions of <c>where</c>, <c>eval</c> and aggregates.</summary>
/// <remarks>
/// <code>
/// any     = all { "or" all }
/// all     = test { "and" test }
/// test    = "not" test | "exists" primary | sum [ [ "not" ] operator values ]
/// sum     = product { ( "+" | "-" | "." ) product }
/// product = primary { ( "*" | "/" | "%" ) primary }
/// primary = "-" primary | "(" any ")" | number | text | name | function "(" [ any { "," any } ] ")"
/// </code>
/// As in a filter, a test of a missing value is false, and <c>a != b</c> means <c>not a == b</c>.
/// </remarks>
internal sealed partial class ExpressionParser(StageScanner input, StageScope scope)
{
    private const int DepthMax = 50, OperandsMax = 500;

    private static readonly string[] Operators =
    [
        "==", "!=", "<>", "<=", ">=", "<", ">", "=", ":",
        "in", "has", "like", "matches", "contains", "starts_with", "ends_with", "listed_in",
    ];

    private int _depth, _operands;

    /// <summary>Gets whether it has read something that a filter would take for a name or a text.</summary>
    public bool HasComputed { get; private set; }

    public Operand Any()
    {
        var left = All();
        while (input.Take("or") || input.Take("||")) left = Join(left, All(), decisive: true);
        return left;
    }

    /// <summary>Consumes the name of a column such as <c>avg(labels.took)</c>, if one is next.</summary>
    public StageColumn? TakeAggregateColumn()
    {
        if (input.Peek(SimpleCall()) is not { } call || scope.FindColumn(call.Value) is not { } column) return null;
        input.At += call.Length;
        return column;
    }

    [GeneratedRegex(@"\G([A-Za-z_]\w*)\(")]
    public static partial Regex CallStart();

    private static Operand Join(Operand left, Operand right, bool decisive) =>
        new(row => FieldValue.Of(left.Of(row).IsTrue == decisive ? decisive : right.Of(row).IsTrue), left.At);

    private Operand All()
    {
        var left = Test();
        while (input.Take("and") || input.Take("&&")) left = Join(left, Test(), decisive: false);
        return left;
    }

    private Operand Test()
    {
        if (input.Take("not") || input.Take("!")) return Nested(Test).Negated();
        if (input.Take("exists")) return Primary().Passes((_, _) => true);
        var left = Sum();
        if (input.Take(NullTest()) is { } test)
            return test.Groups[1].Success ? left.Passes((_, _) => true) : left.Passes((_, _) => true).Negated();
        var isNegated = input.Take("not");
        if (Array.Find(Operators, input.Take) is not { } name) return isNegated ? throw input.Expected("in or like") : left;
        if (name == ":") name = Array.Find(Operators[..7], input.Take) ?? name;
        var values = Values(name, isAfterShortName: left.Field is { } field && !scope.Knows(field));
        HasComputed |= name == "like" && values.Exists(value => Comparisons.IsSqlPattern(value.FixedText()));
        if (left.Literal is { Type: FieldType.Text, Text: var quoted } && values.TrueForAll(value => value.Literal is not null))
            left = Operand.Column(scope.Resolve(quoted, left.At), left.At);
        var any = values.Select(right => Comparisons.Create(name, left, right, scope))
            .Aggregate((x, y) => Join(x, y, decisive: true));
        return isNegated != name is "!=" or "<>" ? any.Negated() : any;
    }

    private List<Operand> Values(string name, bool isAfterShortName)
    {
        if (name is not ("in" or ":" or "like") || !input.Take("(")) return [Value(name, isAfterShortName)];
        var values = new List<Operand>();
        do values.Add(Value(name, isAfterShortName));
        while (input.Take(",") || input.Take("or"));
        input.Require(")");
        return values;
    }

    // On the right side, a word that names no field is a value, as in a filter.
    private Operand Value(string name, bool isAfterShortName)
    {
        var at = input.At;
        if (input.Peek(BareWord())?.Value is { } word && IsValue(word))
        {
            var isName = char.IsLetter(word[0]) && word.All(IsNamePart) && !bool.TryParse(word, out _);
            if (isName && isAfterShortName && name is "==" or "=" or "!=" or "<>")
                throw Error(at, $"write \"{word}\" for the text, or labels.{word} for the field");
            input.At += word.Length;
            return Operand.Constant(FieldValue.InferScalar(word), at);
        }

        var right = Sum();
        HasComputed |= right.Literal is null or { IsNull: true };
        if (right.Literal is { IsNull: true }) throw Error(at, "nothing equals null. Use isnull(FIELD) or isnotnull(FIELD)");
        return right;

        bool IsValue(string word)
        {
            if (word[0] is '[' or '{') throw Error(at, "a range works only on the fields of events. Use >= and <=");
            if (name == ":" && word is ['/', .., '/'] or ['/', .., '/', 'i'])
                throw Error(at, "put a path in quotes. For a regular expression, write FIELD matches \"EXPRESSION\"");
            if (name is ":" or "listed_in" or "like" || DateOrAddress().IsMatch(word)) return true;
            if (name is "<" or "<=" or ">" or ">=" || word == "null") return false;
            if (word is ['0', >= '0' and <= '9', ..]) return true;
            var isNumber = new StageScanner(input.Source) { At = word[0] == '-' ? at + 1 : at }.TakeNumber() is not null;
            return !isNumber && !scope.Knows(string.Concat(word.TakeWhile(IsNamePart)));
        }
    }

    private Operand Sum() => Chain("+-.", () => Chain("*/%", Primary));

    private Operand Chain(string operators, Func<Operand> read)
    {
        var left = read();
        while (input.Next is var sign && operators.Contains(sign, StringComparison.Ordinal))
        {
            input.At++;
            var right = read();
            var isText = sign == '.' || (sign == '+' && (left.IsText || right.IsText));
            left = Call(isText ? "concat" : sign.ToString(), [left, right], left.At) with { IsText = isText };
        }

        return left;
    }

    private Operand Call(string name, List<Operand> arguments, int at)
    {
        HasComputed = true;
        return new(StageFunctions.Create(new(name, arguments, input.Since(at), at, scope)), at);
    }

    private Operand Nested(Func<Operand> read)
    {
        if (++_depth > DepthMax) throw Error(input.At, $"more than {DepthMax} nested levels");
        var inner = read();
        _depth--;
        return inner;
    }

    private Operand Primary()
    {
        var at = input.At;
        if (++_operands > OperandsMax) throw Error(at, $"an expression can have at most {OperandsMax} operands");
        if (input.TakeNumber() is { } number)
        {
            HasComputed |= char.IsLetter(input.Since(at)[^1]);
            return Operand.Constant(FieldValue.Of(number), at) with { Written = input.Since(at) };
        }

        if (input.Next is '"' or '\'') return Quoted(mayBeName: input.Next == '\'', at);
        if (input.Take("-")) return Call("-", [Operand.Constant(FieldValue.Of(0), at), Nested(Primary)], at);
        if (input.Take("("))
        {
            var inner = Nested(Any);
            input.Require(")");
            return inner with { At = at };
        }

        if (TakeAggregateColumn() is { } column) return Operand.Column(column, at);
        HasComputed |= input.Peek(CallStart()) is not null;
        if (input.Take(CallStart()) is { } call) return Call(call.Groups[1].Value.ToLowerInvariant(), Arguments(), at);
        if (input.Take("true")) return Operand.Constant(FieldValue.Of(true), at);
        if (input.Take("false")) return Operand.Constant(FieldValue.Of(false), at);
        if (input.Take("null")) return Operand.Constant(default, at);
        if (!IsNamePart(input.Next) && input.Next != '`') throw input.Expected("a field, a number or a text in quotes");
        if (input.Next is '“' or '„' or '‘') throw Error(at, "typographic quotes do not delimit text. Use \"");
        return Operand.Column(scope.Resolve(input.Name(offset => ContinuesName(at, offset)), at), at);
    }

    // Single quotes are for text in PPL and in filters, but SPL needs them around every name with a dot.
    private Operand Quoted(bool mayBeName, int at) =>
        input.Quoted() is var text && mayBeName && text.AsSpan().ContainsAny('.', '(') && scope.Knows(text)
            ? Operand.Column(scope.Resolve(text, at), at)
            : Operand.Constant(FieldValue.Of(text), at);

    // labels.x-request-id is a name, whereas labels.sent-labels.read and labels.size/1024 are arithmetic, and a."b" concatenates.
    private bool ContinuesName(int start, int at)
    {
        var text = input.Source;
        if (text[at] == '.' && at + 1 < text.Length && IsQuote(text[at + 1])) return text.AsSpan(start..at) is "labels";
        if (IsNamePart(text[at])) return true;
        if (text[at] is not ('-' or '/') || !text.AsSpan(start).StartsWith("labels.")) return false;
        var next = string.Concat(text.Skip(at + 1).TakeWhile(IsNamePart));
        return next.Length > 0 && char.IsLetter(next[0]) && !CallStart().IsMatch(text, at + 1)
            && scope.FindColumn(next) is null
            && !(next.Contains('.', StringComparison.Ordinal) && (next == "labels." || scope.Knows(next)));
    }

    private List<Operand> Arguments()
    {
        var arguments = new List<Operand>();
        if (input.Take(")")) return arguments;
        do arguments.Add(Nested(Any));
        while (input.Take(","));
        input.Require(")");
        return arguments;
    }

    [GeneratedRegex(@"\G[\w.]+\([^()]*\)")]
    private static partial Regex SimpleCall();

    [GeneratedRegex("""\G(?>[^\s,()|&"'`=<>]+)(?![("'`])""")]
    private static partial Regex BareWord();

    [GeneratedRegex(@"^([0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]+\.[0-9]+\.[0-9]|[0-9A-Fa-f]*:|[0-9A-Fa-f]{8}-[0-9A-Fa-f]{4}-)")]
    private static partial Regex DateOrAddress();

    [GeneratedRegex(@"\G(?i)is\s+(not\s+)?null\b")]
    private static partial Regex NullTest();
}
