using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Quiet;

/// <summary>A moment at which all edges close their small batches, so that the cores order them together.</summary>
/// <param name="Due">When it is on this machine.</param>
/// <param name="Time">Its time, in nanoseconds since 1970 UTC.</param>
internal readonly record struct Round(Instant Due, long Time)
{
    /// <summary>Returns the time of a batch that is closed. All get that of the round, so they are each other's watermarks (H3).</summary>
    public long TimeOf(long trusted, in ClockReading now) => Math.Max(trusted, Math.Min(Time, now.WallNanoseconds));
}

/// <summary>Decides whether a small bulk batch leaves at once or waits for the next round (H1).</summary>
/// <remarks>Agreement has a fixed price. So the edges of a domain together send one batch per period outside of the rounds.</remarks>
/// <param name="periodMilliseconds">The time between two rounds; 0 for none.</param>
internal sealed class BatchPace(int periodMilliseconds)
{
    /// <summary>An idle domain saves up this many batches, so that occasional events never wait.</summary>
    public const int BurstBatches = 32;

    private const int EdgeBurstMin = 2;
    private const int LargeEvents = 512, LargeBytes = 256 * 1024;

    private Instant? _paidUntil;

    /// <summary>Gets or sets the number of edges in the domain; 0 while its feature level has no rounds.</summary>
    public int Edges { get; set; }

    /// <summary>Returns whether a batch is worth a round of its own.</summary>
    public static bool IsLarge(int events, int bytes) => events >= LargeEvents || bytes >= LargeBytes;

    /// <summary>Returns the round for a batch that begins now; null if it need not wait.</summary>
    public Round? RoundFor(in ClockReading now)
    {
        if (Edges == 0 || periodMilliseconds == 0 || !(now.Now < _paidUntil)) return null;
        var left = Rounds.Until(now.WallNanoseconds, periodMilliseconds);
        return new(new(now.Now.Nanoseconds + left), now.WallNanoseconds + left);
    }

    /// <summary>A batch was closed.</summary>
    public void OnClosed(Instant now)
    {
        if (Edges == 0) return;
        var price = (long)periodMilliseconds * Edges;
        var saved = now.PlusMilliseconds(-price * Math.Max(EdgeBurstMin, BurstBatches / Edges));
        _paidUntil = (_paidUntil > now ? now : _paidUntil > saved ? _paidUntil.Value : saved).PlusMilliseconds(price);
    }
}
