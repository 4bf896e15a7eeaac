using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Mis.Core.Tests.TenantDetection;

namespace Massif.Mis.Core.Tests.Accounts;

/// <summary>The history tells a request from what was done, and an approval can be matched with its request.</summary>
public sealed class RequestHistoryTests
{
    private const string Deny = "do: deny\naddresses: [198.51.100.7, 198.51.100.7, 198.51.100.8]\nseconds: 3600\n";

    [Fact]
    public void A_request_and_its_approval_have_one_ID_and_name_the_block()
    {
        var rig = new DecisionRig(FeatureLevels.Level5);
        Assert.Null(rig.Order(DecisionKind.Commands, "guest", Deny));
        var request = rig.State.History.Decisions[^1];
        var ids = request.Details!.Select(change => change["command"] ?? "").ToList();
        Assert.Equal(["198.51.100.7", "198.51.100.8"], ids.Select(id => rig.State.Commands.Find(id)?.Target));
        Assert.Equal($"command {ids[1]} requested, awaiting approval: deny 198.51.100.8 at all edges for 1 h", request.Lines()[1]);

        Assert.Equal($"command {ids[1]} approved: deny 198.51.100.8 at all edges for 1 h", Order($"do: approve\ncommands: [{ids[1]}]\n"));
        Assert.Equal($"command {ids[0]} undone: deny 198.51.100.7 at all edges for 1 h", Order($"do: undo\ncommands: [{ids[0]}]\n"));
        Assert.Equal("198.51.100.7 denied at all edges for 1 h", Order(Deny));

        string Order(string text)
        {
            Assert.Null(rig.Order(DecisionKind.Commands, "operator", text));
            return rig.State.History.Decisions[^1].Lines()[0];
        }
    }

    [Fact]
    public void Level_4_keeps_its_entries()
    {
        var rig = new DecisionRig(FeatureLevels.Level4);
        Assert.Null(rig.Order(DecisionKind.Commands, "guest", Deny));
        Assert.All(rig.State.History.Decisions[^1].Details!, change => Assert.Equal("address.denied", change.Code));
    }

    [Fact]
    public void The_proposal_of_a_rule_has_its_ID()
    {
        var rig = new DetectionRig();
        var commands = rig.State.Commands;
        commands.BeginCut(rig.Time);
        rig.State.Ledger!.BeginCut(rig.Time);
        commands.Automatic.React(new("scan", "a1", "198.51.100.7", TimeSpan.FromHours(1), [], "it scans", false, NeedsApproval: true));
        var entry = rig.State.History.Decisions[^1];
        var id = entry.Details![0]["awaiting"]!;
        Assert.Equal(CommandStage.Proposed, commands.Find(id)?.State);
        Assert.EndsWith($"(alarm a1) (command {id}, awaiting approval)", entry.Lines()[0], StringComparison.Ordinal);
    }
}
