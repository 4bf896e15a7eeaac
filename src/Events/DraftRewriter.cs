using System.Globalization;
using System.Numerics;
using System.Text;

namespace Massif.Events;

/// <summary>Implements <see cref="EventDraft.Replace"/>: encodes a draft, and fills it again with other values.</summary>
internal sealed class DraftRewriter(EventDraft draft)
{
    private const string LabelPrefix = "labels.";
    private const int MarkBytesMax = 1024;

    // Each label is searched for in each value that the line does not have, and a sender can choose many labels and a long value.
    private const int SearchedBytesMax = 1024 * 1024;

    private readonly EncodedEvent _before = new();

    /// <summary>The attribute that names the other fields that a replacement has changed, with spaces between them.</summary>
    private static ReadOnlySpan<byte> MarkName => "anonymised_in"u8;

    public void Replace(Replacements replacements)
    {
        _before.Set(draft);
        var view = _before.View;
        var line = FindInRaw(replacements, view);
        var missing = replacements.MissingIn(line);
        var isWithheld = missing.Count > 0 || line.CountOf(Replacements.Withheld) > 0;
        draft.ResetValues(isWithheld ? Replacements.Withheld : line.Bytes);
        List<string> changed = isWithheld || replacements.IsRepeatedIn(line) ? [FieldNames.NameOf(EventField.Original)] : [];
        var fields = view.Mask & ~(EventFormat.NumberFields | EventFormat.LastFields);
        ReplaceAddresses(fields, replacements, view); // First, so that long texts cannot take their room.
        for (var rest = fields; rest != 0; rest &= rest - 1)
        {
            var field = (EventField)BitOperations.TrailingZeroCount(rest);
            if (FieldNames.KindOf(field) != FieldKind.Text) continue;
            var isOfLine = field is EventField.Message or EventField.StructuredData;
            if (!isWithheld || !isOfLine) ReplaceText(field, replacements, isWithheld ? null : line, view);
            else if (field == EventField.Message) draft.SetBytes(field, 0, draft.Raw.Length);
            if (!isOfLine && !replacements.Named.Has(field) && !draft.Text(field).SequenceEqual(view.Text(field)))
                changed.Add(FieldNames.NameOf(field));
        }

        ReplaceAttributes(replacements, missing, changed, view);
        draft.KeepFieldLimit();
    }

    private static ReplacedText FindInRaw(Replacements replacements, in EventView view)
    {
        Span<int> ends = stackalloc int[2 * 64];
        var count = 0;
        for (var rest = view.Mask; rest != 0; rest &= rest - 1)
        {
            var text = view.Text((EventField)BitOperations.TrailingZeroCount(rest));
            if (!view.Raw.Overlaps(text, out var at)) continue;
            (ends[count], ends[count + 1]) = (at, at + text.Length);
            count += 2;
        }

        return replacements.Replace(view.Raw, ends[..count]);
    }

    /// <summary>Sets the fields that are not texts. Rules block addresses, so the value of another field never changes one.</summary>
    private void ReplaceAddresses(ulong fields, Replacements replacements, in EventView view)
    {
        for (var rest = fields; rest != 0; rest &= rest - 1)
        {
            var field = (EventField)BitOperations.TrailingZeroCount(rest);
            if (FieldNames.KindOf(field) == FieldKind.Text) continue;
            var isNamed = replacements.Named.Has(field);
            if (!isNamed || !view.TryGetAddress(field, out var address) || !replacements.TryGet(address, out var next))
                draft.Append(field, view.BytesAt(view.EntryOf(field)));
            else if (next is { } other)
                draft.SetAddress(field, other);
        }
    }

