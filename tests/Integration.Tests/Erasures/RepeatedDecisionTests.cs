using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;

namespace Massif.Integration.Tests.Erasures;

/// <summary>How a client tells a repeated hold or erasure from an earlier one that looks alike.</summary>
public sealed class RepeatedDecisionTests
{
    private static readonly DateTimeOffset Noon = DateTimeOffset.UnixEpoch.AddHours(12);
    private static readonly LegalHold Narrow = new("case", Noon, "alice", Noon, []) { Until = Noon.AddHours(1), Channel = "audit" };

    [Fact]
    public void A_hold_is_added_under_another_name_if_its_namesake_covers_less()
    {
        LegalHold[] wider =
        [
            Narrow with { Since = Noon.AddHours(-1) },
            Narrow with { Until = Noon.AddHours(2) },
            Narrow with { Until = null },
            Narrow with { Channel = null },
        ];
        foreach (var hold in wider)
        {
            Assert.Equal("case", HoldReplay.FindName(hold, []));
            Assert.Equal("case-2", HoldReplay.FindName(hold, [Narrow]));
            Assert.Null(HoldReplay.FindName(hold, [Narrow, hold with { Name = "case-2" }]));
            Assert.Null(HoldReplay.FindName(Narrow, [hold]));
        }

        Assert.Equal("case-2", HoldReplay.FindName(Narrow with { Channel = "payments" }, [Narrow]));
    }

    [Fact]
    public void An_earlier_part_with_the_same_reason_and_count_is_not_the_record_of_an_erasure()
    {
        var request = new EventErasure("Request 1", [new(7, "", 0, [0, 1])]);
        var before = new ErasuresResponse([new(10, Noon, "alice", request.Reason, request.Events)], [], 0, 1);
        var own = before.Erasures[0] with { Entry = 14 };
        var last = ErasureOperations.LastEntryOf(before);

        Assert.Null(ErasureOperations.Find(before, request, last));
        Assert.Equal(own, ErasureOperations.Find(before with { Erasures = [.. before.Erasures, own] }, request, last));
    }
}
