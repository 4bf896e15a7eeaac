using Massif.Events;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Unwrapping;

/// <summary>
/// Undoes what syslog relays do to a message without a program name. They take its first word, up to a colon, for the name. Writing the
/// message again, they put a space after that colon (RFC 3164) or move the word into APP-NAME and drop the colon (RFC 5424).
/// </summary>
internal static class RelayRepair
{
    /// <summary>Returns the message as its sender wrote it, and removes a program name that was its first word.</summary>
    /// <param name="message">The message after a syslog header.</param>
    /// <param name="draft">The event, with the fields of that header.</param>
    public static ReadOnlySpan<byte> Apply(ReadOnlySpan<byte> message, EventDraft draft)
    {
        var app = draft.Text(EventField.App);
        var isRfc5424 = draft.Parser == EventParser.Rfc5424;
        var hadSpace = isRfc5424 && message.StartsWith(" "u8);
        var kept = hadSpace && MayBeOfRsyslog(draft) ? message[1..] : message;
        if (app.IsEmpty) return isRfc5424 && draft.Has(EventField.ProcId) ? RestoreBrackets(kept, draft) : CloseGap(kept);
        if (draft.Has(EventField.ProcId) || draft.Has(EventField.MsgId)) return kept;
        if (hadSpace) message = message[1..];
        var isTight = BeginsAddress(app, message) || SplitsTime(app, message) || SplitsSite(app, message)
            || (isRfc5424 && (IsFormatName(app) || app is [(byte)'{', .., (byte)'"']));
        var isOfCisco = isRfc5424
            ? app[0] == '%' || (CiscoParser.Recognizes(message) && (IsNumber(app) || message[0] != '%'))
            : IsNumber(app);
        if (!isTight && !isOfCisco && (!isRfc5424 || (SyslogTag.IsProgramName(app) && !BeginsDate(app, message)))) return kept;

        byte[] whole = [.. app, .. isTight ? ":"u8 : isOfCisco ? ": "u8 : " "u8, .. message];
        draft.Remove(EventField.App);
        return whole;
    }

    /// <summary>Restores the columns of a Snare message whose first word a relay cut to the length of a tag.</summary>
    public static ReadOnlySpan<byte> RestoreSnare(ReadOnlySpan<byte> message)
    {
        const int Tabs = 4; // Before the weekday: after the name, the criticality, the channel and the counter.
        if (!message.StartsWith("MSWinEventLog\t"u8) || message.IndexOf((byte)' ') is not (> 0 and var end)) return message;
        var word = message[..end];
        var time = message[(end + 1)..];
        if (word.Count((byte)'\t') is not (>= 2 and <= Tabs and var tabs) || BsdTimestamp.Read(time, 0, 0).Length == 0) return message;
        if (tabs == Tabs && word[^4] == '\t') return message;
        if (word.IndexOf((byte)'#') is > 0 and var escape) word = word[..escape];
        else if (tabs > 2) word = word[..word.LastIndexOf((byte)'\t')];
        return (byte[])[.. word, .. word.Count((byte)'\t') == 2 ? "\t0\t"u8 : "\t"u8, .. time];
    }

    // rsyslog keeps the space after the tag when it converts RFC 3164, and then writes a numeric offset. Otherwise the space is part of
    // the message (RFC 5424 section 6).
    private static bool MayBeOfRsyslog(EventDraft draft) =>
        draft.Has(EventField.ProcId) || !draft.Text(EventField.TimestampText).EndsWith("Z"u8);

    // "CEF: 0|..." was "CEF:0|...".
    private static ReadOnlySpan<byte> CloseGap(ReadOnlySpan<byte> message)
    {
        var colon = message.IndexOfAny((byte)':', (byte)' ');
        if (colon <= 0 || !message[colon..].StartsWith(": "u8)) return message;
        var word = message[..colon];
        var rest = message[(colon + 2)..];
        var isCompactJson = word is [(byte)'{', .., (byte)'"']
            && rest.IndexOf("\":"u8) is > 0 and var next && !rest[next..].StartsWith("\": "u8);
        var wasTight = isCompactJson || SplitsTime(word, rest) || (IsFormatName(word) && Digits.Run(rest, 0) > 0);
        return wasTight ? (byte[])[.. word, (byte)':', .. rest] : message;
    }

    // Relays take a leading "[text]" for a process ID.
    private static ReadOnlySpan<byte> RestoreBrackets(ReadOnlySpan<byte> message, EventDraft draft)
    {
        var text = draft.Text(EventField.ProcId);
        if (IsNumber(text) || !draft.Has(EventField.Host) || draft.Has(EventField.MsgId)) return message;
        var isOpen = message.IndexOfAny((byte)'[', (byte)']') is >= 0 and var bracket && message[bracket] == ']'; // It ended at a space.
        byte[] whole = [(byte)'[', .. text, .. isOpen ? " "u8 : "] "u8, .. message];
        draft.Remove(EventField.ProcId);
        return whole;
    }

    // "2026-12-01T10" and "00:00Z" were one timestamp.
    private static bool SplitsTime(ReadOnlySpan<byte> word, ReadOnlySpan<byte> message) =>
        word.Length >= "1/12/2026".Length && Digits.Two(word, word.Length - 2) >= 0
        && word[0] is (>= (byte)'0' and <= (byte)'9') or (byte)'['
        && Digits.Two(message, 0) >= 0 && message[2..] is [(byte)':', _, _, var next, ..] && (next != ':' || word[0] == '[');

    // "www.example.org" and "443 192.0.2.7 ..." were the virtual host and port of an access log.
    private static bool SplitsSite(ReadOnlySpan<byte> word, ReadOnlySpan<byte> message)
    {
        if (Digits.Run(message, 0) is not (> 0 and <= 5 and var port) || !message[port..].StartsWith(" "u8)) return false;
        var client = message[(port + 1)..];
        return word.Contains((byte)'.') && client.IndexOf((byte)' ') is > 0 and var end && IpAddress.TryParse(client[..end], out _);
    }

    private static bool IsFormatName(ReadOnlySpan<byte> word) => word.SequenceEqual("CEF"u8) || word.SequenceEqual("LEEF"u8);

    private static bool BeginsDate(ReadOnlySpan<byte> word, ReadOnlySpan<byte> message) =>
        word is [>= (byte)'A' and <= (byte)'Z', _, _] && BsdTimestamp.Read([.. word, (byte)' ', .. message], 0, 0).Length > 0;

    // The sequence number of a Cisco device.
    private static bool IsNumber(ReadOnlySpan<byte> word) => Digits.Run(word, 0) == word.Length;

    // "2001" and "db8::1 - - [..." were an IPv6 address.
    private static bool BeginsAddress(ReadOnlySpan<byte> word, ReadOnlySpan<byte> message)
    {
        const int AddressMax = 45;
        if (word.Length != 4 || message.IndexOf((byte)' ') is not (> 0 and < AddressMax and var end)) return false;
        Span<byte> address = stackalloc byte[5 + AddressMax];
        word.CopyTo(address);
        address[4] = (byte)':';
        message[..end].CopyTo(address[5..]);
        return IpAddress.TryParse(address[..(5 + end)], out _);
    }
}
