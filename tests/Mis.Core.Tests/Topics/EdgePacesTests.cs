using Massif.Contracts;
using Massif.Mis.Core.Tests.Topics.Agreed;

namespace Massif.Mis.Core.Tests.Topics;

public sealed class EdgePacesTests
{
    [Fact]
    public void Only_an_edge_through_which_messages_can_be_published_needs_no_pace()
    {
        var rig = new TopicRig();
        var paces = new EdgePaces(TopicRig.Domain, rig.Test.State.Topics);
        Assert.Equal((null, null), (paces.TenantsOf(TopicRig.Edge1), paces.TenantsOf(TopicRig.Edge2)));
        rig.Decide(new TopicDecision([], [new(TopicAction.Remove, "plant/#"), new(TopicAction.Remove, "crash")]));
        Assert.Equal((null, 1), (paces.TenantsOf(TopicRig.Edge1), paces.TenantsOf(TopicRig.Edge2)));
    }
}
