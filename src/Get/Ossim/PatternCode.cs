namespace Massif.Get.Ossim;

/// <summary>What an instruction does. Distances count from the instruction itself, so that code can be copied.</summary>
internal enum Operation : byte
{
    /// <summary>Reads the character <c>Value</c>, which is in lower case.</summary>
    Character,

    /// <summary>Reads a character of <c>Set</c>.</summary>
    Set,

    /// <summary>Goes on at the distance <c>Value</c>; if that fails, at <c>Distance</c>.</summary>
    Choice,

    /// <summary>Goes on at <c>Distance</c>.</summary>
    Jump,

    /// <summary>Writes the position to the slot <c>Value</c>. The group n has the slots 2n and 2n + 1.</summary>
    Save,

    /// <summary>Leaves a loop by <c>Distance</c> if its round has read nothing since the position in the slot <c>Value</c>.</summary>
    LeaveIfEmpty,

    /// <summary>Checks the position. <c>Value</c> is the letter of <c>\A</c>, <c>\Z</c>, <c>\b</c> or <c>\B</c>, or <c>$</c>.</summary>
    Place,

    /// <summary>Reads again what the group with the first slot <c>Value</c> has read.</summary>
    Again,

    /// <summary>Goes on at <c>Distance</c> if the group with the first slot <c>Value</c> has not taken part.</summary>
    IfGroup,

    /// <summary>Goes on at <c>Distance</c> if the code behind it fits <c>Value</c> characters before the position.</summary>
    Look,

    /// <summary>The same, if the code does not fit.</summary>
    LookNot,

    /// <summary>The expression fits, or the code behind a look.</summary>
    End,
}

/// <summary>One step of <see cref="PatternMatcher"/>.</summary>
/// <param name="Operation">What it does.</param>
/// <param name="Value">Depends on the operation.</param>
/// <param name="Distance">Where it can go on.</param>
/// <param name="Set">The characters that it reads.</param>
internal readonly record struct Instruction(Operation Operation, int Value = 0, int Distance = 0, CharacterSet? Set = null)
{
    /// <summary>Gets the number under which the matcher remembers where it has tried a choice; -1 if it must not.</summary>
    public int Memory { get; init; } = -1;
}

/// <summary>The instructions of a part of an expression.</summary>
/// <param name="Code">The instructions.</param>
/// <param name="Width">How many characters it always reads; null if that differs.</param>
/// <param name="Needed">Texts of which it always reads one; empty if none are known.</param>
internal sealed record PatternCode(Instruction[] Code, int? Width, string[] Needed)
{
    private const int TextsMax = 20;

    /// <summary>Gets the code that reads nothing.</summary>
    public static PatternCode Empty { get; } = new([], 0, []);

    /// <summary>Makes the code that reads one character.</summary>
    public static PatternCode Of(char one) => new([new(Operation.Character, char.ToLowerInvariant(one))], 1, []);

    /// <summary>Makes the code that reads one character of a set.</summary>
    public static PatternCode Of(CharacterSet set) => new([new(Operation.Set, Set: set)], 1, []);

    /// <summary>Makes the code of two alternatives, between which an instruction decides.</summary>
    public static PatternCode Either(Instruction choice, PatternCode first, PatternCode second)
    {
        string[] needed = [.. first.Needed.Union(second.Needed, StringComparer.OrdinalIgnoreCase)];
        var isKnown = first.Needed.Length > 0 && second.Needed.Length > 0 && needed.Length <= TextsMax;
        var jump = new Instruction(Operation.Jump, Distance: second.Code.Length + 1);
        return new(
            [choice with { Distance = first.Code.Length + 2 }, .. first.Code, jump, .. second.Code],
            first.Width == second.Width ? first.Width : null,
            isKnown ? needed : []);
    }

    /// <summary>Returns the texts that fewer lines have: the longer ones.</summary>
    public static string[] Rarer(string[] first, string[] second) =>
        second.Min(one => (int?)one.Length) > (first.Min(one => (int?)one.Length) ?? 0) ? second : first;

    /// <summary>Returns this code several times.</summary>
    /// <param name="min">How often at least.</param>
    /// <param name="max">How often at most; null if there is no limit.</param>
    /// <param name="isLazy">Whether fewer rounds are tried first.</param>
    /// <param name="newSlot">Gives a slot that nothing else uses.</param>
    public PatternCode Repeated(int min, int? max, bool isLazy, Func<int> newSlot)
    {
        var code = new List<Instruction>();
        for (var i = 0; i < min; i++) code.AddRange(Code);
        for (var left = (max ?? min) - min; left > 0; left--) code.AddRange([Choice(1, left * (Code.Length + 1)), .. Code]);
        if (max is null && Width > 0) code.AddRange([new(Operation.Jump, Distance: Code.Length + 1), .. Code, Choice(-Code.Length, 1)]);
        else if (max is null)
        {
            var slot = newSlot();
            code.AddRange([new(Operation.Jump, Distance: Code.Length + 3), new(Operation.Save, slot), .. Code]);
            code.AddRange([new(Operation.LeaveIfEmpty, slot, 2), Choice(-Code.Length - 2, 1)]);
        }

        return new([.. code], min == max ? Width * min : null, min > 0 ? Needed : []);

        Instruction Choice(int more, int enough) => isLazy ? new(Operation.Choice, enough, more) : new(Operation.Choice, more, enough);
    }

    /// <summary>Returns the instructions of a whole expression, with the choices that the matcher may remember, and their number.</summary>
    /// <remarks>
    /// A choice that has failed at a position fails there again, unless a group decides what follows. A look can also succeed many times.
    /// </remarks>
    public (Instruction[] Code, int Memories) Finish()
    {
        Instruction[] code = [.. Code, new(Operation.End)];
        var (first, last) = DependentRange();
        var (memories, lookEnd) = (0, 0);
        for (var i = 0; i < code.Length; i++)
        {
            if (code[i].Operation is Operation.Look or Operation.LookNot) lookEnd = Math.Max(lookEnd, i + code[i].Distance);
            if (code[i].Operation != Operation.Choice || i < lookEnd || (i >= first && i <= last)) continue;
            code[i] = code[i] with { Memory = memories++ };
        }

        return (code, memories);
    }

    // From the first group that is referred to until the last reference, with all loops around them.
    private (int First, int Last) DependentRange()
    {
        var slots = Code.Where(Refers).Select(one => one.Value).ToHashSet();
        if (slots.Count == 0) return (-1, -1);
        var (first, last) = (Array.FindIndex(Code, IsConcerned), Array.FindLastIndex(Code, IsConcerned));
        for (var i = first; i < Code.Length; i++)
        {
            var target = i + Math.Min(Code[i].Value, Code[i].Distance);
            if (Code[i].Operation == Operation.Choice && target <= last) (first, last) = (Math.Min(first, target), Math.Max(last, i));
        }

        return (first, last);

        static bool Refers(Instruction one) => one.Operation is Operation.Again or Operation.IfGroup;

        bool IsConcerned(Instruction one) => Refers(one) || (one.Operation == Operation.Save && slots.Contains(one.Value));
    }
}
