using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query;

/// <summary>Creates the comparisons of times. Only absolute ones are valid; a search resolves the others before it binds them.</summary>
internal static class TimeTests
{
    /// <summary>Returns the test of a field of the schema that holds a time.</summary>
    public static Condition Compare(ConditionField field, Token op, Token value)
    {
        var time = TimeOf(value);
        return new TimeWithin(field.Field, op.Text switch
        {
            "<" => new(long.MinValue, time - 1),
            "<=" => new(long.MinValue, time),
            ">" => new(time + 1, long.MaxValue),
            _ => new(time, long.MaxValue),
        });
    }

    /// <summary>Returns the test that such a field has one of some times.</summary>
    public static Condition Equal(ConditionField field, List<Token> values) =>
        new AnyOf([.. values.Select(TimeOf).Select(time => new TimeWithin(field.Field, new(time, time)))]);

    /// <summary>Returns bounds of the own time of every event for which a condition is true.</summary>
    public static TimeBounds OwnTimesOf(Condition condition) => condition switch
    {
        TimeWithin { Field: EventField.Time } test => test.Times,
        AllOf all => all.Parts.Select(OwnTimesOf).Aggregate(TimeBounds.All, (both, part) => both.Intersect(part)),
        AnyOf any => any.Parts.Select(OwnTimesOf).Aggregate(TimeBounds.None, (either, part) => either.Union(part)),
        _ => TimeBounds.All,
    };

    private static long TimeOf(Token value)
    {
        if (TimeLiteral.ParseAbsolute(value.Text) is { } time) return time;
        const string Remedy = "Write a time such as 2026-12-01T08:00:00Z";
        if (TimeLiteral.IsRelative(value.Text))
            throw new PredicateException(value, $"{value} depends on the current time, which only a search has. {Remedy}");
        if (TimeLiteral.Parse(value.Text, null, ZoneOffsets.Utc) is not null)
            throw new PredicateException(value, $"{value} depends on a time zone, which only a search has. {Remedy}");
        throw new PredicateException(value, $"{value} is not a time from 1679 to 2260. Examples: {TimeLiteral.Examples}");
    }

    private sealed class TimeWithin(EventField timeField, TimeBounds times) : Condition
    {
        public EventField Field => timeField;

        public TimeBounds Times => times;

        // An event without @timestamp has its arrival there, so what is known about missing fields does not apply.
        public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

        public override ColumnFilter OnColumns() => timeField switch
        {
            EventField.Time => ColumnFilter.OfOwnTime(times),
            EventField.TimeObserved => ColumnFilter.OfTimeObserved(times),
            _ => ColumnFilter.Of(FieldSet.Of(timeField), Holds),
        };

        public override bool Holds(in EventView view) =>
            timeField == EventField.Time ? times.Has(view.OwnTime) : view.TryGetNumber(timeField, out var time) && times.Has(time);
    }
}
