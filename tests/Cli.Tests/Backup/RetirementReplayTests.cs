using Massif.Backup;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>Which decisions a restore repeats for agents that were retired after its backup.</summary>
public sealed class RetirementReplayTests
{
    private static readonly DateTimeOffset Since = DateTimeOffset.UnixEpoch;
    private static readonly FleetRoster Restored = new([], [new("web-1", "edge1", "web", "first")], []);
    private static readonly RetiredAgent First = new("web-1", Since, "first"), Second = new("web-1", Since, "second");

    [Fact]
    public void A_retirement_is_repeated_with_its_key()
    {
        var edit = Assert.Single(RetirementReplay.Plan([First, Second], Restored, canNameKeys: true));
        Assert.Equal(["web-1", "web-1"], edit.Retire);
        Assert.Equal(["first", "second"], edit.Keys);
    }

    [Fact]
    public void Without_keys_a_name_is_retired_twice_only_if_its_second_agent_was_retired()
    {
        Assert.Null(Assert.Single(RetirementReplay.Plan([First], Restored, canNameKeys: false)).Keys);
        Assert.Equal(2, RetirementReplay.Plan([First, Second], Restored, canNameKeys: false).Count());
    }

    [Fact]
    public void The_retirement_of_one_key_does_not_stand_for_another_of_that_name()
    {
        var saved = new SavedRetirement("default", Second);
        Assert.True(saved.IsMissingIn(new([], [], [First]), Since));
        Assert.False(saved.IsMissingIn(new([], [], [First, Second]), Since));
        Assert.False(saved.IsMissingIn(new([], [], [First, Second with { Key = null }]), Since));
    }
}
