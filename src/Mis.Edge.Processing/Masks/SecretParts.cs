using System.Text;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Masks;

/// <summary>Finds what an expression has left of hidden texts: their parts, in any letter case, with or without their symbols.</summary>
internal sealed class SecretParts
{
    private const int PartLength = 6; // Shorter parts occur by chance, so they count only as a whole secret or a whole value.
    private const int MinSecretLength = 3, MinValueLength = 4;

    private readonly Dictionary<string, byte[]> _parts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, byte[]> _values = new(StringComparer.Ordinal);

    /// <param name="hidden">The texts, with their replacements.</param>
    public SecretParts(IEnumerable<(byte[] Text, byte[] Replacement)> hidden)
    {
        foreach (var (text, replacement) in hidden)
        {
            foreach (var secret in FormsOf(text).Select(form => form.Text).Where(secret => secret.Length >= MinSecretLength))
            {
                AddParts(_parts, secret, Math.Min(secret.Length, PartLength), replacement);
                for (var length = MinValueLength; length < PartLength; length++) AddParts(_values, secret, length, replacement);
            }
        }
    }

    /// <summary>Returns the places of a value that have such parts. They can overlap.</summary>
    public IEnumerable<ReplacedPlace> In(byte[] value)
    {
        foreach (var (text, sources) in FormsOf(value))
        {
            if (_values.TryGetValue(text, out var whole)) yield return new(0, value.Length, whole);
            var found = new List<ReplacedPlace>();
            for (var at = 0; at < text.Length; at++)
            {
                if (LongestAt(text, at) is not var (length, replacement)) continue;
                var (start, end) = (sources[at].Start, sources[at + length - 1].End);
                if (found is [.., var last] && start < last.End) found[^1] = last with { Length = Math.Max(end, last.End) - last.At };
                else found.Add(new(start, end - start, replacement));
            }

            foreach (var place in found) yield return place;
        }
    }

    private static void AddParts(Dictionary<string, byte[]> parts, string secret, int length, byte[] replacement)
    {
        var lookup = parts.GetAlternateLookup<ReadOnlySpan<char>>();
        for (var at = 0; at + length <= secret.Length; at++) lookup.TryAdd(secret.AsSpan(at, length), replacement);
    }

    private static Folded[] FormsOf(byte[] text) => [Fold(text, _ => true), Fold(text, Rune.IsLetterOrDigit)];

    private static Folded Fold(byte[] text, Predicate<Rune> isKept)
    {
        var (folded, sources) = (new StringBuilder(), new List<(int, int)>());
        for (var at = 0; at < text.Length;)
        {
            Rune.DecodeFromUtf8(text.AsSpan(at), out var rune, out var length);
            if (isKept(rune)) folded.Append(Rune.ToLowerInvariant(Rune.ToUpperInvariant(rune)));
            while (sources.Count < folded.Length) sources.Add((at, at + length));
            at += length;
        }

        return new(folded.ToString(), sources);
    }

    private (int Length, byte[] Replacement)? LongestAt(string text, int at)
    {
        var lookup = _parts.GetAlternateLookup<ReadOnlySpan<char>>();
        for (var length = Math.Min(PartLength, text.Length - at); length >= MinSecretLength; length--)
            if (lookup.TryGetValue(text.AsSpan(at, length), out var replacement)) return (length, replacement);
        return null;
    }

    /// <summary>A text in lowercase, with the bytes from which each of its characters comes.</summary>
    private sealed record Folded(string Text, List<(int Start, int End)> Sources);
}
