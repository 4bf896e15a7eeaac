using Massif.Reb.Kernel;

namespace Massif.Reb.Tests.Kernel;

/// <summary>When a journal above its limit keeps the backlog of outputs (F15).</summary>
public sealed class JournalBacklogTests
{
    private const long Limit = 1 << 20;

    [Theory]
    [InlineData(true, 16, false)]
    [InlineData(true, 14, true)] // Long before new batches wait.
    [InlineData(false, 90, true)]
    public void A_backlog_stays_only_while_it_is_needed_and_the_disk_has_room(bool isNeeded, int freePercent, bool drops)
    {
        var disk = new MemoryDisk { TotalBytes = 100L << 30, FreeBytes = (long)freePercent << 30 };
        var journal = new Journal(disk, Limit, stopAtFreePercent: 5, new());
        journal.BacklogFrom = isNeeded ? Journal.Beginning : journal.AppendedBytes;
        Assert.Equal(drops, journal.MayDrop(2 * Limit, journal));
    }
}
