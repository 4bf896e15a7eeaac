using System.Text;
using Massif.Query;

namespace Massif.Cep.Level1;

/// <summary>The prefilter of <c>matches</c> in rules at feature level 1.</summary>
/// <remarks>
/// It joins the text on both sides of a character that is not ASCII: for <c>größe</c> it requires <c>gre</c>, and so misses matches.
/// It also misreads <c>(?ix)</c>, set subtraction, an escape at the start of a set and literal braces, and ignores the Kelvin sign.
/// Cores at level 1 must miss the same ones as release 0.1.0.
/// </remarks>
public static class Level1Needles
{
    private static readonly FieldTests Tests = new(NeedleOf);

    /// <summary>Returns the rules with this prefilter and the same digests; the same instance if it makes no difference.</summary>
    public static RuleSet ApplyTo(RuleSet rules)
    {
        return rules.Rules.Any(IsAffected)
            ? new([.. rules.Rules.Select(rule => IsAffected(rule) ? Compile(rule) : rule)], Dialect.Untyped)
            : rules;
    }

    private static Rule Compile(Rule rule) => new RuleCompiler(0, rule.Definition, [], Dialect.Untyped) { Tests = Tests }.Compile()!;

    private static bool IsAffected(Rule rule) =>
        rule.Definition.Steps.Append(rule.Definition.Unless).Select(step => step?.Where).Append(rule.Definition.Where).Any(IsAffected);

    private static bool IsAffected(string? condition) =>
        condition?.Contains("matches", StringComparison.Ordinal) == true && PredicateScanner.TryScan(condition, out var tokens, out _)
        && tokens.Zip(tokens.Skip(1)).Any(pair =>
            pair.First.Text == "matches" && !NeedleOf(pair.Second.Text).SequenceEqual(ExpressionNeedle.Of(pair.Second.Text)));

    private static byte[] NeedleOf(string expression)
    {
        var (best, run) = ("", new StringBuilder());
        for (var at = 0; at < expression.Length;)
        {
            var length = Piece(expression, at, out var literal);
            var next = at + length < expression.Length ? expression[at + length] : '\0';
            if (literal == '|' || length <= 0) return [];
            if (next is '*' or '?' or '{') literal = null;
            if (literal is { } character && char.IsAscii(character)) run.Append(character);
            if (literal is null || next == '+') End();
            at += length;
            if (next is not ('*' or '?' or '{' or '+')) continue;
            at = next == '{' ? expression.IndexOf('}', at) + 1 : at + 1;
            if (at <= 0) return [];
            if (at < expression.Length && expression[at] == '?') at++;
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

    private static int EndOfSet(string expression, int start)
    {
        var at = start + 1;
        if (at < expression.Length && expression[at] == '^') at++;
        for (at++; at < expression.Length; at++) // A bracket as the first character is one of the set.
        {
            if (expression[at] == '\\') at++;
            else if (expression[at] == ']') return at + 1;
        }

        return start;
    }

    private static int EndOfGroup(string expression, int start)
    {
        if (expression.AsSpan(start).StartsWith("(?x") || expression.AsSpan(start).StartsWith("(?#")) return start;
        var depth = 0;
        for (var at = start; at < expression.Length; at++)
        {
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
}
