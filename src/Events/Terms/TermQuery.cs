using System.Collections;

namespace Massif.Events.Terms;

/// <summary>The terms that a block must have if one of its events matches a condition. Immutable.</summary>
public sealed class TermQuery
{
    private const int MaxSize = 4_096; // Looking up more terms takes longer than scanning a small archive.
    private const int TermsPerWord = 4; // More hardly exclude another block.

    private readonly uint? _term;
    private readonly TermQuery[] _parts = [];
    private readonly bool _needsAll;
    private readonly int _size = 1;

    private TermQuery(uint term) => _term = term;

    private TermQuery(TermQuery[] parts, bool needsAll) => (_parts, _needsAll, _size) = (parts, needsAll, parts.Sum(part => part._size));

    /// <summary>Gets the query that excludes no block.</summary>
    public static TermQuery Everything { get; } = new([], needsAll: true);

    /// <summary>Gets the query for blocks in which a label is an array with escapes. Its items can have any words.</summary>
    public static TermQuery EscapedArray { get; } = new(TermHash.EscapedArray);

    /// <summary>Returns the query for a text that occurs in a value, in upper or lower case of a to z.</summary>
    public static TermQuery Containing(ReadOnlySpan<byte> text)
    {
        var names = ListRuns(text, TermByte.Dot).Select(OfNames);
        var ids = ListRuns(text, TermByte.HexDigit).Where(run => run.Length >= TermHash.MinIdLength).Select(OfId);
        return All([Any([new(TermHash.AnyName), All(names)]), Any([new(TermHash.AnyId), All(ids)])]);
    }

    /// <summary>Returns the query for one of some texts. Without texts, nothing is known.</summary>
    public static TermQuery ContainingAny(IReadOnlyList<byte[]> texts) =>
        texts is [] ? Everything : Any(texts.Select(text => Containing(text)));

    /// <summary>Returns the query for an address of a network, in a field or whole in a text. Only a single address has a term.</summary>
    public static TermQuery OfAddress(IpAddress first, IpAddress last) =>
        first == last ? Any([new(TermHash.AnyAddress), new(TermHash.OfAddress(first))]) : Everything;

    /// <summary>Returns the query for all of some conditions.</summary>
    public static TermQuery All(IEnumerable<TermQuery> parts)
    {
        var size = 0;
        TermQuery[] useful = [.. parts.Where(part => part != Everything).TakeWhile(part => (size += part._size) <= MaxSize)];
        return useful is [] ? Everything : new(useful, needsAll: true);
    }

    /// <summary>Returns the query for any of some conditions.</summary>
    public static TermQuery Any(IEnumerable<TermQuery> parts)
    {
        var (listed, size) = (new List<TermQuery>(), 0);
        foreach (var part in parts)
        {
            if (part == Everything || (size += part._size) > MaxSize) return Everything;
            listed.Add(part);
        }

        return new([.. listed], needsAll: false);
    }

    /// <summary>Returns which of some blocks may have a matching event.</summary>
    /// <param name="blocks">The number of blocks.</param>
    /// <param name="find">Returns which of them have a term. The result is not changed.</param>
    public BitArray Evaluate(int blocks, Func<uint, BitArray> find)
    {
        if (_term is { } term) return find(term);
        var result = new BitArray(blocks, _needsAll);
        foreach (var part in _parts)
        {
            if (_needsAll ? !result.HasAnySet() : result.HasAllSet()) break;
            var some = part.Evaluate(blocks, find);
            result = _needsAll ? result.And(some) : result.Or(some);
        }

        return result;
    }

    /// <summary>Returns the longest runs of bytes that have at least some kind.</summary>
    private static List<byte[]> ListRuns(ReadOnlySpan<byte> text, TermByte least)
    {
        var runs = new List<byte[]>();
        for (var (start, end) = (0, 0); end <= text.Length; end++)
        {
            if (end < text.Length && TermHash.Kinds[text[end]] >= least) continue;
            if (end > start) runs.Add(text[start..end].ToArray());
            start = end + 1;
        }

        return runs;
    }

    private static TermQuery OfNames(byte[] word) => AllOfSample(
    [
        .. from start in Enumerable.Range(0, Math.Max(0, word.Length - TermHash.NameBytes + 1))
           let gram = word[start..(start + TermHash.NameBytes)]
           where Array.Exists(gram, one => TermHash.Kinds[one] == TermByte.Letter)
           select TermHash.OfName(WindowOf(gram)),
    ]);

    // Digits can be a part of a short number or of a long one.
    private static TermQuery OfId(byte[] run)
    {
        if (run.AsSpan().ContainsAnyExceptInRange((byte)'0', (byte)'9')) return OfStrides(run, TermHash.OfId);
        var inLong = OfStrides(run, TermHash.OfLongNumber);
        if (run.Length > TermHash.MaxNumberDigits) return inLong;
        var first = TermHash.OfNumber(WindowOf(run[..TermHash.MinIdLength]));
        var last = TermHash.OfNumber(WindowOf(run[^TermHash.MinIdLength..]));
        return Any([AllOfSample([first, last]), All([new(TermHash.ManyLongNumbers), inLong])]);
    }

    // The run can begin anywhere in a longer one, so each offset within the stride is an alternative.
    private static TermQuery OfStrides(byte[] run, Func<ulong, uint> hash) =>
        Any(Enumerable.Range(0, TermHash.IdStride).Select(offset => OfStride(run, offset, hash)));

    private static TermQuery OfStride(byte[] run, int offset, Func<ulong, uint> hash)
    {
        var terms = new List<uint>();
        for (var start = offset; start + TermHash.IdBytes <= run.Length; start += TermHash.IdStride)
            terms.Add(hash(WindowOf(run[start..(start + TermHash.IdBytes)])));
        return AllOfSample(terms);
    }

    private static ulong WindowOf(byte[] gram) => gram.Aggregate(0UL, TermHash.Shift);

    /// <summary>Requires evenly spaced terms, from the last to the first, because similar values mostly differ at their end.</summary>
    private static TermQuery AllOfSample(List<uint> terms)
    {
        var count = Math.Min(terms.Count, TermsPerWord);
        var indexes = Enumerable.Range(0, count).Select(number => number * (terms.Count - 1) / Math.Max(1, count - 1));
        return All(indexes.Reverse().Select(index => new TermQuery(terms[index])));
    }
}
