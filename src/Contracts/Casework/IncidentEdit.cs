using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision about an incident as a whole. Notes and triage are an <see cref="AlarmAction"/>.</summary>
/// <param name="Do">The operation: one of this type's constants.</param>
/// <param name="Incident">The ID of the incident.</param>
/// <param name="Ids">The incidents to merge, the alarms to split off, the SHA-256 of a report, or the seed of a new ID.</param>
/// <param name="Attachments">What to attach or detach.</param>
/// <param name="Text">A note.</param>
public sealed record IncidentEdit(
    string Do, string Incident, IReadOnlyList<string>? Ids = null, IReadOnlyList<CaseAttachment>? Attachments = null, string? Text = null)
{
    /// <summary>An operation.</summary>
    public const string Attach = "attach", Detach = "detach", Merge = "merge", Split = "split", Report = "report", Create = "create";

    /// <summary>The longest title.</summary>
    public const int MaxTitleLength = 200;

    /// <summary>The error for a text that cannot be read.</summary>
    public const string Malformed = "must be JSON with do, incident and UTC times";

    /// <summary>Gets the wording for proposals and the history.</summary>
    public static DecisionWording Wording { get; } = new(DecisionKind.Incidents, (text, errors) => Parse(text, errors)?.Lines(), Render);

    /// <summary>Gets the title of a new incident.</summary>
    public string? Title { get; init; }

    /// <summary>Gets the severity of a new incident, such as <c>high</c>.</summary>
    public string? Severity { get; init; }

    /// <summary>Returns the ID of a new incident. It is a hash, so that nobody can take the ID of a future alarm.</summary>
    public static string IdFor(string seed) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"massif-manual {seed}")).AsSpan(0, 16));

    /// <summary>Returns whether a text has a member that requires <see cref="Feature.ManualCases"/>, even as null.</summary>
    public static bool NamesManualCase(string text) => DecisionJson.TryRead<IncidentEdit>(text, new()) is { } edit
        && JsonElement.Parse(text).EnumerateObject().Concat(edit.MembersOfAttachments(text))
            .Any(one => one.Name is "title" or "severity" or "result");

    /// <summary>Reads a decision. Returns null after adding an error.</summary>
    public static IncidentEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = DecisionJson.TryRead<IncidentEdit>(text, errors);
        // A time without an offset would be read in each core's own zone.
        var error = edit?.Check() ?? (edit is null || !edit.HasExplicitTimes(text) ? Malformed : null);
        if (error is null) return edit;
        errors.Add(DecisionKind.Incidents, 0, "", error);
        return null;
    }

    /// <summary>Returns why it is malformed; null if it is not.</summary>
    public string? Check() => this switch
    {
        _ when !EvidenceRecord.IsId(Incident) => "an incident ID has 32 hex digits",
        { Text.Length: 0 or > AlarmAction.TextMax } => "a note must have 1 to 1,000 characters",
        { Do: Create, Title: { } title } => CheckNew(title),
        { Title: not null } or { Severity: not null } => "only a new incident has a title and a severity",
        { Do: Attach or Detach, Ids: null, Attachments: { Count: > 0 and <= 100 } items } => Check(items),
        { Do: Merge, Attachments: null, Ids.Count: > 0 and <= 100 } or { Do: Split, Attachments: null, Ids.Count: > 0 and <= 1_000 } =>
            Ids.All(EvidenceRecord.IsId) && Ids.Distinct().Count() == Ids.Count ? null : "the IDs must differ and have 32 hex digits",
        { Do: Report, Attachments: null, Text: null, Ids: [{ Length: 64 } hash] } when hash.All(char.IsAsciiHexDigitLower) => null,
        _ => "one decision attaches, detaches or merges 1 to 100 items, or splits off 1 to 1,000 alarms",
    };

    /// <summary>Returns whether its text has a member that requires the level of <see cref="Feature.WholeHolds"/>, even as null.</summary>
    public bool NamesArrivals(string text) =>
        MembersOfAttachments(text).Any(one => one.Name is "first" or "last" or "by_event_time");

    /// <summary>Returns the code of its entry in the case.</summary>
    public Change Note() => Do == Create
        ? Change.Of("case.create")
        : Change.Of($"case.{Do}", ("count", Ids?.Count ?? Attachments!.Count), ("ids", Ids?.Take(8)));

    /// <summary>Returns the entry for the history.</summary>
    public Change Describe() => Note().With(("incident", Incident), ("reason", Text), ("title", Title), ("severity", Severity));

    /// <summary>Describes it with all its items.</summary>
    public IReadOnlyList<string> Lines() =>
        [Render(Describe())!, .. (Attachments?.Select(one => $"{one}") ?? Ids!.Skip(8)).Select(item => $"  {item}")];

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";

    private static string? Check(IReadOnlyList<CaseAttachment> items) =>
        !items.All(IsValid) ? "an attachment is an event ID, or a query of at most 2,000 characters with a start before its end"
        : items.Count(one => one.Result is not null) > 1 || items.Any(one => one.Result?.IsValid() == false)
            ? "one search can have a result, with at most 100 rows, 50 columns, 500 events and 32,000 characters"
            : null;

    private string? CheckNew(string title) => this switch
    {
        _ when string.IsNullOrWhiteSpace(title) || title.Length > MaxTitleLength || title.Any(char.IsControl) =>
            "a title is one line of 1 to 200 characters",
        { Severity: not ("low" or "medium" or "high" or "critical") } => "the severity is low, medium, high or critical",
        _ when Ids is not [{ Length: <= 64 } seed] || IdFor(seed) != Incident => "the ID of a new incident is the hash of its seed",
        { Attachments.Count: > 100 } => "one decision attaches at most 100 items",
        _ => Check(Attachments ?? []),
    };

    private IEnumerable<JsonProperty> MembersOfAttachments(string text) => Attachments is null
        ? []
        : JsonElement.Parse(text).GetProperty("attachments").EnumerateArray().Where(one => one.ValueKind == JsonValueKind.Object)
            .SelectMany(one => one.EnumerateObject());

    private bool HasExplicitTimes(string text) => MembersOfAttachments(text)
        .All(one => one.Name is not ("since" or "until") || one.Value.GetString() is [.., 'Z'] or [.., '+', '0', '0', ':', '0', '0']);

    private static bool IsValid(CaseAttachment one) => one.Event is { } id
        ? id.Length <= 200 && one == new CaseAttachment(id) && one.Result is null
        : one is { Query.Length: > 0 and <= 2_000, Count: >= 0 } && one.Since < one.Until;

    private static string? Render(Change c)
    {
        string Count(string noun) => $"{c["count"]} {noun}{(c["count"] == "1" ? "" : "s")}";
        var did = c.Code switch
        {
            "case.create" => c["title"] is { } title ? $"opened as \"{title}\" with severity {c["severity"]}" : "opened the case",
            "case.attach" => $"attached {Count("item")}",
            "case.detach" => $"detached {Count("item")}",
            "case.merge" => $"merged with {Count("incident")} ({c["ids"]})",
            "case.split" when c["to"] is { } to => $"split {Count("alarm")} from {c["from"]} into {to}",
            "case.split" => $"split off {Count("alarm")} ({c["ids"]})",
            "case.report" => $"exported a report with the SHA-256 {c["ids"]}",
            "case.comment" => $"commented on {Count("alarm")}",
            _ => null,
        };
        var reason = c["reason"] is { } text ? $": {text}" : "";
        return did is null || c["incident"] is null ? did : $"incident {c["incident"]}: {did}{reason}";
    }
}
