using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Edge.Enforcement;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>An edge tells the cores its own addresses, so that no other edge blocks them (K9).</summary>
public sealed class OwnAddressTests
{
    [Fact]
    public void The_cores_are_told_at_the_start_when_an_address_changes_and_when_they_do_not_know_one()
    {
        using var edge = new OrderedEdge();
        edge.Move("10.14.0.2", "2001:db8::1");
        Assert.Equal("10.14.0.2 2001:db8::1", Told(edge));
        edge.Move("10.14.0.2", "2001:db8::1");
        Assert.Equal("", Told(edge));
        edge.Move([.. Enumerable.Range(0, 20).Select(i => $"10.14.0.{i}")]);
        Assert.Equal("10.14.0.0 10.14.0.1 10.14.0.2 10.14.0.3 10.14.0.4 10.14.0.5 10.14.0.6 10.14.0.7", Told(edge));
        edge.Move("10.14.0.3");
        Assert.Equal("10.14.0.3", Told(edge));
        edge.Order(CommandKind.Deny, "192.0.2.7");
        Assert.Equal("", Told(edge));
        edge.Order(CommandKind.Deny, "10.14.0.0/24"); // The cores have lost it, or they would not have ordered this.
        Assert.Equal("10.14.0.3", Told(edge));
    }

    [Fact]
    public void The_cores_are_told_three_more_times_after_their_first_response()
    {
        using var edge = new OrderedEdge();
        edge.Move("10.14.0.2");
        Assert.Equal("10.14.0.2", Told(edge));
        edge.ConnectRelays();
        edge.Pass(CommandFollower.AskMs);
        edge.AnswerWithTime(0, 0, 0);
        edge.Pass(0);

        foreach (var seconds in (int[])[31, 30, 60])
        {
            edge.Pass(seconds * 1000);
            Assert.Equal("10.14.0.2", Told(edge));
        }

        edge.Pass(600_000);
        Assert.Equal("", Told(edge));
    }

    [Fact]
    public void Only_addresses_that_others_can_know_are_named()
    {
        var own = new SurroundingsReader().Read(new TestDomain().Describe(), isStopped: true);
        Assert.True(own.IsStopped);
        Assert.Contains(AddressRange.Parse("127.0.0.1", out _)!.Value, own.Never.Keys);
        Assert.DoesNotContain(own.Own, CommandLimits.IsSpecial);
        Assert.All(own.Own, one => Assert.Equal("an address of this machine", own.Never[one]));
    }

    private static string Told(OrderedEdge edge) => string.Join(", ", edge.Events()
        .Where(one => one.Report is { State: CommandReport.Addresses, Command: "0" }).Select(one => one.Report!.Value.Detail));
}
