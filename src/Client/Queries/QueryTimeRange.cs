using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Client.Queries;

/// <summary>The time range that a query tries to select with <c>@timestamp</c>.</summary>
/// <remarks>It is only suggested, because the range of a search applies to the time of receipt, which can differ.</remarks>
/// <param name="Since">The start, in a form that <see cref="UserTime"/> accepts; null if there is none.</param>
/// <param name="Until">The end; null if there is none.</param>
/// <param name="Rest">The query without its comparisons of times.</param>
public sealed record QueryTimeRange(string? Since, string? Until, string Rest)
{
    private const string Time = """("[^"]*"|[^\s()\]}]+)""";
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    private static readonly Regex Clause = new(
        @"(^\+?|\s(and\s+|&&\s+|\+)?)(?<!\bnot\s+)(@timestamp|event\.created)\s*(:\s*)?" +
        $@"((?<open>>=?)\s*(?<since>{Time})|(?<close><=?)\s*(?<until>{Time})|" +
        $@"(?<open>[\[{{])(?<since>{Time})\s+TO\s+(?<until>{Time})(?<close>[\]}}]))",
        Options);

    private static readonly Regex Nested = new("""("[^"]*"|\([^()]*\))""", Options);
    private static readonly Regex Alternative = new(@"\sor\s|\|\||\(", Options);
    private static readonly Regex LeadingAnd = new(@"^\s*(and|&&)\s", Options);

    /// <summary>Returns the range; null if there is none that applies to the whole query.</summary>
    internal static QueryTimeRange? In(string query)
    {
        var (clauses, outer) = (Clause.Matches(query), Nested.Replace(query, nested => new('_', nested.Length)));
        if (Alternative.IsMatch(outer) || clauses.Any(clause => outer[clause.Index] == '_')) return null;
        var (since, until) = (Bounds("since", "open", ">", "{"), Bounds("until", "close", "<=", "]"));
        if (since.Count > 1 || until.Count > 1 || since.Count + until.Count == 0) return null;
        if (since.Concat(until).Any(time => UserTime.Parse(time, TimeProvider.System.GetUtcNow()) is null)) return null;
        return new(since.FirstOrDefault(), until.FirstOrDefault(), LeadingAnd.Replace(Clause.Replace(query, ""), "").Trim());

        List<string> Bounds(string name, string side, params string[] afterDay) => [.. clauses
            .Where(clause => clause.Groups[name].Value is not ("" or "*"))
            .Select(clause => Bound(clause.Groups[name].Value.Trim('"'), afterDay.Contains(clause.Groups[side].Value)))];
    }

    // A date stands for the whole day.
    private static string Bound(string time, bool isAfterDay) =>
        isAfterDay && DateOnly.TryParseExact(time, "O", CultureInfo.InvariantCulture, default, out var day) && day < DateOnly.MaxValue
            ? day.AddDays(1).ToString("O", CultureInfo.InvariantCulture)
            : time;
}
