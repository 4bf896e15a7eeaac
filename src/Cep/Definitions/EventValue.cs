using System.Collections.Immutable;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

/// <summary>Reads what a rule remembers of an event beside its time and place.</summary>
internal abstract class EventValue
{
    /// <summary>Gets whether it reads texts, which may be in the raw line.</summary>
    public virtual bool ReadsTexts => false;

    /// <summary>Reads the value; false if the event has none and does not count.</summary>
    public abstract bool TryRead(in EventView view, TextNumbers numbers, out long value);
}

/// <summary>How many events it represents.</summary>
internal sealed class CountOfEvent : EventValue
{
    public override bool TryRead(in EventView view, TextNumbers numbers, out long value)
    {
        value = view.Count;
        return true;
    }
}

/// <summary>The number in a field, at least 0.</summary>
internal sealed class NumberOfField(ConditionField field) : EventValue
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label);

    public override bool ReadsTexts => @field.IsLabel;

    public override bool TryRead(in EventView view, TextNumbers numbers, out long value)
    {
        if (!FieldNumber.TryRead(view, field, _label, out value)) return false;
        value = Math.Clamp(value, 0, RuleDefinition.AmountMax);
        return true;
    }
}

/// <summary>The number that <see cref="TextNumbers"/> gives the text in a field.</summary>
internal sealed class TextOfField(ConditionField field) : EventValue
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label);

    public override bool ReadsTexts => !@field.IsInHeader;

    public override bool TryRead(in EventView view, TextNumbers numbers, out long value)
    {
        value = 0;
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        if (!FieldText.TryRead(view, field, _label, buffer, out var text) || text.IsEmpty) return false;
        value = numbers.Of(text);
        return true;
    }
}

/// <summary>The steps that accept the event, one bit each.</summary>
internal sealed class StepsOfEvent(ImmutableArray<(int Number, Condition Where)> steps) : EventValue
{
    public override bool ReadsTexts => steps.Any(step => step.Where.ReadsTexts);

    public override bool TryRead(in EventView view, TextNumbers numbers, out long value)
    {
        value = 0;
        foreach (var (number, where) in steps)
            if (where.Holds(view)) value |= 1L << number;
        return value != 0;
    }
}
