using System.Collections.Immutable;
using System.Text;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>
/// Spells out the upper and lower case of non-ASCII letters. Sigma ignores the case of every letter, but <c>like</c> ignores only that of
/// ASCII letters.
/// </summary>
internal static class LetterCaseVariants
{
    private const int VariantsMax = 16;

    /// <summary>Returns whether <see cref="Of"/> returns every variant of a text.</summary>
    public static bool AreComplete(SigmaText text)
    {
        var count = 1;
        foreach (var letter in text.Plain.EnumerateRunes())
        {
            if (!letter.IsAscii) count *= VariantsOf(letter).Count();
            if (count > VariantsMax) return false;
        }

        return true;
    }

    /// <summary>Returns the text and its variants. If there are too many, returns only those in all upper and all lower case.</summary>
    public static IEnumerable<SigmaText> Of(SigmaText text)
    {
        if (Ascii.IsValid(text.Plain)) return [text];
        if (!AreComplete(text))
            return new[] { text, text.Map(part => part.ToUpperInvariant()), text.Map(part => part.ToLowerInvariant()) }.Distinct();
        List<ImmutableArray<Piece>> variants = [[]];
        foreach (var piece in text.Pieces)
        {
            var spellings = piece.Kind == PieceKind.Text ? SpellingsOf(piece.Text) : [piece.Text];
            variants = [.. variants.SelectMany(start => spellings.Select(spelling => start.Add(piece with { Text = spelling })))];
        }

        return variants.Select(pieces => new SigmaText(pieces));
    }

    private static List<string> SpellingsOf(string text)
    {
        List<string> spellings = [text];
        var at = 0;
        foreach (var letter in text.EnumerateRunes())
        {
            var (start, end) = (at, at + letter.Utf16SequenceLength);
            var others = VariantsOf(letter).Skip(1);
            spellings = [.. spellings, .. spellings.SelectMany(one => others.Select(other => $"{one[..start]}{other}{one[end..]}"))];
            at = end;
        }

        return spellings;
    }

    // The letter itself comes first. Simple case mapping never changes the length in UTF-16.
    private static IEnumerable<Rune> VariantsOf(Rune letter) => letter.IsAscii
        ? [letter]
        : new[] { letter, Rune.ToUpperInvariant(letter), Rune.ToLowerInvariant(Rune.ToUpperInvariant(letter)) }.Distinct();
}
