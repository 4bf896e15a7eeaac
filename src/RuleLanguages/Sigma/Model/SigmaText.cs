using System.Collections.Immutable;
using System.Text;

namespace Massif.RuleLanguages.Sigma.Model;

/// <summary>What a part of a <see cref="SigmaText"/> stands for.</summary>
internal enum PieceKind : byte
{
    /// <summary>The text itself.</summary>
    Text,

    /// <summary>Any characters: <c>*</c>.</summary>
    Any,

    /// <summary>One character: <c>?</c>.</summary>
    One,

    /// <summary>A name between per cent signs, for which a pipeline has the values.</summary>
    Placeholder,
}

/// <summary>A part of a text.</summary>
internal readonly record struct Piece(PieceKind Kind, string Text)
{
    public static Piece Any { get; } = new(PieceKind.Any, "");

    public static Piece One { get; } = new(PieceKind.One, "");
}

/// <summary>A text in which <c>*</c> and <c>?</c> stand for other characters.</summary>
internal sealed record SigmaText(ImmutableArray<Piece> Pieces)
{
    /// <summary>Gets whether it is only text.</summary>
    public bool IsPlain => Pieces.All(piece => piece.Kind == PieceKind.Text);

    /// <summary>Gets whether any characters can come first.</summary>
    public bool IsOpenAtStart => Pieces is [{ Kind: PieceKind.Any }, ..];

    /// <summary>Gets the text without what is not text.</summary>
    public string Plain => string.Concat(Pieces.Select(piece => piece.Text));

    /// <summary>Gets the names for which a pipeline must have values.</summary>
    public IEnumerable<string> Placeholders =>
        Pieces.Where(piece => piece.Kind == PieceKind.Placeholder).Select(piece => piece.Text);

    /// <summary>Returns a text without placeholders of any kind.</summary>
    public static SigmaText Of(string text) => new(text.Length == 0 ? [] : [new(PieceKind.Text, text)]);

    /// <summary>
    /// Reads a value. A backslash makes a following <c>*</c>, <c>?</c> or backslash an ordinary character; before others it is one itself.
    /// </summary>
    public static SigmaText Parse(string value)
    {
        var (pieces, text) = (ImmutableArray.CreateBuilder<Piece>(), new StringBuilder());
        for (var at = 0; at < value.Length; at++)
        {
            var c = value[at];
            if (c is '*' or '?')
            {
                Close();
                pieces.Add(c == '*' ? Piece.Any : Piece.One);
                continue;
            }

            if (c == '\\' && at + 1 < value.Length && value[at + 1] is '*' or '?' or '\\') c = value[++at];
            text.Append(c);
        }

        Close();
        return new(pieces.ToImmutable());

        void Close()
        {
            if (text.Length > 0) pieces.Add(new(PieceKind.Text, text.ToString()));
            text.Clear();
        }
    }

    /// <summary>Returns the same text with any characters before or after it.</summary>
    public SigmaText Open(bool atStart, bool atEnd)
    {
        var pieces = Pieces;
        if (atStart && !IsOpenAtStart) pieces = pieces.Insert(0, Piece.Any);
        if (atEnd && pieces is not [.., { Kind: PieceKind.Any }]) pieces = pieces.Add(Piece.Any);
        return new(pieces);
    }

    /// <summary>Changes the texts between the placeholders.</summary>
    public SigmaText Map(Func<string, string> change) =>
        new([.. Pieces.Select(piece => piece.Kind == PieceKind.Text ? piece with { Text = change(piece.Text) } : piece)]);

    /// <summary>Replaces a piece by each of several texts, which gives as many texts.</summary>
    public IEnumerable<SigmaText> Replace(int piece, IEnumerable<SigmaText> texts) =>
        texts.Select(text => new SigmaText([.. Pieces[..piece], .. text.Pieces, .. Pieces[(piece + 1)..]]));

    /// <summary>Compares the pieces.</summary>
    public bool Equals(SigmaText? other) => other is not null && Pieces.SequenceEqual(other.Pieces);

    /// <inheritdoc />
    public override int GetHashCode() => Pieces.Aggregate(0, HashCode.Combine);
}
