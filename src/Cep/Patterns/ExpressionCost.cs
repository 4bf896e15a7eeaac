using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Cep;

/// <summary>Recognizes regular expressions on which the engine that does not backtrack can need minutes and gigabytes.</summary>
/// <remarks>Its time is linear in the text, but its states explode with repeated groups, and its timeout does not interrupt that.</remarks>
internal static partial class ExpressionCost
{
    private const int RepeatedMax = 48, SizeMax = 1_100;

    /// <summary>Returns whether a valid expression is large once its repetitions are written out.</summary>
    public static bool IsHigh(string expression)
    {
        if (UnusualSyntax().IsMatch(expression)) return true;
        var (outer, size, repeated) = (new Stack<long>(), 0L, 0L);
        foreach (var part in Part().Matches(expression).Select(match => match.Groups))
        {
            if (part["open"].Success)
            {
                outer.Push(size);
                size = 0;
                continue;
            }

            var times = long.TryParse(part["times"].ValueSpan, CultureInfo.InvariantCulture, out var count) ? Math.Max(count, 1) : 1;
            var isGroup = part["close"].Success && outer.Count > 0;
            if (isGroup && part["repeat"].Success) repeated += size * times;
            size = isGroup ? outer.Pop() + (size * times) : size + times;
            if (size > SizeMax || repeated > RepeatedMax) return true;
        }

        return false;
    }

    [GeneratedRegex(@"(?<open>\((\?(<\w+>|[a-z-]*:))?)|((?<close>\))|\[\^?\]?(\\.|[^\]\\])*\]|\\.|.)" +
        @"(?<repeat>[*+]|\{([0-9]+,)?(?<times>[0-9]+),?\})?", RegexOptions.Singleline)]
    private static partial Regex Part();

    // Comments, ignored spaces, control characters and subtracted classes can hide where a group ends.
    [GeneratedRegex(@"\(\?(#|[A-Za-z+-]*[xX])|\\c[\[\]\\]|-\[\^?\]")]
    private static partial Regex UnusualSyntax();
}
