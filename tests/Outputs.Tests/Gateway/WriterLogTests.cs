namespace Massif.Outputs.Tests.Gateway;

public sealed class WriterLogTests
{
    [Theory]
    [InlineData("https://siem:9200 is overloaded: status 503, no user jdoe", "https://siem:9200 is overloaded: status 503")]
    [InlineData("/bin/page exited with code 1: unknown user: jdoe", "/bin/page exited with code 1")]
    public void The_log_omits_what_the_other_side_has_said(string message, string logged) =>
        Assert.Equal($"{logged} (details: massif output ls)", WriterLog.CauseOf(new DestinationException(message)));

    [Fact]
    public void The_log_has_a_local_cause() =>
        Assert.Equal("a.log: no space", WriterLog.CauseOf(new DestinationException("a.log: no space", new IOException())));
}
