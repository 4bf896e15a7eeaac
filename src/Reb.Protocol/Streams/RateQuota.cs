namespace Massif.Reb.Protocol;

/// <summary>A token bucket that can go into debt, for costs that are known only after they were accepted.</summary>
/// <remarks>
/// It stores the time until which the spending is paid, so it is exact at any rate and however often it is asked.
/// </remarks>
/// <param name="perSecond">The long-term rate.</param>
/// <param name="burstMilliseconds">How much unused time can be saved up.</param>
public sealed class RateQuota(int perSecond, int burstMilliseconds = 1_000)
{
    private const long Second = 1_000_000_000;

    private readonly long _unitNanoseconds = Second / perSecond;

    /// <summary>Gets the long-term rate.</summary>
    public int PerSecond => perSecond;

    /// <summary>Gets when the debt ends.</summary>
    public Instant PaidUntil { get; private set; } = new(long.MinValue);

    /// <summary>Returns how much can be spent without debt; negative in debt.</summary>
    public long LeftAt(Instant now) => (now.Nanoseconds - StartAt(now)) / _unitNanoseconds;

    /// <summary>Spends an amount, whether or not it is left.</summary>
    public void Spend(long amount, Instant now) => PaidUntil = new(StartAt(now) + (amount * _unitNanoseconds));

    private long StartAt(Instant now) => Math.Max(PaidUntil.Nanoseconds, now.PlusMilliseconds(-burstMilliseconds).Nanoseconds);
}
