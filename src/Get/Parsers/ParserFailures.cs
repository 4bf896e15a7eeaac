using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>A parser had an error while it read a line.</summary>
/// <param name="parser">The parser.</param>
/// <param name="reason">The error.</param>
public sealed class ParserFailedException(EventWord parser, Exception reason)
    : Exception($"The parser {parser} failed: {reason?.Message}", reason)
{
    /// <summary>Gets the parser.</summary>
    public EventWord Parser => parser;
}

/// <summary>The failures of one parser since the last report.</summary>
/// <param name="Parser">The parser.</param>
/// <param name="Lines">At how many lines it failed.</param>
/// <param name="WasLeftOut">Whether it was left out for a sender that had too many.</param>
/// <param name="Reason">The last error.</param>
public readonly record struct ParserReport(EventWord Parser, int Lines, bool WasLeftOut, string Reason);

/// <summary>The parsers that fail, and which of them are left out. A pure rule: time is an argument. Not thread-safe.</summary>
/// <remarks>
/// A line at which a parser fails is read without it. Otherwise the parser goes on: whoever knows a line at which it fails must not be able
/// to switch it off for others. Only if the failures of one sender take too much time, it is left out for this sender until the next
/// report. A parser that reaches its limit at a line is only reported, and never left out: the limit bounds the time already, and the
/// visitors of a web server can all write such lines into the log of one sender.
/// </remarks>
/// <param name="counted">Is called with the name of the parser for each failure.</param>
public sealed class ParserFailures(Action<EventWord>? counted = null)
{
    /// <summary>Most failures of a parser at lines of one sender between two reports. Each takes some 20 microseconds.</summary>
    public const int LinesMax = 1_000;

    private const int SendersMax = 1_000; // Those above it are not counted, so they cost time, but no parser.
    private const long Pause = 60_000_000_000;

    private readonly List<Entry> _entries = [];
    private bool _hadError;

    /// <summary>Gets or sets the name of a parser that is switched off for all lines; null if there is none.</summary>
    public string? SwitchedOff { get; set; }

    /// <summary>Gets whether a parser had an error since the start, or is switched off. Nearly always there is none.</summary>
    public bool Any => _hadError || SwitchedOff is not null;

    /// <summary>Gets whether a parser is left out now, for all senders or for one.</summary>
    public bool LeavesOutAny => SwitchedOff is not null || (_hadError && _entries.Exists(static entry => entry.IsLeftOut));

    /// <summary>
    /// Gets all parsers that failed since the start, each with the number of lines, and whether it is left out now for any sender.
    /// </summary>
    public IEnumerable<(EventWord Parser, long Lines, bool IsLeftOut)> All =>
        _entries.Select(entry => (entry.Parser, entry.Total, entry.IsLeftOut));

    /// <summary>Notes that a parser gave up a line at its limit. The event names the parser, so that rules can find such lines.</summary>
    public static void AddOverLimit(EventWord parser, scoped in ReceiveContext context, EventDraft draft)
    {
        draft.SetAttribute("parser_over_limit"u8, parser.Utf8);
        context.Failures?.Count(parser, "limit exceeded");
    }

    /// <summary>Returns whether the present line is read without this parser.</summary>
    public bool LeavesOut(EventWord? parser, in ReceiveContext context)
    {
        if (SwitchedOff is not null && parser?.Text == SwitchedOff) return true;
        foreach (var entry in _entries)
            if (entry.Parser == parser) return entry.IsTried || entry.BySender.GetValueOrDefault(SenderOf(context)) >= LinesMax;
        return false;
    }

    /// <summary>Notes a failure at a line of this context. The parser is left out until <see cref="EndLine"/>.</summary>
    public void Add(ParserFailedException failure, in ReceiveContext context)
    {
        var entry = Count(failure.Parser, failure.InnerException?.GetType().Name ?? "");
        var sender = SenderOf(context);
        if (entry.BySender.Count < SendersMax || entry.BySender.ContainsKey(sender))
            entry.IsLeftOut |= (entry.BySender[sender] = entry.BySender.GetValueOrDefault(sender) + 1) >= LinesMax;
        entry.IsTried = _hadError = true;
    }

    /// <summary>Ends the line at which parsers failed.</summary>
    public void EndLine()
    {
        foreach (var entry in _entries) entry.IsTried = false;
    }

    /// <summary>Forgets the failures of a parser that was replaced or withdrawn.</summary>
    public void Forget(EventWord parser)
    {
        _entries.RemoveAll(entry => entry.Parser == parser);
        _hadError &= _entries.Count > 0;
    }

    /// <summary>Forgets all failures.</summary>
    public void ForgetAll()
    {
        _entries.Clear();
        _hadError = false;
    }

    /// <summary>Returns the failures of parsers that were not reported within the last minute.</summary>
    /// <param name="now">Monotonic time in nanoseconds.</param>
    public IReadOnlyList<ParserReport> TakeReports(long now)
    {
        var reports = new List<ParserReport>();
        foreach (var entry in _entries)
        {
            if (entry.Lines == 0 || now < entry.NextReport) continue;
            reports.Add(new(entry.Parser, entry.Lines, entry.IsLeftOut, entry.Reason));
            entry.BySender.Clear();
            (entry.Lines, entry.NextReport, entry.IsLeftOut) = (0, now + Pause, false);
        }

        return reports;
    }

    /// <summary>Returns who sent a line, by what the edge itself knows: the sender can choose the rest.</summary>
    private static ulong SenderOf(in ReceiveContext context) =>
        new SourceKey(0, context.PeerAddress.GetValueOrDefault(), context.Known is { } known ? known.Origin.Span : default, [], []).Hash();

    private Entry Count(EventWord parser, string reason)
    {
        var entry = _entries.Find(one => one.Parser == parser);
        if (entry is null) _entries.Add(entry = new(parser));
        entry.Lines++;
        entry.Total++;
        entry.Reason = reason;
        counted?.Invoke(parser);
        return entry;
    }

    private sealed class Entry(EventWord parser)
    {
        public EventWord Parser => parser;

        public Dictionary<ulong, int> BySender { get; } = [];

        public bool IsLeftOut { get; set; }

        public int Lines { get; set; }

        public long Total { get; set; }

        public bool IsTried { get; set; }

        public long NextReport { get; set; } = long.MinValue;

        public string Reason { get; set; } = "";
    }
}
