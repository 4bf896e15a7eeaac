using System.Text;
using System.Text.RegularExpressions;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>Writes patterns as Massif's own language has them (docs/detect/rules.md).</summary>
internal static class Quoted
{
    /// <summary>Returns the pattern of a <c>like</c>.</summary>
    public static string Pattern(SigmaText text)
    {
        var pattern = new StringBuilder();
        foreach (var piece in text.Pieces)
        {
            if (piece.Kind == PieceKind.Placeholder) throw new SigmaException($"no pipeline defines %{piece.Text}%");
            if (piece.Kind != PieceKind.Text) pattern.Append(piece.Kind == PieceKind.Any ? '*' : '?');
            foreach (var c in piece.Text) pattern.Append(c is '*' or '?' or '\\' ? "\\" : "").Append(c);
        }

        return ConditionText.Text(pattern.ToString());
    }

    /// <summary>Returns the same as a regular expression for the whole text.</summary>
    public static string Expression(SigmaText text) => string.Concat(
        text.Pieces.Select(piece => piece.Kind switch { PieceKind.Any => ".*", PieceKind.One => ".", _ => Regex.Escape(piece.Text) })
            .Prepend("(?s)^").Append("$"));
}
