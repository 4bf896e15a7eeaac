using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

namespace Massif.Mis.Edge.Tests.Enforcers.Decisions;

public sealed class BouncerDeliveriesTests
{
    [Fact]
    public void A_block_counts_only_while_a_bouncer_that_fetched_it_keeps_polling()
    {
        static DateTimeOffset Minute(int minute) => DateTimeOffset.UnixEpoch.AddMinutes(minute);
        var block = new Block(AddressRange.Parse("198.51.100.7", out _)!.Value, Minute(60), "0000000000000001", "test");
        var deliveries = new BouncerDeliveries();
        deliveries.Add("a", [block], Minute(0));
        deliveries.Add("b", [block], Minute(0));
        Assert.Equal("a", deliveries.TakeChange(Minute(0))![block]);

        deliveries.Add("b", [], Minute(4));
        Assert.Null(deliveries.TakeChange(Minute(4)));
        Assert.Equal("b", deliveries.TakeChange(Minute(6))![block]);
        Assert.Empty(deliveries.TakeChange(Minute(10))!);

        deliveries.Add("a", [], Minute(11));
        Assert.Single(deliveries.TakeChange(Minute(11))!);
        deliveries.Remove(_ => true);
        Assert.Empty(deliveries.TakeChange(Minute(11))!);
    }
}
