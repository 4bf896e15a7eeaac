using Massif.Domain;
using Massif.Telemetry;

namespace Massif.Hosting.Tests;

public sealed class NodeMemoryTests : IDisposable
{
    private readonly TestDomain _made = new();
    private readonly DomainDescription _domain;

    public NodeMemoryTests() => _domain = _made.Describe();

    public void Dispose() => _made.Dispose();

    [Fact]
    public void The_items_add_up_to_the_bound()
    {
        var bound = new MemoryBound();
        bound.AddNode(_domain, TestDomain.Index("relay1"));
        var newcomers = bound.Items.Single(item => item.What == "unauthenticated connections to the bus");
        Assert.Equal("16.0 MiB", MemoryBound.Megabytes(newcomers.Bytes));
        Assert.Equal(bound.Items.Sum(item => item.Bytes), bound.Total);
        Assert.Equal(bound.Total, bound.ToMetric().Samples.Sum(sample => (long)sample.Value));
    }

    [Fact]
    public void An_edge_has_no_listener_of_the_bus_and_a_link_more_or_less_is_in_the_sum()
    {
        var (edge, core) = (new MemoryBound(), new MemoryBound());
        edge.AddNode(_domain, TestDomain.Index("edge1")); // 4 cores, 2 relays.
        core.AddNode(_domain, TestDomain.Index("core1")); // 3 cores, 2 relays, an edge that may have 2 machines.
        Assert.DoesNotContain(edge.Items, item => item.What.Contains("no certificate", StringComparison.Ordinal));
        Assert.Equal(edge.Items[0].Bytes * 7, core.Items[0].Bytes * 6);
    }
}
