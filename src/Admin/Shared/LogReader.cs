using System.Text;
using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Framing;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Admin;

/// <summary>What is known about a log that a command reads.</summary>
/// <param name="App">The program whose own log it is, as <c>app</c> of a files input; empty if the lines can have a syslog header.</param>
/// <param name="Zone">The time zone of timestamps without one; null for UTC.</param>
internal sealed record LogOptions(string App = "", TimeZoneInfo? Zone = null)
{
    /// <summary>Gets the name of the log in error messages.</summary>
    public string Name { get; init; } = LineReader.StandardInput;

    /// <summary>
    /// Gets when the log was written at the latest, nanoseconds since 1970 UTC: times without a year are from the year before it. Null if
    /// it is still being written.
    /// </summary>
    public long? WrittenUntil { get; init; }

    /// <inheritdoc cref="LineReader.KeepsOrder"/>
    public bool KeepsOrder { get; init; }
}

/// <summary>Reads a log line by line, and translates the lines as an edge does.</summary>
/// <param name="input">The log.</param>
/// <param name="translator">The parsers.</param>
/// <param name="options">What is known about the log.</param>
internal sealed class LogReader(Stream input, EventTranslator translator, LogOptions options) : IDisposable
{
    private const long LineNanoseconds = 1_000_000; // A log has no pace, so audit events wait for a number of lines.

    // The draft cuts and flags a longer line.
    private readonly LineReader _lines = new(input, EventDraft.RawBytesMax, options.Name) { KeepsOrder = options.KeepsOrder };
    private readonly LogZones? _zones = options.Zone is null ? null : new(options.Zone) { IsSequential = true };
    private readonly ParserFailures _failures = new();
    private readonly EventMemory _earlier = new();
    private readonly AuditJoiner<bool> _audit = new();
    private readonly Queue<byte[]> _records = []; // Of an envelope that follows a syslog header.
    private long _now;
    private bool _hasEnded;
    private MessageFacts _known = new() { MayHaveHeader = options.App.Length == 0, App = Encoding.UTF8.GetBytes(options.App) };

    /// <summary>Gets the last event.</summary>
    public EventDraft Draft { get; init; } = new();

    /// <summary>Reads the next event, which is one line or the records of an audit event. False at the end.</summary>
    /// <exception cref="IOException">The log cannot be read.</exception>
    public bool Read()
    {
        JoinedRecords<bool> joined;
        while (!_audit.TryRelease(_now, out joined))
        {
            if (_hasEnded) return false;
            var line = ReadOnlyMemory<byte>.Empty;
            _hasEnded = _records.Count == 0 && !_lines.TryRead(out line);
            if (_hasEnded) _audit.EndAll(_now);
            else if (TryTranslate(line.Span)) return true;
        }

        Translate(joined.Text, joined.IsCut ? EventFlags.Truncated : EventFlags.None);
        return true;
    }

    /// <summary>Like <see cref="Read()"/>, but notes the damage of an EVTX file. Copies of open logs often have some.</summary>
    public bool Read(List<string> damage)
    {
        try
        {
            return Read();
        }
        catch (IOException error) when (_lines.IsEvtx)
        {
            damage.Add(error.Message);
            return false;
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _lines.Dispose();
        input.Dispose();
    }

    /// <summary>Translates a line, or the next record of an envelope. False if it is a part of an audit event.</summary>
    private bool TryTranslate(ReadOnlySpan<byte> line)
    {
        var isCut = line.Length > EventDraft.RawBytesMax;
        if (!isCut) MessageRecords.Split(line, isCut: false, _known)?.ForEach(_records.Enqueue);
        if (_records.TryDequeue(out var record)) line = record;
        if (_audit.Take(line, isCut, new(Known: _known), receipt: default, _now += LineNanoseconds) != JoinResult.Passed) return false;
        Translate(line, EventFlags.None);
        return true;
    }

    /// <summary>A line at which a parser fails is read without it.</summary>
    private void Translate(ReadOnlySpan<byte> line, EventFlags flags)
    {
        var end = options.WrittenUntil ?? (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100;
        if (_known.WrittenUntil != end) _known = _known with { WrittenUntil = end };
        var context = new ReceiveContext
        {
            Trusted = new(end, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = end,
            Known = _known,
            Zones = _zones,
            Failures = _failures,
            Earlier = _earlier,
        };
        translator.TranslateDespiteFailures(line, context, Draft, flags);
    }
}
