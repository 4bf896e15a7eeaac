namespace Massif.Reb.Protocol;

/// <summary>Spaces the cuts for a deadline that this replica's clock has passed, but that agreed time does not reach (T1).</summary>
/// <remarks>If clocks differ by seconds, those that are ahead would otherwise cause empty cuts at the full rate for that long.</remarks>
internal sealed class DeadlineBackoff
{
    private const int PromptAttempts = 8, MaxDoublings = 5;

    private long? _deadline;
    private int _attempts;

    /// <summary>The replica reports for a new cut, with the deadline that is due, if any.</summary>
    public void OnReport(long? due) => (_deadline, _attempts) = (due, due is not null && due == _deadline ? _attempts + 1 : 0);

    /// <summary>Returns the least time from the last report to one that has no reason but this deadline, in milliseconds.</summary>
    /// <param name="due">The deadline.</param>
    /// <param name="agreed">The agreed time of the last cut.</param>
    /// <param name="shortest">The usual time between cuts.</param>
    public int IntervalFor(long due, long agreed, int shortest)
    {
        if (due != _deadline) return shortest;
        var longest = shortest << MaxDoublings;
        var interval = shortest << Math.Clamp(_attempts - PromptAttempts, 0, MaxDoublings);
        // After a cut that fell far short, prompt attempts cannot succeed, and would cost that many cuts for every deadline.
        var shortfall = (int)Math.Min((due - agreed) / 1_000_000, longest);
        return shortfall >= longest / 2 ? Math.Max(interval, shortfall) : interval;
    }
}
