using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;

namespace Massif.Mis.Core.Tests.Erasures;

public sealed class DeclaredStateTests
{
    [Fact]
    public void The_list_of_stores_has_exactly_the_replicated_applications()
    {
        var domain = DomainEdit.WithTenants(new DecisionRig(FeatureLevels.Newest).Domain, [new(1, "acme")]);
        var applications = new TestState(domain).State.AllTenants.SelectMany(state => state.Applications).Select(one => one.Name).ToList();
        var declared = StoreList.Rows.Where(row => row.Section == StoreList.State).SelectMany(row => row.Names).ToList();

        Assert.Empty(applications.Except(declared));
        Assert.Empty(declared.Except(applications));
    }
}
