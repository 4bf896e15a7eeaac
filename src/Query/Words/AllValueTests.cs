using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Creates the conditions on <see cref="ConditionField.AllValues"/>, which is what a term without a field searches.</summary>
internal static class AllValueTests
{
    private const int Notice = 5; // An event without a level has it too, so the edge adds a label if a shipper sends this one.

    /// <summary>Returns the error for an operator that it does not have.</summary>
    public static PredicateException Unsupported(Token at) =>
        new(at, $"'{ConditionField.AllValuesName}' is followed by like, contains, matches, or has and an address or network");

    /// <summary>Returns the test of patterns.</summary>
    public static Condition Like(List<Token> patterns, PatternBudget budget)
    {
        var literal = patterns is [var only] ? only.Text : "";
        var inValues = new AnyValuePasses(new IsLike(patterns, budget, Dialect.Decoded), literal);
        var levels = patterns.Aggregate(0UL, (all, pattern) => all | LevelNamedBy(pattern.Text));
        return levels == 0 ? inValues : new AnyOf([inValues, OfShipper(levels)]);
    }

    /// <summary>Returns whether a pattern for a field could be hidden by the escapes in a message that is a JSON object.</summary>
    public static bool MayBeEscaped(ConditionField field, Token pattern) => field is { IsLabel: false, Field: EventField.Message }
        && pattern.Text is ['*', .., '*']
        && pattern.Text.Any(one => one is '"' or '/' or '<' or '>' or '&' or '\\' || !char.IsAscii(one));

    /// <summary>Returns the test of such a message as it is, or with its escapes decoded. Winlogbeat's events have that form.</summary>
    public static Condition InMessage(ConditionField message, TextTest test)
    {
        var isJson = new TextStartsWith(EventField.Message, "{"u8.ToArray());
        var anywhere = new AnyValuePasses(test); // It lets indexes skip events.
        return new AnyOf([new TextPasses(message, test), new AllOf([isJson, anywhere, new TextPasses(message, new Unescaped(test))])]);
    }

    /// <summary>Returns the test of a text, in which upper and lower case differ.</summary>
    public static Condition Contains(Token value) => new AnyValuePasses(new ContainsText(Encoding.UTF8.GetBytes(value.Text)), value.Text);

    /// <summary>Returns the test of a regular expression. An anchor also applies to a message that is only a part of the line.</summary>
    public static Condition Matches(Token expression, TextTest test) => expression.Text.AsSpan().ContainsAny('^', '$')
        ? new AnyOf([new AnyValuePasses(test), new TextPasses(new(EventField.Message, ""), test)])
        : new AnyValuePasses(test);

    /// <summary>Returns the test of an address or a network.</summary>
    public static Condition HasAddress(Token value)
    {
        var (first, last) = TokenValues.Network(value);
        return new AnyValuePasses(new ContainsAddress(first, last));
    }

    // Only the whole name counts, because "informational" contains "format".
    private static ulong LevelNamedBy(string pattern) =>
        pattern is ['*', .. var word, '*'] && Ascii.IsValid(word)
        && FieldTests.WordsOf(EventField.Level).IndexOf(LevelNames.MainNameOf(word.ToLowerInvariant()))
            is >= 0 and not Notice and var severity
            ? 1UL << severity
            : 0;

    // A shipper sends the level beside the message, so it is in no stored text.
    private static AllOf OfShipper(ulong levels) =>
        new([new WordIn(EventField.Parser, 1UL << (int)EventParser.Input), new WordIn(EventField.Level, levels)]);
}
