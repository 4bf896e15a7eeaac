using System.Text.RegularExpressions;

namespace Massif.Client;

/// <summary>The spelling of what is between the brackets of a subsearch.</summary>
internal static partial class SubsearchSyntax
{
    /// <summary>Returns the offset after the word <c>search</c> with which a query begins; 0 if it does not.</summary>
    public static int FilterStart(string query) => Keyword().Match(query).Length;

    /// <summary>Returns a name as stages must spell it.</summary>
    public static string Column(string name) => PlainName().IsMatch(name)
        ? name
        : $"`{name.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("`", "\\`", StringComparison.Ordinal)}`";

    [GeneratedRegex(@"^\s*(?i:search)(?=\s)")]
    private static partial Regex Keyword();

    [GeneratedRegex(@"^[A-Za-z_@][\w.@]*\z")]
    private static partial Regex PlainName();
}
