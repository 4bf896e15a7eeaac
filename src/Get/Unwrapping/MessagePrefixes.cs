using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Unwrapping;

/// <summary>Text before a message that a syslog daemon or a logging library adds, and that no parser should have to expect.</summary>
internal static class MessagePrefixes
{
    /// <summary>Skips padding, the message ID of Solaris (<c>[ID 800047 auth.info]</c>), and the cookie before JSON.</summary>
    public static ReadOnlySpan<byte> Skip(ReadOnlySpan<byte> message)
    {
        if (message.IsEmpty || message[0] is not ((byte)' ' or (byte)'\t' or (byte)'[' or (byte)'@')) return message;
        message = message.TrimStart(" \t"u8);
        if (message.StartsWith("@cee:"u8)) return message["@cee:".Length..].TrimStart((byte)' ');
        if (!message.StartsWith("[ID "u8) || Digits.Run(message, 4) is not (> 0 and var digits)) return message;
        var rest = message[(4 + digits)..];
        return rest.IndexOf("] "u8) is > 1 and var end && HeaderWords.IsPriority(rest[1..end]) ? rest[(end + 2)..] : message;
    }

    /// <summary>Reads the timestamp with which a program begins its own lines, with or without brackets.</summary>
    /// <param name="message">The message.</param>
    /// <param name="context">Information of the receiver.</param>
    /// <param name="stamp">The text that begins with the timestamp.</param>
    /// <param name="rest">The message after the timestamp; empty if there is none.</param>
    public static StatedTime ReadTime(
        ReadOnlySpan<byte> message, scoped in ReceiveContext context, out ReadOnlySpan<byte> stamp, out ReadOnlySpan<byte> rest)
    {
        var inBrackets = message.StartsWith("["u8);
        stamp = inBrackets ? message[1..Math.Max(1, message.IndexOf((byte)']'))] : message;
        rest = [];
        if (stamp.Length < "Dec 1 1:00:00".Length) return default;
        if (!stamp.Contains((byte)':')) return default; // Every format has one.
        var time = WrittenDate.Read(stamp, context.DefaultOffsetMinutes);
        if (time.Length == 0) time = BsdTimestamp.Read(stamp, context.NearestNanoseconds, context.DefaultOffsetMinutes);
        if (time.Nanoseconds is null || (inBrackets && time.Length != stamp.Length)) return default;
        var after = message[(time.Length + (inBrackets ? 2 : 0))..];
        if (after.StartsWith(":"u8)) after = after[1..];
        if (after is not [(byte)' ' or (byte)'\t', ..]) return default;
        rest = after.TrimStart(" \t"u8);
        return time;
    }
}
