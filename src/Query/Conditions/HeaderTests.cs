using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Query;

/// <summary>Builds the results of <see cref="Condition.OfHeader"/> without repetitions, since each new header meets all rules.</summary>
internal static class HeaderTests
{
    // Looking for a repetition among more tests would take quadratic time.
    private const int MaxCompared = 16;

    private static readonly Exists[] Fields = [.. Enumerable.Range(0, byte.MaxValue + 1).Select(field => new Exists((EventField)field))];

    /// <summary>Returns the test for the presence of a field.</summary>
    public static Condition Exists(EventField field) => Fields[(int)field];

    /// <summary>Returns the test of the header for conditions that must all be true.</summary>
    public static Condition All(ImmutableArray<Condition> parts)
    {
        var tests = new List<Condition>();
        foreach (var part in parts)
        {
            var test = part.OfHeader();
            foreach (var one in test is AllOf ? test.Parts : [test]) Add(tests, one);
        }

        return tests switch { [] => AllOf.Always, [var only] => only, _ => new AllOf([.. tests]) };
    }

    /// <summary>Returns the test of the header for conditions of which one must be true.</summary>
    public static Condition Any(ImmutableArray<Condition> parts)
    {
        var tests = new List<Condition>();
        foreach (var part in parts) Add(tests, part.OfHeader());
        if (tests.Contains(AllOf.Always)) return AllOf.Always;
        return tests is [var only] ? only : new AnyOf([.. tests]);
    }

    private static void Add(List<Condition> tests, Condition test)
    {
        if (tests.Count > MaxCompared || !tests.Contains(test)) tests.Add(test);
    }
}
