using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Erasures;
using Massif.Reb.Links;
using Massif.Reb.Wire;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Tests;

/// <summary>What a core tells the gateways about erasures, and how long it waits for them (F14).</summary>
public sealed class GatewayErasureTests
{
    private const string Waiting = "gateway1 has yet to erase its copies";

    private readonly FakeLinks _links = new();
    private readonly Redactions _redactions = Redactions.Empty.With([Line(leaf: 10, tenant: 0, 1, 9), Line(leaf: 20, tenant: 1, 3)]);
    private ErasureState _state = new(1, 1, 0, [], []) { Unlinked = [new("of 10", 10), new("of 20", 20)] };
    private NodeIndex _gateway;

    [Fact]
    public void An_erasure_waits_until_the_gateway_has_confirmed_it()
    {
        var core = Start();
        Assert.Equal(Waiting, core.WaitingFor(10, null));
        var page = Ask(core, after: 0, erased: 0)!;
        Assert.Equal((10, "of 10"), (page.Entry, Assert.Single(page.Alarms)));
        Assert.Equal([1, 9], Enumerable.Range(0, 20).Where(Assert.Single(page.Batches).Has));

        Assert.Equal(20, Ask(core, after: 10, erased: 0)!.Entry);
        Assert.Equal(Waiting, core.WaitingFor(10, null));
        Assert.Equal(0, Ask(core, after: 20, erased: 10)!.Entry);
        Assert.Equal((null, Waiting), (core.WaitingFor(10, null), core.WaitingFor(20, null)));
    }

    [Fact]
    public void A_core_neither_vouches_for_nor_accepts_a_redaction_that_it_has_not_read()
    {
        var core = Start();
        Assert.Null(Ask(core, after: 30, erased: 30));
        Assert.Equal(Waiting, core.WaitingFor(20, null));
    }

    [Fact]
    public void The_gateway_of_a_tenant_neither_gets_nor_delays_the_erasures_of_others()
    {
        var core = Start(owner: "acme");
        Assert.Equal((null, Waiting), (core.WaitingFor(10, null), core.WaitingFor(20, null)));
        Assert.Equal((null, Waiting), (core.WaitingFor(20, onlyTenant: 0), core.WaitingFor(20, onlyTenant: 1)));
        Assert.Equal(20, Ask(core, after: 0, erased: 0)!.Entry);
    }

    [Fact]
    public void What_is_done_is_not_sent_again()
    {
        _state = _state with { Done = 20 };
        Assert.Equal(0, Ask(Start(), after: 0, erased: 0)!.Entry);
    }

    private static Redaction Line(long leaf, ushort tenant, params ushort[] indexes) => new((ulong)leaf, "events", [.. indexes])
    {
        Batch = new((ulong)leaf, 0, new("edge1", 7, (ulong)leaf, 0), 0, []),
        Leaf = leaf,
        Tenant = tenant,
    };

    private GatewayErasures Start(string owner = DomainTenant.DefaultName)
    {
        using var test = new ApiDomain();
        var old = test.At(FeatureLevels.Newest);
        var nodes = old.Nodes.Select(node => node.Role == NodeRole.Gateway ? node with { Tenant = owner } : node);
        var domain = new DomainDescription(old.Name, 1, 0, 0, 1, demo: false, [.. nodes], old.Channels, old.Protocol)
        {
            Tenants = [new(1, "acme")],
        };
        _links.With(_gateway = domain.Gateways[0].Index);
        var core = new GatewayErasures(domain, _links, () => _redactions, () => _state);
        core.EndTurn(default);
        return core;
    }

    private GatewayErasurePage? Ask(GatewayErasures core, long after, long erased)
    {
        var frame = Frames.Make((byte)FrameType.GatewayErasureQuery, new GatewayErasureQuery(1, after, erased).ToBytes());
        Assert.True(core.OnGatewayFrame(_gateway, frame, default));
        return _links.Take() is [var (_, page)] ? GatewayErasurePage.Read(Frames.BodyOf(page)) : null;
    }
}
