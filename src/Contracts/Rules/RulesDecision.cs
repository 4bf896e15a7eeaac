using System.Text;
using Massif.Reb.Protocol;

namespace Massif.Contracts;

/// <summary>The text of a rules decision at feature level 2: the rules, and optionally a last line naming those it replaces.</summary>
/// <param name="Rules">The rule file, plain or packed.</param>
/// <param name="Replaces">The <see cref="HashOf"/> the rules that the signer read; null to replace any.</param>
public sealed record RulesDecision(string Rules, string? Replaces)
{
    /// <summary>The file of a tenant that has removed all its own rules.</summary>
    public const string NoRules = "rules: []\n";

    private const string Mark = "\n# replaces: ";

    /// <summary>Returns the hash of decided rules, as the cores return them.</summary>
    public static string HashOf(string rules) => Digest.Of(Encoding.UTF8.GetBytes(rules)).ToString();

    /// <summary>Reads what <see cref="ToString"/> wrote.</summary>
    public static RulesDecision Parse(string text)
    {
        var at = text.Length - Mark.Length - (2 * Digest.Length) - 1;
        return at >= 0 && text.AsSpan(at).StartsWith(Mark, StringComparison.Ordinal)
            ? new(text[..(at + 1)], text[(at + Mark.Length)..^1])
            : new(text, null);
    }

    /// <summary>Returns the text to sign.</summary>
    public override string ToString() => Replaces is null ? Rules : $"{(Rules.EndsWith('\n') ? Rules[..^1] : Rules)}{Mark}{Replaces}\n";
}
