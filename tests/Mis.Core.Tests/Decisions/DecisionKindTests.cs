using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Tests.Decisions;

/// <summary>What a row of the table needs elsewhere, and the orders that released feature levels derive from the table.</summary>
public sealed class DecisionKindTests
{
    // ProposalView and ChangeWording have cases for these. The list can only shrink.
    private static readonly string[] WordedCentrally =
    [
        "domain", "rules", "outputs", "people", "alarms", "commands", "topics", "workspace", "intel", "renewal", "assets", "scans",
        "policy", "contexts", "diversity", "evidence", "signing",
    ];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(FeatureLevels.Newest)]
    public void Every_kind_has_a_handler_from_its_level_on(int level) =>
        Assert.Equal(DecisionKinds.At(level).Select(row => row.Name).Order(), new DecisionRig(level).State.Decisions.Kinds.Order());

    [Fact]
    public void Every_kind_has_its_wording() =>
        Assert.Equal(WordedCentrally, DecisionKinds.All.Select(row => row.Name).Where(kind => DecisionWording.Find(kind) is null));

    [Fact]
    public void A_declared_wording_serves_proposals_and_the_history()
    {
        Assert.Equal(["permanently erase these ledger entries: 7"], DecisionWording.Find("ledger")!.Preview("erase: [7]", new()));
        Assert.Equal("ledger entries erased: 7", ChangeWording.Of(Change.Of("ledger.erased", ("entries", 7))));
    }

    [Fact]
    public void Every_rule_that_covers_a_kind_can_be_written() =>
        Assert.Empty(DecisionKinds.All.SelectMany(row => row.Approvals).Except(ApprovalRules.Kinds));

    [Fact]
    public void Level_2_keeps_the_kinds_and_orders_of_its_release()
    {
        var rows = DecisionKinds.At(2).ToList();
        Assert.Equal(
            "domain rules outputs people alarms commands ledger topics workspace intel renewal assets scans policy contexts diversity "
            + "evidence retention signing",
            string.Join(' ', rows.Select(row => row.Name)));
        Assert.Equal(
            "intel workspace alarms commands topics contexts scans evidence",
            string.Join(' ', rows.Where(row => row.FrequentRank > 0).OrderBy(row => row.FrequentRank).Select(row => row.Name)));
        Assert.StartsWith(
            "domain recovery ledger rules outputs users alarms commands topics intel assets policy contexts",
            string.Join(' ', ApprovalRules.Kinds),
            StringComparison.Ordinal);
    }
}
