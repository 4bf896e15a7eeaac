using Massif.Mis.Edge.Processing.Pipeline;

namespace Massif.Mis.Edge.Settings;

/// <summary>Records in the signed text of a central configuration which conditions have today's meaning.</summary>
/// <remarks>
/// A client adds a comment for each new condition that release 0.4.0 would read differently. One without that comment keeps its
/// earlier meaning on every node, even on a new one. Nodes of 0.4.0 ignore comments.
/// </remarks>
public static class CentralMeaning
{
    private const string Prefix = "# Read as in a search: ";

    /// <summary>Returns the conditions without the comment.</summary>
    public static IEnumerable<string> UnmarkedIn(string text)
    {
        var lines = text.Split('\n').ToHashSet(StringComparer.Ordinal);
        return CentralCheck.ConditionsIn(text).Where(condition => !lines.Contains(MarkOf(condition))).Distinct();
    }

    /// <summary>Returns a text as it is signed.</summary>
    /// <param name="text">The configuration, which is empty or ends with a line feed.</param>
    /// <param name="revisions">The stored texts of its target. Their conditions keep their meaning, also in a rollback.</param>
    public static string Mark(string text, IEnumerable<string> revisions)
    {
        var earlier = revisions.SelectMany(UnmarkedIn).Intersect(UnmarkedIn(text));
        var marks = EarlierConditions.Of(CentralCheck.ConditionsIn(text).Except(earlier)).Kept.Select(MarkOf);
        return WithoutMarks(text) + string.Concat(marks.Select(line => $"{line}\n"));
    }

    /// <summary>Returns a text, which is empty or ends with a line feed, as its author wrote it.</summary>
    public static string WithoutMarks(string text) => string.Concat(
        text.Split('\n')[..^1].Where(line => !line.StartsWith(Prefix, StringComparison.Ordinal)).Select(line => $"{line}\n"));

    private static string MarkOf(string condition) =>
        Prefix + string.Concat(condition.ReplaceLineEndings(" ").Select(one => char.IsControl(one) ? ' ' : one)).Trim();
}
