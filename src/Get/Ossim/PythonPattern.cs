using System.Globalization;

namespace Massif.Get.Ossim;

/// <summary>A regular expression of Python 2, as instructions for <see cref="PatternMatcher"/>.</summary>
/// <remarks>The expressions of .NET either limit only the time, or cannot look around and refer back to a group.</remarks>
/// <param name="Lines">The instructions for each line. In a plug-in, <c>\n</c> separates the expressions of several lines.</param>
/// <param name="Needed">Texts of which every text that fits has one, in upper or lower case; empty if none are known.</param>
/// <param name="Names">The numbers of the groups that have names.</param>
/// <param name="Groups">The number of groups.</param>
/// <param name="Slots">The number of positions that the matcher keeps.</param>
internal sealed record PythonPattern(
    IReadOnlyList<(Instruction[] Code, int Memories)> Lines, string[] Needed, Dictionary<string, int> Names, int Groups, int Slots)
{
    /// <summary>Gets what looks like an alias of OSSIM's agent but is no known one, such as <c>\HOSTNAME</c>.</summary>
    public IReadOnlyList<string> UnknownAliases { get; init; } = [];

    /// <summary>Gets about how much memory it takes at most, in bytes.</summary>
    public int MemoryBytes => Lines.Sum(line => (32 * line.Code.Length) + (400 * line.Code.DistinctBy(one => one.Set).Count()));

    /// <summary>Returns the number of a group by its name or number; null if there is none.</summary>
    public int? GroupOf(string name)
    {
        if (Names.TryGetValue(name, out var group)) return group;
        var isNumber = int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber && number >= 1 && number <= Groups ? number : null;
    }

    /// <summary>Reads an expression. Null if it cannot be used, and why.</summary>
    public static PythonPattern? Parse(string text, out string? reason)
    {
        try
        {
            reason = null;
            return new PatternReader(text).Read();
        }
        catch (FormatException wrong)
        {
            reason = $"its regexp {wrong.Message}";
            return null;
        }
    }
}
