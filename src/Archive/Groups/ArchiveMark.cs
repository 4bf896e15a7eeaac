namespace Massif.Archive;

/// <summary>Where the blocks of an archive end. With it, a later start can tell lost files from positions without events.</summary>
/// <param name="LastStored">The last position that a block covers; 0 for none.</param>
/// <param name="Unwritten">The first position that the next block will cover. It is later after a gap, or if all have expired.</param>
public readonly record struct ArchiveMark(ulong LastStored, ulong Unwritten)
{
    /// <summary>Returns the position at which an archive continues whose blocks end at another.</summary>
    internal ulong NextAfter(ulong lastStored) => lastStored < LastStored ? lastStored + 1 : Math.Max(lastStored + 1, Unwritten);
}
