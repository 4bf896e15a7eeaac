using System.Text.RegularExpressions;

namespace Massif.Cep.Stages;

/// <summary>Translates a <c>where</c> stage that reads unchanged events into the rule language.</summary>
public static partial class StageFilter
{
    private static readonly string[] Connectives = ["(", ")", "and", "or", "not"];
    private static readonly string[] TextOperators = ["contains", "starts_with", "ends_with", "like", "matches"];
    private static readonly string[] Operators = ["==", "!=", "<=", ">=", "<", ">", "=", .. TextOperators];

    /// <summary>Returns the condition for what follows <c>where</c>; null if no condition is known to mean the same.</summary>
    public static string? ConditionOf(string text)
    {
        try
        {
            return AsFilter(text) ?? (AsTests(new(text) { At = 0 }) is { } tests && EventFilter.TryParseSearch(tests, out _, out _)
                ? tests
                : null);
        }
        catch (PredicateException)
        {
            return null;
        }
    }

    internal static ExactNumber? TakeSigned(StageScanner input) => input.Take("-") ? -input.TakeNumber() : input.TakeNumber();

    internal static string TakeName(StageScanner input) => input.Name(at => StageScanner.IsNamePart(input.Source[at]));

    // What the stage itself evaluates as a filter.
    private static string? AsFilter(string text)
    {
        var parser = new ExpressionParser(new(text) { At = 0 }, new(new()));
        try
        {
            _ = parser.Any();
        }
        catch (PredicateException)
        {
            // Ranges and other forms are valid only as filters.
        }

        return parser.HasComputed ? null : StageParser.FilterOf(text, new(new()))?.Sources[0];
    }

    // Comparisons of a field with a literal, which can use short names, durations and the escapes of stages.
    private static string? AsTests(StageScanner input)
    {
        var parts = new List<string>();
        while (!input.IsAtEnd)
        {
            if ((Array.Find(Connectives, input.Take) ?? TakeTest(input)) is not { } part) return null;
            parts.Add(part);
        }

        return string.Join(' ', parts);
    }

    private static string? TakeTest(StageScanner input)
    {
        var call = input.Take(ExpressionParser.CallStart())?.Groups[1].Value.ToUpperInvariant();
        if (!char.IsLetter(input.Next) && input.Next is not ('`' or '_')) return null;
        var field = FieldSyntax.Quote(EventInputs.FullName(TakeName(input)));
        if (call is not null)
            return call is "ISNULL" or "ISNOTNULL" && input.Take(")") ? $"{(call == "ISNULL" ? "not " : "")}exists {field}" : null;
        if (Array.Find(Operators, input.Take) is not { } op) return null;
        var isInSingleQuotes = input.Next == '\'';
        var value = input.Next is '"' or '\'' ? input.Quoted()
            : input.Peek(PlainWord()) is { } word && !EventInputs.IsField(word.Value) ? input.Take(PlainWord())!.Value
            : null;
        if (isInSingleQuotes && EventInputs.IsField(value!)) return null;
        if (op == "like" && Comparisons.IsSqlPattern(value ?? "")) value = Comparisons.WildcardsOf(value!);
        if (TextOperators.Contains(op)) return value is null ? null : $"{field} {op} {Token.InQuotes(value)}";
        if (value is not null && (op[0] is '<' or '>' || IsValue.HasType(value))) return null;
        value = value is not null ? Token.InQuotes(value) : input.Peek(LeadingZero()) is null ? TakeSigned(input)?.ToString() : null;
        return value is null ? null : $"{field} {(op == "=" ? "==" : op)} {value}";
    }

    [GeneratedRegex(@"\G[A-Za-z/][\w/-]*(?![^\s)])")]
    private static partial Regex PlainWord();

    [GeneratedRegex(@"\G0[0-9]")]
    private static partial Regex LeadingZero();
}
