namespace Massif.Domain.Tests;

public sealed class SignedTimeTests
{
    [Fact]
    public void Midnight_has_only_the_form_that_every_release_reads()
    {
        Assert.Equal(new DateTimeOffset(2026, 12, 2, 0, 0, 0, TimeSpan.Zero), SignedTime.Parse("2026-12-02T00:00:00Z"));
        Assert.Null(SignedTime.Parse("2026-12-01T24:00:00Z"));
    }
}
