using System.Globalization;

namespace Massif.Architecture.Tests;

/// <summary>The tolerated violations of the layout rules. Each line has a rule, a name and a count.</summary>
internal sealed class ExceptionList(IEnumerable<string> lines)
{
    private readonly Dictionary<string, int> _tolerated = lines.Where(line => line is not ("" or ['#', ..])).Select(line => line.Split(' '))
        .ToDictionary(words => $"{words[0]} {words[1]}", words => int.Parse(words[2], CultureInfo.InvariantCulture));

    /// <summary>Returns the violations beyond the list, as its lines would name them.</summary>
    public IEnumerable<string> Unlisted(IReadOnlyDictionary<string, int> found) =>
        found.Where(one => one.Value > _tolerated.GetValueOrDefault(one.Key)).Select(one => $"{one.Key} {one.Value}");

    /// <summary>Returns the lines without what is obsolete. It never adds a line or raises a count.</summary>
    public IEnumerable<string> Shrunk(IReadOnlyDictionary<string, int> found) =>
        _tolerated.Where(one => found.ContainsKey(one.Key)).Select(one => $"{one.Key} {Math.Min(one.Value, found[one.Key])}");
}
