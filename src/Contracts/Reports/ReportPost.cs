using System.Text;
using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>What became of an attempt to send a report.</summary>
public enum ReportOutcome
{
    /// <summary>The mail server accepted it, perhaps only for some recipients.</summary>
    [JsonStringEnumMemberName("sent")]
    Sent,

    /// <summary>The gateway will try again.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,

    /// <summary>The mail server rejected it permanently.</summary>
    [JsonStringEnumMemberName("rejected")]
    Rejected,
}

/// <summary>A gateway's post about an attempt to send a report.</summary>
/// <param name="Name">The report.</param>
/// <param name="Id">The ID of the email.</param>
/// <param name="Until">The end of its period.</param>
/// <param name="Outcome">The result.</param>
/// <param name="Error">What went wrong; null if nothing did.</param>
public sealed record ReportPost(string Name, string Id, DateTimeOffset Until, ReportOutcome Outcome, string? Error = null)
{
    private const int MaxError = 300;

    /// <summary>Creates a post, with the error reduced to what the cores accept.</summary>
    public static ReportPost Of(DueReport report, ReportOutcome outcome, string? error) =>
        new(report.Definition.Name, report.Id, report.Until, outcome, Printable(error));

    /// <summary>Reads the body of a post; null if it is invalid.</summary>
    public static ReportPost? Read(string body) =>
        ApiJson.TryRead<ReportPost>(Encoding.UTF8.GetBytes(body)) is { } post && Enum.IsDefined(post.Outcome)
        && post.Error == Printable(post.Error) && (post.Error is not null || post.Outcome == ReportOutcome.Sent)
            ? post
            : null;

    private static string? Printable(string? text) =>
        text is null ? null : string.Concat(text.Take(MaxError).Select(letter => letter is >= ' ' and <= '~' ? letter : '?'));
}
