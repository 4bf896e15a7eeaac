using Massif.Cep;
using Massif.Contracts;

namespace Massif.WebConsole.Tenants;

/// <summary>The tenant and domain of some rows of the queue, and the root of its pages.</summary>
internal sealed record QueueSource(string Domain, string Tenant, SiteRoot Root);

/// <summary>An incident, or the alarms of one rule and target, in the queue of all tenants and domains.</summary>
/// <param name="Source">The tenant.</param>
/// <param name="Page">The path of its page within the tenant.</param>
/// <param name="Title">The title. Untrusted text.</param>
/// <param name="Severity">The highest severity.</param>
/// <param name="Alarms">The number of alarms.</param>
/// <param name="State">Open if one of the alarms is; otherwise acknowledged.</param>
/// <param name="Assignees">Who works on them.</param>
/// <param name="Last">The time of the last event.</param>
internal sealed record QueueRow(
    QueueSource Source, string Page, string Title, AlarmSeverity Severity, int Alarms, AlarmState State, string Assignees,
    DateTimeOffset Last)
{
    /// <summary>Gets the risk of an incident; 0 for alarms.</summary>
    public int Risk { get; init; }

    /// <summary>Gets the sources and the target of alarms. Untrusted text.</summary>
    public string Parties { get; init; } = "";
}

/// <summary>The most urgent rows of one list of a tenant, and how many others need attention.</summary>
internal sealed record QueuePart(IReadOnlyList<QueueRow> Rows, int Omitted)
{
    /// <summary>The most rows of one tenant, so that a flood in one neither fills the memory nor buries the others.</summary>
    public const int MaxRows = 100;

    public static QueuePart Empty { get; } = new([], 0);

    /// <summary>Returns the rows for the first of some items.</summary>
    public static QueuePart Of<T>(IReadOnlyList<T> mostUrgentFirst, Func<T, QueueRow> rowOf) =>
        new([.. mostUrgentFirst.Take(MaxRows).Select(rowOf)], Math.Max(0, mostUrgentFirst.Count - MaxRows));
}

/// <summary>What the queue knows of one tenant.</summary>
internal sealed record TenantRows(QueueSource Source, QueuePart Alarms, QueuePart Incidents)
{
    /// <summary>Gets when the cores last confirmed the rows; null if they never have.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>Gets whether the last read has failed.</summary>
    public bool HasFailed { get; init; }
}
