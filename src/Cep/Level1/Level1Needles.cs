using System.Text;

namespace Massif.Cep.Level1;

/// <summary>The prefilter of <c>matches</c> in rules at feature level 1.</summary>
/// <remarks>
/// It joins the text on both sides of a character that is not ASCII: for <c>größe</c> it requires <c>gre</c>, and so misses matches.
/// Cores at level 1 must miss the same ones as release 0.1.0.
/// </remarks>
public static class Level1Needles
{
    private static readonly FieldTests Tests = new(NeedleOf);

    /// <summary>Returns the rules with this prefilter and the same digests; the same instance if it makes no difference.</summary>
    public static RuleSet ApplyTo(RuleSet rules)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return rules.Rules.Any(IsAffected) ? new([.. rules.Rules.Select(rule => IsAffected(rule) ? Compile(rule) : rule)]) : rules;
    }

    private static Rule Compile(Rule rule) => new RuleCompiler(0, rule.Definition, []) { Tests = Tests }.Compile()!;

    private static bool IsAffected(Rule rule) =>
        rule.Definition.Steps.Append(rule.Definition.Unless).Select(step => step?.Where).Append(rule.Definition.Where).Any(IsAffected);

    private static bool IsAffected(string? condition) =>
        condition is not null && !Ascii.IsValid(condition) && PredicateScanner.TryScan(condition, out var tokens, out _)
        && tokens.Zip(tokens.Skip(1)).Any(pair =>
            pair.First.Text == "matches" && !NeedleOf(pair.Second.Text).SequenceEqual(ExpressionNeedle.Of(pair.Second.Text)));

    private static byte[] NeedleOf(string expression)
    {
        var (best, run) = ("", new StringBuilder());
        for (var at = 0; at < expression.Length;)
        {
            var length = ExpressionNeedle.Piece(expression, at, out var literal);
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
}
