using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Mis.Edge.Processing.Fields;

namespace Massif.Mis.Edge.Processing.Masks;

/// <summary>Applies a mask to one event: to its line, its fields, and the names and values of its labels.</summary>
/// <remarks>
/// A pattern such as <c>password=\S+</c> matches the line, but not the value that a parser took from it. Another matches a whole value,
/// but not the line. So what disappears from one also disappears from the other.
/// </remarks>
internal sealed class EventMask
{
    private const long WorkMax = 64 * 1024 * 1024;

    private static readonly EventField[] Fields =
        [.. FieldNames.All.Where(field => field < EventField.Channel && FieldNames.KindOf(field) != FieldKind.Time)];

    private readonly MaskedText _line;
    private readonly List<(EventField Field, int Start, int End)> _slices = [];
    private readonly List<(EventField Field, MaskedText Value, int Length)> _copies = [];
    private readonly List<(MaskedText Name, MaskedText Value, int Length, long? Number)> _labels = [];
    private readonly List<MaskedText> _computed = [];
    private long _work = WorkMax;

    private EventMask(TextMask mask, IReadOnlySet<string> computed, in EventView view)
    {
        _line = new(view.Raw, mask);
        Span<byte> buffer = stackalloc byte[IpAddress.TextLengthMax];
        foreach (var field in Fields)
        {
            if (!view.Has(field)) continue;
            var text = TextOf(field, view, buffer);
            var value = new MaskedText(text, mask);
            if (!view.Raw.Overlaps(text, out var at))
            {
                _copies.Add((field, value, LengthOf(text, view)));
                if (FieldNames.KindOf(field) == FieldKind.Text && computed.Contains(FieldNames.NameOf(field))) _computed.Add(value);
                continue;
            }

            _slices.Add((field, at, at + text.Length));
            foreach (var place in value.Places) _line.Add(place with { At = at + place.At });
        }

        for (var label = view.Attributes; label.MoveNext();)
        {
            var text = TextOf(label, buffer);
            _labels.Add((new(label.Name, mask), new(text, mask), LengthOf(text, view), label.IsNumber ? label.Number : null));
            if (computed.Count == 0) continue;
            // A value that its field cannot have is in a label with the name of the field.
            var name = Encoding.UTF8.GetString(LabelNames.First(label.Name));
            if (computed.Contains(WritableField.LabelPrefix + name) || computed.Contains(name)) _computed.Add(_labels[^1].Value);
        }
    }

    /// <summary>Returns whether the event has changed.</summary>
    /// <param name="mask">The mask.</param>
    /// <param name="computed">The full names of the fields and labels that can have the result of an expression.</param>
    /// <param name="draft">The event.</param>
    /// <param name="view">The same event, to read.</param>
    public static bool Apply(TextMask mask, IReadOnlySet<string> computed, EventDraft draft, in EventView view)
    {
        var changes = Changes(mask, view);
        // No pattern has seen a value that was replaced, and its bytes would be stored too.
        if (!changes && !draft.HasUnusedBytes()) return false;
        var masked = new EventMask(mask, computed, view);
        masked.Write(masked.Spread(), draft, view);
        return changes;
    }

    private static bool Changes(TextMask mask, in EventView view)
    {
        if (mask.Changes(view.Raw)) return true;
        Span<byte> buffer = stackalloc byte[IpAddress.TextLengthMax];
        foreach (var field in Fields)
            if (view.Has(field) && mask.Changes(TextOf(field, view, buffer))) return true;
        for (var label = view.Attributes; label.MoveNext();)
            if (mask.Changes(label.Name) || mask.Changes(TextOf(label, buffer))) return true;
        return false;
    }

    private static ReadOnlySpan<byte> TextOf(EventField field, in EventView view, Span<byte> buffer) =>
        FieldNames.KindOf(field) != FieldKind.Text && view.TryFormat(field, buffer, out var length) ? buffer[..length] : view.Text(field);

    private static ReadOnlySpan<byte> TextOf(AttributeReader label, Span<byte> buffer) =>
        label.IsNumber && label.Number.TryFormat(buffer, out var length, default, CultureInfo.InvariantCulture)
            ? buffer[..length]
            : label.Value;

