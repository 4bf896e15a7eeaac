using Massif.Admin;

namespace Massif.Cli.Tests;

public sealed class FindingTests
{
    [Theory]
    [InlineData(1, "the only core that responded has its votes")]
    [InlineData(4, "all 4 cores that responded have their votes")]
    public void The_wording_agrees_with_the_number_of_cores(int cores, string expected) =>
        Assert.Equal(expected, Finding.AllCoresHave(cores, "their votes", "its votes").Detail);
}
