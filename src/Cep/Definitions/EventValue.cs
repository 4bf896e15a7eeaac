using System.Collections.Immutable;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Reads what a rule remembers of an event beside its time and place.</summary>
internal abstract class EventValue
{
    /// <summary>Gets whether it reads texts, which may be in the raw line.</summary>
    public virtual bool ReadsTexts => false;

    /// <summary>Gets the conditions that reading it can evaluate.</summary>
    public virtual IEnumerable<Condition> Conditions => [];

    /// <summary>Reads the value; false if the event has none and does not count.</summary>
    public abstract bool TryRead(in EventView view, TextNumbers numbers, out long value);

    /// <summary>Returns whether the event has a value that is no number or out of range, where the rule needs a number.</summary>
    public virtual bool IsUnusable(in EventView view) => false;

    /// <summary>Returns a value for each distinct item if <see cref="TryRead"/> has read an array; otherwise null.</summary>
    public virtual long[]? Split(in EventView view, TextNumbers numbers) => null;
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

/// <summary>The number in a field as a packed <see cref="Amount"/>.</summary>
internal sealed class AmountOfField(ConditionField field, Dialect dialect) : EventValue
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label);

    public override bool ReadsTexts => @field.IsLabel;

    public override bool TryRead(in EventView view, TextNumbers numbers, out long value) => TryRead(view, out value, out _);

    public override bool IsUnusable(in EventView view)
    {
        _ = TryRead(view, out _, out var isUsable);
        return !isUsable;
    }

    private bool TryRead(in EventView view, out long value, out bool isUsable)
    {
        if (field.Sources is null && FieldNumber.TryRead(view, field, _label, out var integer))
        {
            value = Math.Clamp(integer, Amount.MinAt(dialect), Amount.Max);
            isUsable = value == integer;
            return true;
        }

        (value, isUsable) = (0, true);
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        return FieldText.TryRead(view, field, _label, buffer, out var text) && Amount.TryPack(text, dialect, out value, out isUsable);
    }
}

/// <summary>The integer in a field, at least 0, for feature levels 1 and 2.</summary>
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
/// <param name="field">The field.</param>
/// <param name="isName">Whether its letter case does not count in the events of Windows.</param>
internal sealed class TextOfField(ConditionField field, bool isName = false) : EventValue
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label);

    public override bool ReadsTexts => !@field.IsInHeader;

    public override bool TryRead(in EventView view, TextNumbers numbers, out long value)
    {
        value = 0;
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        if (!FieldText.TryRead(view, field, _label, buffer, out var text) || text.IsEmpty) return false;
        value = NumberOf(text, numbers);
        return true;
    }

    public override long[]? Split(in EventView view, TextNumbers numbers)
    {
        if (!field.IsLabel) return null;
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        if (!FieldText.TryRead(view, field, _label, buffer, out var text) || !LabelItems.TryOpen(text, out var items)) return null;
        var values = new List<long>();
        while (values.Count < RuleKey.MaxKeysOfEvent && items.MoveNext())
            if (!items.Current.IsEmpty && NumberOf(items.Current, numbers) is var value && !values.Contains(value)) values.Add(value);
        return [.. values];
    }

    private long NumberOf(ReadOnlySpan<byte> text, TextNumbers numbers) => isName ? numbers.OfName(text) : numbers.Of(text);
}

/// <summary>The steps that accept the event, one bit each.</summary>
/// <param name="steps">The steps.</param>
/// <param name="group">The further fields by which they count, whose hash is above the bits; null for none.</param>
internal sealed class StepsOfEvent(ImmutableArray<(int Number, Condition Where)> steps, RuleKey? group = null) : EventValue
{
    public const int GroupShift = RuleDefinition.StepsMax + 1;

    public override bool ReadsTexts => steps.Any(step => step.Where.ReadsTexts) || group?.ReadsTexts == true;

    public override IEnumerable<Condition> Conditions => steps.Select(step => step.Where);

    public override bool TryRead(in EventView view, TextNumbers numbers, out long value)
    {
        value = 0;
        foreach (var (number, where) in steps)
            if (where.Holds(view)) value |= 1L << number;
        return value != 0 && (group is null || TryAddGroup(view, group, numbers, ref value));
    }

    private static bool TryAddGroup(in EventView view, RuleKey group, TextNumbers numbers, ref long value)
    {
        Span<byte> key = stackalloc byte[KeyReader.BytesMax], folded = stackalloc byte[RuleKey.FoldedBytesMax];
        if (group.Read(view, key) is not (>= 0 and var length)) return false;
        var hash = numbers.Of(RuleKey.Fold(key[..length], numbers.FoldsNames ? group.NameParts : 0, folded));
        value |= (hash << GroupShift) & long.MaxValue;
        return true;
    }
}
