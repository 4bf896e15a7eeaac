namespace Massif.Cep;

/// <summary>The cases of a process since its rule was added, as <c>CorrelationEngine.Processes</c> lists them.</summary>
/// <param name="Rule">The ID of the rule.</param>
/// <param name="Started">All cases.</param>
/// <param name="Finished">Cases that are at an end of the model.</param>
/// <param name="Fitting">Finished cases without a deviation.</param>
/// <param name="Deviated">Cases with a deviation, finished or not.</param>
/// <param name="Violated">Cases that violated a goal.</param>
/// <param name="Expired">Cases that expired unfinished.</param>
/// <param name="Evicted">Cases that were evicted unfinished.</param>
public sealed record ProcessStatistics(
    string Rule, long Started, long Finished, long Fitting, long Deviated, long Violated, long Expired, long Evicted)
{
    /// <summary>Gets the number of unfinished cases that are being followed.</summary>
    public long Running => Started - Finished - Expired - Evicted;
}
