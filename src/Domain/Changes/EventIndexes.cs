using System.Collections.Immutable;
using System.Globalization;
using System.Text;

namespace Massif.Domain;

/// <summary>The text of ascending indexes of events in one batch, such as <c>0-5,9</c>. Each set has exactly one.</summary>
public static class EventIndexes
{
    /// <summary>The number of events that a batch can have.</summary>
    public const int Limit = 2_048;

    /// <summary>Returns the text of some indexes.</summary>
    public static string Format(IEnumerable<ushort> indexes)
    {
        var sorted = indexes.Distinct().Order().ToList();
        var text = new StringBuilder();
        for (var first = 0; first < sorted.Count;)
        {
            var last = first;
            while (last + 1 < sorted.Count && sorted[last + 1] == sorted[last] + 1) last++;
            text.Append(first == 0 ? "" : ",").Append(CultureInfo.InvariantCulture, $"{sorted[first]}");
            if (last > first) text.Append(CultureInfo.InvariantCulture, $"-{sorted[last]}");
            first = last + 1;
        }

        return text.ToString();
    }

    /// <summary>Reads what <see cref="Format"/> returns for at least one index; null for anything else.</summary>
    public static ImmutableArray<ushort>? Parse(string text)
    {
        var indexes = ImmutableArray.CreateBuilder<ushort>();
        foreach (var range in text.Split(','))
        {
            var ends = range.Split('-', 2);
            if (!TryParse(ends[0], out var first) || !TryParse(ends[^1], out var last)) return null;
            if (last < first || (indexes.Count > 0 && first <= indexes[^1])) return null;
            for (var index = first; index <= last; index++) indexes.Add(index);
        }

        return Format(indexes) == text ? indexes.ToImmutable() : null;
    }

    private static bool TryParse(string text, out ushort index) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out index) && index < Limit;
}
