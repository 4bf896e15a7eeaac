using System.Collections.Immutable;

namespace Massif.Query;

/// <summary>A short text that a condition looks for in a field, in lower case.</summary>
internal readonly record struct Needle(ConditionField Field, byte[] Text);

/// <summary>Texts of which at least one occurs in every event that a condition accepts.</summary>
/// <param name="All">The texts.</param>
internal sealed record Needles(ImmutableArray<Needle> All)
{
    /// <summary>Shorter texts occur in too many events.</summary>
    public const int LengthMin = 3;

    private int Shortest => All.Min(needle => needle.Text.Length);

    /// <summary>Returns the texts of a test; null if it accepts events without any of them.</summary>
    public static Needles? Of(ConditionField field, ImmutableArray<byte[]> texts) =>
        !field.IsInHeader && !texts.IsDefaultOrEmpty && texts.All(text => text.Length >= LengthMin)
            ? new([.. texts.Select(text => new Needle(field, LowerCaseOf(text)))])
            : null;

    /// <summary>Returns the texts that exclude most events, of conditions that must all be true.</summary>
    public static Needles? Best(IEnumerable<Needles?> parts) =>
        parts.OfType<Needles>().OrderBy(part => part.All.Length > 64).ThenByDescending(part => part.Shortest)
            .ThenBy(part => part.All.Length).FirstOrDefault();

    /// <summary>Returns all texts, of conditions of which one must be true.</summary>
    public static Needles? Any(IReadOnlyCollection<Needles?> parts) =>
        parts.Count == 0 || parts.Contains(null) ? null : new([.. parts.SelectMany(part => part!.All)]);

    private static byte[] LowerCaseOf(byte[] text) =>
        text.AsSpan().ContainsAnyInRange((byte)'A', (byte)'Z') ? Array.ConvertAll(text, ByteText.Lower) : text;
}
