namespace Massif.Reb.Protocol;

/// <summary>The times at which edges send small bulk batches, and at which replicas take those that they have gathered.</summary>
public static class Rounds
{
    /// <summary>The default time between two rounds, in milliseconds.</summary>
    public const int PeriodMilliseconds = 400;

    /// <summary>Returns the nanoseconds until a clock next reaches a multiple of a period.</summary>
    public static long Until(long wallNanoseconds, int periodMilliseconds)
    {
        var period = periodMilliseconds * 1_000_000L;
        return period - (wallNanoseconds % period);
    }
}
