using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A report that is ready to be written or sent.</summary>
/// <param name="Subject">One line that names it, and says whether it is incomplete or truncated.</param>
/// <param name="Summary">Its warnings and totals as plain text, without values from events.</param>
/// <param name="Format">The format of the content.</param>
/// <param name="Content">The file.</param>
/// <param name="IsComplete">False if a query failed, or too few cores confirmed a part of the period.</param>
/// <param name="Warnings">What it may lack.</param>
public sealed record RenderedReport(
    string Subject, string Summary, ReportFormat Format, string Content, bool IsComplete, IReadOnlyList<string> Warnings);

/// <summary>The cores, as a gateway uses them for reports in one epoch.</summary>
public interface IReportSource : IDisposable
{
    /// <summary>Returns the reports that f + 1 cores list as due; null if there is no such list.</summary>
    Task<IReadOnlyList<DueReport>?> GetDueAsync(CancellationToken cancel);

    /// <summary>Runs the queries of a report.</summary>
    /// <exception cref="IOException">Its dashboard is missing or invalid, or its search has failed.</exception>
    Task<RenderedReport> RenderAsync(DueReport report, CancellationToken cancel);

    /// <summary>Reports an attempt. Returns null once the cores have recorded it.</summary>
    Task<Rejection?> PostAsync(string tenant, ReportPost post, CancellationToken cancel);
}
