using Massif.Contracts;

namespace Massif.Analysis.Diversity;

/// <summary>The state machine of the image pool and its draws (docs/internals/protocols/diversity.md).</summary>
/// <param name="renewals">Returns the cores that have a warden.</param>
/// <param name="toss">Requests the threshold coin of a label.</param>
/// <param name="coinOf">Returns that coin; null until it is revealed.</param>
public class DrawBook(Func<IReadOnlyList<CoreRenewal>> renewals, Action<string> toss, Func<string, byte[]?> coinOf)
{
    private static readonly TimeSpan CoinTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Gets the current state, which is immutable.</summary>
    public DiversityState Current { get; protected set; } = DiversityState.None;

    /// <summary>Gets when the next coin times out; null if none is pending.</summary>
    public long? Deadline => Current.Draws.Count == 0 ? null : Current.Draws.Min(draw => draw.Result is null ? (long?)draw.Deadline : null);

    /// <summary>Times out coins at an agreed time, in nanoseconds since 1970 UTC (V5).</summary>
    public void BeginCut(long time)
    {
        foreach (var draw in Current.Draws)
        {
            if (draw.Result is null && time >= draw.Deadline)
                Settle(draw, new(draw.Core, draw.Odds[0].Image, Drawn: true, WithoutCoin: true));
        }
    }

    /// <summary>Follows the grants and coins of the cut.</summary>
    public void EndCut()
    {
        if (Current.Pool.Candidates.Count == 0) return;
        var (cores, seen) = (renewals(), Current.LastGrant);
        foreach (var draw in Current.Draws) Advance(draw, cores.FirstOrDefault(one => one.Core == draw.Core));
        foreach (var core in cores)
        {
            if (core.Grant is not { } grant || grant.Number <= seen) continue;
            Change(Current with { LastGrant = Math.Max(Current.LastGrant, grant.Number) });
            if (Current.DrawOf(core.Core) is null) Open(core.Core, grant); // V4
        }
    }

    /// <summary>Replaces the pool (V7).</summary>
    public void Replace(long revision, ImagePool pool, IReadOnlyList<CoreImage> running)
    {
        Change(Current with
        {
            Revision = revision,
            Pool = pool,
            Running = running,
            Retired = [.. Current.Retired.Intersect(pool.Images)],
            Draws = [.. Current.Draws.Where(draw => OutcomesOf(draw).All(pool.Candidates.Contains))],
            LastGrant = Current.Pool.Candidates.Count > 0 ? Current.LastGrant : renewals().Max(core => core.Grant?.Number) ?? 0,
        });
    }

    private static IEnumerable<string> OutcomesOf(CoreDraw draw) =>
        draw.Result is { } result ? [result.Image] : draw.Odds.Select(one => one.Image);

    private static string LabelOf(CoreDraw draw) => FormattableString.Invariant($"diversity/{draw.Core}/{draw.Grant}");

    // V1
    private void Open(string core, RenewalGrant grant)
    {
        var ticks = Math.Min(CoinTimeout.Ticks, (grant.Deadline - grant.Granted).Ticks / 3);
        var deadline = ((grant.Granted - DateTimeOffset.UnixEpoch).Ticks + ticks) * TimeSpan.NanosecondsPerTick;
        var draw = new CoreDraw(core, grant.Number, deadline, ImageDraw.OddsOf(Current, core));
        Change(Current with { Draws = [.. Current.Draws, draw] });
        toss(LabelOf(draw));
    }

    private void Advance(CoreDraw draw, CoreRenewal? core)
    {
        if (core is null) Change(Current with { Draws = [.. Current.Draws.Where(other => other != draw)] });
        else if (draw.Result is not null && core.Last?.Number >= draw.Grant) Change(ImageDraw.After(Current, draw.Result)); // V6
        else if (draw.Result is null && coinOf(LabelOf(draw)) is { } coin)
            Settle(draw, new(draw.Core, ImageDraw.Pick(draw.Odds, coin), Drawn: true));
    }

    private void Settle(CoreDraw draw, CoreImage result) =>
        Change(Current with { Draws = [.. Current.Draws.Select(one => one == draw ? one with { Result = result } : one)] });

    private void Change(DiversityState next) => Current = next with { Version = Current.Version + 1 };
}
