using System.Buffers.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Reads a field of the schema or an attribute as a number.</summary>
internal static class FieldNumber
{
    /// <summary>Reads the number; false if the event lacks the field, or has another text in it.</summary>
    /// <param name="view">The event.</param>
    /// <param name="field">The field.</param>
    /// <param name="label">The name of the attribute in UTF-8, if the field is one.</param>
    /// <param name="number">The number.</param>
    public static bool TryRead(in EventView view, in ConditionField field, ReadOnlySpan<byte> label, out long number)
    {
        if (!field.IsLabel) return view.TryGetNumber(field.Field, out number);
        number = 0;
        var attributes = view.Attributes;
        if (!attributes.Find(label)) return false;
        number = attributes.Number;
        return attributes.IsNumber
            || (Utf8Parser.TryParse(attributes.Value, out number, out var read) && read == attributes.Value.Length);
    }
}
