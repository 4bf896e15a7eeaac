using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Tests.Decisions;

public sealed class AssetTests
{
    private const string Web = "assets: [{name: Web, worth: 3, hosts: [web-1]}]\n";

    private DecisionRig _rig = new();

    [Fact]
    public void A_change_must_name_the_text_that_it_replaces()
    {
        Assert.Null(Order(Web));
        Assert.Equal(RejectionCodes.Conflict, Order("assets: []\n"));
        Assert.Equal(RejectionCodes.Conflict, _rig.Order(DecisionKind.Assets, "operator", "assets: []\n"));
        Assert.Single(_rig.State.Assets.Current.All);
        Assert.Null(Order("assets: []\n", Web));
        Assert.Empty(_rig.State.Assets.Current.All);
    }

    [Fact]
    public void It_requires_an_administrator_and_level_2()
    {
        Assert.Equal(RejectionCodes.Forbidden, Order(Web, who: "guest"));
        _rig = new(FeatureLevels.Level1);
        Assert.Equal(RejectionCodes.Unsupported, Order(Web));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void The_largest_list_fits_in_a_decision_and_survives_restarts()
    {
        var lines = Enumerable.Range(0, 10_000)
            .Select(i => $"  - {{name: Host {i}, worth: 3, hosts: [h{i}.example.org], addresses: [10.0.{i >> 8}.{i & 255}]}}\n");
        Assert.Null(Order(PackedText.Pack("assets:\n" + string.Concat(lines))));
        for (var restart = 0; restart < 2; restart++)
        {
            var snapshot = _rig.Test.Snapshot();
            (_rig = new()).Test.Restore(snapshot);
        }

        Assert.Equal("Host 9999", _rig.State.Assets.Current.Find(new("host.name", "h9999.example.org"))?.Name);
    }

    private string? Order(string text, string replaces = "", string who = "operator") =>
        _rig.Order(DecisionKind.Assets, who, new RulesDecision(text, RulesDecision.HashOf(replaces)).ToString());
}
