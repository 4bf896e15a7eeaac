using System.Text.RegularExpressions;
using Massif.Events;
using static Massif.Client.Queries.Foreign.ForeignScanner;

namespace Massif.Client.Queries.Foreign;

/// <summary>Translates the conditions of ES|QL and KQL.</summary>
/// <remarks>A test of null is neither true nor false there, but false in Massif. So each part is translated for both outcomes.</remarks>
/// <param name="input">The query.</param>
/// <param name="values">Reads its values.</param>
/// <param name="isKusto">Whether it is KQL, where a missing text is empty instead of null.</param>
/// <param name="isInFilter">Whether to write a filter, which can only compare fields with literals.</param>
internal sealed partial class PipedConditions(ForeignScanner input, PipedValues values, bool isKusto, bool isInFilter)
{
    /// <summary>Reads a condition.</summary>
    public Clause Read() => ReadAny().IfTrue;

    private static Outcomes Either(List<Outcomes> parts) =>
        new(Clause.Any([.. parts.Select(part => part.IfTrue)]), Clause.All([.. parts.Select(part => part.IfFalse)]));

    private static Outcomes Certain(Clause test) => new(test, test.Negated());

    private Outcomes ReadAny()
    {
        List<Outcomes> parts = [ReadAll()];
        while (input.Take("or")) parts.Add(ReadAll());
        return Either(parts);
    }

    private Outcomes ReadAll()
    {
        List<Outcomes> opposites = [values.Nested(ReadPart).Opposite];
        while (input.Take("and")) opposites.Add(values.Nested(ReadPart).Opposite);
        return Either(opposites).Opposite;
    }

    private Outcomes ReadPart()
    {
        if (input.Take("not")) return values.Nested(ReadPart).Opposite;
        if (input.Take("(")) return Closed(ReadAny());
        if (input.Take(TestFunction()) is { } call) return Closed(ReadCall(call.Groups["name"].Value.ToUpperInvariant()));
        var subject = ReadSubject();
        if (input.TakeAny("==", "!=", "<=", ">=", "<", ">") is { } comparison) return Compare(subject, comparison);
        return isKusto ? ReadKustoTest(subject) : ReadEsqlTest(subject);
    }

    private Outcomes Closed(Outcomes inner)
    {
        input.Require(")");
        return inner;
    }

    private Term ReadSubject()
    {
        var at = input.At;
        var subject = values.Read();
        return subject.IsName || (!isInFilter && subject.Literal is null) ? subject : throw input.Untranslated(at);
    }

    private Term ReadValue(Term subject)
    {
        var at = input.At;
        var value = values.Read();
        if (FieldNames.TryParse(subject.Text, out var field) && FieldNames.KindOf(field) == FieldKind.Time)
            value = PipedValues.InUtc(value);
        return value with { Text = isInFilter ? value.Literal ?? throw input.Untranslated(at) : PipedValues.OnRightSide(value) };
    }

    private Outcomes Compare(Term subject, string comparison)
    {
        var value = ReadValue(subject);
        var isEquality = comparison is "==" or "!=";
        var test = new Clause($"{subject.Text} {(isEquality ? "==" : comparison)} {value.Text}");
        var outcomes = isKusto && isEquality ? Certain(test) : UnlessNull(test, [.. subject.Fields, .. value.Fields]);
        return comparison == "!=" ? outcomes.Opposite : outcomes;
    }

    private Outcomes UnlessNull(Clause test, IReadOnlyList<string> fields) =>
        new(test, Clause.All([.. fields.Distinct().Select(field => Clause.Exists(field, isInFilter)), test.Negated()]));

    private Outcomes ReadCall(string function)
    {
        var subject = ReadSubject();
        if (function.StartsWith("IS", StringComparison.Ordinal))
        {
            var exists = Certain(Clause.Exists(subject.Text, isInFilter));
            return function.StartsWith("ISNOT", StringComparison.Ordinal) ? exists : exists.Opposite;
        }

        input.Require(",");
        var tests = input.List(input.Text).Select(Quote).Select(value => new Clause(function switch
        {
            "STARTS_WITH" => $"{subject.Text} starts_with {value}",
            "ENDS_WITH" => $"{subject.Text} ends_with {value}",
            _ => isInFilter ? $"{subject.Text} == {value}" : $"cidrmatch({subject.Text}, {value})",
        }));
        return UnlessNull(Clause.Any([.. tests]), subject.Fields);
    }

    private Outcomes ReadEsqlTest(Term subject)
    {
        var isNullTest = input.Take("is");
        var isNegated = input.Take("not");
        Outcomes outcomes;
        if (isNullTest && input.Take("null")) outcomes = Certain(Clause.Exists(subject.Text, isInFilter)).Opposite;
        else if (input.Take("in")) outcomes = UnlessNull(IsIn(subject), subject.Fields);
        else if (input.Take("like")) outcomes = UnlessNull(TextTests.Wildcards(subject.Text, input.Text()), subject.Fields);
        else if (input.Take("rlike")) outcomes = UnlessNull(Clause.Matches(subject.Text, $"^(?:{input.Text()})$"), subject.Fields);
        else throw input.Untranslated();
        return isNegated ? outcomes.Opposite : outcomes;
    }

    private Outcomes ReadKustoTest(Term subject)
    {
        var at = input.At;
        var name = input.Require(KustoOperator());
        var positive = name == "!~" ? "=~" : name.TrimStart('!');
        var outcomes = positive switch
        {
            "between" => Between(subject),
            "in" => Certain(IsIn(subject)),
            "in~" => Certain(Clause.Any(Texts("=~"))),
            "has_any" => Certain(Clause.Any(Texts("has"))),
            "has_all" => Certain(Clause.All(Texts("has"))),
            "matches" when input.Take("regex") => Certain(Clause.Matches(subject.Text, input.Text())),
            _ => Certain(TextTests.OfKusto(subject.Text, positive, input.TakeText()) ?? throw input.Untranslated(at)),
        };
        return name.StartsWith('!') ? outcomes.Opposite : outcomes;

        List<Clause> Texts(string test) => InParentheses(() => TextTests.OfKusto(subject.Text, test, input.Text())!);
    }

    private Outcomes Between(Term subject)
    {
        input.Require("(");
        var low = new Clause($"{subject.Text} >= {ReadValue(subject).Text}");
        input.Require("..");
        var high = new Clause($"{subject.Text} <= {ReadValue(subject).Text}");
        return Closed(UnlessNull(Clause.All(low, high), subject.Fields));
    }

    private Clause IsIn(Term subject) =>
        new($"{subject.Text} in ({string.Join(", ", InParentheses(() => ReadValue(subject).Text))})");

    private List<T> InParentheses<T>(Func<T> read)
    {
        input.Require("(");
        var items = input.List(read);
        input.Require(")");
        return items;
    }

    [GeneratedRegex(@"\G(?<name>is(not)?(null|empty)|ipv4_is_in_range|(?i:starts_with|ends_with|cidr_match))\s*\(")]
    private static partial Regex TestFunction();

    [GeneratedRegex(@"\G([=!]~|!?[a-z_]+~?)")]
    private static partial Regex KustoOperator();

    private sealed record Outcomes(Clause IfTrue, Clause IfFalse)
    {
        public Outcomes Opposite => new(IfFalse, IfTrue);
    }
}
