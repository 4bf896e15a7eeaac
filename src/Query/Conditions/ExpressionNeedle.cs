using System.Text;

namespace Massif.Query;

/// <summary>Finds a text that stands in everything that a regular expression matches, so that most events need not be matched.</summary>
internal static class ExpressionNeedle
{
    /// <summary>Returns the longest such text that is easily found; empty if there is none. It looks only outside of groups.</summary>
    public static byte[] Of(string expression)
    {
        var (best, run) = ("", new StringBuilder());
        var mayIgnoreCase = Enumerable.Range(0, expression.Length).Any(at => HasOption(expression, at, 'i'));
        for (var at = 0; at < expression.Length;)
        {
            var length = Piece(expression, at, out var literal);
            var next = at + length < expression.Length ? expression[at + length] : '\0';
            if (literal == '|' || length <= 0) return []; // One side is enough, or this is more than is understood here.
            if (next is '*' or '?' or '{') literal = null; // It may be missing.
            if (literal > 0x7F) literal = null; // Needles are ASCII, because indexes ignore only the case of a to z.
            if (mayIgnoreCase && literal is ('k' or 'K')) literal = null; // It also matches the Kelvin sign.
            if (literal is { } character) run.Append(character);
            if (literal is null || next == '+') End();
            at += length;
            if (next is not ('*' or '?' or '{' or '+')) continue;
            at = next == '{' ? EndOfCount(expression, at) : at + 1;
            if (at <= 0) return [];
            if (at < expression.Length && expression[at] == '?') at++; // As few as possible.
            End();
        }

        End();
        return Encoding.ASCII.GetBytes(best);

        void End()
        {
            if (run.Length > best.Length) best = run.ToString();
            run.Clear();
        }
    }

    /// <summary>
    /// Returns lower-case texts of which every match contains one, ignoring case. They come from the first mandatory group of plain words,
    /// such as <c>(uploads?|avatars)</c>. Empty if there is no such group.
    /// </summary>
    public static byte[][] AlternativesOf(string expression)
    {
        if (expression.StartsWith("(?i)", StringComparison.Ordinal)) expression = expression[4..];
        if (expression.Contains("(?", StringComparison.Ordinal)) return []; // Other options change how the rest is parsed.
        byte[][] found = [];
        for (var at = 0; at < expression.Length;)
        {
            var (start, length) = (at, Piece(expression, at, out var literal));
            if (literal == '|' || length <= 0) return [];
            at += length;
            if (found.Length > 0 || expression[start] != '(' || (at < expression.Length && expression[at] is '*' or '?' or '{')) continue;
            var group = expression[(start + 1)..(at - 1)];
            if (!group.All(character => char.IsAsciiLetterOrDigit(character) || character is '|' or '?')) continue;
            byte[][] words = [.. group.Split('|').Select(word => Of(word).Select(ByteText.Lower).ToArray())];
            if (words.All(word => word.Length >= Needles.LengthMin)) found = words;
        }

        return found;
    }

    /// <summary>Returns the length of the next part; 0 if it is not understood.</summary>
    /// <param name="expression">The expression.</param>
    /// <param name="at">Where the part begins.</param>
    /// <param name="literal">The character for which the part stands; <c>|</c> between two sides; null for anything else.</param>
    private static int Piece(string expression, int at, out char? literal)
    {
        literal = null;
        switch (expression[at])
        {
            case '\\' when at + 1 < expression.Length:
                var escaped = expression[at + 1];
                if (char.IsAsciiLetterOrDigit(escaped)) return "dDwWsSbBAZz".Contains(escaped, StringComparison.Ordinal) ? 2 : 0;
                if (escaped != '|') literal = escaped;
                return 2;
            case '[': return EndOfSet(expression, at) - at;
            case '(': return EndOfGroup(expression, at) - at;
            case '.' or '^' or '$': return 1;
            default:
                literal = expression[at];
                return 1;
        }
    }

    /// <summary>Returns the end of a quantifier such as <c>{2,3}</c>; 0 if the brace is a literal.</summary>
    private static int EndOfCount(string expression, int start)
    {
        var end = expression.IndexOf('}', start);
        var bounds = end < 0 ? [] : expression[(start + 1)..end].Split(',');
        return bounds is [not ""] or [not "", _] && bounds.All(bound => bound.All(char.IsAsciiDigit)) ? end + 1 : 0;
    }

    private static int EndOfSet(string expression, int start)
    {
        var first = expression.AsSpan(start).StartsWith("[^") ? start + 2 : start + 1;
        for (var at = first; at < expression.Length; at++)
        {
            if (expression.AsSpan(at) is ['-', '[', ..] or ['\\', 'c', ..]) break; // Subtraction and \c] do not end at the next bracket.
            if (expression[at] == '\\') at++;
            else if (expression[at] == ']' && at > first) return at + 1; // A bracket as the first character is one of the set.
        }

        return start;
    }

    private static int EndOfGroup(string expression, int start)
    {
        var depth = 0;
        for (var at = start; at < expression.Length; at++)
        {
            if (expression.AsSpan(at) is ['(', '?', '#', ..] or ['\\', 'c', ..] || HasOption(expression, at, 'x')) return start;
            switch (expression[at])
            {
                case '\\': at++; break;
                case '[': at = EndOfSet(expression, at) is var end && end > at ? end - 1 : expression.Length; break;
                case '(': depth++; break;
                case ')' when --depth == 0: return at + 1;
                default: break;
            }
        }

        return start;
    }

    /// <summary>Returns whether inline options such as <c>(?ix)</c> begin at a position and turn an option on or off.</summary>
    private static bool HasOption(string expression, int at, char option) =>
        expression.AsSpan(at).StartsWith("(?") && expression[(at + 2)..]
            .TakeWhile(character => char.IsAsciiLetter(character) || character is '-' or '+')
            .Any(character => char.ToLowerInvariant(character) == option);
}
