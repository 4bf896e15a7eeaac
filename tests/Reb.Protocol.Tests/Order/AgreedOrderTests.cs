namespace Massif.Reb.Protocol.Tests.Order;

public sealed class AgreedOrderTests
{
    private static readonly Quorums Four = Quorums.ForGroupOf(4);
    private static readonly StreamIncarnation[] Streams =
        [.. Enumerable.Range(4, 3).Select(source => new StreamIncarnation(new((ushort)source, StreamClass.Bulk), 1))];

    /// <summary>An operator restarts the domain while the last cut waits for a batch that nobody has any more.</summary>
    [Theory]
    [InlineData(0, 0, "")]
    [InlineData(0, 2, "4:2")]
    [InlineData(1, 0, "4:3")]
    [InlineData(2, 1, "4:3 5:3 6:1")]
    public void An_epoch_can_begin_in_the_middle_of_a_cut(int range, ulong batches, string tips)
    {
        var state = new AgreedOrder(Four);
        var reports = Enumerable.Range(0, 3).Select(replica => new OrderReport(
            new((byte)replica), new(1, 1, 0), [.. Streams.Select(stream => new Tip(stream, 3))], new(7, IsSynchronised: true), [], []));
        var cut = state.Apply(new(new(1, 1, 0), new(0), [.. reports]));

        var next = state.NextEpoch(Four, new CutProgress(cut, range, batches));
        Assert.Equal(tips, string.Join(' ', next.Tips.Select(tip => $"{tip.Incarnation.Stream.Source}:{tip.Seq}")));
        Assert.Equal(next.Tips.Aggregate(0UL, (sum, tip) => sum + tip.Seq), next.Batches);
        Assert.Equal((9UL, 1UL), (state.NextEpoch(Four).Batches, next.Height));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void An_expired_request_does_not_end_the_epoch(long late, bool ends)
    {
        const long Now = 1_800_000_000_000_000_000;
        var state = new AgreedOrder(Four);
        var reports = Enumerable.Range(0, 3).Select(replica =>
            new OrderReport(new((byte)replica), new(1, 1, 0), [], new(Now, IsSynchronised: true), [], []));
        var cut = state.Apply(new(new(1, 1, 0), new(0), [.. reports], new([1], endsEpoch: true, expires: Now - late)));
        Assert.Equal((Now, ends), (cut.Time, state.HasEnded));
    }
}