    private void ReplaceText(EventField field, Replacements replacements, ReplacedText? line, in EventView view)
    {
        var text = view.Text(field);
        var whole = replacements.Excepted.Has(field) ? text.ToArray() : replacements.Find(text);
        if (line is null || !view.Raw.Overlaps(text, out var at))
        {
            draft.SetText(field, whole ?? ReplaceIn(text, replacements, view));
            return;
        }

        var (start, end) = line.Map(at, at + text.Length);
        (start, end) = (Math.Min(start, draft.Raw.Length), Math.Min(end, draft.Raw.Length));
        if (whole is null || draft.Raw[start..end].SequenceEqual(whole)) draft.SetBytes(field, start, end - start);
        else draft.SetText(field, whole);
    }

    private void ReplaceAttributes(Replacements replacements, List<byte[]> missing, List<string> changed, in EventView view)
    {
        var (texts, labels) = (new Queue<byte[]?>(), new List<string>());
        var searched = 0;
        for (var one = view.Attributes; one.MoveNext();)
        {
            if (one.Name.SequenceEqual(MarkName))
            {
                // An earlier replacement has written it, or the sender.
                if (!one.IsNumber) changed.AddRange(EventText.Decode(one.Value).Split(' ').Where(IsFieldName));
                continue;
            }

            var text = replacements.Excepted.Has(one.Name) ? null : NewTextOf(one, replacements, missing, view, ref searched);
            var isNamed = replacements.Named.Has(one.Name) || replacements.Named.Has(LabelNames.First(one.Name));
            if (text is not null && !isNamed) labels.Add(LabelPrefix + EventText.Decode(one.Name));
            texts.Enqueue(text);
        }

        draft.ResetAttributes();
        if (changed.Count + labels.Count > 0)
        {
            var mark = Encoding.UTF8.GetBytes(string.Join(' ', changed.Concat(labels).Distinct()));
            draft.CopyAttribute(AttributeReader.TextKind, MarkName, CutText.Of(mark, MarkBytesMax));
        }

        // Texts that grow must not take the room of later attributes, which can be those of the edge.
        var free = Math.Max(0, EventDraft.AttributeBytesMax - view.AttributeBytes.Length);
        for (var one = view.Attributes; one.MoveNext();)
        {
            if (one.Name.SequenceEqual(MarkName)) continue;
            if (texts.Dequeue() is not { } text)
            {
                draft.CopyAttribute(one.IsNumber ? AttributeReader.NumberKind : AttributeReader.TextKind, one.Name, one.Value);
                continue;
            }

            var fitting = CutText.Of(text, one.Value.Length + free);
            if (fitting.Length < text.Length) draft.Flags |= EventFlags.FieldOverLimit;
            free -= fitting.Length - one.Value.Length;
            draft.CopyAttribute(AttributeReader.TextKind, one.Name, fitting);
        }
    }

    /// <summary>Replaces the values in a text. One that was cut loses its end, which can be the beginning of a value.</summary>
    private static byte[] ReplaceIn(ReadOnlySpan<byte> text, Replacements replacements, in EventView view)
    {
        var replaced = replacements.Replace(text).Bytes;
        if (!CutText.IsCut(replaced, view.Flags)) return replaced;
        return CutText.Of(replaced, Math.Max(CutText.Mark.Length, replaced.Length - replacements.LongestBytes)).ToArray();
    }

    /// <summary>Returns what takes the place of the value of an attribute; null if it stays.</summary>
    private static byte[]? NewTextOf(
        AttributeReader one, Replacements replacements, List<byte[]> missing, in EventView view, ref int searched)
    {
        if (one.IsNumber) return replacements.Find(Encoding.ASCII.GetBytes(one.Number.ToString(CultureInfo.InvariantCulture)));
        if (replacements.Find(one.Value) is { } whole) return whole;
        foreach (var value in missing)
        {
            searched += value.Length;
            if (searched > SearchedBytesMax || ValueParts.IsPart(one.Value, value)) return Replacements.Withheld;
        }

        var text = ReplaceIn(one.Value, replacements, view);
        return one.Value.SequenceEqual(text) ? null : text;
    }

    private static bool IsFieldName(string name) =>
        name.StartsWith(LabelPrefix, StringComparison.Ordinal) || FieldNames.TryParse(name, out _);
}
