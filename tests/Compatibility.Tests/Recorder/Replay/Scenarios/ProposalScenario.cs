using Massif.Domain;
using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>Decisions that need the signatures of several administrators.</summary>
internal static class ProposalScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        var text = CommandScenario.Deny("203.0.113.1");
        s.Submit(Propose(s, "commands", text, "bob"), Outcome.Unordered);
        var next = DomainText.Of(DomainEdit.Next(s.Domain, s.Domain.Nodes)) + "approvals: {commands: {admins: 2}, valid_hours: 1}\n";
        s.Change(DomainDescription.Parse(next).Domain!);
        s.Submit(s.Sign("ann", "commands", text), Outcome.Unordered);
        foreach (var approvers in new string[][] { [], ["ann"], ["guest"], ["nobody"] })
            s.Submit(Propose(s, "commands", text, approvers), Outcome.Unordered);
        var (early, late) = (Propose(s, "commands", text, "bob"), Propose(s, "rules", Rules(Rule("late")), "bob"));
        s.Cut("a proposal outlasts other decisions", 1800);
        s.Submit(early, Outcome.Applied);
        s.Submit(early, Outcome.Rejected);
        s.Submit(Propose(s, "commands", "do: nothing", "bob"), Outcome.Rejected);
        var expired = Propose(s, "domain", DomainText.Of(DomainEdit.Next(s.Domain, s.Domain.Nodes)), "bob");
        s.Cut("the proposals expire", 3700);
        s.Submit(late, Outcome.Rejected);
        s.Submit(expired, Outcome.Applied); // The total order, which is not replayed, keeps an expired description out.
        s.Apply("ann", "people", Users);
    }

    private static string Propose(Scenario s, string kind, string text, params string[] approvers) => approvers.Aggregate(
        SignedText.Propose(s.Domain, kind, "ann", KeysOf("ann").Signature, s.Now, text),
        (proposal, id) => ApprovalSignatures.Add(s.Domain, proposal, id, KeysOf(id).Signature)).ToString();
}
