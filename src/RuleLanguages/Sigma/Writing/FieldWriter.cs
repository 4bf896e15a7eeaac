using System.Globalization;
using Massif.Events;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>Writes the test of one field that the events can have.</summary>
internal static class FieldWriter
{
    /// <summary>Writes a test that is true if the field has one of the values.</summary>
    /// <param name="field">The name of the field in Massif.</param>
    /// <param name="values">The values.</param>
    public static Condition Write(string field, IReadOnlyList<SigmaValue> values)
    {
        var kind = FieldNames.TryParse(field, out var known) ? FieldNames.KindOf(known) : FieldKind.Text;
        var (patterns, exact, tests) = (new List<string>(), new List<string>(), new List<string>());
        foreach (var value in values)
        {
            switch (value)
            {
                case TextValue { Text.Pieces.IsEmpty: true } or NullValue: // A parser leaves out an empty value.
                    tests.Add($"not exists {field}");
                    break;
                case TextValue text when IsExact(kind, text.Text):
                    exact.Add(text.Text.Plain);
                    break;
                case TextValue { Text.IsPlain: true } text when kind == FieldKind.Word || FieldNames.IsInHeader(known):
                    exact.Add(ConditionText.Word(text.Text.Plain.ToLowerInvariant())); // These words have no upper case.
                    break;
                case TextValue { IsCased: true } text when kind == FieldKind.Text:
                    tests.Add(Cased(field, text.Text));
                    break;
                case TextValue text:
                    patterns.AddRange(LetterCaseVariants.Of(text.Text).Select(Quoted.Pattern));
                    if (!LetterCaseVariants.AreComplete(text.Text))
                        tests.Add($"{field} matches {ConditionText.Text("(?i)" + Quoted.Expression(text.Text))}");
                    break;
                case NetworkValue network when kind == FieldKind.Address:
                    exact.Add(network.Network);
                    break;
                case NetworkValue network:
                    patterns.AddRange(NetworkPatterns.Of(network.Network).Select(ConditionText.Text));
                    break;
                case TimeValue time:
                    patterns.AddRange(TimePatterns.Of(time.Unit, time.Number).Select(ConditionText.Text));
                    break;
                default:
                    tests.Add(Single(field, value));
                    break;
            }
        }

        if (exact.Count > 0) tests.Insert(0, ConditionText.Test(field, "==", "in", exact));
        if (patterns.Count > 0) tests.Insert(0, ConditionText.Test(field, "like", "like", patterns));
        return tests.Count == 1 ? Condition.Of(tests[0]) : new Condition(string.Join(" or ", tests), "or", []);
    }

    private static string Single(string field, SigmaValue value) => value switch
    {
        ExpressionValue expression => $"{field} matches {ConditionText.Text(ExpressionOf(expression))}",
        LimitValue limit => $"{field} {limit.Operator} {WholeNumber(limit)}",
        FieldValue { IsOpenAtStart: false, IsOpenAtEnd: false } other => $"{field} same_as {other.Field}",
        FieldValue => throw new SigmaException("'fieldref' cannot be combined with 'contains', 'startswith' or 'endswith'"),
        ExistsValue exists => exists.Exists ? $"exists {field}" : $"not exists {field}",
        _ => throw new InvalidOperationException($"There is no way to write {value}."),
    };

    /// <summary>Returns a regular expression with its options.</summary>
    public static string ExpressionOf(ExpressionValue value) =>
        value.Options.Length > 0 ? $"(?{string.Concat(value.Options.Distinct())}){value.Expression}" : value.Expression;

    // Numbers and addresses are compared as such, unless the value is a pattern or something else.
    private static bool IsExact(FieldKind kind, SigmaText text) => text.IsPlain && kind switch
    {
        FieldKind.Number => long.TryParse(text.Plain, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _),
        FieldKind.Address => IpAddress.TryParse(System.Text.Encoding.UTF8.GetBytes(text.Plain), out _),
        _ => false,
    };

    private static string Cased(string field, SigmaText text) => text.Pieces switch
    {
        [{ Kind: PieceKind.Text } one] => $"{field} == {ConditionText.Text(one.Text)}",
        [{ Kind: PieceKind.Text } one, { Kind: PieceKind.Any }] => $"{field} starts_with {ConditionText.Text(one.Text)}",
        [{ Kind: PieceKind.Any }, { Kind: PieceKind.Text } one] => $"{field} ends_with {ConditionText.Text(one.Text)}",
        [{ Kind: PieceKind.Any }, { Kind: PieceKind.Text } one, { Kind: PieceKind.Any }] =>
            $"{field} contains {ConditionText.Text(one.Text)}",
        _ => $"{field} matches {ConditionText.Text(Quoted.Expression(text))}",
    };

    // Fields have whole numbers: less than 1.5 means less than 2.
    private static string WholeNumber(LimitValue limit) =>
        (limit.Operator is "<" or ">=" ? Math.Ceiling(limit.Number) : Math.Floor(limit.Number)).ToString("0", CultureInfo.InvariantCulture);
}
