using System.Text;
using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Inputs.Files;

namespace Massif.Admin;

/// <summary>Reads a log line by line, and translates the lines as an edge does.</summary>
/// <param name="input">The log.</param>
/// <param name="translator">The parsers.</param>
/// <param name="writtenUntil">
/// When the log was written at the latest, nanoseconds since 1970 UTC: times without a year are from the year before it. Null if it is
/// still being written.
/// </param>
/// <param name="app">The program whose own log it is, as <c>app</c> of a files input; empty if the lines can have a syslog header.</param>
internal sealed class LogReader(Stream input, EventTranslator translator, long? writtenUntil = null, string app = "") : IDisposable
{
    private readonly LineReader _lines = new(input, EventDraft.RawBytesMax); // The draft cuts and flags a longer line.
    private readonly ParserFailures _failures = new();
    private readonly AuditRecords _audit = new();
    private MessageFacts _known = new() { MayHaveHeader = app.Length == 0, App = Encoding.UTF8.GetBytes(app) };

    /// <summary>Gets the event of the last line.</summary>
    public EventDraft Draft { get; init; } = new();

    /// <summary>Gets how many bytes were read.</summary>
    public long Bytes => _lines.Bytes;

    /// <summary>Reads the next line. False at the end.</summary>
    /// <exception cref="IOException">The log cannot be read.</exception>
    public bool Read()
    {
        if (!_lines.TryRead(out var line)) return false;
        Translate(line);
        return true;
    }

    /// <inheritdoc />
    public void Dispose() => input.Dispose();

    /// <summary>A line at which a parser fails is read without it.</summary>
    private void Translate(ReadOnlySpan<byte> line)
    {
        var end = writtenUntil ?? (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100;
        if (_known.WrittenUntil != end) _known = _known with { WrittenUntil = end };
        var context = new ReceiveContext
        {
            Trusted = new(end, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = end,
            Known = _known,
            Failures = _failures,
            Audit = _audit,
        };
        translator.TranslateDespiteFailures(line, context, Draft, EventFlags.None);
    }
}
