using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Cep.Level3;

/// <summary>Recognizes regular expressions on which release 0.3.0's engine could need minutes and gigabytes.</summary>
/// <remarks>
/// It builds a deterministic automaton for each group that has alternatives or a quantifier, and its timeout does not interrupt that.
/// The states double with each character class whose position in the group is ambiguous. Below feature level 4, cores reject decisions by
/// this estimate, so it must not change.
/// </remarks>
internal static partial class ExpressionCost
{
    private const int AmbiguousMax = 12, SizeMax = 1_100, StatesMax = 50_000;

    // ASCII, in which a letter, a digit, a space and a symbol from the rest of Unicode replace four control characters.
    private static readonly string Samples = "\u00e9\u0663\u2003\u20ac" + string.Concat(Enumerable.Range(4, 124).Select(c => (char)c));

    // Most atoms are one character, with or without a backslash. Building a regular expression for each would take most of the time.
    private static readonly Lazy<Dictionary<string, UInt128?>> ShortAtoms = new(() => Enumerable.Range(' ', '~' - ' ' + 1)
        .SelectMany(code => new[] { $"{(char)code}", $"\\{(char)code}" }).ToDictionary(atom => atom, CharactersOf));

    /// <summary>Returns whether a valid expression is too ambiguous, or too large once its repetitions are written out.</summary>
    public static bool IsHigh(string expression)
    {
        if (UnusualSyntax().IsMatch(expression)) return true;
        var outer = new Stack<(Shape Branch, Shape? Others)>();
        var (branch, others, states) = (default(Shape), default(Shape?), 0L);
        foreach (var part in Part().Matches(expression).Select(match => match.Groups))
        {
            var (least, most) = BoundsOf(part);
            if (part["open"].Success)
            {
                outer.Push((branch, others));
                (branch, others) = (default, null);
            }
            else if (part["or"].Success)
            {
                (branch, others) = (default, branch.Or(others));
            }
            else if (part["close"].Success && outer.TryPop(out var before))
            {
                var group = branch.Or(others);
                if (others is not null || part["repeat"].Success) states += group.States(Math.Min(SizeMax, most ?? least + 2));
                (branch, others) = (before.Branch.Then(group.Repeated(least, most)), before.Others);
            }
            else if (part["atom"] is { Success: true, Value: var atom })
            {
                if ((ShortAtoms.Value.TryGetValue(atom, out var known) ? known : CharactersOf(atom)) is not { } set) return true;
                // A character that the variable parts cannot match ends the ambiguity.
                if (least > 0 && set != 0 && (set & branch.Variable) == 0) branch = branch with { Slack = 0, Variable = 0 };
                var isClass = UInt128.PopCount(set) > 2 || atom[0] == '[' || most > 1;
                branch = branch.Then(new Shape(1, isClass ? 1 : 0, 0, 0, set, 0).Repeated(least, most));
            }

            if (branch.Or(others).Size > SizeMax || states > StatesMax) return true;
        }

        return false;
    }

    private static (long Least, long? Most) BoundsOf(GroupCollection part)
    {
        long? Number(string name) => int.TryParse(part[name].ValueSpan, CultureInfo.InvariantCulture, out var value) ? value : null;
        return part["repeat"].Value switch
        {
            "" => (1, 1),
            "?" => (0, 1),
            "*" => (0, null),
            "+" => (1, null),
            _ => (Number("least") ?? SizeMax, Number(part["most"].Success ? "most" : "least")),
        };
    }

    /// <summary>Returns the samples that an atom can match, as bits; null if it is no expression by itself.</summary>
    private static UInt128? CharactersOf(string atom)
    {
        if (Unsampled().IsMatch(atom)) return UInt128.MaxValue;
        try
        {
            return Regex.Matches(Samples, $"(?s:{atom})|(?i:{atom})", RegexOptions.CultureInvariant).Where(match => match.Length > 0)
                .Aggregate(UInt128.Zero, (set, match) => set | (UInt128.One << match.Index));
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"\(\?[A-Za-z+-]+\)|(?<or>\|)|(?<open>\((\?(<\w+>|'\w+'|[A-Za-z+-]*:))?)|((?<close>\))|" +
        @"(?<atom>\[\^?\]?(\\.|[^\]\\])*\]|\\([pP]\{[^}]*\}|x..|u....|c.|[0-7]{1,3}|.)|.))" +
        @"((?<repeat>[*+?]|\{(?<least>[0-9]+)(,(?<most>[0-9]*))?\})\??)?", RegexOptions.Singleline)]
    private static partial Regex Part();

    [GeneratedRegex(@"^\[.*[^ -~]|^[^ -~]|^(\\.|[^\\])*\\[pPxuc0-7]", RegexOptions.Singleline)]
    private static partial Regex Unsampled();

    // Comments, ignored spaces, control characters and subtracted classes can hide where a group ends.
    [GeneratedRegex(@"\(\?(#|[A-Za-z+-]*[xX])|\\c[\[\]\\]|-\[\^?\]")]
    private static partial Regex UnusualSyntax();

    /// <summary>The measures of a part of an expression.</summary>
    /// <param name="Size">Its characters and classes, with repetitions written out.</param>
    /// <param name="Classes">The classes on its longest path.</param>
    /// <param name="Slack">By how much the position of its end is uncertain.</param>
    /// <param name="Ambiguous">The classes whose position is uncertain.</param>
    /// <param name="All">The characters that it can match.</param>
    /// <param name="Variable">Those that cause the slack.</param>
    private readonly record struct Shape(long Size, long Classes, long Slack, long Ambiguous, UInt128 All, UInt128 Variable)
    {
        /// <summary>Estimates the states of a group. Rounds overlap if their length varies and no character separates them.</summary>
        public long States(long rounds)
        {
            var overlaps = rounds > 1 && Slack > 0 && All == Variable;
            var doublings = Math.Max(Ambiguous * rounds, overlaps ? Classes : 0);
            return doublings > AmbiguousMax ? StatesMax + 1 : (Size << (int)doublings) + (overlaps ? Size * rounds * Size * rounds : 0);
        }

        public Shape Then(Shape next) => new(
            Size + next.Size, Classes + next.Classes, Math.Min(SizeMax, Slack + next.Slack),
            Math.Max(Ambiguous + next.Ambiguous, Math.Min(Slack, Ambiguous + next.Classes)), All | next.All, Variable | next.Variable);

        public Shape Or(Shape? alternative) => alternative is not { } other ? this : new(
            Size + other.Size, Math.Max(1, Math.Max(Classes, other.Classes)), Math.Max(1, Math.Max(Slack, other.Slack)),
            Math.Max(Ambiguous, other.Ambiguous), All | other.All, All | other.All);

        public Shape Repeated(long least, long? most)
        {
            var times = Math.Max(1, most ?? least);
            var slack = (Slack * times) + ((most - least) ?? SizeMax);
            var overlap = most == 1 || Slack == 0 ? 0 : Math.Min(slack, Classes * times); // Each round follows the slack of the last.
            return new(Size * times, Classes * times, slack, Math.Max(Ambiguous * times, overlap), All, most == least ? Variable : All);
        }
    }
}
