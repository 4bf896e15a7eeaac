using Massif.Reb.Protocol;

namespace Massif.Reb.Protocols.Order;

/// <summary>The timing of the total order in release 0.1.0.</summary>
internal static class Level1OrderOptions
{
    /// <summary>Returns the options with a fixed interval between cuts (T1), and without use of unsynchronized clocks (T9).</summary>
    public static OrderOptions Of(OrderOptions options) => options with { BetweenBulkCutsMs = options.BetweenCutsMs, ClockLeadMaxMs = 0 };
}
