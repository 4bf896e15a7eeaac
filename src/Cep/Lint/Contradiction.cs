using System.Collections.Immutable;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Lint;

/// <summary>Tries to prove that no event meets a condition. It gives up after a number of steps in proportion to its size.</summary>
internal sealed class Contradiction
{
    private const int DepthMax = 64, StepsMin = 20_000, StepsPerCharacter = 8, ShownMax = 4;

    private readonly string? _number;
    private List<NormalTest> _conflict = [];
    private long _steps;

    private Contradiction(long steps, string? number) => (_steps, _number) = (steps, number);

    /// <summary>Returns the tests that conflict in one of the form's alternatives, if all have such; otherwise null.</summary>
    /// <param name="form">The form.</param>
    /// <param name="number">A field that is known to hold one number. Any other label can be an array.</param>
    public static string? In(NormalForm form, string? number = null)
    {
        var search = new Contradiction(StepsMin + (StepsPerCharacter * form.Tests.Sum(SizeOf)), number);
        if (search.MayHold(form, [], [], 0)) return null;
        var tests = search._conflict;
        return string.Join(" and ", tests.Take(ShownMax)) + (tests.Count > ShownMax ? " and ..." : "");
    }

    private static long SizeOf(NormalTest test) => test.Values.Sum(value => 1L + value.Text.Length);

    private bool MayHold(NormalForm form, List<NormalTest> tests, ImmutableStack<NormalGroup> choices, int depth)
    {
        Add(form);
        if (depth > DepthMax || (_steps -= tests.Sum(SizeOf)) < 0) return true;
        if (tests.GroupBy(test => test.Field.Name).Select(same => same.ToList()).FirstOrDefault(Conflict) is { } conflict)
        {
            _conflict = conflict;
            return false;
        }

        return choices.IsEmpty || choices.Peek().Parts.Any(part => MayHold(part, [.. tests], choices.Pop(), depth + 1));

        void Add(NormalForm part)
        {
            _steps--;
            if (part is not NormalGroup group) tests.Add((NormalTest)part);
            else if (!group.IsAll) choices = choices.Push(group);
            else foreach (var inner in group.Parts) Add(inner);
        }
    }

    private bool Conflict(List<NormalTest> tests)
    {
        var field = tests[0].Field;
        var denied = tests.Where(test => test.IsNegated).SelectMany(Alternatives).ToHashSet();
        if (tests.Exists(test => !test.IsNegated && Alternatives(test).All(denied.Contains))) return true;
        if (!tests.Exists(test => test.NeedsField)) return false;
        if (tests.Exists(test => test is { IsNegated: true, Operator: NormalTest.Existence })) return true;
        if (field.IsLabel) return field.Name == _number && ExcludeEveryNumber(tests.FindAll(test => test.IsComparison));
        if (ValueRanges.AppliesTo(field)) return !ValueRanges.Passing(tests).Any();
        if (field.Kind == FieldKind.Word) return Exclude(tests, FieldTests.WordsOf(field.Field).Where(word => word.Length > 0));
        if (tests.Find(test => test is { IsNegated: false, Operator: NormalTest.Equality }) is { } equal)
            return Exclude(tests, equal.Values.Select(value => value.Text));
        return Diverge("starts_with") || Diverge("ends_with");

        bool Diverge(string op) => tests.FindAll(test => !test.IsNegated && test.Operator == op) is [_, _, ..] ends
            && Exclude(ends, ends.Select(test => test.Values[0].Text));

        static IEnumerable<(string, string)> Alternatives(NormalTest test) =>
            test.Values.Select(value => (test.Operator, test.Field.IsLabel ? new ValueNode(value.ForLabel).ToString() : value.Text));
    }

    // If a number passes, so does a limit or one of its neighbors.
    private bool ExcludeEveryNumber(List<NormalTest> tests)
    {
        var values = tests.ConvertAll(test => OrderedValue.Of(test.Values[0].Text));
        var limits = values.FindAll(value => value.LimitsNumbers).ConvertAll(value => value.Number);
        if (limits is [] || limits.Exists(limit => limit.Exponent < -Amount.Places || limit.Magnitude > Amount.Places)) return false;
        var step = new ExactNumber(1, -Amount.Places - 1);
        return Exclude(tests, limits.SelectMany(limit => new[] { limit - step, limit, limit + step }).Select(one => one.ToString()));
    }

    private bool Exclude(List<NormalTest> tests, IEnumerable<string> candidates) => candidates.All(text => tests
        .TakeWhile(test => (_steps -= SizeOf(test) + ((long)text.Length * test.Values.Count)) >= 0)
        .Any(test => Passes(test, text) == test.IsNegated));

    private static bool? Passes(NormalTest test, string text) => test.Operator switch
    {
        NormalTest.Equality => test.Values.Exists(value => value.Text == text),
        "starts_with" => text.StartsWith(test.Values[0].Text, StringComparison.Ordinal),
        "ends_with" => text.EndsWith(test.Values[0].Text, StringComparison.Ordinal),
        "contains" => text.Contains(test.Values[0].Text, StringComparison.Ordinal),
        "like" => test.Values.Exists(value => LikePattern.Parse(value.Text, Dialect.Decoded).Matches(Encoding.UTF8.GetBytes(text))),
        ['<' or '>', ..] => test.Limit?.Holds(Encoding.UTF8.GetBytes(text)),
        _ => null,
    };
}
