using System.Buffers;
using System.Runtime.CompilerServices;

namespace Massif.Query;

/// <summary>Tests texts with a <see cref="BitAutomaton"/>, at one lookup for each character whose transition is cached.</summary>
internal sealed class CachedAutomaton(BitAutomaton automaton, Alphabet alphabet, StartFinder starts)
{
    // Recording a transition costs several times as much as computing it, so a text may record only one for this many characters.
    private const int CharsPerRecord = 16;

    // A search for the next start pays only if it skips about this many characters. A text gets a few tries that skip fewer.
    private const int MinUsefulSkip = 8, MaxShortSkips = 4;

    private readonly CacheSlot _slot = new();

    /// <summary>Returns whether a match begins at or after a position.</summary>
    public bool IsMatch(ReadOnlySpan<char> text, int start)
    {
        var cache = _slot.Cache ?? new(_slot, alphabet.Count, automaton.Words);
        var state = cache.IdleAfter(alphabet.Before(text, start));
        var plainLength = text is [.., '\n'] ? text.Length - 1 : text.Length;
        var recordsLeft = 1 + ((text.Length - start) / CharsPerRecord);
        var shortSkips = 0;
        for (var at = start; at <= text.Length; at++)
        {
            var canSkip = shortSkips < MaxShortSkips;
            if (canSkip && state <= cache.LastIdle && at > 0)
            {
                if (starts.IsAnchored) return false;
                var from = at;
                at = starts.Next(text, from);
                state = cache.IdleAfter(alphabet.Before(text, at));
                shortSkips = at - from < MinUsefulSkip ? shortSkips + 1 : 0;
            }

            var table = cache.Table;
            FollowKnown(table, text[..plainLength], canSkip ? cache.LastIdle : StateCache.Unknown, ref at, ref state);
            var next = table[state + alphabet.SymbolAt(text, at)];
            if (next == StateCache.Unknown)
            {
                if (recordsLeft-- == 0 || Record(cache, state, alphabet.SymbolAt(text, at)) is not { } recorded)
                    return RunUncached(cache, state, text, at);
                next = recorded;
            }

            if (next == StateCache.Matched) return true;
            state = next;
        }

        return false;
    }

    /// <summary>Advances until the text ends, or the next entry of the table is at most <paramref name="highestToStopAt"/>.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // By itself, the loop has all its variables in registers.
    private void FollowKnown(int[] table, ReadOnlySpan<char> text, int highestToStopAt, ref int at, ref int state)
    {
        var symbols = alphabet;
        var position = at;
        var current = state;
        for (; (uint)position < (uint)text.Length; position++)
        {
            var next = table[current + symbols.SymbolOf(text[position])];
            if (next <= highestToStopAt) break;
            current = next;
        }

        at = position;
        state = current;
    }

    /// <summary>Computes a transition, and returns its entry; null if the cache has been dropped.</summary>
    private int? Record(StateCache cache, int state, int symbol)
    {
        Span<ulong> key = stackalloc ulong[automaton.Words + 1];
        cache.CopyKey(state, key);
        var stack = ArrayPool<int>.Shared.Rent(automaton.StackLength);
        var isMatch = Step(key, symbol, stack);
        ArrayPool<int>.Shared.Return(stack);
        if (!isMatch) return cache.Record(state, symbol, key);
        cache.RecordMatch(state, symbol);
        return StateCache.Matched;
    }

    private bool RunUncached(StateCache cache, int state, ReadOnlySpan<char> text, int from)
    {
        Span<ulong> key = stackalloc ulong[automaton.Words + 1];
        cache.CopyKey(state, key);
        var stack = ArrayPool<int>.Shared.Rent(automaton.StackLength);
        var isMatch = false;
        for (var at = from; at <= text.Length && !isMatch; at++) isMatch = Step(key, alphabet.SymbolAt(text, at), stack);
        ArrayPool<int>.Shared.Return(stack);
        return isMatch;
    }

    /// <summary>Returns whether a match ends before a symbol, and otherwise advances a key of the cache past it.</summary>
    private bool Step(Span<ulong> key, int symbol, Span<int> stack)
    {
        var paths = key[..^1];
        if (automaton.Expand(paths, new((Neighbor)key[^1], alphabet.AsNext(symbol)), stack)) return true;
        automaton.Read(paths, symbol);
        key[^1] = (ulong)alphabet.AsPrevious(symbol);
        return false;
    }
}
