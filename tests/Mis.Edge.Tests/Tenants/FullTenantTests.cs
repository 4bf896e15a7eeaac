using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocols.Broadcast;

namespace Massif.Mis.Edge.Tests.Tenants;

public sealed class FullTenantTests
{
    [Fact]
    public void A_tenant_is_paused_while_f_plus_1_cores_have_no_room_for_it_and_no_other_is()
    {
        using var edge = new SharedEdge();
        edge.ReportFull("core1", 1, 2);
        Assert.Empty(Changes(edge));

        for (var notice = 0; notice < 3; notice++)
        {
            edge.Pass(FullTenantsNotice.LifetimeMilliseconds / 2);
            edge.ReportFull("core1", 1, 2);
            edge.ReportFull("core2", 1);
        }

        Assert.Equal([new("t1", IsPaused: true)], Changes(edge));
        Assert.Contains("legal holds fill", Assert.Single(edge.MessagesOf(1)), StringComparison.Ordinal);
        Assert.Empty(edge.MessagesOf(2));
        edge.ReportFull("core2");
        Assert.Equal([new("t1", IsPaused: false)], Changes(edge));
    }

    [Fact]
    public void A_pause_ends_if_the_cores_do_not_repeat_their_notices()
    {
        using var edge = new SharedEdge();
        edge.ReportFull("core1", 1);
        edge.ReportFull("core2", 1);
        Assert.True(edge.Host.IsPaused("t1"));
        edge.Pass(FullTenantsNotice.LifetimeMilliseconds + 1);
        Assert.False(edge.Host.IsPaused("t1"));
    }

    [Fact]
    public void A_full_default_tenant_pauses_only_the_inputs_of_the_provider()
    {
        using var edge = new SharedEdge();
        var gates = new TenantGates
        {
            Inputs = [new RelpOptions("own", SharedEdge.Peer), new RelpOptions("other", SharedEdge.Peer) { Tenant = "t1" }],
        };
        edge.ReportFull("core1", 0);
        edge.ReportFull("core2", 0);
        Changes(edge).ForEach(gates.Apply);
        Assert.Equal((false, true), (gates.OfInput(0).IsCompleted, gates.OfInput(1).IsCompleted));

        edge.ReportFull("core2");
        Changes(edge).ForEach(gates.Apply);
        Assert.True(gates.OfInput(0).IsCompleted);
    }

    private static List<TenantPause> Changes(SharedEdge edge)
    {
        var changes = new List<TenantPause>();
        while (((IInputHost)edge.Host).TryTakePause(out var change)) changes.Add(change);
        return changes;
    }
}
