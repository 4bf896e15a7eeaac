using System.Buffers;
using System.Text;

namespace Massif.Query;

/// <summary>A few ASCII texts of which every match contains one, ignoring case. Most texts are excluded by a vectorized search.</summary>
internal sealed class RequiredText
{
    // More or longer texts exclude little more, and these limits bound the cost of a near miss at every position.
    private const int MaxTexts = 16, MaxLength = 8;

    // Alternatives that are shorter occur in most lines.
    private const int MinLengthOfSeveral = 2;

    private readonly SearchValues<string> _texts;

    private RequiredText(string[] texts) => _texts = SearchValues.Create(texts, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the texts of an expression; null if it has no useful ones.</summary>
    public static RequiredText? Of(PatternNode root) => Find(root) is [_, ..] texts ? new(texts) : null;

    public bool OccursIn(ReadOnlySpan<char> text) => text.ContainsAny(_texts);

    private static string[] Find(PatternNode node) => node switch
    {
        SetNode => FindInSequence([node]),
        SequenceNode => FindInSequence(node.Children),
        ChoiceNode => FindInChoice(node.Children),
        GroupNode group => Find(group.Body),
        RepeatNode { Least: > 0 } repeat => Find(repeat.Body),
        _ => [],
    };

    private static string[] FindInChoice(IReadOnlyList<PatternNode> alternatives)
    {
        var all = new HashSet<string>(StringComparer.Ordinal);
        foreach (var alternative in alternatives)
        {
            var own = Find(alternative);
            all.UnionWith(own);
            if (own.Length == 0 || all.Count > MaxTexts || own.Any(text => text.Length < MinLengthOfSeveral)) return [];
        }

        return [.. all];
    }

    private static string[] FindInSequence(IReadOnlyList<PatternNode> parts)
    {
        string[] best = [];
        var run = new StringBuilder();
        foreach (var part in parts)
        {
            if (part is SetNode single && LiteralOf(single.Set) is { } literal)
            {
                if (run.Length < MaxLength) run.Append(literal);
                best = Better(best, [run.ToString()]);
                continue;
            }

            run.Clear();
            if (part is not SetNode) best = Better(best, Find(part));
        }

        return best;
    }

    private static string[] Better(string[] known, string[] other) => Rank(other).CompareTo(Rank(known)) > 0 ? other : known;

    private static (int Shortest, int Fewer) Rank(string[] texts) => (texts is [] ? 0 : texts.Min(text => text.Length), -texts.Length);

    /// <summary>Returns the ASCII character that a set consists of, in one or both cases; null for any other set.</summary>
    public static char? LiteralOf(CharSet set)
    {
        char? literal = null;
        foreach (var range in set.Ranges)
        {
            if (range.End != range.Start + 1 || !char.IsAscii((char)range.Start)) return null;
            var lower = char.ToLowerInvariant((char)range.Start);
            if (literal is not null && literal != lower) return null;
            literal = lower;
        }

        return literal;
    }
}