    private static int LengthOf(ReadOnlySpan<byte> text, in EventView view) =>
        text.Length - (CutText.IsCut(text, view.Flags) ? CutText.Mark.Length : 0);

    private static List<(byte[] Text, byte[] Replacement)> Distinct(IEnumerable<(byte[] Text, byte[] Replacement)> hidden) =>
        [.. hidden.DistinctBy(one => Encoding.Latin1.GetString(one.Text))];

    /// <summary>Hides in the line what disappears from the values, and in the values what disappears from the line.</summary>
    private ReplacedText Spread()
    {
        var values = _copies.Select(copy => copy.Value).Concat(_labels.SelectMany(label => (MaskedText[])[label.Name, label.Value]));
        var ofLine = Distinct(_line.Hidden);
        var hidden = Distinct(ofLine.Concat(values.SelectMany(value => value.Hidden)));
        foreach (var (text, replacement) in hidden.Skip(ofLine.Count)) _line.Hide(text, replacement, isShortAllowed: true, ref _work);
        var line = _line.Replace();
        if (hidden.Count == 0) return line;

        // Rules block addresses, so a sender must not be able to hide its own by also using it as a password.
        foreach (var (field, value, length) in _copies.Where(copy => copy.Field is not (EventField.PeerAddress or EventField.PeerPort)))
            Follow(value, length, staysIfVisible: FieldNames.KindOf(field) != FieldKind.Text);
        foreach (var (_, value, length, _) in _labels) Follow(value, length, staysIfVisible: false);
        if (_computed.Count == 0) return line;
        var parts = new SecretParts(hidden);
        foreach (var value in _computed) value.Hide(parts);
        return line;

        void Follow(MaskedText value, int length, bool staysIfVisible)
        {
            if (value.Follow(_line, line.Bytes, length, staysIfVisible, ref _work)) return;
            foreach (var (text, replacement) in hidden.TakeWhile(_ => _work >= 0))
                value.Hide(text, replacement, isShortAllowed: false, ref _work);
        }
    }

    // Texts come last, because they may share the bytes of the line only in proportion to the rest.
    private void Write(ReplacedText line, EventDraft draft, in EventView view)
    {
        draft.ReplaceLine(line.Bytes);
        if (view is { TimeFirst: { } first, TimeLast: { } last }) draft.SetSpan(first, last);
        foreach (var (name, value, _, number) in _labels)
        {
            var newName = CutText.Of(name.Replace().Bytes, byte.MaxValue);
            var text = CutText.Of(value.Replace().Bytes, EventDraft.AttributeBytesMax);
            if (name.IsChanged || value.IsChanged) draft.AddAttribute(newName, text);
            else if (number is { } known) draft.SetAttribute(newName, known);
            else draft.SetAttribute(newName, text);
        }

        foreach (var (field, value, _) in _copies.OrderBy(copy => FieldNames.KindOf(copy.Field) == FieldKind.Text))
            WriteField(field, value.Replace().Bytes, draft);
        foreach (var (field, start, end) in _slices)
        {
            var (from, to) = line.Map(start, end);
            draft.SetText(field, draft.Raw[Math.Min(from, draft.Raw.Length)..Math.Min(to, draft.Raw.Length)]);
        }

        draft.KeepFieldLimit();
    }

    /// <summary>Sets a field. What is no longer an address or a number becomes a label with the name of the field.</summary>
    private static void WriteField(EventField field, byte[] text, EventDraft draft)
    {
        switch (FieldNames.KindOf(field))
        {
            case FieldKind.Text: draft.SetText(field, text); break;
            case FieldKind.Address when IpAddress.TryParse(text, out var address): draft.SetAddress(field, address); break;
            case FieldKind.Number when uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number):
                draft.SetNumber(field, number);
                break;
            default:
                draft.Remove(field);
                draft.AddAttribute(Encoding.UTF8.GetBytes(FieldNames.NameOf(field)), text);
                break;
        }
    }
}
