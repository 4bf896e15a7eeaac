using Massif.Events;

namespace Massif.Mis.Edge.Processing.Masks;

/// <summary>A line or a value, and the places in it that disappear.</summary>
internal sealed class MaskedText
{
    private const int PartBytesMin = 3, SearchedBytesMin = 4; // Shorter texts occur by chance.
    private const int WorkPerPlace = 8, WorkPerOccurrence = 64;

    private readonly List<DecodedText> _forms;
    private readonly List<ReplacedPlace> _places = [];
    private readonly HashSet<(int At, int Length)> _known = [];

    public MaskedText(ReadOnlySpan<byte> text, TextMask mask)
    {
        _forms = DecodedText.FormsOf(text);
        foreach (var place in mask.PlacesIn(_forms)) Add(place);
    }

    public IReadOnlyList<ReplacedPlace> Places => _places;

    public bool IsChanged => _places.Count > 0;

    /// <summary>Gets each text that disappears, in each of its forms, with its replacement.</summary>
    public IEnumerable<(byte[] Text, byte[] Replacement)> Hidden =>
        from place in _places
        from form in _forms
        select (form.Bytes[form.FromOriginal(place.At)..form.FromOriginal(place.End)], place.Replacement);

    private byte[] Original => _forms[0].Bytes;

    /// <summary>Returns the new text.</summary>
    public ReplacedText Replace() => new(Original, [.. _places]);

    public void Add(ReplacedPlace place)
    {
        if (_places.Count > TextMask.PlacesMax) Withhold();
        else if (_known.Add((place.At, place.Length))) _places.Add(place);
    }

    /// <summary>Hides a text wherever it occurs. If the work runs out, it hides everything.</summary>
    public void Hide(byte[] hidden, byte[] replacement, bool isShortAllowed, ref long work)
    {
        if (hidden.Length < (isShortAllowed ? 1 : SearchedBytesMin)) return;
        foreach (var form in _forms)
        {
            foreach (var at in Occurrences(form.Bytes, hidden, ref work))
                Add(new(form.ToOriginal(at), form.ToOriginal(at + hidden.Length) - form.ToOriginal(at), replacement));
        }

        if (work < 0) Withhold();
    }

    /// <summary>Hides the parts of secrets in a computed value.</summary>
    public void Hide(SecretParts parts)
    {
        foreach (var form in _forms)
        {
            foreach (var place in parts.In(form.Bytes))
                Add(new(form.ToOriginal(place.At), form.ToOriginal(place.End) - form.ToOriginal(place.At), place.Replacement));
        }
    }

    /// <summary>Hides in a value what disappears from the part of the line that it was read from. False if the line lacks it.</summary>
    /// <param name="line">The line.</param>
    /// <param name="masked">The line after the replacement.</param>
    /// <param name="length">The length of the value, without the mark of a cut.</param>
    /// <param name="staysIfVisible">Whether a value stays if the new line still has it, even if a match hides all of it elsewhere.</param>
    /// <param name="work">How many bytes it may still search.</param>
    public bool Follow(MaskedText line, byte[] masked, int length, bool staysIfVisible, ref long work)
    {
        var value = Original.AsSpan(0, length);
        var (isFound, isVisible) = (false, masked.AsSpan().IndexOf(value) >= 0);
        work -= masked.Length;
        if (value.IsEmpty || (isVisible && staysIfVisible)) return true;
        foreach (var form in line._forms)
        {
            foreach (var start in Occurrences(form.Bytes, value, ref work))
            {
                (isFound, work) = (true, work - (WorkPerPlace * line._places.Count));
                if (work < 0) break;
                var (first, last) = (form.ToOriginal(start), form.ToOriginal(start + length));
                foreach (var place in line._places.Where(place => place.At < last && place.End > first))
                {
                    // The number 1 is not from the address 10.0.0.1.
                    if ((place.At < first || place.End > last) && (isVisible || length < PartBytesMin)) continue;
                    var (from, to) = (Math.Max(form.FromOriginal(place.At), start), Math.Min(form.FromOriginal(place.End), start + length));
                    Add(new(from - start, to - from, place.Replacement));
                }
            }
        }

        if (work < 0) Withhold();
        return isFound || work < 0;
    }

    private static List<int> Occurrences(ReadOnlySpan<byte> text, ReadOnlySpan<byte> value, ref long work)
    {
        var found = new List<int>();
        work -= text.Length + WorkPerOccurrence;
        for (var at = 0; work >= 0 && text[at..].IndexOf(value) is >= 0 and var next; at += next + value.Length)
        {
            found.Add(at + next);
            work -= WorkPerOccurrence;
        }

        return found;
    }

    private void Withhold()
    {
        _places.Clear();
        _places.Add(new(0, Original.Length, Replacements.Withheld));
    }
}
