namespace Massif.Get.Unwrapping;

/// <summary>Control characters as rsyslog writes them by default: <c>#</c> and three octal digits, such as <c>#011</c> for a tab.</summary>
/// <remarks>
/// rsyslog does not escape <c>#</c>, so a sender can write the same text. Escapes are therefore decoded only in formats that use the
/// character as a separator, and only if the message has no real one.
/// </remarks>
internal static class SyslogEscapes
{
    private const int Length = 4;

    /// <summary>Removes an escaped line ending.</summary>
    public static ReadOnlySpan<byte> TrimLineEnd(ReadOnlySpan<byte> text)
    {
        if (text.Length <= Length || text[^Length] != '#') return text;
        if (text.EndsWith("#000"u8)) text = text[..^Length];
        if (text.EndsWith("#012"u8)) text = text[..^Length];
        return text.EndsWith("#015"u8) ? text[..^Length] : text;
    }

    /// <summary>Decodes the separators of Snare and LEEF messages.</summary>
    public static ReadOnlySpan<byte> DecodeSeparators(ReadOnlySpan<byte> message) => message.IsEmpty ? message : message[0] switch
    {
        (byte)'M' when message.StartsWith("MSWinEventLog#011"u8) => Decode(message, (byte)'\t', "#011"u8),
        (byte)'L' when message.StartsWith("LEEF:"u8) => Decode(message, (byte)'\t', "#011"u8),
        _ => message,
    };

    /// <summary>Decodes tabs; returns the same span if there is nothing to decode.</summary>
    public static ReadOnlySpan<byte> DecodeTabs(ReadOnlySpan<byte> message) => Decode(message, (byte)'\t', "#011"u8);

    private static ReadOnlySpan<byte> Decode(ReadOnlySpan<byte> text, byte character, ReadOnlySpan<byte> escape)
    {
        if (text.IndexOf(escape) < 0 || text.Contains(character)) return text;
        var (plain, length) = (new byte[text.Length], 0);
        while (text.IndexOf(escape) is >= 0 and var at)
        {
            text[..at].CopyTo(plain.AsSpan(length));
            length += at;
            plain[length++] = character;
            text = text[(at + Length)..];
        }

        text.CopyTo(plain.AsSpan(length));
        return plain.AsSpan(0, length + text.Length);
    }
}
