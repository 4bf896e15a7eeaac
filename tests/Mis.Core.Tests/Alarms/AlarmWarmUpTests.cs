using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Tests;

public sealed class AlarmWarmUpTests
{
    [Theory]
    [InlineData(FeatureLevels.Level1)]
    [InlineData(FeatureLevels.Level2)]
    [InlineData(FeatureLevels.Level3)]
    [InlineData(FeatureLevels.Newest)]
    public void The_warm_up_raises_alarms_with_reactions_at_every_level(int level)
    {
        using var test = new ApiDomain();

        var state = AlarmWarmUp.Run(test.At(level));

        Assert.Equal(AlarmWarmUp.Alarms, state.History.Decisions.Count(PastDecision.IsOfRule));
    }
}
