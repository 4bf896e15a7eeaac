using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Unwrapping;

/// <summary>
/// The wrappers in container log files: <c>TIME stdout F text</c> (CRI) and <c>{"log":"text\n","stream":"stdout","time":"TIME"}</c>
/// (Docker's json-file driver).
/// </summary>
internal static class ContainerLine
{
    /// <summary>Replaces a wrapped text by its content. A partial line is flagged as truncated.</summary>
    /// <remarks>The wrapper's time is used only if there is none yet, because an inner wrapper may be text of an attacker.</remarks>
    public static bool TryUnwrap(ref ReadOnlySpan<byte> text, EventDraft draft) => text.Length > 20 && text[0] switch
    {
        (byte)'2' => text[10] == 'T' && TryCri(ref text, draft),
        (byte)'{' => text.IndexOf("\"stream\""u8) > 0 && TryDocker(ref text, draft),
        _ => false,
    };

    /// <summary>Returns whether a text is exactly the CRI wrapper of a whole line.</summary>
    public static bool IsCriHeader(ReadOnlySpan<byte> text) => text.EndsWith(" F "u8) && text.Length > 20
        && IsoTimestamp.Read(text, 0).Length == text.Length - " stdout F ".Length && IsStream(text[^"stdout F ".Length..^" F ".Length]);

    /// <summary>Returns a line of Docker with the wrapper of CRI, in which its text has no escapes; null for any other line.</summary>
    public static byte[]? DockerAsCri(ReadOnlySpan<byte> text) => TryReadDocker(text, out var log, out var time, out var stream)
        ? [.. time, (byte)' ', .. stream, .. " F "u8, .. JsonEscapes.Remove(log)]
        : null;

    private static bool TryCri(ref ReadOnlySpan<byte> text, EventDraft draft)
    {
        var end = text.IndexOf((byte)' ');
        if (end < 0 || text.Length < end + " stdout F".Length || !IsStream(text.Slice(end + 1, 6))) return false;
        if (text[(end + 7)..] is not ([(byte)' ', (byte)'F' or (byte)'P'] or [(byte)' ', (byte)'F' or (byte)'P', (byte)' ', ..]))
            return false;
        if (IsoTimestamp.Read(text, 0) is var time && time.Length != end) return false;
        if (draft.Time is null) time.Set(text, draft);
        if (text[end + 8] == 'P') draft.Flags |= EventFlags.Truncated;
        text = text[Math.Min(text.Length, end + " stdout F ".Length)..];
        return true;
    }

    private static bool TryDocker(ref ReadOnlySpan<byte> text, EventDraft draft)
    {
        if (!TryReadDocker(text, out var log, out var time, out _)) return false;
        if (draft.Time is null && IsoTimestamp.Read(time, 0) is { Length: > 0 } claimed) claimed.Set(time, draft);
        text = JsonEscapes.Remove(log);
        if (!text.EndsWith("\n"u8)) draft.Flags |= EventFlags.Truncated;
        text = text.TrimEnd("\r\n"u8);
        return true;
    }

    private static bool TryReadDocker(
        ReadOnlySpan<byte> text, out ReadOnlySpan<byte> log, out ReadOnlySpan<byte> time, out ReadOnlySpan<byte> stream)
    {
        log = time = stream = [];
        try
        {
            for (var fields = new JsonFields(text); fields.MoveNext();)
            {
                if (fields.Is("log"u8)) log = fields.Value;
                else if (fields.Is("time"u8)) time = fields.Value;
                else if (fields.Is("stream"u8)) stream = fields.Value;
                else if (!fields.Is("attrs"u8)) return false;
            }
        }
        catch (JsonException)
        {
            return false;
        }

        return !log.IsEmpty && IsStream(stream);
    }

    private static bool IsStream(ReadOnlySpan<byte> name) => name.SequenceEqual("stdout"u8) || name.SequenceEqual("stderr"u8);
}
