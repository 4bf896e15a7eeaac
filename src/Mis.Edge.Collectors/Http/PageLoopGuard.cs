using System.Text;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Notices pages that lead nowhere: the same records or links again and again, or empty pages without an end.</summary>
internal sealed class PageLoopGuard
{
    private const int RepeatsMax = 3; // A service may repeat a page once in a while.
    private const int EmptyPagesMax = 200;
    private const int RememberedMax = 10_000; // A longer cycle is reported when the collector falls behind.

    private readonly Dictionary<ulong, int> _counts = [];
    private int _emptyPages;

    /// <summary>Takes a page that has a successor, and returns what is wrong with the pages; null if nothing is.</summary>
    /// <param name="link">The link to the successor.</param>
    /// <param name="records">A hash of the IDs of its records; null if it is empty.</param>
    public string? Take(string link, ulong? records)
    {
        if (_counts.Count >= RememberedMax) _counts.Clear();
        _emptyPages = records is null ? _emptyPages + 1 : 0;
        var key = records ?? RecordId.Of(Encoding.UTF8.GetBytes(link), []).Key;
        var count = _counts[key] = _counts.GetValueOrDefault(key) + 1;
        if (count > RepeatsMax) return "the service repeats the same page, so its pages never end";
        return _emptyPages > EmptyPagesMax ? $"the service has returned {EmptyPagesMax} empty pages in a row, and they do not end" : null;
    }

    public void Reset()
    {
        _counts.Clear();
        _emptyPages = 0;
    }
}
