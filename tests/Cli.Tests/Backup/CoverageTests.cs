using Massif.Backup;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>What counts as a gap in the events of a domain's backup.</summary>
public sealed class CoverageTests
{
    [Fact]
    public void Adjacent_parts_up_to_the_state_have_no_gap() => Assert.Empty(GapsOf(5, Events(5, 9), Events(10, 20)));

    [Fact]
    public void Missing_positions_are_named_at_the_start_in_the_middle_and_at_the_end() => Assert.Contains(
        "positions 3 to 4, 10 to 11, 19 to 20 ", Assert.Single(GapsOf(3, Events(12, 18), Events(5, 9))), StringComparison.Ordinal);

    [Fact]
    public void A_channel_that_had_expired_before_the_first_run_has_no_gap() =>
        Assert.Empty(GapsOf(5, Events(1, 4) with { Only = "long" }, Events(5, 9) with { Except = ["short"] }, Events(10, 20)));

    [Fact]
    public void A_channel_that_expired_between_two_runs_has_a_gap() => Assert.Contains(
        "channel short at positions 10 to 14 ",
        Assert.Single(GapsOf(5, Events(5, 9), Events(10, 14) with { Except = ["short"] }, Events(15, 20))),
        StringComparison.Ordinal);

    [Fact]
    public void Only_cold_events_without_a_copy_count_as_referred()
    {
        Part[] lists = [new(Part.Cold, 1, 9) { Count = 90 }, new(Part.Cold, 10, 19) { Count = 100, Uncopied = 30 }];
        Assert.Equal(120, Coverage.CountReferred(lists));
        Assert.Equal(30, Coverage.CountReferred([.. lists, Events(1, 4), Events(5, 12), Events(14, 20)]));
        Assert.Equal(0, Coverage.CountReferred([.. lists, Events(1, 20)]));
        Assert.Equal(90, Coverage.CountReferred([lists[0] with { Only = "own" }, Events(1, 20) with { Except = ["own"] }]));
    }

    [Fact]
    public void The_holes_between_copies_are_cut_to_the_range() => Assert.Equal(
        [(6L, 7L), (10L, 11L), (15L, 16L)], new CopiedRanges([Events(2, 3), Events(8, 9), Events(12, 14)]).FindHoles("", 6, 16));

    private static Part Events(long first, long last) => new(Part.Events, first, last);

    private static IReadOnlyList<string> GapsOf(long first, params Part[] parts)
    {
        var attestation = new StateAttestation(default, "", "", new Dictionary<string, string>());
        return new Manifest(1, 2, "test", "", attestation, new(1, 20, "", 0, ""), [], parts) { FirstPosition = first }.Gaps();
    }
}
