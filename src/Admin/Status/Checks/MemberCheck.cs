namespace Massif.Admin;

/// <summary>The members of cores and edges are available and have their files.</summary>
internal sealed class MemberCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "members";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        var members = domain.Status.Members;
        var warnings = members.SelectMany(member => member.Warnings()).ToList();
        if (warnings.Count > 0) return warnings.Select(warning => Finding.Warning(warning, "read the logs of the member and its node"));
        return [Finding.Ok(members.Count == 0 ? "none configured" : $"{members.Count} available")];
    }
}
