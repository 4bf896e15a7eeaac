namespace Massif.Archive.Tests;

public sealed class RetentionTests : IDisposable
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100);

    private readonly TestArchive _archive = new(fileBytes: 1);

    public RetentionTests()
    {
        _archive.With(["a", "b"], ["c", "d"], ["e"]);
        _archive.Open.Tidy(Now, long.MaxValue);
    }

    public void Dispose() => _archive.Dispose();

    [Fact]
    public void A_full_disk_pauses_the_archive_and_only_its_limit_deletes()
    {
        _archive.FreeBytes = 0;
        _archive.Open.Tidy(Now, long.MaxValue);
        Assert.Equal((true, true, 5L), (_archive.Open.IsOutOfSpace, _archive.Open.IsShortOfSpace, _archive.Open.Range.Events));
        Assert.Null(_archive.Open.Usage.LastEviction);
        _archive.Open.Tidy(Now, _archive.Open.Range.Bytes - 1);
        Assert.Equal((1L, 4L), (_archive.Open.Range.Events, _archive.Open.Usage.EvictedEvents));
        _archive.Reopen();
        Assert.Equal((Now, 2UL), (_archive.Open.Usage.LastEviction, _archive.Open.Evicted[""]));
    }

    [Fact]
    public void The_archive_begins_with_the_first_batch_of_its_oldest_block()
    {
        using var archive = new TestArchive();
        archive.Add(Samples.Batch(TestArchive.Received, ["a"u8.ToArray()]));
        archive.Ordered += 3_600_000_000_000;
        archive.Add(Samples.Batch(TestArchive.Received, ["b"u8.ToArray()]));
        archive.Open.Commit(3);
        Assert.Equal((Now, Now.AddHours(1)), (archive.Open.Usage.Oldest, archive.Open.Usage.Newest));
    }

    [Theory]
    [InlineData("running")]
    [InlineData("at boot")]
    [InlineData("at the first start after an upgrade")]
    public void A_clock_step_only_delays_expiry(string when)
    {
        if (when.EndsWith("upgrade", StringComparison.Ordinal)) File.Delete(Path.Combine(_archive.Directory, "expiry-clock"));
        if (when != "running") _archive.Reopen();
        _archive.Open.Tidy(Now.AddDays(365), long.MaxValue);
        Assert.Equal((5L, TimeSpan.FromDays(365)), (_archive.Open.Range.Events, _archive.Open.Usage.ExpiryLag));
        Assert.Equal((Now, Now), (_archive.Open.Usage.Oldest, _archive.Open.Usage.Newest));
        _archive.Time.Elapsed += TimeSpan.FromDays(31);
        _archive.Open.Tidy(Now.AddDays(31), long.MaxValue);
        var usage = _archive.Open.Usage;
        Assert.Equal((0L, TimeSpan.Zero, null), (usage.Bytes, usage.ExpiryLag, usage.LastEviction));
    }
}
