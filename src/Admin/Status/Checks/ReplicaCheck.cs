using Massif.Client;

namespace Massif.Admin;

/// <summary>Every replica answers, and they agree about every stream.</summary>
internal sealed class ReplicaCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "replicas";

    /// <inheritdoc />
    public override bool WorksWithoutReplicas => true;

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        var status = domain.Status;
        var wrong = status.Replicas.Where(replica => replica.State is ReplicaState.Silent or ReplicaState.Differs).ToArray();
        foreach (var replica in wrong)
        {
            yield return replica.State == ReplicaState.Silent
                ? Finding.Problem($"{replica.Id} does not respond: {replica.Note}", NextFor(replica))
                : Finding.Problem($"{replica.Id} differs from the others: {replica.Note}", $"examine {replica.Id}");
        }

        if (wrong.Length == 0 && status.Agreed) yield return Finding.Ok($"all {status.Replicas.Count} respond and agree");
        else if (status.Error is { } error) yield return Finding.Problem(error, "massif status shows what is missing");
    }

    private static string NextFor(ReplicaStatus replica) => replica.Note?.Contains("certificate", StringComparison.Ordinal) == true
        ? "point --domain to this domain's directory; if the operator certificate has expired: massif renew"
        : $"start {replica.Id}, or read its log";
}
