using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Events;
using Massif.Query.Admission;

namespace Massif.WebConsole;

/// <summary>Builds the conditions behind the marks of a chart.</summary>
internal static class Conditions
{
    private const int GroupedBytes = 1024; // The archive groups values by a prefix of this size.

    /// <summary>Combines two valid conditions, each of which may be missing.</summary>
    public static string? And(string? first, string? second) =>
        string.IsNullOrEmpty(first) ? second : string.IsNullOrEmpty(second) ? first : $"{Enclose(first)} and {Enclose(second)}";

    /// <summary>Returns the condition for a value that a count by field returned.</summary>
    /// <param name="name">The field.</param>
    /// <param name="value">The value.</param>
    /// <param name="hasTwin">See <see cref="TwinsIn"/>.</param>
    public static string Equal(string name, string value, bool hasTwin = false)
    {
        var (valid, quoted) = (value.Split('\uFFFD')[0], QueryAdmission.Spell(name)); // A condition cannot contain invalid UTF-8.
        if (valid != value || Encoding.UTF8.GetByteCount(value) >= GroupedBytes)
            return valid.Length == 0 ? $"exists {quoted}" : $"{quoted} starts_with {SearchLink.Quote(valid)}";

        var isText = !FieldNames.TryParse(name, out var field) || FieldNames.KindOf(field) == FieldKind.Text;
        return isText && (hasTwin || EqualsMore(value)) ? $"{quoted} matches {PatternFor(value)}" : SearchLink.Equal(name, value);
    }

    /// <summary>Returns whether a value means more after <c>==</c>: a missing field too, or the addresses of a network.</summary>
    public static bool EqualsMore(string value) => value is "" || System.Net.IPNetwork.TryParse(value, out _);

    /// <summary>Returns the quoted regular expression that matches only a text.</summary>
    public static string PatternFor(string value) => SearchLink.Quote($"^{Regex.Escape(value)}$");

    /// <summary>Returns a test for the values of groups that <c>==</c> can confuse, such as Bob and bob, or 1.1 and 1.10.</summary>
    public static Func<string, bool> TwinsIn(IEnumerable<string> values)
    {
        var alike = values.Distinct().ToLookup(Fold);
        return value => alike[Fold(value)].Count() > 1;

        static object Fold(string value) =>
            decimal.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : value.ToUpperInvariant();
    }

    private static string Enclose(string condition) =>
        condition.Contains("or", StringComparison.OrdinalIgnoreCase) || condition.Contains('|', StringComparison.Ordinal)
            ? $"({condition})"
            : condition;
}
