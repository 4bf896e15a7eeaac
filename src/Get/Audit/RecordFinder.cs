using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Get.Audit;

/// <summary>Finds the audit record in a message before it is parsed, and names its event. Not thread-safe.</summary>
internal sealed class RecordFinder
{
    private const int HeadBytes = 512; // A syslog header and the head of a record.

    private static readonly EventTranslator Headers = new(ParserList.Standard with { Messages = [] });

    private readonly ParserFailures _failures = new();
    private EventDraft? _header;

    /// <summary>Returns whether a message may have a record. Every message of an edge is asked, so it is one search.</summary>
    public static bool MayHaveRecord(ReadOnlySpan<byte> message, MessageFacts? known) =>
        (message is not [(byte)'{', ..] && message[..Math.Min(message.Length, HeadBytes)].IndexOf("audit"u8) >= 0)
        || (known is not null && known.App.Span.SequenceEqual("audit"u8));

    /// <summary>Returns whether ausearch has written a line, in the form of ctime, to repeat the time of the next records.</summary>
    public static bool IsTimeLine(ReadOnlySpan<byte> line) =>
        line.StartsWith("time->"u8) && line.Length == "time->Fri Jan  8 18:06:02 2027".Length && line[^8] == ':' && line[^11] == ':';

    /// <summary>Finds the record. False if the message is none.</summary>
    /// <param name="message">The message.</param>
    /// <param name="sender">Where it comes from.</param>
    /// <param name="start">Where the record begins, after any syslog header.</param>
    /// <param name="record">The record.</param>
    /// <param name="name">What all records of its event have in common, and no others.</param>
    public bool TryFind(ReadOnlySpan<byte> message, in AuditSender sender, out int start, out RecordText record, out string name)
    {
        (start, name) = (0, "");
        record = default;
        var known = sender.Known;
        if (known is { Forwarded.IsEmpty: false } or { Text.IsEmpty: false }) return false;
        ReadOnlySpan<byte> host = [], app = known is null ? [] : known.App.Span;
        if (!TryRead(message, app, out record))
        {
            var header = _header ??= new();
            var head = message[..Math.Min(message.Length, HeadBytes)];
            Headers.TranslateDespiteFailures(head, new() { Failures = _failures, Known = known }, header, EventFlags.None);
            host = header.Text(EventField.Host);
            app = header.Text(EventField.App);
            var text = header.Text(EventField.Message).TrimStart((byte)' ');
            start = text.IsEmpty ? -1 : message.IndexOf(text[..Math.Min(text.Length, RecordType.NameLengthMax)]);
            if (start <= 0 || !TryRead(message[start..], app, out record)) return false;
        }

        // Any account of a host can log a line that looks like a record, but it has the name of another program.
        var origin = known is null ? "" : $"{Text(known.Host.Span)}\n{Text(known.Origin.Span)}\n{Text(known.PeerSubject.Span)}";
        name = $"{Text(record.Stamp)}\n{sender.Input}\n{sender.Peer}\n{origin}\n{Text(host)}\n{Text(app)}\n{Text(record.Node)}";
        return true;
    }

    private static bool TryRead(ReadOnlySpan<byte> text, scoped ReadOnlySpan<byte> app, out RecordText record) =>
        RecordText.TryRead(text, isOfJournal: false, out record)
        || (app.SequenceEqual("audit"u8) && RecordText.TryRead(text, isOfJournal: true, out record));

    private static string Text(ReadOnlySpan<byte> bytes) => Encoding.Latin1.GetString(bytes[..Math.Min(bytes.Length, HeadBytes)]);
}
