using System.Net;

namespace Massif.Client.Tests;

public sealed class SearchReplyTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_timeout_is_a_vote_only_without_slices(bool isSlice) =>
        Assert.Equal(!isSlice, SearchReply.Failure(HttpStatusCode.UnprocessableEntity, "HTTP 422: too long", isSlice).IsVote);
}
