using Massif.Contracts;

namespace Massif.Cli.Tests;

public sealed class OutputStateTests
{
    [Theory]
    [InlineData(0UL, "works")]
    [InlineData(2UL, "incomplete")]
    public void An_output_works_only_if_nothing_was_rejected(ulong refused, string state) =>
        Assert.Equal(state, OutputTable.StateOf(new("soc", "gateway1", Records: 9, Refused: refused)));

    [Theory]
    [InlineData("teams", "url_file=/a")]
    [InlineData("pagerduty", "routing_key_file=/a")]
    public void Teams_and_PagerDuty_accept_incidents(string kind, string setting)
    {
        var text = OutputEdit.Add(OutputList.Empty, [("name", "soc"), ("gateway", "gateway1"), ("send", "incidents")], kind, [setting]);
        Assert.NotNull(OutputConfig.Validate("outputs", text, new()));
    }
}
