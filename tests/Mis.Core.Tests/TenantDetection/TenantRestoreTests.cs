using static Massif.Mis.Core.Tests.TenantDetection.DetectionRig;

namespace Massif.Mis.Core.Tests.TenantDetection;

public sealed class TenantRestoreTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_cut_that_continues_from_a_checkpoint_ends_in_its_tenants_too(bool isRestored)
    {
        var rig = new DetectionRig();
        rig.Send(OfAcme, [5]);
        Assert.Equal(0, rig.Acme.Correlation.Store.Alarms); // The batch waits for the shared edge.
        rig.RestoresWithinCuts = isRestored;
        rig.Pass(10);
        Assert.Equal(1, rig.Acme.Correlation.Store.Alarms);
    }
}
