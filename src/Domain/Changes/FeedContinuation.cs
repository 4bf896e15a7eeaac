using System.Globalization;

namespace Massif.Domain;

/// <summary>The note by which a restore leaves the positions of newer cold objects to those objects.</summary>
public static class FeedContinuation
{
    private const string Start = "newer events come from the cold store; the feed continues after position ";

    // Far beyond any real feed, and far enough below the end of the signed numbers that the feed cannot reach it.
    private const ulong MaxPosition = 1UL << 60;

    /// <summary>Returns the note for the description of a restore.</summary>
    public static string NoteOf(ulong position) => Start + position.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the position after which the feed of an epoch continues; 0 if it continues where its state is.</summary>
    public static ulong PositionIn(DomainDescription domain)
    {
        if (!domain.Has(Feature.SignedColdObjects) || !StateAttestation.IsRestore(domain)) return 0;
        var note = domain.RestartNotes[^1];
        if (!note.StartsWith(Start, StringComparison.Ordinal)) return 0;
        var isNumber = ulong.TryParse(note.AsSpan(Start.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var position);
        return isNumber && position <= MaxPosition ? position : 0;
    }
}
