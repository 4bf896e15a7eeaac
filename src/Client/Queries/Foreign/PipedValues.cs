using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Client.Queries.Foreign;

/// <summary>A value in the syntax of Massif's stages.</summary>
/// <param name="Text">The expression.</param>
/// <param name="Fields">The fields without which it is null.</param>
internal sealed record Term(string Text, params IReadOnlyList<string> Fields)
{
    /// <summary>Gets the same on the right side of a filter's comparison; null if it is not a literal.</summary>
    public string? Literal { get; init; }

    public bool IsName => Fields is [var only] && only == Text;
}

/// <summary>Translates the names, literals, arithmetic and functions of ES|QL and KQL.</summary>
internal sealed partial class PipedValues(ForeignScanner input, bool isKusto)
{
    private const string Now = "now()";
    private const int MaxDepth = 32;

    private static readonly Dictionary<string, string> Functions = new(StringComparer.OrdinalIgnoreCase)
    {
        ["tolower"] = "lower",
        ["to_lower"] = "lower",
        ["toupper"] = "upper",
        ["to_upper"] = "upper",
        ["strlen"] = "len",
        ["length"] = "len",
        ["tostring"] = "tostring",
        ["to_string"] = "tostring",
        ["abs"] = "abs",
        ["round"] = "round",
        ["sqrt"] = "sqrt",
        ["ceil"] = "ceil",
        ["ceiling"] = "ceil",
        ["coalesce"] = "coalesce",
        ["strcat"] = "concat",
        ["concat"] = "concat",
        ["bin"] = "bin",
        ["bucket"] = "bin",
        ["date_trunc"] = "bin",
    };

    private int _depth;

    /// <summary>Reads the name of a field or column.</summary>
    public string Name()
    {
        var name = input.Require(FieldName());
        return isKusto && name is "TimeGenerated" or "Timestamp" ? "@timestamp" : name;
    }

    /// <summary>Consumes <c>NAME =</c>, and returns the name; null if that is not next.</summary>
    public string? TakeAssignment()
    {
        var at = input.At;
        var isAssignment = input.Take(FieldName()) is not null && input.Take(SingleEquals()) is not null;
        input.At = at;
        if (!isAssignment) return null;
        var name = Name();
        input.Require("=");
        return name;
    }

    public Term Read()
    {
        var left = Product();
        while (input.TakeAny("+", "-") is { } sign)
        {
            var right = Product();
            var isRelativeTime = left.Text == Now && MassifDuration().IsMatch(right.Text);
            left = Join(left, sign, right) with { Literal = isRelativeTime ? $"now{sign}{right.Text}" : null };
        }

        return left;
    }

    /// <summary>Reads a part that can contain itself.</summary>
    public T Nested<T>(Func<T> read)
    {
        if (++_depth > MaxDepth) throw input.Untranslated();
        var part = read();
        _depth--;
        return part;
    }

    // In a stage, a bare word after a comparison would be a value.
    public static string OnRightSide(Term term) => term.IsName && !term.Text.StartsWith('`') ? $"`{term.Text}`" : term.Text;

    /// <summary>Returns a date or a time without a zone as an instant in UTC, and any other value as it is.</summary>
    /// <remarks>Massif would read it in the user's zone, and a date in a filter as the whole day.</remarks>
    public static Term InUtc(Term value)
    {
        if (TimeWithoutZone().Match(value.Text) is not { Success: true } match) return value;
        var time = match.Groups["time"].Success ? match.Groups["time"].Value : "00:00:00";
        return Constant(ForeignScanner.Quote($"{match.Groups["date"].Value}T{time}Z"));
    }

    private static Term EmptyIfMissing(Term term) => term.Literal is null ? new($"coalesce({term.Text}, \"\")") : term;

    private static Term Join(Term left, string sign, Term right) =>
        new($"{left.Text} {sign} {right.Text}", [.. left.Fields, .. right.Fields]);

