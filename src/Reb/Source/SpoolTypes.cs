using Massif.Storage.Marks;

namespace Massif.Reb.Source;

/// <summary>The limits at which a spool is full.</summary>
/// <param name="Bytes">Size limit of its files, in bytes.</param>
/// <param name="StopAtFreePercent">It is also full if less than this percentage of the file system is free.</param>
internal readonly record struct SpoolLimits(long Bytes, int StopAtFreePercent);

/// <summary>Determines which incarnation to open.</summary>
/// <param name="Above">Only an incarnation above this number is opened; 0 for any.</param>
/// <param name="New">The number for a new incarnation: nanoseconds since 1970 UTC.</param>
/// <param name="Syncs">The syncs of the disk.</param>
/// <param name="Moved">
/// How many batches of the previous incarnation come into a new one first. Without all of them it does not count.
/// </param>
/// <param name="Machine">Which machine of a paired edge this is, 1 or 2; null if the edge has one machine.</param>
internal readonly record struct IncarnationChoice(ulong Above, ulong New, SyncTickets Syncs, ulong Moved = 0, byte? Machine = null)
{
    /// <summary>Gets the source marks that a new incarnation takes over from the previous one; null if there are none.</summary>
    public SourceMark[]? Marks { get; init; }

    /// <summary>
    /// Returns the number of a new incarnation, when the disk has others up to <paramref name="highest"/>. The first machine of a pair uses
    /// even numbers and the second one odd numbers, so they never publish different batches under one number (P4).
    /// </summary>
    public ulong Next(ulong highest)
    {
        var next = Math.Max(New, highest + 1);
        return IsOf(next, Machine) ? next : next + 1;
    }

    /// <summary>Returns whether a machine of a pair uses this number. An edge with one machine uses all.</summary>
    public static bool IsOf(ulong incarnation, byte? machine) => machine is null || (incarnation & 1) == machine - 1UL;
}

/// <summary>Numbers the syncs of one disk for all spools on it. Each sync makes everything durable that was appended before.</summary>
internal sealed class SyncTickets
{
    /// <summary>Gets or sets the last ticket given to the disk.</summary>
    public long Last { get; set; }
}
