using System.Globalization;

namespace Massif.Query;

/// <summary>Numbers the groups of an expression as .NET does: named groups get the lowest numbers that the others leave.</summary>
internal sealed class GroupTable
{
    // A name, a number, and their entries in the index.
    private const int BytesPerGroup = 160;

    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);

    /// <summary>Initializes a new instance of the <see cref="GroupTable"/> class.</summary>
    /// <param name="opened">The name or number of each group, in the order of the expression.</param>
    public GroupTable(IReadOnlyList<string> opened)
    {
        var byNumber = new SortedDictionary<int, string> { [0] = "0" };
        foreach (var number in opened.Where(IsNumber)) byNumber[int.Parse(number, CultureInfo.InvariantCulture)] = number;
        var free = 1;
        foreach (var name in opened.Where(name => !IsNumber(name)).Distinct())
        {
            while (byNumber.ContainsKey(free)) free++;
            byNumber[free] = name;
        }

        Names = [.. byNumber.Values];
        foreach (var (index, group) in byNumber.Index())
        {
            _indexes[group.Key.ToString(CultureInfo.InvariantCulture)] = index;
            _indexes[group.Value] = index;
        }
    }

    /// <summary>Gets the names in the order of their numbers, starting with the whole match.</summary>
    public IReadOnlyList<string> Names { get; }

    public int Count => Names.Count;

    public long Bytes => Names.Sum(name => BytesPerGroup + (name.Length * sizeof(char)));

    /// <summary>Returns the index in <see cref="Names"/> of a name or number; null if there is no such group.</summary>
    public int? IndexOf(string name) => _indexes.TryGetValue(name, out var index) ? index : null;

    private static bool IsNumber(string name) => char.IsAsciiDigit(name[0]);
}
