namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>The rate at which a request must keep arriving while it occupies memory that all senders of a listener share.</summary>
/// <remarks>It applies to each period. An average over the request would let a sender stall for days after a fast start.</remarks>
internal static class MinimumRate
{
    /// <summary>The bytes per period. This is about Kestrel's default of 240 bytes per second, which any working network exceeds.</summary>
    public const int Bytes = 7 * 1024;

    /// <summary>The period, which is long enough for several retransmissions of TCP.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(30);
}
