using Massif.Mis.Edge.Quiet;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Tests.Quiet;

public sealed class QuietFollowerTests
{
    private readonly QuietFollower _follower = new(Quorums.ForGroupOf(4), isAlone: false, _ => { });

    [Fact]
    public void Malformed_bodies_are_rejected()
    {
        Assert.Null(QuietNotice.Read(new QuietNotice(Digest.Of([0]), 0, new byte[] { 1 }).ToBytes()));
        Assert.Null(QuietNotice.Read(new byte[39]));
        Assert.Null(QuietRequest.Read(new byte[42]));
        Assert.Null(PromiseBody.Read(new byte[24]));
    }

    [Fact]
    public void One_core_neither_raises_nor_hides_the_watermark_for_promises()
    {
        _follower.OnNotice(new(0), new(default, long.MaxValue));
        Assert.Equal(0, _follower.ConfirmedWatermark());
        _follower.OnNotice(new(1), new(default, 50));
        _follower.OnNotice(new(2), new(default, 50));
        _follower.OnNotice(new(0), new(default, long.MinValue));
        Assert.Equal(50, _follower.ConfirmedWatermark());
    }
}
