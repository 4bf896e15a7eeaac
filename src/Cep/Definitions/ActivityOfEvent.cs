using System.Collections.Immutable;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The first matching activity in the low byte, and above it a hash of the person, which is 0 if there is none.</summary>
/// <param name="activities">The condition of each activity, and whether a goal compares who performs it.</param>
/// <param name="person">Reads the person.</param>
internal sealed class ActivityOfEvent(ImmutableArray<(Condition Where, bool NeedsPerson)> activities, TextOfField person) : EventValue
{
    public override bool ReadsTexts => activities.Any(one => one.Where.ReadsTexts || (one.NeedsPerson && person.ReadsTexts));

    public override IEnumerable<Condition> Conditions => activities.Select(one => one.Where);

    public override bool TryRead(in EventView view, TextNumbers numbers, out long value)
    {
        for (value = 0; value < activities.Length; value++)
        {
            var (where, needsPerson) = activities[(int)value];
            if (!where.Holds(view)) continue;
            if (needsPerson && person.TryRead(view, numbers, out var hash)) value |= hash << 8;
            return true;
        }

        return false;
    }
}
