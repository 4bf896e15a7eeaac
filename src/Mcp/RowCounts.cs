using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Mcp;

/// <summary>Lowers the numbers of rows in stages, so that <c>head 1000000000</c> gets a cut answer and not an error.</summary>
internal static partial class RowCounts
{
    private const int StageRowsMax = 1_000_000; // What the query language accepts.

    /// <summary>Returns the query to run, and says in the answer what has changed.</summary>
    public static string Lower(string query, int limit, ToolAnswer answer)
    {
        if (StageSyntax.IndexOfStages(query) is not (>= 0 and var pipe)) return query;
        return CountOrQuote().Replace(query, Replace, count: -1, startat: pipe);

        string Replace(Match match)
        {
            if (!double.TryParse(match.Groups["count"].ValueSpan, CultureInfo.InvariantCulture, out var count)) return match.Value;

            // The cores would collect rows that are never returned. One more than the limit shows whether there are more.
            var isLast = match.Groups["head"].Success && KeepsRows().IsMatch(query.AsSpan(match.Index + match.Length));
            var most = isLast ? limit + 1 : StageRowsMax;
            if (count <= most) return match.Value;
            if (count > StageRowsMax) answer.Say(Invariant($"The number of rows in a stage was cut to {(isLast ? limit : most)}."));
            return Invariant($"{match.Groups["stage"]}{most}");
        }
    }

    [GeneratedRegex(
        @"""(\\.|[^""\\])*""|'(\\.|[^'\\])*'|`[^`]*`"
            + @"|(?<stage>\|\s*((?<head>head)|top|rare|sort)\s+(limit\s*=\s*)?)(?<count>[0-9]+(e[0-9]+)?)(?![^\s|])",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex CountOrQuote();

    [GeneratedRegex(@"\A\s*(\|\s*(fields|table|rename|eval)\s[^|]*)*\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex KeepsRows();
}
