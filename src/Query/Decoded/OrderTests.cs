using Massif.Events;

namespace Massif.Query;

/// <summary>Creates the comparisons of values other than the times of the schema.</summary>
internal static class OrderTests
{
    /// <summary>Returns the test of a field with a limit.</summary>
    /// <exception cref="PredicateException">The field's values have no order in common with the limit.</exception>
    public static Condition Compare(TypedTests typed, ConditionField field, Token op, Token value)
    {
        var test = ComparesTo.Natural(typed.ShapeOf(field), field.Name, op, value);
        return typed.InPlaces(field, place => place switch
        {
            { IsLabel: false, Field: EventField.Level } => LevelsThatPass(test),
            _ => TypedTests.Compare(place, test),
        });
    }

    // The level is a number in the header, so the test runs once for each name instead of for each event.
    private static WordIn LevelsThatPass(ComparesTo test)
    {
        var passing = 0UL;
        for (var severity = 0; severity < FieldTests.WordsOf(EventField.Level).Length; severity++)
            if (test.Holds(EventWords.OfSeverity(severity))) passing |= 1UL << severity;
        return new(EventField.Level, passing);
    }
}
