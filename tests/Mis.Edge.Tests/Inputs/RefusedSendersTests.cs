using System.Net;
using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge.Tests.Inputs;

public sealed class RefusedSendersTests
{
    [Fact]
    public void Senders_are_told_at_once_and_then_once_a_minute()
    {
        var refused = new RefusedSenders();
        Assert.Null(refused.Take(0));
        refused.Add(IPAddress.Parse("192.0.2.1"));
        refused.Add(IPAddress.Parse("2001:db8::1"));
        refused.Add(IPAddress.Parse("192.0.2.1"));
        Assert.Equal("192.0.2.1 (2), 2001:db8::1 (1)", refused.Take(5));

        refused.Add(IPAddress.Parse("192.0.2.7"));
        Assert.Null(refused.Take(60_004));
        refused.Add(IPAddress.Parse("192.0.2.7"));
        Assert.Equal("192.0.2.7 (2)", refused.Take(60_005));
        Assert.Null(refused.Take(200_000));
    }

    [Fact]
    public void The_newest_detail_is_told_once()
    {
        var refused = new RefusedSenders("senders with bad certificates");
        refused.Add(IPAddress.Parse("192.0.2.1"), "expired");
        refused.Add(IPAddress.Parse("192.0.2.1"), "unknown");
        refused.Add(IPAddress.Parse("192.0.2.1"));
        Assert.Equal("192.0.2.1 (3); last error: unknown", refused.Take(0));
        refused.Add(IPAddress.Parse("192.0.2.1"));
        Assert.Equal("192.0.2.1 (1)", refused.Take(RefusedSenders.PauseMilliseconds));
    }

    [Fact]
    public void Forged_senders_fill_neither_memory_nor_the_line()
    {
        var refused = new RefusedSenders();
        for (var i = 1; i <= 200; i++) refused.Add(new([192, 0, 2, (byte)i]));
        var line = refused.Take(0)!;
        Assert.StartsWith("192.0.2.1 (1), ", line, StringComparison.Ordinal);
        Assert.EndsWith("192.0.2.8 (1), other addresses (192)", line, StringComparison.Ordinal);
    }
}
