using Massif.Contracts;

namespace Massif.Admin;

/// <summary>Compares one value of all replicas.</summary>
internal static class Values
{
    /// <summary>Returns whether all replicas that answered report the same.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="what">What is compared, for people.</param>
    /// <param name="of">Reads the value.</param>
    /// <param name="next">What to do if they differ.</param>
    public static Finding AreEqual(CheckedDomain domain, string what, Func<ReplicaReport, string> of, string next)
    {
        var groups = domain.Answers
            .GroupBy(answer => of(answer.Report), answer => answer.Id)
            .OrderByDescending(same => same.Count())
            .ToArray();
        return groups switch
        {
            [var all] => Finding.AllCoresHave(all.Count(), $"{what} {all.Key}"),
            _ => Finding.Problem(string.Join(", ", groups.Select(same => $"{what} {same.Key} at {string.Join(' ', same)}")), next),
        };
    }
}
