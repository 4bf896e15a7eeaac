namespace Massif.Configuration;

/// <summary>Finds the name that a user probably meant to type.</summary>
public static class Spelling
{
    private const int ShortWord = 5;
    private const int ShortestPrefix = 3;
    private const int MaxWord = 128; // The distance takes quadratic time.

    /// <summary>Returns the candidate closest to a misspelled or abbreviated word; null if none is close.</summary>
    /// <remarks>Case and leading hyphens are ignored. Ties are broken alphabetically, so the result is deterministic.</remarks>
    public static string? Closest(string word, IEnumerable<string> candidates)
    {
        var typed = Normalize(word);
        var limit = typed.Length <= ShortWord ? Math.Min(1, typed.Length - 1) : 2;
        return candidates.Select(name => (Name: name, Cost: Cost(typed, Normalize(name), limit)))
            .Where(candidate => candidate.Cost is not null)
            .OrderBy(candidate => candidate.Cost).ThenBy(candidate => candidate.Name, StringComparer.Ordinal)
            .Select(candidate => candidate.Name)
            .FirstOrDefault();
    }

    private static string Normalize(string word) => word.TrimStart('-').ToUpperInvariant();

    private static int? Cost(string typed, string name, int limit)
    {
        var isComparable = typed.Length <= MaxWord && Math.Abs(typed.Length - name.Length) <= limit;
        if (isComparable && Distance(typed, name) is var edits && edits <= limit) return edits;
        return typed.Length >= ShortestPrefix && name.StartsWith(typed, StringComparison.Ordinal) ? limit + 1 : null;
    }

    /// <summary>Counts insertions, deletions, substitutions, and swaps of adjacent characters.</summary>
    private static int Distance(string from, string to)
    {
        int[] beforeLast = [];
        int[] last = [.. Enumerable.Range(0, to.Length + 1)];
        for (var i = 1; i <= from.Length; i++)
        {
            var row = new int[to.Length + 1];
            row[0] = i;
            for (var j = 1; j <= to.Length; j++)
            {
                row[j] = Math.Min(Math.Min(last[j], row[j - 1]) + 1, last[j - 1] + (from[i - 1] == to[j - 1] ? 0 : 1));
                if (i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1])
                    row[j] = Math.Min(row[j], beforeLast[j - 2] + 1);
            }

            (beforeLast, last) = (last, row);
        }

        return last[^1];
    }
}
