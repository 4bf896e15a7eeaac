namespace Massif.Cep;

/// <summary>When some erased events of one batch arrived. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Edge">Their edge.</param>
/// <param name="Channel">Their channel.</param>
/// <param name="First">The start of the period.</param>
/// <param name="Last">Its end, inclusive.</param>
public readonly record struct ErasedPeriod(string Edge, string Channel, long First, long Last)
{
    /// <summary>Returns whether a time is in the period.</summary>
    public bool Contains(long time) => time >= First && time <= Last;
}
