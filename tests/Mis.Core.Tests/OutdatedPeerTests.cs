using Massif.Domain;

namespace Massif.Mis.Core.Tests;

public sealed class OutdatedPeerTests
{
    [Fact]
    public void The_status_warns_of_a_node_that_is_refused_as_too_old()
    {
        const string Rules = "rules: [{id: a, version: 1, title: X, key: [source.ip], where: 'event.action = login'}]";
        const string Error = "edge2 runs a version that supports only feature level 3";
        using var core = new ReactingCore(Rules, FeatureLevels.Floor - 1);
        Assert.DoesNotContain(Error, core.Host.Status(1, "test").Warnings);

        core.Links.VersionErrors[core.Domain.Find("edge2")!.Index] = Error;
        Assert.Contains(Error, core.Host.Status(1, "test").Warnings);
    }
}
