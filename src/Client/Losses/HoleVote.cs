using Massif.Events;

namespace Massif.Client;

/// <summary>Chooses the expired positions that a search leaves out. The holes of the cores end where their files did.</summary>
internal static class HoleVote
{
    /// <summary>Returns the positions that f + 1 cores lack, and the somewhat wider ones that 2f + 1 can do without.</summary>
    /// <remarks>
    /// A faulty core cannot add a hole. It can widen one in the second result, but by no more than a correct core.
    /// </remarks>
    /// <returns>Nulls if no core has a hole.</returns>
    public static (ExpiredRanges? Confirmed, ExpiredRanges? Safe) Of(IReadOnlyList<ExpiredRanges?> reported, int faults)
    {
        if (reported.All(claim => claim is null)) return (null, null);
        var claims = reported.Select(claim => claim ?? ExpiredRanges.None).ToList();
        var confirmed = ExpiredRanges.ClaimedBy(faults + 1, claims);
        var channels = claims.SelectMany(claim => claim.Channels).Distinct().ToList();
        var narrowest = claims.Select(Widen).OrderBy(SizeOf).Take((2 * faults) + 1);
        return (confirmed, ExpiredRanges.ClaimedBy(1, [.. narrowest]));

        ExpiredRanges Widen(ExpiredRanges claim) => new(channels.Select(name =>
            (name, claim.Of(name).Where(run => confirmed.Overlaps(name, run.First, run.Last)).Concat(confirmed.Of(name)))));

        double SizeOf(ExpiredRanges holes) => channels.SelectMany(holes.Of).Sum(run => (double)(run.Last - run.First + 1));
    }
}
