namespace Massif.Get.Ossim;

/// <summary>Tries expressions on one text, with a limit on the steps of all together. Not thread-safe.</summary>
/// <remarks>
/// It tries the alternatives in the order of Python, so the groups are the same. It remembers at which positions it has tried a choice, so
/// the steps grow with the length of the text times that of the expression. Only looks and references to groups can take more.
/// </remarks>
/// <param name="text">The text.</param>
/// <param name="steps">The limit.</param>
internal sealed class PatternMatcher(string text, int steps)
{
    // An instruction and a position to go on with; or the complement of a slot, and the value that it gets back.
    private readonly Stack<(int Next, int Position)> _back = [];
    private Instruction[] _code = [];
    private int[] _slots = [];
    private ulong[] _tried = [];
    private int _start;
    private int _end;
    private int _left = steps;

    /// <summary>Gets or sets how many steps it may still take.</summary>
    public int StepsLeft { get => _left; set => _left = value; }

    /// <summary>Gets whether the steps are used up. Nothing fits until it gets new ones.</summary>
    public bool IsOverLimit => _left < 0;

    /// <summary>Returns the text of a group of the expression that has fitted; empty if the group has not taken part.</summary>
    public string Group(int number) => HasGroup(2 * number) ? text[_slots[2 * number].._slots[(2 * number) + 1]] : "";

    /// <summary>Returns whether an expression fits somewhere. One for several lines must fit lines that follow each other.</summary>
    public bool Fits(PythonPattern pattern)
    {
        if (IsOverLimit) return false;
        _slots = new int[pattern.Slots];
        for (var start = 0; start <= text.Length && (_left -= _slots.Length) >= 0; start = EndOfLine(start) + 1)
        {
            Array.Fill(_slots, -1);
            if (pattern.Lines.Count == 1) return Search(pattern.Lines[0], 0, text.Length);
            if (FitsLines(pattern, start)) return true;
        }

        return false;
    }

    private bool FitsLines(PythonPattern pattern, int start)
    {
        foreach (var line in pattern.Lines)
        {
            if (start > text.Length) return false;
            var end = EndOfLine(start);
            if (!Search(line, start, end > start && text[end - 1] == '\r' ? end - 1 : end)) return false;
            start = end + 1;
        }

        return true;
    }

    private int EndOfLine(int start) => text.IndexOf('\n', start) is >= 0 and var end ? end : text.Length;

    private bool Search((Instruction[] Code, int Memories) line, int start, int end)
    {
        (_code, _start, _end) = (line.Code, start, end);
        var words = (line.Memories * (end - start + 1) / 64) + 1;
        if ((_left -= words) < 0) return false;
        if (_tried.Length < words) _tried = new ulong[words];
        else Array.Clear(_tried, 0, words);
        _back.Clear();
        for (var at = start; at <= end && !IsOverLimit; at++)
            if (Run(0, at)) return true;
        return false;
    }

    // If it fails, the slots are as before.
    private bool Run(int next, int at)
    {
        var bottom = _back.Count;
        while (--_left >= 0)
        {
            ref readonly var one = ref _code[next];
            if (one.Operation == Operation.End) return true;
            if (Step(one, next, ref at) is not 0 and var distance) next += distance;
            else if (!GoBack(bottom, out next, out at)) return false;
        }

        return false;
    }

    /// <summary>Carries out an instruction. Returns the distance to the next one, or 0 if it fails.</summary>
    private int Step(in Instruction one, int here, ref int at)
    {
        switch (one.Operation)
        {
            case Operation.Character: return at < _end && char.ToLowerInvariant(text[at++]) == one.Value ? 1 : 0;
            case Operation.Set: return at < _end && one.Set!.Contains(text[at++]) ? 1 : 0;
            case Operation.Choice:
                if (one.Memory >= 0 && !IsFirstTry(one.Memory, at)) return 0;
                _back.Push((here + one.Distance, at));
                return one.Value;
            case Operation.Save:
                _back.Push((~one.Value, _slots[one.Value]));
                _slots[one.Value] = at;
                return 1;
            case Operation.Jump: return one.Distance;
            case Operation.LeaveIfEmpty: return _slots[one.Value] == at ? one.Distance : 1;
            case Operation.Place: return IsAt((char)one.Value, at) ? 1 : 0;
            case Operation.Again: return ReadsAgain(one.Value, ref at) ? 1 : 0;
            case Operation.IfGroup: return HasGroup(one.Value) ? 1 : one.Distance;
            default: return Looks(here + 1, at - one.Value) == (one.Operation == Operation.Look) ? one.Distance : 0;
        }
    }

    private bool GoBack(int bottom, out int next, out int at)
    {
        while (_back.Count > bottom)
        {
            (next, at) = _back.Pop();
            if (next >= 0) return true;
            _slots[~next] = at;
        }

        (next, at) = (0, 0);
        return false;
    }

    private bool IsFirstTry(int memory, int at)
    {
        var bit = (memory * (_end - _start + 1)) + at - _start;
        var before = _tried[bit >> 6];
        return (_tried[bit >> 6] |= 1UL << bit) != before;
    }

    // A look that fits is not tried in another way. Its groups stay until the matcher goes back before it.
    private bool Looks(int next, int at)
    {
        var bottom = _back.Count;
        if (at < _start || !Run(next, at)) return false;
        var saved = new Stack<(int Next, int Position)>();
        for (; _back.Count > bottom; _left--)
            if (_back.Pop() is { Next: < 0 } slot) saved.Push(slot);
        foreach (var slot in saved) _back.Push(slot);
        return true;
    }

    private bool ReadsAgain(int slot, ref int at)
    {
        if (!HasGroup(slot)) return false;
        var group = text.AsSpan(_slots[slot].._slots[slot + 1]);
        var rest = text.AsSpan(at.._end);
        _left -= group.Length / 8; // Many characters are compared at once.
        at += group.Length;
        return rest.StartsWith(group, StringComparison.OrdinalIgnoreCase);
    }

    private bool HasGroup(int slot) => _slots[slot] >= 0 && _slots[slot + 1] >= _slots[slot];

    private bool IsAt(char place, int at) => place switch
    {
        'A' => at == _start,
        'Z' => at == _end,
        '$' => at == _end || (at == _end - 1 && text[at] == '\n'),
        _ => (IsInWord(at - 1) != IsInWord(at)) == (place == 'b'),
    };

    private bool IsInWord(int at) => at >= _start && at < _end && CharacterSet.IsOfWord(text[at]);
}
