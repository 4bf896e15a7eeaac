namespace Massif.Reb.Protocols.Order;

/// <summary>The numbers of the checkpoints of the order. A higher one is further ahead, whatever its kind.</summary>
/// <remarks>
/// Four numbers belong to each count of ordered batches. Only those of regular checkpoints are multiples of the interval of the store,
/// which therefore keeps the last of every other kind.
/// </remarks>
internal static class CheckpointNumber
{
    private const ulong Kinds = 4;

    /// <summary>Returns the number of a checkpoint that all replicas make, each time so many batches are ordered.</summary>
    public static ulong Regular(ulong batches) => batches * Kinds;

    /// <summary>Returns the number of the state with which one epoch ends and the next one begins.</summary>
    public static ulong BetweenEpochs(ulong batches) => (batches * Kinds) + 1;

    /// <summary>Returns the number of a checkpoint that is made for a peer while the order rests.</summary>
    public static ulong AtRest(ulong batches) => (batches * Kinds) + 2;

    /// <summary>Returns the count of ordered batches in a checkpoint number.</summary>
    public static ulong BatchesOf(ulong number) => number / Kinds;

    /// <summary>Returns whether a number belongs to the state between two epochs.</summary>
    public static bool IsBetweenEpochs(ulong number) => number % Kinds == 1;
}
