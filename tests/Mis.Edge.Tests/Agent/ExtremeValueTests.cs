using System.Text;

namespace Massif.Mis.Edge.Tests.Agent;

/// <summary>Every sender of RELP can say that it is an agent, and so choose all numbers in its messages.</summary>
public sealed class ExtremeValueTests
{
    private static readonly string[] Times = ["-", "1678-01-01T00:00:00Z", "1900-01-01T00:00:00Z", "2261-12-31T23:59:59.999999Z"];
    private static readonly string[] Numbers = ["-9223372036854775808", "-2147483648", "-840", "840", "9000000000000000000"];
    private static readonly string[] Names = ["offset", "written", "ns"];
    private static readonly string[] Kinds = ["", " time=\"read\"", " time=\"read\" header=\"1\""];

    [Fact]
    public void No_time_and_no_number_ends_the_edge()
    {
        using var both = new AgentAndEdge();
        string[] messages =
        [
            .. from time in Times
               from name in Names
               from number in Numbers
               from kind in Kinds
               select $"<13>1 {time} h a - - [agent@32473{kind} {name}=\"{number}\"] Feb 29 10:00:00 web-1 a: extreme",
        ];
        foreach (var message in messages) both.Send(Encoding.UTF8.GetBytes(message));
        Assert.Equal(messages.Length, both.Deliver().Count(one => one.GetRawText().Contains("extreme", StringComparison.Ordinal)));
    }
}
