namespace Massif.Admin;

/// <summary>Cores fail independently: no two of them are on one machine.</summary>
internal sealed class MachineCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "machines";

    /// <inheritdoc />
    public override bool WorksWithoutReplicas => true;

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        var shared = Machines.Shared(domain.Description.Replicas).ToArray();
        return shared.Length > 0
            ? shared.Select(machine => Finding.Warning(
                $"{machine.Names} share the machine {machine.Host}: one failure or break-in affects all of them",
                "give each core its own machine; a single machine is suitable only for evaluation"))
            : [Finding.Ok("each core has its own address")];
    }
}
