using Massif.Domain;

namespace Massif.Backup;

/// <summary>Repeats the changes of operators that an outdated domain directory lacks, and that a later description shows.</summary>
internal static class LaterOperators
{
    /// <summary>Returns the operators of all tenants as the newest description has them; null if none is newer. It adds nobody.</summary>
    /// <param name="present">The description of the directory.</param>
    /// <param name="others">Other trusted descriptions.</param>
    /// <param name="signer">The administrator who restores, and who must be able to finish that.</param>
    public static List<DomainOperator>? Find(DomainDescription present, IEnumerable<DomainDescription?> others, string signer)
    {
        if (others.Where(one => one?.Epoch > present.Epoch).MaxBy(one => one!.Epoch) is not { } newest) return null;
        var later = newest.AllOperators().ToDictionary(one => (one.Id, one.Tenant));
        var operators = present.AllOperators().Select(one => one.Id == signer ? one : later.GetValueOrDefault((one.Id, one.Tenant)));
        return [.. operators.OfType<DomainOperator>()];
    }
}
