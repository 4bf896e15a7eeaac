using System.Security.Cryptography;
using Massif.Reb.Protocol;

namespace Massif.Ledger.Tests;

/// <summary>The recursive definitions of RFC 6962, section 2.1. It shares no code with the library.</summary>
internal sealed class Rfc6962(IReadOnlyList<byte[]> leaves)
{
    private readonly Dictionary<(int First, int End), byte[]> _known = [];

    public Digest Root(int size) => Digest.Read(Hash(0, size));

    public List<Digest> Inclusion(int index, int size) => [.. Path(index, 0, size).Select(hash => Digest.Read(hash))];

    public List<Digest> Consistency(int earlier, int size) => [.. Subproof(earlier, 0, size, true).Select(hash => Digest.Read(hash))];

    private static int Middle(int first, int end)
    {
        var left = 1;
        while (2 * left < end - first) left *= 2;
        return first + left;
    }

    private byte[] Hash(int first, int end)
    {
        if (first == end) return SHA256.HashData([]);
        if (first + 1 == end) return SHA256.HashData([0, .. leaves[first]]);
        if (_known.TryGetValue((first, end), out var known)) return known;
        var middle = Middle(first, end);
        return _known[(first, end)] = SHA256.HashData([1, .. Hash(first, middle), .. Hash(middle, end)]);
    }

    private List<byte[]> Path(int index, int first, int end)
    {
        if (first + 1 == end) return [];
        var middle = Middle(first, end);
        return index < middle ? [.. Path(index, first, middle), Hash(middle, end)] : [.. Path(index, middle, end), Hash(first, middle)];
    }

    private List<byte[]> Subproof(int earlier, int first, int end, bool isWhole)
    {
        if (earlier == end) return isWhole ? [] : [Hash(first, end)];
        var middle = Middle(first, end);
        return earlier <= middle
            ? [.. Subproof(earlier, first, middle, isWhole), Hash(middle, end)]
            : [.. Subproof(earlier, middle, end, false), Hash(first, middle)];
    }
}
