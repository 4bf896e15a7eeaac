using System.Text.Json;

namespace Massif.Client;

/// <summary>An event in which an edge reports that a source is silent, is back, or has more unparsed lines.</summary>
/// <param name="Event">The event.</param>
public sealed record SourceNotice(JsonElement Event)
{
    private const int OriginLengthMax = 128; // An edge cuts a longer path.

    /// <summary>Gets the edge.</summary>
    public string Edge => (this["event.id"] ?? "").Split('/')[0];

    /// <summary>Gets when the edge reported it.</summary>
    public DateTimeOffset Time => Event.GetProperty("event.created").GetDateTimeOffset();

    /// <summary>Gets whether it names a source, rather than a whole listener.</summary>
    public bool NamesSource => this["labels.source_dataset"] is not null;

    /// <summary>Gets whether it is about unparsed lines.</summary>
    public bool IsJump => this["event.action"] == "source_unparsed";

    /// <summary>Gets the file of the source; null if it has none, or the path may be cut.</summary>
    public string? File =>
        this["labels.origin"] is ['/', ..] path && System.Text.Encoding.UTF8.GetByteCount(path) < OriginLengthMax ? path : null;

    /// <summary>Gets a field; null if the event does not have it.</summary>
    public string? this[string field] => Event.TryGetProperty(field, out var value) ? value.ToString() : null;
}

/// <summary>Derives the state of sources from what the edges have reported.</summary>
public static class SourceNotices
{
    /// <summary>The condition for the reports.</summary>
    public const string Condition = "event.dataset == massif and event.action in (source_silent, source_back, source_unparsed)";

    /// <summary>The most reports that are read. An edge sends at most ten of a kind at once.</summary>
    public const int ReadMax = 2_000;

    /// <summary>A source with an event within this time is sending. No edge reports a shorter silence.</summary>
    public static readonly TimeSpan Recent = TimeSpan.FromMinutes(5);

    /// <summary>How far back reports are read. An edge then forgets an idle source.</summary>
    public static readonly TimeSpan Age = TimeSpan.FromDays(7);

    private static readonly TimeSpan JumpAge = TimeSpan.FromHours(6); // An edge reports a source at most this often.

    /// <summary>Gets the warning for a response with <see cref="ReadMax"/> reports.</summary>
    public static string CutWarning => FormattableString.Invariant($"States reflect only the newest {ReadMax:N0} reports of the edges.");

    /// <summary>Returns the request for the reports, newest first.</summary>
    public static SearchRequest Request(DateTimeOffset now) =>
        new() { Where = Condition, Clock = SearchClock.Arrival, Since = now - Age, NewestFirst = true, Limit = ReadMax };

    /// <summary>Returns the reports in a response.</summary>
    public static List<SourceNotice> In(JsonElement response) =>
        [.. response.GetProperty("events").EnumerateArray().Select(one => new SourceNotice(one))];

    /// <summary>Returns the reports that no later one has ended, from a list with the newest first.</summary>
    /// <remarks>An edge names only one of the sources that resume together, so a later event of the source ends a silence too.</remarks>
    public static List<SourceNotice> Open(IEnumerable<SourceNotice> notices, DateTimeOffset now) =>
    [
        .. notices
            .DistinctBy(one => (one.IsJump, one.Edge, one["labels.listener"], one["host.name"], one["labels.application"], one.File))
            .Where(one => one.IsJump ? now - one.Time < JumpAge : one["event.action"] == "source_silent"),
    ];

    /// <summary>Returns the state of a source with these open reports.</summary>
    public static SourceState StateOf(IReadOnlyList<SourceNotice> open, bool isSending)
    {
        if (!open.All(one => one.IsJump)) return isSending ? SourceState.PartlySilent : SourceState.Silent;
        return open.Count > 0 ? SourceState.MoreUnparsed : isSending ? SourceState.Sending : SourceState.Idle;
    }

    /// <summary>Returns the length of a pause, in one unit.</summary>
    public static string QuietFor(TimeSpan pause) => pause switch
    {
        { TotalSeconds: < 120 } => FormattableString.Invariant($"{Math.Max(0, pause.TotalSeconds):0} s"),
        { TotalMinutes: < 120 } => FormattableString.Invariant($"{pause.TotalMinutes:0} min"),
        { TotalHours: < 48 } => FormattableString.Invariant($"{pause.TotalHours:0} h"),
        _ => FormattableString.Invariant($"{pause.TotalDays:0} days"),
    };

    /// <summary>Returns the name of a state.</summary>
    public static string NameOf(SourceState state) => state switch
    {
        SourceState.Silent => "silent",
        SourceState.PartlySilent => "partly silent",
        SourceState.MoreUnparsed => "more unparsed",
        SourceState.Sending => "sending",
        _ => "idle",
    };
}
