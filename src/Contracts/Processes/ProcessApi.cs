namespace Massif.Contracts;

/// <summary>The route for the statistics of processes.</summary>
public static class ProcessApi
{
    /// <summary>Gets <c>GET /v1/processes</c>.</summary>
    public static ApiEndpoint<Empty, ProcessesResponse> List { get; } =
        new("listProcesses", "/v1/processes", "Count the cases of each process")
        {
            Description = "The counts change with every event. If no f + 1 responses are identical, a client should use the median of "
                + "each count over at least 2f + 1 cores.",
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>The processes among the rules.</summary>
/// <param name="Processes">Their counts, in the order of the rules.</param>
public sealed record ProcessesResponse(IReadOnlyList<ProcessCounts> Processes);

/// <summary>The cases of a process since its rule was added.</summary>
/// <param name="Rule">ID of the rule.</param>
/// <param name="Started">All cases.</param>
/// <param name="Running">Unfinished cases that are being followed.</param>
/// <param name="Finished">Cases that are at an end of the model.</param>
/// <param name="Fitting">Finished cases without a deviation.</param>
/// <param name="Deviated">Cases with a deviation, finished or not.</param>
/// <param name="Violated">Cases that violated a goal.</param>
/// <param name="Expired">Cases that expired unfinished.</param>
/// <param name="Evicted">Cases that were evicted unfinished.</param>
public sealed record ProcessCounts(
    string Rule, long Started, long Running, long Finished, long Fitting, long Deviated, long Violated, long Expired, long Evicted);
