namespace Massif.Query;

/// <summary>What an anchor needs to know of the character before or after a position.</summary>
internal enum Neighbor : byte
{
    Other,
    Word,
    Newline,

    /// <summary>There is none, because the text begins or ends here.</summary>
    None,

    /// <summary>A line break that ends the text. It occurs only after a position.</summary>
    FinalNewline,
}

/// <summary>The characters on both sides of a position.</summary>
internal readonly record struct Surroundings(Neighbor Before, Neighbor After)
{
    public bool Satisfy(Anchor anchor) => anchor switch
    {
        Anchor.TextStart => Before == Neighbor.None,
        Anchor.LineStart => Before is Neighbor.None or Neighbor.Newline,
        Anchor.TextEnd => After == Neighbor.None,
        Anchor.TextEndOrFinalNewline => After is Neighbor.None or Neighbor.FinalNewline,
        Anchor.LineEnd => After is Neighbor.None or Neighbor.FinalNewline or Neighbor.Newline,
        Anchor.WordBoundary => (Before == Neighbor.Word) != (After == Neighbor.Word),
        _ => (Before == Neighbor.Word) == (After == Neighbor.Word),
    };
}
