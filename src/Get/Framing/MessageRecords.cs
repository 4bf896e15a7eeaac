using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Get.Unwrapping;

namespace Massif.Get.Framing;

/// <summary>The records of one message that is an envelope, while it arrives. Each gets its syslog header or container wrapper.</summary>
public sealed class MessageRecords : IMessageFraming
{
    private const int HeaderBytesMax = 512;

    private readonly ReceivedBytes _received = new();
    private readonly byte[] _header;
    private readonly int _bytesMax;
    private EnvelopePlace _place;
    private bool _hasEnded;
    private bool _discards;

    private MessageRecords(byte[] header, int bytesMax, EnvelopePlace place) => (_header, _bytesMax, _place) = (header, bytesMax, place);

    /// <inheritdoc />
    public long DiscardedBytes { get; private set; }

    /// <inheritdoc />
    public int BufferedBytes => _received.Count;

    /// <inheritdoc />
    public int CapacityBytes => _received.Capacity;

    /// <inheritdoc />
    public long Frames { get; private set; }

    /// <summary>Returns the records of a message of an input; null unless it is an envelope that has some.</summary>
    /// <param name="message">The message.</param>
    /// <param name="isCut">Whether it has lost its end.</param>
    /// <param name="known">What the input knows of it.</param>
    /// <param name="bytesMax">The longest record, with its header.</param>
    public static List<byte[]>? Split(ReadOnlySpan<byte> message, bool isCut, MessageFacts? known, int bytesMax = EventDraft.RawBytesMax)
    {
        if (known is { Forwarded.IsEmpty: false } or { Text.IsEmpty: false }) return null;
        if (Open(WithoutEscapes(message), !isCut, bytesMax, known?.MayHaveHeader != false) is not { } records) return null;
        records.End();
        var all = new List<byte[]>();
        while (records.TryRead(out var record)) all.Add(record.Bytes.ToArray());
        return all.Count > 0 ? all : null;
    }

    /// <summary>Returns whether the first bytes of a message without a syslog header begin an envelope.</summary>
    public static bool Begins(ReadOnlySpan<byte> start) =>
        Open(WithoutEscapes(start), isWhole: false, EventDraft.RawBytesMax, mayHaveHeader: false) is not null;

    /// <inheritdoc />
    public void Push(ReadOnlySpan<byte> chunk) => _received.Add(chunk);

    /// <inheritdoc />
    public void Compact() => _received.Compact();

    /// <inheritdoc />
    public void End() => _hasEnded = true;

    /// <inheritdoc />
    public bool TryRead(out MessageFrame frame)
    {
        frame = default;
        while (_received.Count > 0 && TryTake(_received.Span, out var part))
        {
            var record = _received.Span[..Math.Min(part.Length, _bytesMax)];
            if (part.Length > 0 || _place.Depth > 0 || _discards) DiscardedBytes += part.End - record.Length;
            _received.Take(part.End);
            _place = part.Next;
            if (record.IsEmpty) continue;
            frame = new((byte[])[.. _header, .. record], part.Length > _bytesMax ? EventFlags.Truncated : EventFlags.None);
            Frames++;
            return true;
        }

        return false;
    }

    /// <summary>Begins to split a message; null if it is no envelope. For most messages, the last byte shows that.</summary>
    /// <param name="start">The message, or as much of it as the limit allows.</param>
    /// <param name="isWhole">Whether that is all of it.</param>
    /// <param name="bytesMax">The longest record, with its header.</param>
    /// <param name="mayHaveHeader">Whether a syslog header can precede the envelope.</param>
    internal static MessageRecords? Open(ReadOnlySpan<byte> start, bool isWhole, int bytesMax, bool mayHaveHeader = true)
    {
        if (isWhole && start.TrimEnd(" \t\r\n"u8) is not [.., (byte)'}' or (byte)']']) return null;
        var at = start[..Math.Min(start.Length, Math.Min(HeaderBytesMax, bytesMax / 2))].IndexOf((byte)'{');
        if (at < 0) return null;
        if (start[..at].TrimEnd(" \t\r\n"u8) is [.., (byte)'['] list) at = list.Length - 1;
        EnvelopeCutter.TryTake(start[at..], default, bytesMax, isFinal: true, out var opening);
        if (opening == default) return null;
        if (at > 0 && !ContainerLine.IsCriHeader(start[..at]) && !(mayHaveHeader && IsHeader(start[..at]))) return null;
        var records = new MessageRecords(start[..at].ToArray(), bytesMax - at, opening.Next);
        records.Push(start[(at + opening.End)..]);
        return records;
    }

    private static ReadOnlySpan<byte> WithoutEscapes(ReadOnlySpan<byte> message) =>
        message.StartsWith("{\"log\":\""u8) && (message.IndexOf("[{"u8) >= 0 || message.IndexOf("[ {"u8) >= 0)
        && ContainerLine.DockerAsCri(message) is { } plain
            ? plain
            : message;

    /// <summary>Other text before an envelope must not be repeated, or whoever ends a line with one could multiply that line.</summary>
    private static bool IsHeader(ReadOnlySpan<byte> text)
    {
        var draft = new EventDraft();
        EventTranslator.Standard.TranslateDespiteFailures([.. text, .. "{}"u8], new() { Failures = new() }, draft, EventFlags.None);
        return draft.Text(EventField.Message).TrimStart((byte)' ').SequenceEqual("{}"u8);
    }

    /// <summary>Whatever follows the envelopes is one more message.</summary>
    private bool TryTake(ReadOnlySpan<byte> text, out EnvelopePart part)
    {
        part = new(0, text.Length, default);
        if (_discards) return true;
        if (!EnvelopeCutter.TryTake(text, _place, _bytesMax, _hasEnded, out part)) return false;
        if (part != default || _place != default) return true;
        var blanks = text.Length - text.TrimStart(" \t\r\n\0"u8).Length;
        part = blanks > 0 ? new(0, blanks, default) : new(text.Length, text.Length, default);
        _discards = part.Length > _bytesMax;
        return blanks > 0 || _discards || _hasEnded;
    }
}
