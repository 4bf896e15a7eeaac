using System.Text;
using Massif.Events;

namespace Massif.Query.Tables;

/// <summary>Finds the rows of a table by what their keys mean. Each method returns the first such row, or null.</summary>
/// <remarks>A lookup takes a few hashes, and for an address one for each length of prefix that the table has. Immutable.</remarks>
internal sealed class TableKeys
{
    private readonly Dictionary<string, int> _folded = [], _bare = [], _levels = [], _numbers = [], _paddedNumbers = [];
    private readonly Dictionary<(UInt128 First, UInt128 HostBits), int> _networks = [];
    private readonly UInt128[] _hostBits; // The longest prefix first.

    public TableKeys(IEnumerable<string> keys)
    {
        foreach (var (row, key) in keys.Index())
        {
            var folded = WindowsNames.Fold(key);
            _folded.TryAdd(folded, row);
            foreach (var bare in BareFormsOf(folded)) _bare.TryAdd(bare, row);
            if (LevelNames.MainNameOf(folded) is var level && level != folded) _levels.TryAdd(level, row);
            if (NetworkOf(key) is { } network) _networks.TryAdd(network, row);
            else if (IsValue.NumberOfLiteral(key) is { } number) _numbers.TryAdd(number, row);
            else if (IsValue.NumberOfValue(key) is { } padded) _paddedNumbers.TryAdd(padded, row);
        }

        _hostBits = [.. _networks.Keys.Select(network => network.HostBits).Distinct().Order()];
    }

    /// <summary>Returns the first address of a network and the mask of its other bits; null if the key is no address or network.</summary>
    public static (UInt128 First, UInt128 HostBits)? NetworkOf(string key) =>
        key.AsSpan().ContainsAny('.', ':') && TokenValues.TryNetwork(key, out var network)
            ? (network.First.Value, network.First.Value ^ network.Last.Value)
            : null;

    /// <summary>Returns a name without its domain or directory, in each way in which it can have one.</summary>
    public static IEnumerable<string> BareFormsOf(string name)
    {
        if (name.AsSpan().LastIndexOfAny('\\', '/') is >= 0 and var end) yield return name[(end + 1)..];
        if (name.IndexOf('@', StringComparison.Ordinal) is > 0 and var realm) yield return name[..realm];
        else if (name.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot && name.Take(dot).Any(char.IsLetter))
            yield return name[..dot];
    }

    /// <summary>Finds a key in any letter case.</summary>
    public int? InAnyCase(string text) => RowOf(_folded, WindowsNames.Fold(text));

    /// <summary>Finds a key that is a name with a domain or directory.</summary>
    public int? Qualifying(string name) => RowOf(_bare, WindowsNames.Fold(name));

    /// <summary>Finds a key that is another name of a level.</summary>
    public int? OfLevel(string level) => RowOf(_levels, level);

    /// <summary>Finds a key that is the same number.</summary>
    /// <param name="text">The number.</param>
    /// <param name="readsPadded">Whether a key such as 007 is a number too.</param>
    public int? OfNumber(string text, bool readsPadded) =>
        _numbers.Count + _paddedNumbers.Count > 0 && IsValue.NumberOfValue(text) is { } number
            ? RowOf(_numbers, number) ?? (readsPadded ? RowOf(_paddedNumbers, number) : null)
            : null;

    /// <summary>Finds the smallest network with an address.</summary>
    public int? OfAddress(string text)
    {
        if (_hostBits is [] || !IpAddress.TryParse(Encoding.UTF8.GetBytes(text), out var address)) return null;
        foreach (var bits in _hostBits)
            if (_networks.TryGetValue((address.Value & ~bits, bits), out var row)) return row;
        return null;
    }

    private static int? RowOf(Dictionary<string, int> rows, string key) => rows.TryGetValue(key, out var row) ? row : null;
}
