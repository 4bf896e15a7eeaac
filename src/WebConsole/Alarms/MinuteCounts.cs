namespace Massif.WebConsole;

/// <summary>Counts what happened in each minute.</summary>
internal sealed class MinuteCounts
{
    private readonly Dictionary<long, int> _counts = [];

    /// <summary>Adds to the minute of a time; a negative number takes away.</summary>
    public void Add(DateTimeOffset time, int number)
    {
        var minute = MinuteOf(time);
        var count = _counts.GetValueOrDefault(minute) + number;
        if (count == 0) _counts.Remove(minute);
        else _counts[minute] = count;
    }

    /// <summary>Returns the sum from one minute until before another.</summary>
    public int Between(DateTimeOffset since, DateTimeOffset until)
    {
        var (first, end) = (MinuteOf(since), MinuteOf(until));
        if (end - first > _counts.Count) return _counts.Sum(one => one.Key >= first && one.Key < end ? one.Value : 0);
        var sum = 0;
        for (var minute = first; minute < end; minute++) sum += _counts.GetValueOrDefault(minute);
        return sum;
    }

    private static long MinuteOf(DateTimeOffset time) => time.UtcTicks / TimeSpan.TicksPerMinute;
}
