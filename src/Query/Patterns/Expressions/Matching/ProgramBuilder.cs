namespace Massif.Query;

/// <summary>Translates the tree of an expression into instructions, with its repetitions written out.</summary>
internal sealed class ProgramBuilder
{
    // Anchors, groups and empty alternatives are no positions, so the limit on those does not bound a program. This is four for each.
    private const int MaxInstructions = 40_000;

    private readonly List<Instruction> _program = [];
    private readonly HashSet<int> _openGroups = [];
    private readonly IReadOnlyDictionary<CharSet, int> _setNumbers;
    private readonly GroupTable? _groups;

    private ProgramBuilder(IReadOnlyDictionary<CharSet, int> setNumbers, GroupTable? groups)
    {
        _setNumbers = setNumbers;
        _groups = groups;
    }

    /// <summary>Builds a program. It notes the bounds of groups only if it is given their table.</summary>
    /// <exception cref="NotSupportedException">It is too long.</exception>
    public static Instruction[] Build(PatternNode root, IReadOnlyDictionary<CharSet, int> setNumbers, GroupTable? groups)
    {
        var builder = new ProgramBuilder(setNumbers, groups);
        builder.Write(root);
        builder.Add(new(Operation.Accept));
        return [.. builder._program];
    }

    private int Add(Instruction instruction)
    {
        if (_program.Count == MaxInstructions) throw new NotSupportedException();
        _program.Add(instruction);
        return _program.Count - 1;
    }

    private void PointHere(params IEnumerable<int> jumps)
    {
        foreach (var jump in jumps) _program[jump] = _program[jump] with { Target = _program.Count };
    }

    private void Write(PatternNode node)
    {
        switch (node)
        {
            case SetNode single: Add(new(Operation.Read, _setNumbers[single.Set])); break;
            case AnchorNode anchor: Add(new(Operation.Assert, (int)anchor.Anchor)); break;
            case ChoiceNode choice: WriteChoice(choice.Children); break;
            case GroupNode group: WriteGroup(group); break;
            case RepeatNode repeat: WriteRepeat(repeat); break;
            default:
                foreach (var part in node.Children) Write(part);
                break;
        }
    }

    private void WriteChoice(IReadOnlyList<PatternNode> alternatives)
    {
        var exits = new List<int>();
        foreach (var alternative in alternatives.SkipLast(1))
        {
            var skip = Add(new(Operation.NextOrJump));
            Write(alternative);
            exits.Add(Add(new(Operation.Jump)));
            PointHere(skip);
        }

        Write(alternatives[^1]);
        PointHere(exits);
    }

    private void WriteGroup(GroupNode group)
    {
        // Within a group of the same name, the outer one ends last, so its capture counts.
        if (_groups?.IndexOf(group.Name) is not { } index || !_openGroups.Add(index))
        {
            Write(group.Body);
            return;
        }

        Add(new(Operation.Save, 2 * index));
        Write(group.Body);
        Add(new(Operation.Save, (2 * index) + 1));
        _openGroups.Remove(index);
    }

    private void WriteRepeat(RepeatNode repeat)
    {
        if (repeat.Most is null)
        {
            WriteLoop(repeat);
            return;
        }

        for (var round = 0; round < repeat.Least; round++) Write(repeat.Body);
        var exits = new List<int>();
        for (var round = repeat.Least; round < repeat.Most; round++) exits.Add(WriteOptional(repeat.Body, repeat.IsLazy));
        PointHere(exits);
    }

    // The last required round is the loop, so that nested loops do not double the program.
    private void WriteLoop(RepeatNode repeat)
    {
        for (var round = 1; round < repeat.Least; round++) Write(repeat.Body);
        int? skip = repeat.Least == 0 ? Add(new(repeat.IsLazy ? Operation.JumpOrNext : Operation.NextOrJump)) : null;
        var start = _program.Count;
        Write(repeat.Body);
        Add(new(repeat.IsLazy ? Operation.NextOrJump : Operation.JumpOrNext, Target: start));
        if (skip is not null) PointHere(skip.Value);
    }

    /// <summary>Writes one round that may be skipped, and returns the instruction that skips it.</summary>
    private int WriteOptional(PatternNode body, bool isLazy)
    {
        // One instruction for each round lets the automaton advance all rounds of .{0,300} with a few shifts.
        if (body is SetNode single) return Add(new(isLazy ? Operation.JumpOrRead : Operation.ReadOrJump, _setNumbers[single.Set]));
        var skip = Add(new(isLazy ? Operation.JumpOrNext : Operation.NextOrJump));
        Write(body);
        return skip;
    }
}
