using System.Globalization;
using Massif.Events;

namespace Massif.Query;

/// <summary>Reads any field as text.</summary>
internal static class FieldText
{
    /// <summary>Longest form of an address or number in bytes.</summary>
    public const int BytesMax = 48;

    /// <summary>Reads a field; false if the event lacks it.</summary>
    /// <param name="view">The event.</param>
    /// <param name="field">The field.</param>
    /// <param name="label">The name of the attribute in UTF-8, if the field is one.</param>
    /// <param name="buffer">Takes the text of addresses and numbers.</param>
    /// <param name="text">The text.</param>
    public static bool TryRead(
        in EventView view, in ConditionField field, ReadOnlySpan<byte> label, Span<byte> buffer, out ReadOnlySpan<byte> text)
    {
        text = default;
        if (field.Sources is { } sources)
        {
            var places = sources.Fields.AsSpan();
            for (var i = 0; i < places.Length; i++)
                if (TryRead(view, in places[i], sources.Labels[i], buffer, out text)) return true;
            return false;
        }

        if (field.IsLabel)
        {
            var attributes = view.Attributes;
            if (!attributes.Find(label)) return false;
            text = attributes.Value;
            if (!attributes.IsNumber) return true;
            attributes.Number.TryFormat(buffer, out var digits, default, CultureInfo.InvariantCulture);
            text = buffer[..digits];
            return true;
        }

        if (!view.Has(field.Field)) return false;
        if (field.Kind is FieldKind.Text or FieldKind.Word)
        {
            text = view.Text(field.Field);
            return true;
        }

        if (field.Kind == FieldKind.Time)
        {
            if (!view.TryGetNumber(field.Field, out var time)) return false;
            Rfc3339.Format(time, buffer);
            text = buffer[..Rfc3339.Length];
            return true;
        }

        if (!view.TryFormat(field.Field, buffer, out var length)) return false;
        text = buffer[..length];
        return true;
    }
}
