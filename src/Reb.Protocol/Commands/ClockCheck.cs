namespace Massif.Reb.Protocol;

/// <summary>The time of the replicas at the moment when a quorum has answered a question.</summary>
/// <param name="Time">Nanoseconds since 1970 UTC.</param>
/// <param name="RoundTrip">Nanoseconds since the question was asked. <paramref name="Time"/> is behind by at most this much.</param>
public readonly record struct ClockSample(long Time, long RoundTrip);

/// <summary>Decides whether the clock of an edge is skewed: further from the replicas' time than it claims to be (K14).</summary>
public sealed class ClockCheck
{
    /// <summary>A smaller difference never counts as skew, in nanoseconds.</summary>
    public const long ToleranceMin = 1_000_000_000;

    private long _roundTrip, _error; // Of the sample that showed the skew.

    /// <summary>Gets whether the clock is skewed.</summary>
    public bool IsSkewed { get; private set; }

    /// <summary>Gets how far the clock was ahead at the last comparison, in nanoseconds; negative if it was behind.</summary>
    public long Offset { get; private set; }

    /// <summary>Compares the clock with a new sample. Returns whether <see cref="IsSkewed"/> has changed.</summary>
    /// <param name="sample">The time of the replicas.</param>
    /// <param name="own">The edge's clock at the same moment, nanoseconds since 1970 UTC.</param>
    /// <param name="error">The maximum error that the clock claims, in nanoseconds; null if it is not synchronized.</param>
    public bool Compare(ClockSample sample, long own, long? error)
    {
        Offset = (long)Int128.Clamp((Int128)own - sample.Time, -long.MaxValue, long.MaxValue);
        var (distance, wasSkewed) = (Math.Abs(Offset), IsSkewed);
        if (wasSkewed)
        {
            // The lower threshold prevents flapping, and neither a delayed answer nor a growing error must excuse the skew.
            IsSkewed = distance > Math.Max(ToleranceMin / 2, Math.Min(_error, error ?? 0) + Math.Min(_roundTrip, sample.RoundTrip));
        }
        else if (error is { } claimed)
        {
            IsSkewed = distance > Math.Max(ToleranceMin, claimed + sample.RoundTrip);
            (_roundTrip, _error) = (sample.RoundTrip, claimed);
        }

        return IsSkewed != wasSkewed;
    }
}
