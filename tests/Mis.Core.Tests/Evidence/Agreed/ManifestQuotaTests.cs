using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Ledgers;

namespace Massif.Mis.Core.Tests.Evidence.Agreed;

public sealed class ManifestQuotaTests
{
    [Fact]
    public void Manifests_use_up_the_quota_of_their_owner_which_refills()
    {
        var rig = new EvidenceRig(FeatureLevels.Newest);
        var quotas = rig.Test.State.Get<LedgerQuotas>();
        Assert.Null(rig.Decide(DecisionKind.Ledger, "ann", LedgerLimits.TextOf(new LedgerLimits(Alarms: 1).ByKey())));
        Assert.Null(rig.Keep(rig.Raise("first")));
        // Earlier records, which leave less than one manifest.
        quotas.ChargeManifest(DomainTenant.DefaultName, rig.Last.Info.Owner, (1024 * 1024) - 300);
        rig.Propose(rig.Header(), 1, 2);
        Assert.NotNull(rig.Last.Info.LedgerIndex);

        var alarm = rig.Raise("second");
        Assert.Contains("quota in the ledger", rig.Keep(alarm)?.Message, StringComparison.Ordinal);
        rig.Wait(LedgerQuotas.SummarySeconds);
        Assert.Equal(["evidence/operator/analyst"], quotas.Report.Exceeded);
        Assert.Null(rig.Keep(alarm));
    }
}
