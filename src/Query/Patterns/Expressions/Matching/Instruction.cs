namespace Massif.Query;

/// <summary>What an <see cref="Instruction"/> does. Unless it says otherwise, the next instruction follows.</summary>
internal enum Operation : byte
{
    /// <summary>Reads a character of the set that is the argument.</summary>
    Read,

    /// <summary>Reads like <see cref="Read"/>, or else continues at the target.</summary>
    ReadOrJump,

    /// <summary>Continues at the target, or else reads like <see cref="Read"/>.</summary>
    JumpOrRead,

    /// <summary>Continues with the next instruction, or else at the target.</summary>
    NextOrJump,

    /// <summary>Continues at the target, or else with the next instruction.</summary>
    JumpOrNext,

    /// <summary>Continues at the target.</summary>
    Jump,

    /// <summary>Requires the <see cref="Anchor"/> that is the argument.</summary>
    Assert,

    /// <summary>Notes the position as the bound of a group. The argument is twice the group's index, plus 1 for its end.</summary>
    Save,

    /// <summary>Reports a match.</summary>
    Accept,
}

/// <summary>A state of a nondeterministic automaton.</summary>
internal readonly record struct Instruction(Operation Operation, int Argument = 0, int Target = 0)
{
    public const int Bytes = 12;

    public bool Reads => Operation <= Operation.JumpOrRead;
}
