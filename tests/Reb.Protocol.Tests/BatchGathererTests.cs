namespace Massif.Reb.Protocol.Tests;

public sealed class BatchGathererTests
{
    private const long Millisecond = 1_000_000, Round = 1_800_000_000_000 * Millisecond;

    private readonly BatchGatherer<int> _gatherer = new(window: 16);

    [Theory]
    [InlineData(1, 100, 380)]
    [InlineData(2, 100_000, 80)]
    [InlineData(7, 100, 380)]
    [InlineData(8, 100, 0)]
    [InlineData(4, 512 * 1024, 0)]
    public void More_bytes_wait_less_and_a_full_gatherer_does_not_wait(int batches, int bytes, int milliseconds)
    {
        for (var i = 0; i < batches; i++) _gatherer.Add(i, new((ulong)i, 0, 0, 0), bytes, default, Round + (30 * Millisecond));
        var due = new Instant(milliseconds * Millisecond);
        Assert.Equal(due, _gatherer.Due);
        Assert.False(_gatherer.TryTake(due.PlusMilliseconds(-1), out _));

        var taken = new List<int>();
        while (_gatherer.TryTake(due, out var batch)) taken.Add(batch);
        Assert.Equal(Enumerable.Range(0, batches), taken);
        Assert.Equal((null, false), (_gatherer.Due, _gatherer.Has(default)));
    }

    [Theory]
    [InlineData(StreamClass.Bulk, 380)]
    [InlineData(StreamClass.Urgent, 0)]
    public void Another_batch_takes_the_gathered_ones_along_and_an_urgent_one_also_the_next(StreamClass kind, int nextWaits)
    {
        _gatherer.Add(1, default, 100, default, Round + (30 * Millisecond));
        _gatherer.OnPassed(kind, default);
        Assert.True(_gatherer.TryTake(default, out _));
        Assert.False(_gatherer.TryTake(default, out _));
        _gatherer.Add(2, default, 100, default, Round + (30 * Millisecond));
        Assert.Equal(new Instant(nextWaits * Millisecond), _gatherer.Due);
    }

    [Theory]
    [InlineData(1, 5, false)]
    [InlineData(1, 20, true)]
    [InlineData(4, 20, false)]
    public void An_edge_has_a_rate_for_each_tenant_that_another_edge_cannot_use_up(int tenants, int perSecond, bool exceeds)
    {
        var (now, last) = (default(Instant), false);
        for (var i = 0; i < 60 * perSecond; i++) last = _gatherer.Exceeds(1, tenants, now = now.PlusMilliseconds(1_000 / perSecond));
        Assert.Equal((exceeds, false), (last, _gatherer.Exceeds(2, tenants, now)));
    }
}
