using System.Buffers;

namespace Massif.Query;

/// <summary>Skips the characters at which no match can begin.</summary>
internal sealed class StartFinder
{
    private readonly SearchValues<char> _skipped;

    public StartFinder(BitAutomaton automaton, Alphabet alphabet)
    {
        var canBegin = new bool[alphabet.Count];
        var expanded = new ulong[automaton.Words];
        var advanced = new ulong[automaton.Words];
        var stack = new int[automaton.StackLength];
        foreach (var before in (ReadOnlySpan<Neighbor>)[Neighbor.Other, Neighbor.Word, Neighbor.Newline])
        {
            foreach (var symbols in Enumerable.Range(0, alphabet.Count).GroupBy(alphabet.AsNext))
            {
                Array.Clear(expanded);
                var matchesAtOnce = automaton.Expand(expanded, new(before, symbols.Key), stack);
                foreach (var symbol in symbols)
                {
                    expanded.CopyTo(advanced, 0);
                    automaton.Read(advanced, symbol);
                    canBegin[symbol] |= matchesAtOnce || advanced.AsSpan().ContainsAnyExcept(0UL);
                }
            }
        }

        canBegin[alphabet.SymbolOf('\n')] |= canBegin[alphabet.FinalNewline];
        IsAnchored = !canBegin.Contains(true);
        var ascii = Enumerable.Range(0, Alphabet.AsciiCount).Select(code => (char)code);
        _skipped = SearchValues.Create([.. ascii.Where(one => !canBegin[alphabet.SymbolOf(one)])]);
    }

    /// <summary>Gets whether a match can begin only at the start of the text.</summary>
    public bool IsAnchored { get; }

    /// <summary>Returns the first position from a given one at which a match may begin; the length of the text at the latest.</summary>
    public int Next(ReadOnlySpan<char> text, int from)
    {
        if (from == 0) return 0;
        var distance = IsAnchored ? -1 : text[from..].IndexOfAnyExcept(_skipped);
        return distance < 0 ? text.Length : from + distance;
    }
}
