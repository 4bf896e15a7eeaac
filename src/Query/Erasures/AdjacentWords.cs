namespace Massif.Query.Erasures;

/// <summary>Unquoted words of a query that have no operator between them. A search matches each separately.</summary>
/// <param name="Phrase">All of them, as typed.</param>
/// <param name="Words">Each of them.</param>
public sealed record AdjacentWords(string Phrase, IReadOnlyList<string> Words)
{
    /// <summary>Returns the first such words of a query; null if it has none.</summary>
    public static AdjacentWords? Find(string typed)
    {
        var run = new List<SearchWord>();
        foreach (var word in UserSearch.WordsOf(typed).Where(word => word.Role == WordRole.Text))
        {
            if (run is [.., var last] && !typed[EndOf(last)..word.Index].All(between => between == ',' || char.IsWhiteSpace(between)))
            {
                if (run.Count > 1) break;
                run.Clear();
            }

            run.Add(word);
        }

        return run.Count > 1 ? new(typed[run[0].Index..EndOf(run[^1])], run.ConvertAll(word => word.Text)) : null;
    }

    private static int EndOf(SearchWord word) => word.Index + word.Text.Length;
}
