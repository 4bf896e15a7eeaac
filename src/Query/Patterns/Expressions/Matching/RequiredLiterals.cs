using System.Text;

namespace Massif.Query;

/// <summary>Finds groups of lower-case ASCII texts. Every match of an expression contains a text of each group, ignoring case.</summary>
/// <remarks>Searches exclude stored events with them. Unlike <see cref="RequiredText"/>, they affect no rule's fuel.</remarks>
internal static class RequiredLiterals
{
    private const int AlternativesMax = 16; // To search for more takes longer than to run the expression.

    /// <summary>Returns the groups, the most selective first.</summary>
    public static List<string[]> Of(PatternNode node) =>
        [.. Find(node).OrderByDescending(group => group.Min(text => text.Length)).ThenBy(group => group.Length)];

    private static List<string[]> Find(PatternNode node) => node switch
    {
        SetNode => FindInSequence([node]),
        SequenceNode => FindInSequence(node.Children),
        ChoiceNode => FindInChoice(node.Children),
        GroupNode group => Find(group.Body),
        RepeatNode { Least: > 0 } repeat => Find(repeat.Body),
        _ => [],
    };

    private static List<string[]> FindInChoice(IReadOnlyList<PatternNode> alternatives)
    {
        var texts = new List<string>();
        foreach (var alternative in alternatives)
        {
            if (Of(alternative) is not [var best, ..]) return [];
            texts = [.. texts.Union(best, StringComparer.Ordinal)];
            if (texts.Count > AlternativesMax) return [];
        }

        return texts is [] ? [] : [[.. texts]];
    }

    private static List<string[]> FindInSequence(IReadOnlyList<PatternNode> parts)
    {
        var groups = new List<string[]>();
        var run = new StringBuilder();
        foreach (var part in parts)
        {
            if (part is SetNode single && RequiredText.LiteralOf(single.Set) is { } literal)
            {
                run.Append(literal);
                continue;
            }

            EndRun();
            if (part is not SetNode) groups.AddRange(Find(part));
        }

        EndRun();
        return groups;

        void EndRun()
        {
            if (run.Length > 0) groups.Add([run.ToString()]);
            run.Clear();
        }
    }
}
