using Massif.Mis.Edge.Inputs.Kafka;

namespace Massif.Mis.Edge.Tests.Inputs.Kafka;

public sealed class TopicIdsTests
{
    [Theory]
    [InlineData(0, 0, false)]
    [InlineData(0, 7, true)]
    [InlineData(-7, 0, true)]
    public void The_zero_of_an_old_broker_identifies_no_topic(long high, long low, bool isUsable) =>
        Assert.Equal(isUsable, TopicIds.IsUsable(new(high, low)));
}
