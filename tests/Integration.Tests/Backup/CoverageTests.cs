using Massif.Backup;
using Massif.Domain;

namespace Massif.Integration.Tests.Backup;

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

    private static Part Events(long first, long last) => new(Part.Events, first, last);

    private static IReadOnlyList<string> GapsOf(long first, params Part[] parts)
    {
        var attestation = new StateAttestation(default, "", "", new Dictionary<string, string>());
        return new Manifest(1, 2, "test", "", attestation, new(1, 20, "", 0, ""), [], parts) { FirstPosition = first }.Gaps();
    }
}
