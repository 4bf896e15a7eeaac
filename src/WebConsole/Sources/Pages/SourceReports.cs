using Massif.Client;

namespace Massif.WebConsole.Sources.Pages;

/// <summary>The state of a source, the most urgent first.</summary>
public enum SourceState
{
    /// <summary>An edge has reported it silent, and nothing arrives.</summary>
    Silent,

    /// <summary>An edge has reported a part of it silent, such as one application of a host.</summary>
    PartlySilent,

    /// <summary>An edge has reported a jump in its share of unparsed lines.</summary>
    MoreUnparsed,

    /// <summary>It has recent events.</summary>
    Sending,

    /// <summary>It has no recent events, and no edge has reported that as unusual.</summary>
    Idle,
}

/// <summary>Interprets the events in which edges report on their sources.</summary>
internal static class SourceReports
{
    /// <summary>The condition for these events.</summary>
    public const string Condition = "event.dataset == massif and event.action in (source_silent, source_back, source_unparsed)";

    private static readonly TimeSpan JumpAge = TimeSpan.FromHours(6); // An edge reports a source at most this often.

    /// <summary>Returns the reports that still apply, from a list with the newest first.</summary>
    public static List<EventFields> Open(IEnumerable<EventFields> reports, DateTimeOffset now) =>
    [
        .. reports
            .DistinctBy(one => (IsJump(one), one.Edge, one["labels.listener"], one["host.name"], one["labels.application"]))
            .Where(one => IsJump(one) ? Text.TryTime(one.Time, out var at) && now - at < JumpAge : one["event.action"] == "source_silent"),
    ];

    /// <summary>Returns the source that a report is about; null if it is about a whole listener.</summary>
    public static string? NameIn(EventFields report, SourceGroup group) =>
        report["labels.source_dataset"] is null ? null : report[group.ReportField] ?? "";

    /// <summary>Returns the search for events that end a reported silence; null for other reports.</summary>
    /// <remarks>An edge names only one of the sources that resume together, so a silence can end without a report of its own.</remarks>
    public static SearchRequest? EventsAfter(EventFields report)
    {
        var (host, application) = (SourceGroup.All[0], SourceGroup.All[1]);
        if (IsJump(report) || NameIn(report, host) is not { } name || !Text.TryTime(report.Time, out var time)) return null;
        return new() { Where = $"{host.Condition(name)} and {application.Condition(NameIn(report, application)!)}", Since = time };
    }

    /// <summary>Returns the state of a source with these open reports.</summary>
    public static SourceState StateOf(IReadOnlyList<EventFields> open, bool isSending)
    {
        if (!open.All(IsJump)) return isSending ? SourceState.PartlySilent : SourceState.Silent;
        return open.Count > 0 ? SourceState.MoreUnparsed : isSending ? SourceState.Sending : SourceState.Idle;
    }

    private static bool IsJump(EventFields report) => report["event.action"] == "source_unparsed";
}
