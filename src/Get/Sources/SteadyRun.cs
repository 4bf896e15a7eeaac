namespace Massif.Get.Sources;

/// <summary>Consecutive lines with the same offset from arrival. Times are in nanoseconds.</summary>
/// <remarks>
/// Lines that arrive together count once, so a batch is no run. A shipper holds lines for some seconds, so the run consists of those that
/// have waited least. A few other lines do not end it.
/// </remarks>
internal struct SteadyRun
{
    private const long Jitter = 1_500_000_000; // Most timestamps have whole seconds.
    private const long WaitMax = 15_000_000_000; // Beats flush every 10 seconds.
    private const long MomentMin = 250_000_000;
    private const int CreditMax = 8;

    private long _first, _began, _lastMoment;
    private int _moments, _credit;

    /// <summary>Gets the greatest value, which is that of the line with the least delay.</summary>
    public long Greatest { get; private set; }

    /// <summary>Adds a line, and returns whether it belongs to the run.</summary>
    public bool Add(long value, long arrival)
    {
        if (_credit > 0 && Math.Abs(value - _first) <= Jitter)
        {
            (_credit, Greatest) = (Math.Min(_credit + 1, CreditMax), Math.Max(Greatest, value));
            if (arrival - _lastMoment >= MomentMin) (_moments, _lastMoment) = (Math.Min(_moments + 1, byte.MaxValue), arrival);
            return true;
        }

        var isNear = _credit > 0 && Math.Abs(value - _first) <= WaitMax;
        if (isNear ? value < _first : (_credit -= 2) > 0) return false;
        (_first, Greatest, _began, _lastMoment, _moments, _credit) = (value, value, arrival, arrival, 1, 1);
        return true;
    }

    /// <summary>Returns whether the lines arrived at so many moments, over so long a time.</summary>
    public readonly bool Lasts(int moments, long duration) => _moments >= moments && _lastMoment - _began >= duration;

    public void End() => _credit = 0;
}
