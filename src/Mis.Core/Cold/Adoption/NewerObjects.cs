using Massif.Archive;

namespace Massif.Mis.Core.Cold;

/// <summary>What a restore does with the objects that were ordered since its backup.</summary>
/// <param name="Plan">Those that it adopts.</param>
/// <param name="LeftOut">Those whose events it does not restore, each with its <see cref="FoundObject.Cause"/>.</param>
internal sealed record NewerObjects(RestorePlan Plan, IReadOnlyList<FoundObject> LeftOut)
{
    /// <summary>Sorts them. Pure.</summary>
    /// <param name="found">The objects.</param>
    /// <param name="timeline">The backup's origin and the known cores; null if the domain cannot continue after newer objects.</param>
    /// <param name="position">The last position of the backup.</param>
    /// <param name="time">Its agreed time, rounded down to seconds.</param>
    public static NewerObjects Sort(IEnumerable<FoundObject> found, ColdTimeline? timeline, ulong position, DateTimeOffset time)
    {
        var leftOut = found.Where(one => one.Entry is null).ToList();
        var judged = found.Where(one => one.Entry is { } entry && IsNewer(entry))
            .Select(one => (Found: one, Judgment: timeline?.Judge(one) ?? new(ColdStanding.Unvouched, one.Entry!))).ToList();
        var plan = RestorePlan.Of(
            position, judged.Select(one => one.Judgment).Where(one => one.Standing == ColdStanding.Vouched).Select(one => one.Entry));
        var chosen = plan.Objects.ToHashSet();
        foreach (var (one, (standing, entry, _)) in judged)
        {
            if (chosen.Contains(entry) || entry.Events == 0) continue;

            // A core that had a gap cuts the same events into other objects, which only it has signed.
            var isOfTimeline = one.Signatures.Any(signature => timeline?.Knows(signature) is true && timeline.Has(signature));
            if (isOfTimeline && !plan.Lacks(entry)) continue;
            leftOut.Add(one with { Cause = timeline is null ? "the domain's feature level has no signatures" : CauseOf(standing) });
        }

        return new(plan, leftOut);

        // Another timeline can have later events at the backup's own positions.
        bool IsNewer(ColdObject entry) => entry.Last > position || entry.Ordered / 1_000_000_000 > time.ToUnixTimeSeconds();
    }

    private static string CauseOf(ColdStanding standing) => standing switch
    {
        ColdStanding.Vouched => "it overlaps an adopted object",
        ColdStanding.Abandoned => "it is from another timeline than the backup",
        _ => "fewer than f + 1 known cores have signed it; if the store lacks the description of later cores, add --description",
    };
}
