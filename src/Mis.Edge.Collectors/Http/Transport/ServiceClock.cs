namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>
/// The time of a service, from the Date headers of its responses. The edge's clock is only the guess for the first request.
/// </summary>
internal sealed class ServiceClock(TimeProvider time)
{
    private const int ToleranceSeconds = 60;

    private (long Seconds, long ObservedAt)? _last;

    /// <summary>Gets the time in seconds since 1970.</summary>
    public long Now => _last is { } last
        ? last.Seconds + (long)time.GetElapsedTime(last.ObservedAt).TotalSeconds
        : time.GetUtcNow().ToUnixTimeSeconds();

    /// <summary>Gets whether the service has told its time.</summary>
    public bool IsKnown => _last is not null;

    /// <summary>Gets how often a response has shown that <see cref="Now"/> was far off.</summary>
    public int Corrections { get; private set; }

    public void Observe(DateTimeOffset? date)
    {
        if (date?.ToUnixTimeSeconds() is not { } seconds) return;
        if (Math.Abs(seconds - Now) > ToleranceSeconds) Corrections++;
        _last = (seconds, time.GetTimestamp());
    }
}
