using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision on one scheduled report. It has exactly one of its members.</summary>
/// <param name="Set">A report to add, or to replace the one of its name.</param>
/// <param name="Remove">The name of a report to remove.</param>
/// <param name="Send">The name of a report to send at once, for a period that ends now.</param>
public sealed record ReportEdit(ReportDefinition? Set = null, string? Remove = null, string? Send = null)
{
    private const string Scheduled = "report.scheduled", Removed = "report.removed", Requested = "report.requested";

    /// <summary>Gets how proposals and the history show it.</summary>
    public static DecisionWording Wording { get; } = new(DecisionKind.Reports, (text, errors) => Parse(text, errors)?.Preview(), Render);

    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    public static ReportEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = DecisionJson.TryRead<ReportEdit>(text, errors);
        var error = edit switch
        {
            { Set: { } definition, Remove: null, Send: null } => definition.Check(),
            { Set: null, Remove: { } name, Send: null } when Person.IsName(name) => null,
            { Set: null, Remove: null, Send: { } name } when Person.IsName(name) => null,
            _ => "expected a JSON object with a report in set, or its name in remove or send",
        };
        if (error is null) return edit;
        errors.Add(DecisionKind.Reports, 0, "", error);
        return null;
    }

    /// <summary>Returns the name of the report.</summary>
    public string ReportName() => Set?.Name ?? Remove ?? Send!;

    /// <summary>Returns the text of the decision.</summary>
    public string ToText() => ApiJson.Write(this);

    /// <summary>Returns its change in the history.</summary>
    public Change Describe() => Set is { } report
        ? Change.Of(
            Scheduled, ("name", report.Name), ("content", report.DescribeContent()), ("time", report.DescribeTime()),
            ("output", report.Output), ("to", report.To))
        : Change.Of(Remove is null ? Requested : Removed, ("name", ReportName()));

    private static string? Render(Change change) => change.Code switch
    {
        Scheduled => $"report {change["name"]} scheduled: {change["content"]}, {change["time"]}, through {change["output"]}"
            + (change["to"] is { } to ? $" to {to}" : ""),
        Removed => $"report {change["name"]} removed",
        Requested => $"report {change["name"]} requested",
        _ => null,
    };

    // An approver must see the whole search and all recipients, which the history cuts.
    private IEnumerable<string> Preview()
    {
        yield return Render(Describe())!;
        if (Set?.Search is { } search) yield return $"search: {search}";
        if (Set?.Filter is { } filter) yield return $"filter: {filter}";
        if (Set?.Columns is { } columns) yield return $"columns: {columns}";
        if (Set?.To is { } to) yield return $"recipients: {to}";
    }
}
