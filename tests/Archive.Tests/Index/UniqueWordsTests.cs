using System.Text;
using Massif.Events;
using Massif.Events.Terms;

namespace Massif.Archive.Tests;

public sealed class UniqueWordsTests
{
    private const int BatchesPerHalf = 32; // About 10 MB, which has more terms of each kind than a block may have.

    private readonly Random _random = new(1);
    private readonly TermCollector _terms = new();

    [Fact]
    public void Unique_words_and_addresses_take_bounded_memory_however_many_there_are()
    {
        Assert.InRange(AllocatedForHalf(), 1, ArchiveIndexer.MaxBytes / 2);
        Assert.InRange(AllocatedForHalf(), 0, 1 << 20);
        Assert.InRange(_terms.Finish().Length, 3, 8); // Only those that stand for a whole kind.
    }

    private long AllocatedForHalf()
    {
        var allocated = 0L;
        for (var i = 0; i < BatchesPerHalf; i++)
        {
            var bytes = Samples.Batch(TestArchive.Received, Enumerable.Range(0, 16).Select(_ => Line()));
            Assert.True(BatchReader.TryOpen(bytes, out var batch, out _));
            var before = GC.GetAllocatedBytesForCurrentThread();
            foreach (var view in batch) _terms.Add(view);
            allocated += GC.GetAllocatedBytesForCurrentThread() - before;
        }

        return allocated;
    }

    private byte[] Line()
    {
        var addresses = Enumerable.Range(0, 800).Select(_ => IpAddress.FromIPv4((uint)_random.Next()));
        return Encoding.UTF8.GetBytes($"{_random.GetString("abcdefghijklmnopqrstuvwxyz", 10_000)} {string.Join(' ', addresses)}");
    }
}