    private static Term Constant(string text) => new(text) { Literal = text };

    private Term Product()
    {
        var left = Primary();
        for (var at = input.At; input.TakeAny("*", "/", "%") is { } sign; at = input.At)
        {
            var right = Primary();
            if (sign == "/" && right.Literal?.Contains('.', StringComparison.Ordinal) != true)
                throw new UntranslatedException(at, "There is no translation for '/', because Massif has no division of integers");
            left = Join(left, sign, right);
        }

        return left;
    }

    private Term Primary()
    {
        var at = input.At;
        if (input.TakeText() is { } text) return Constant(ForeignScanner.Quote(text));
        if (input.Take(Duration()) is { } duration) return new(duration.Groups["count"].Value + UnitOf(duration.Groups["unit"].Value));
        if (input.Take(Number()) is { } number) return Constant(number.Value);
        if (input.TakeAny("true", "false") is { } truth) return Constant(truth);
        if (input.Take("null")) throw input.Untranslated(at);
        if (input.Take(DateTimeLiteral()) is { } time) return InUtc(Constant(ForeignScanner.Quote(time.Groups["time"].Value)));
        if (input.Take("("))
        {
            var inner = Nested(Read);
            input.Require(")");
            return new($"({inner.Text})", inner.Fields);
        }

        var name = Name();
        return input.Take("(") ? Nested(() => Call(name.ToLower(CultureInfo.InvariantCulture), at)) : new(name, name);
    }

    private static string UnitOf(string unit) => unit.StartsWith("milli", StringComparison.OrdinalIgnoreCase) || unit == "ms"
        ? "ms"
        : char.ToLowerInvariant(unit[0]).ToString();

    private Term Call(string name, int at)
    {
        if (name == "now" && input.Take(")")) return new(Now) { Literal = "now" };
        if (name != "ago" && !Functions.ContainsKey(name)) throw input.Untranslated(at);
        var arguments = input.List(Read);
        input.Require(")");
        if (name == "date_trunc") arguments.Reverse();
        if (name == "strcat") arguments = arguments.ConvertAll(EmptyIfMissing);

        // With a number, BUCKET may mean a count of buckets.
        var needsDuration = name is "ago" or "bucket" or "date_trunc";
        if (needsDuration && !MassifDuration().IsMatch(arguments[^1].Text)) throw input.Untranslated(at);
        if (name == "ago") return new($"{Now} - {arguments[0].Text}") { Literal = $"now-{arguments[0].Text}" };
        var fields = name == "coalesce" ? [] : arguments.SelectMany(argument => argument.Fields).ToList();
        return new($"{Functions[name]}({string.Join(", ", arguments.Select(argument => argument.Text))})", fields);
    }

    [GeneratedRegex(@"\G([\p{L}_@][\w@]*(\.[\w@]+)*|`[^`\\]+`)")]
    private static partial Regex FieldName();

    [GeneratedRegex(@"\G=(?![=~])")]
    private static partial Regex SingleEquals();

    [GeneratedRegex(@"\G-?[0-9]+(\.[0-9]+)?(?!\w)")]
    private static partial Regex Number();

    [GeneratedRegex(@"\G(?<count>[0-9]+)\s*(?<unit>ms|min|sec|[smhdw]|(?i:(millisecond|second|minute|hour|day|week)s?))\b")]
    private static partial Regex Duration();

    [GeneratedRegex("^[0-9]+(ms|[smhdw])$")]
    private static partial Regex MassifDuration();

    [GeneratedRegex("""\Gdatetime\(\s*["']?(?<time>[0-9][0-9TZ:.-]*)["']?\s*\)""")]
    private static partial Regex DateTimeLiteral();

    [GeneratedRegex("""^"(?<date>[0-9]{4}-[0-9]{2}-[0-9]{2})([T ](?<time>[0-9]{2}:[0-9:.]+))?"$""")]
    private static partial Regex TimeWithoutZone();
}
