using Massif.Mis.Edge.Inputs;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests;

public sealed class RoomLogTests
{
    [Fact]
    public void Each_state_is_logged_once_when_it_has_lasted()
    {
        var lines = new LogLines();
        var log = new RoomLog(lines, () => "the spool is full");
        log.Take(accepts: true, At(0));
        log.Take(accepts: false, At(100));
        log.Take(accepts: true, At(900)); // A short wait.
        log.Take(accepts: false, At(1_000));
        log.Take(accepts: false, At(1_999));
        Assert.Empty(lines);
        log.Take(accepts: false, At(2_000));
        log.Take(accepts: false, At(9_000));
        Assert.Equal(["Warning: the spool is full"], lines);

        log.Take(accepts: true, At(10_000));
        log.Take(accepts: false, At(69_000)); // Full again before a minute has passed.
        log.Take(accepts: true, At(70_000));
        log.Take(accepts: true, At(129_999));
        Assert.Single(lines);
        log.Take(accepts: true, At(130_000));
        log.Take(accepts: true, At(300_000));
        Assert.Equal("Information: the spool has had free space for a minute: senders are no longer blocked", lines[^1]);
        Assert.Equal(2, lines.Count);
    }

    private static Instant At(long milliseconds) => new Instant(0).PlusMilliseconds(milliseconds);
}
