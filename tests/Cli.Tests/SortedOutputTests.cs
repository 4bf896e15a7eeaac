using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli.Tests;

public sealed class SortedOutputTests
{
    [Theory]
    [InlineData(null, 2_000)]
    [InlineData("250ms", 250)]
    public void The_wait_has_a_default(string? wait, int milliseconds)
    {
        var text = wait is null ? Add(("order", "time")) : Add(("order", "time"), ("wait", wait));
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), OutputConfig.Validate("outputs", text, new())!.Outputs[0].OrderWait);
    }

    [Fact]
    public void A_mistake_names_its_option()
    {
        Assert.Matches("^--wait.*only if the order is time", ErrorOf(("wait", "2s")));
        Assert.Matches("^--wait.*100ms to 30s", ErrorOf(("order", "time"), ("wait", "1m")));
        Assert.Matches("^--order.*only events are sorted", ErrorOf(("order", "time"), ("send", "alarms")));
    }

    private static string Add(params (string, string)[] settings) =>
        OutputEdit.Add(OutputList.Empty, [("name", "siem"), ("gateway", "gateway1"), .. settings], "file", ["path=/a"]);

    private static string ErrorOf(params (string, string)[] settings)
    {
        var errors = new ConfigErrors();
        Assert.Null(OutputConfig.Validate("outputs", Add(settings), errors));
        return OutputEdit.InOptions(Assert.Single(errors.Items)).ReplaceLineEndings(" ");
    }
}
