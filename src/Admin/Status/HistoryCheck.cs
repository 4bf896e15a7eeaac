using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Checks that f + 1 cores have the replicated state, and that no history is lost or hidden.</summary>
internal sealed class HistoryCheck : StateCheck
{
    private const string Restore = "massif domain restore DIR";

    /// <inheritdoc />
    public override string Name => "history";

    /// <inheritdoc />
    public override bool WorksWithoutReplicas => true;

    /// <summary>Returns a remedy for missing data. In an epoch that a restore began, finishing the restore comes first.</summary>
    public static string Remedy(DomainDescription domain, string otherwise) =>
        StateAttestation.IsRestore(domain) ? $"if the restore did not finish, repeat it: {Restore}. Otherwise, {otherwise}" : otherwise;

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        if (domain.LacksState)
        {
            yield return Finding.Problem(
                "fewer than f + 1 cores have the state of the domain", $"start the others; if all have lost their data: {Restore}");
            yield break;
        }

        foreach (var (core, report) in domain.Answers)
        {
            if (report.Archive?.WithheldEvents is not (> 0 and var events)) continue;
            yield return Finding.Problem(
                FormattableString.Invariant($"{core}: events that a restore hides from searches without an erasure: {events}"),
                $"to erase them, repeat the restore: {Restore}");
        }

        if (domain.Status.LossError is { } loss)
        {
            yield return Finding.Problem(loss, Remedy(domain.Description, LossApi.Remedy));
            yield break;
        }

        if (domain.Status is { Agreed: true, Losses: null })
            yield return Finding.NotDone("too few cores have listed what their archives lack", "see their errors with: massif status");
        var incomplete = domain.Answers.Where(core => core.Report.Archive is { Gaps.Count: > 0 }).Select(core => core.Id).ToList();
        if (domain.Description.Replicas.Count - incomplete.Count >= domain.Description.Quorums.OneCorrect) yield break;
        yield return Finding.Warning(
            $"{string.Join(", ", incomplete)}: the archive has a gap, so searches miss the events up to its end",
            Remedy(domain.Description, "see the missing positions with: massif status"));
    }
}
