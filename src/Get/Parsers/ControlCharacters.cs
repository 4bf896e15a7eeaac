using System.Buffers;
using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>Finds control characters in messages.</summary>
internal static class ControlCharacters
{
    // C0 control characters and DEL. A tab is included, because a terminal interprets it.
    private static readonly SearchValues<byte> All = SearchValues.Create([.. Enumerable.Range(0, 32).Append(127).Select(c => (byte)c)]);

    /// <summary>Sets the flags of the characters that are in the message.</summary>
    public static void Mark(ReadOnlySpan<byte> message, EventDraft draft)
    {
        var at = message.IndexOfAny(All);
        if (at < 0) return;
        while (at >= 0 && (draft.Flags & EventFlags.ControlChars) == 0)
        {
            // A line break makes a message with several lines. A CR before a LF belongs to the line break.
            var lineBreak = message[at] == '\n' || message[at..].StartsWith("\r\n"u8);
            draft.Flags |= lineBreak ? EventFlags.Multiline : EventFlags.ControlChars;
            message = message[(at + 1)..];
            at = message.IndexOfAny(All);
        }

        if (message.Contains((byte)'\n')) draft.Flags |= EventFlags.Multiline;
    }
}
