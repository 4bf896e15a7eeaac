using System.Numerics;

namespace Massif.Query;

/// <summary>Runs all paths through a program at once. Its state has a bit for each instruction that a path has arrived at.</summary>
/// <remarks>One shift advances 64 instructions that read. Each of the others is followed at most once for each character.</remarks>
internal sealed class BitAutomaton
{
    // The lookup of a character, the search for literals, and the share of a character in adding states to the cache.
    private const int FixedSteps = 8;

    // A quarter of what a pattern may cost a node. A rule's expression is too short to need more.
    private const int MaxTableBytes = 8 * 1024 * 1024;

    private readonly Instruction[] _program;
    private readonly ulong[] _readers; // For each symbol, the instructions that can read it.
    private readonly ulong[] _branches; // The instructions that read nothing.
    private readonly OptionalRun[] _runs;

    /// <summary>Initializes a new instance of the <see cref="BitAutomaton"/> class.</summary>
    /// <exception cref="NotSupportedException">Its table would be too large.</exception>
    public BitAutomaton(Instruction[] program, Alphabet alphabet)
    {
        Words = Bits.WordsFor(program.Length);
        if ((long)alphabet.Count * Words * sizeof(ulong) > MaxTableBytes) throw new NotSupportedException();
        _program = program;
        _readers = FindReaders(program, alphabet);
        _runs = FindRuns(program);
        _branches = new ulong[Words];
        for (var at = 0; at < program.Length; at++)
            if (!program[at].Reads) Bits.Add(_branches, at);

        var branches = program.Count(instruction => !instruction.Reads);
        StackLength = program.Count(instruction => instruction.Operation != Operation.Read);
        StepsPerChar = FixedSteps + Words + branches + (2 * _runs.Length);
    }

    /// <summary>Gets the length of a state.</summary>
    public int Words { get; }

    /// <summary>Gets the length of the stack that <see cref="Expand"/> needs.</summary>
    public int StackLength { get; }

    public int StepsPerChar { get; }

    public long Bytes => ((_readers.Length + Words) * (long)sizeof(ulong)) + ((_program.Length + _runs.Length) * Instruction.Bytes);

    /// <summary>Adds a path from the start, and follows all paths until they must read. Returns whether one matches.</summary>
    public bool Expand(Span<ulong> state, Surroundings surroundings, Span<int> stack)
    {
        var waiting = new Worklist(_program, state, stack);
        for (var word = 0; word < state.Length; word++)
            for (var bits = state[word] & _branches[word]; bits != 0; bits &= bits - 1)
                waiting.Push((word * Bits.PerWord) + BitOperations.TrailingZeroCount(bits));

        foreach (var run in _runs)
            if (Bits.HasAny(state, run.First, run.Last)) waiting.Reach(run.Target);

        waiting.Reach(0);
        while (waiting.TryPop(out var at))
        {
            var instruction = _program[at];
            switch (instruction.Operation)
            {
                case Operation.Accept: return true;
                case Operation.Assert:
                    if (surroundings.Satisfy((Anchor)instruction.Argument)) waiting.Reach(at + 1);
                    break;
                case Operation.NextOrJump or Operation.JumpOrNext:
                    waiting.Reach(at + 1);
                    waiting.Reach(instruction.Target);
                    break;
                default:
                    waiting.Reach(instruction.Target);
                    break;
            }
        }

        return false;
    }

    /// <summary>Advances the paths of an expanded state that can read a symbol, and ends the others.</summary>
    public void Read(Span<ulong> state, int symbol)
    {
        var readers = _readers.AsSpan(symbol * Words, state.Length);
        var carry = 0UL;
        for (var word = 0; word < state.Length; word++)
        {
            var advancing = state[word] & readers[word];
            state[word] = (advancing << 1) | carry;
            carry = advancing >> (Bits.PerWord - 1);
        }
    }

    private static OptionalRun[] FindRuns(Instruction[] program)
    {
        var runs = new List<OptionalRun>();
        for (var at = 0; at < program.Length; at++)
        {
            if (program[at] is not { Operation: Operation.ReadOrJump or Operation.JumpOrRead, Target: var target }) continue;
            if (runs is [.., var last] && last.Last == at - 1 && last.Target == target) runs[^1] = last with { Last = at };
            else runs.Add(new(at, at, target));
        }

        return [.. runs];
    }

    // It works word by word, so that the many rounds of one class cost little.
    private ulong[] FindReaders(Instruction[] program, Alphabet alphabet)
    {
        var readers = new ulong[alphabet.Count * Words];
        var bitsOfSet = new Dictionary<int, ulong>();
        for (var word = 0; word < Words; word++)
        {
            bitsOfSet.Clear();
            for (var at = word * Bits.PerWord; at < Math.Min(program.Length, (word + 1) * Bits.PerWord); at++)
            {
                var set = program[at].Argument;
                if (program[at].Reads) bitsOfSet[set] = bitsOfSet.GetValueOrDefault(set) | (1UL << at);
            }

            foreach (var (set, bits) in bitsOfSet)
                for (var symbol = 0; symbol < alphabet.Count; symbol++)
                    if (alphabet.IsIn(symbol, set)) readers[(symbol * Words) + word] |= bits;
        }

        return readers;
    }

    /// <summary>Consecutive instructions that each read, or jump to the same target.</summary>
    private readonly record struct OptionalRun(int First, int Last, int Target);

    /// <summary>The instructions that have been reached, but not yet followed.</summary>
    private ref struct Worklist(Instruction[] program, Span<ulong> state, Span<int> stack)
    {
        private readonly Span<ulong> _state = state;
        private readonly Span<int> _stack = stack;
        private int _count;

        public void Push(int at) => _stack[_count++] = at;

        public void Reach(int at)
        {
            if (Bits.Has(_state, at)) return;
            Bits.Add(_state, at);
            if (program[at].Operation != Operation.Read) Push(at);
        }

        public bool TryPop(out int at)
        {
            var hasAny = _count > 0;
            at = hasAny ? _stack[--_count] : 0;
            return hasAny;
        }
    }
}
