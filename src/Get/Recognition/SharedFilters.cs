using System.Collections.Concurrent;

namespace Massif.Get.Recognition;

/// <summary>The filters of all programs and first bytes, most of which are equal.</summary>
internal sealed class SharedFilters
{
    private readonly ConcurrentDictionary<string, PunctuationFilter> _punctuation = new(StringComparer.Ordinal);
    private readonly List<(NamedParser[] Parsers, KeywordFilter Filter)> _keywords = [];

    /// <summary>Returns the filter for these sets of punctuation.</summary>
    public PunctuationFilter For(List<ushort> sets) => _punctuation.GetOrAdd(string.Concat(sets.Select(set => (char)set)), _ => new(sets));

    /// <summary>Returns the filter for the keywords of these parsers.</summary>
    public KeywordFilter For(NamedParser[] parsers)
    {
        lock (_keywords)
        {
            var filter = _keywords.Find(known => known.Parsers.AsSpan().SequenceEqual(parsers)).Filter;
            if (filter is null) _keywords.Add((parsers, filter = new(Array.ConvertAll(parsers, one => one.Parser))));
            return filter;
        }
    }
}
