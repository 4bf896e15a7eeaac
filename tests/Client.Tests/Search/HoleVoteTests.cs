using Massif.Events;

namespace Massif.Client.Tests;

public sealed class HoleVoteTests
{
    [Theory]
    [InlineData(":20-50 :22-52 :21-55 :20-50", ":20-52", ":20-52")]
    [InlineData(":20-50 :22-55 :21-52", ":21-52", ":20-55")] // One core is down, and no two of the others have that first hole.
    [InlineData(":20-50 :20-50 :20-50 :1-999", ":20-50", ":20-50")]
    [InlineData(":20-50 :20-50 :20-50_90-99", ":20-50", ":20-50")]
    [InlineData(": : : :1-999", ":", ":")]
    [InlineData(":20-50,audit: :20-50 :,audit: :,audit:", ":20-50,audit:", ":20-50,audit:")]
    public void A_search_leaves_out_only_what_has_expired_on_a_correct_core(string claims, string confirmed, string safe)
    {
        var holes = HoleVote.Of([.. claims.Split(' ').Select(ExpiredRanges.Parse)], faults: 1);
        Assert.Equal((confirmed, safe), ($"{holes.Confirmed}", $"{holes.Safe}"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("10-20")]
    [InlineData(":20-10")]
    [InlineData(":0-10")]
    [InlineData(":1-18446744073709551615")]
    [InlineData("a b:1-2")]
    public void A_malformed_claim_is_none(string text) => Assert.Null(ExpiredRanges.Parse(text));
}
