using System.Buffers;

namespace Massif.Query;

/// <summary>Finds the match that a backtracking engine would prefer, and its groups, in one pass (Pike's algorithm).</summary>
/// <remarks>It keeps the paths in their order of preference, and at most one for each instruction.</remarks>
internal sealed class CaptureMachine
{
    // The numbers in each of the two lists of paths, which take a quarter of what a pattern may cost a node.
    private const int MaxListLength = 1024 * 1024;

    // Following an instruction takes about two steps, and a step copies about this many bounds.
    private const int StepsPerInstruction = 2, BoundsPerStep = 4;

    private const int Unset = -1;

    private readonly Instruction[] _program;
    private readonly Alphabet _alphabet;
    private readonly StartFinder _starts;
    private readonly int _bounds;
    private readonly int _listLength;

    /// <summary>Initializes a new instance of the <see cref="CaptureMachine"/> class.</summary>
    /// <exception cref="NotSupportedException">The paths would need too much memory.</exception>
    public CaptureMachine(Instruction[] program, Alphabet alphabet, StartFinder starts, int groups)
    {
        _program = program;
        _alphabet = alphabet;
        _starts = starts;
        _bounds = 2 * groups;
        _listLength = program.Count(instruction => instruction.Reads) * (1 + _bounds);
        if (_listLength > MaxListLength) throw new NotSupportedException();
        StepsPerChar = (StepsPerInstruction * program.Length) + (_listLength / BoundsPerStep);
    }

    public int StepsPerChar { get; }

    /// <summary>Returns the start and end of each group in the first match from a position; null if there is none.</summary>
    /// <param name="text">The text.</param>
    /// <param name="start">The position.</param>
    /// <param name="readUntil">Gets the position after the last one that it looked at.</param>
    public int[]? Run(string text, int start, out int readUntil)
    {
        var pool = ArrayPool<int>.Shared;
        var current = pool.Rent(_listLength);
        var next = pool.Rent(_listLength);
        var visits = pool.Rent(_program.Length);
        var stack = pool.Rent(2 * _program.Length);
        Array.Fill(visits, Unset, 0, _program.Length);
        var search = new Search(this, visits, stack, next);
        var match = search.Run(text, start, current);
        readUntil = search.Position;
        foreach (var array in (ReadOnlySpan<int[]>)[current, next, visits, stack]) pool.Return(array);
        return match;
    }

    /// <summary>One search. In a list, a path is its instruction followed by its bounds.</summary>
    /// <param name="machine">The program.</param>
    /// <param name="visits">For each instruction, the last position at which a path has passed it.</param>
    /// <param name="stack">What remains to be tried, as pairs: an instruction and a <see cref="Resume"/>, or a bound to put back.</param>
    /// <param name="next">The list of the paths that have read the character at the current position.</param>
    private struct Search(CaptureMachine machine, int[] visits, int[] stack, int[] next)
    {
        private int _nextLength, _stackLength, _at, _symbol;
        private Surroundings _surroundings;

        private enum Resume
        {
            Follow,
            OnlyRead,
        }

        public readonly int Position => _at;

        public int[]? Run(string text, int start, int[] current)
        {
            int[]? match = null;
            var pathLength = 1 + machine._bounds;
            var fresh = new int[machine._bounds];
            Array.Fill(fresh, Unset);
            for (_at = start; _at <= text.Length && (match is null || _nextLength > 0); _at++)
            {
                var currentLength = _nextLength;
                (current, next) = (next, current);
                _nextLength = 0;
                if (currentLength == 0) _at = machine._starts.Next(text, _at);
                _symbol = machine._alphabet.SymbolAt(text, _at);
                _surroundings = new(machine._alphabet.Before(text, _at), machine._alphabet.AsNext(_symbol));

                // A match ends all paths that are less preferred, including those that would begin later.
                var hasMatched = false;
                for (var path = 0; path < currentLength && !hasMatched; path += pathLength)
                    hasMatched = Follow(current[path], current.AsSpan(path + 1, machine._bounds), ref match);
                fresh[0] = _at;
                if (match is null) Follow(0, fresh, ref match);
            }

            return match;
        }

        /// <summary>Follows a path and its branches until each has read or ended. Returns whether one is a match.</summary>
        private bool Follow(int first, Span<int> bounds, ref int[]? match)
        {
            _stackLength = 0;
            var hasMatched = FollowBranch(first, bounds);
            while (!hasMatched && _stackLength > 0)
            {
                var value = stack[--_stackLength];
                var target = stack[--_stackLength];
                if (target < 0) bounds[~target] = value;
                else if (value == (int)Resume.OnlyRead) Read(target, bounds);
                else hasMatched = FollowBranch(target, bounds);
            }

            if (!hasMatched) return false;
            match ??= new int[bounds.Length];
            bounds.CopyTo(match);
            match[1] = _at;
            return true;
        }

        /// <summary>Follows the preferred branches, and leaves the others on the stack. Returns whether it matches.</summary>
        private bool FollowBranch(int at, Span<int> bounds)
        {
            while (visits[at] != _at)
            {
                visits[at] = _at;
                var (operation, argument, target) = machine._program[at];
                switch (operation)
                {
                    case Operation.Read:
                        Read(at, bounds);
                        return false;
                    case Operation.ReadOrJump:
                        Read(at, bounds);
                        at = target;
                        break;
                    case Operation.JumpOrRead:
                        Push(at, (int)Resume.OnlyRead);
                        at = target;
                        break;
                    case Operation.NextOrJump:
                        Push(target, (int)Resume.Follow);
                        at++;
                        break;
                    case Operation.JumpOrNext:
                        Push(at + 1, (int)Resume.Follow);
                        at = target;
                        break;
                    case Operation.Jump:
                        at = target;
                        break;
                    case Operation.Assert:
                        if (!_surroundings.Satisfy((Anchor)argument)) return false;
                        at++;
                        break;
                    case Operation.Save:
                        Push(~argument, bounds[argument]);
                        bounds[argument] = _at;
                        at++;
                        break;
                    default: return true;
                }
            }

            return false;
        }

        private void Read(int at, ReadOnlySpan<int> bounds)
        {
            if (!machine._alphabet.IsIn(_symbol, machine._program[at].Argument)) return;
            next[_nextLength] = at + 1;
            bounds.CopyTo(next.AsSpan(_nextLength + 1));
            _nextLength += 1 + bounds.Length;
        }

        private void Push(int target, int value)
        {
            stack[_stackLength++] = target;
            stack[_stackLength++] = value;
        }
    }
}
