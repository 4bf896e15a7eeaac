namespace Massif.Admin;

/// <summary>All replicas have their votes (R13), so that each can take part in every decision.</summary>
internal sealed class VoteCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "votes";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        var quorums = domain.Description.Quorums;
        var canReplace = quorums.Replicas - domain.Answers.Count(answer => answer.Report.VoteLog == "lost") >= quorums.Intersecting;
        foreach (var (id, report) in domain.Answers.Where(answer => answer.Report.VoteLog != "ok"))
        {
            var remedy = canReplace ? $"massif domain replace {id}" : "massif domain recover";
            yield return report.VoteLog == "lost"
                ? Finding.Problem($"{id} has lost its votes and does not vote in epoch {report.Epoch}", remedy)
                : Finding.Warning($"{id} does not vote yet: it is checking its last start with the others", "wait until most cores are up");
        }

        var voting = domain.Answers.Count(answer => answer.Report.VoteLog == "ok");
        if (voting == domain.Answers.Count) yield return Finding.AllCoresHave(voting, "their votes", "its votes");
    }
}
