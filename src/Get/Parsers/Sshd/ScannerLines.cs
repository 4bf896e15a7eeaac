using System.Buffers.Text;
using Massif.Events;
using static Massif.Get.Parsers.Sshd.SshdParser;

namespace Massif.Get.Parsers.Sshd;

/// <summary>Messages of sshd about connections that end without an attempt to log in. Scanners cause most of them.</summary>
/// <remarks>The events have the address, but no action and no outcome, so that no rule counts them as attempts or connections.</remarks>
internal static class ScannerLines
{
    private const int NameBytesMax = 255; // RFC 1035 section 2.3.4.

    /// <summary>Reads such a message. If it is another one or has no address, returns false and changes nothing.</summary>
    public static bool TryRead(ReadOnlySpan<byte> text, EventDraft draft)
    {
        TryTake(ref text, "fatal: "u8);
        if (TryTake(ref text, "reverse mapping checking getaddrinfo for "u8)) return TryReadReverseName(text, draft);
        if (TryTake(ref text, "Address "u8))
            return text.IndexOf(" maps to "u8) is > 0 and var end && TrySetSource(text[..end], draft);
        if (TryTake(ref text, "Timeout before authentication for connection from "u8)) // Since OpenSSH 9.8.
            return text.IndexOf(" to "u8) is > 0 and var to && TrySetSource(text[..to], draft);
        if (TryTake(ref text, "drop connection #"u8)) return TryReadDropped(text, draft);
        if (TryTake(ref text, "ssh_dispatch_run_fatal: Connection from "u8)) return TryReadBroken(text, draft);
        return (TryTake(ref text, "Did not receive identification string from "u8)
                || TryTake(ref text, "Unable to negotiate with "u8)
                || TryTake(ref text, "Timeout before authentication for "u8)
                || TryTake(ref text, "banner exchange: Connection from "u8))
            && TryReadPeer(text, draft);
    }

    // "ADDRESS[ port PORT][: TEXT]". The text can have the algorithms that the client offers, so the address is read from the start.
    private static bool TryReadPeer(ReadOnlySpan<byte> text, EventDraft draft)
    {
        var address = text.IndexOf((byte)' ') is >= 0 and var space ? text[..space] : text;
        text = text[address.Length..];
        var hasPort = TryTake(ref text, " port "u8);
        if (!hasPort && !text.IsEmpty && address.EndsWith(":"u8)) address = address[..^1];
        if (!TrySetSource(address, draft)) return false;
        if (hasPort && Utf8Parser.TryParse(text, out ushort port, out _)) draft.SetNumber(EventField.SourcePort, port);
        return true;
    }

    // "NUMBER from [ADDRESS]:PORT on [ADDRESS]:PORT REASON" (sshd.c, drop_connection). The client has not sent anything.
    private static bool TryReadDropped(ReadOnlySpan<byte> text, EventDraft draft)
    {
        text = text.TrimStart("0123456789"u8);
        if (!TryTake(ref text, " from ["u8) || text.IndexOf("]:"u8) is not (> 0 and var end)) return false;
        if (!TrySetSource(text[..end], draft)) return false;
        if (Utf8Parser.TryParse(text[(end + "]:"u8.Length)..], out ushort port, out _)) draft.SetNumber(EventField.SourcePort, port);
        return true;
    }

    // "[[authenticating |invalid ]user USER ]ADDRESS port PORT: REASON" (packet.c, sshpkt_vfatal). A user name can imitate an address and
    // a port, but has no colon. So the first port with a colon is the real one, and a line that sshd has cut before it has no address.
    private static bool TryReadBroken(ReadOnlySpan<byte> text, EventDraft draft)
    {
        var colon = text.IndexOf((byte)':');
        if (colon < 0) return false;
        var start = text[..colon].LastIndexOf((byte)' ') + 1; // Of the port, or of an address of IPv6.
        if (text[..start].EndsWith(" port "u8) && Utf8Parser.TryParse(text[start..], out ushort _, out var digits)
            && text[(start + digits)..].StartsWith(": "u8))
        {
            start = text[..(start - " port "u8.Length)].LastIndexOf((byte)' ') + 1;
        }

        if (text[start..].IndexOf(" port "u8) < 0) return false; // It is cut within an address of IPv6.
        var user = text[..start];
        var hasUser = TryTake(ref user, "authenticating user "u8) || TryTake(ref user, "invalid user "u8) || TryTake(ref user, "user "u8);
        if (hasUser == user.IsEmpty || !TryReadPeer(text[start..], draft)) return false;
        if (hasUser) draft.SetText(EventField.UserName, user[..^1]);
        return true;
    }

    // "NAME [ADDRESS] failed - POSSIBLE BREAK-IN ATTEMPT!", later "NAME [ADDRESS] failed.". The client chooses the name, so the address is
    // read from the end. sshd cuts a line at 500 characters; only behind a short name the end is surely its own.
    private static bool TryReadReverseName(ReadOnlySpan<byte> text, EventDraft draft)
    {
        var (open, close) = (text.LastIndexOf(" ["u8), text.LastIndexOf("] failed"u8));
        if (open is < 0 or > NameBytesMax || close < open) return false;
        var end = text[(close + "] failed"u8.Length)..];
        return (end.SequenceEqual("."u8) || end.SequenceEqual(" - POSSIBLE BREAK-IN ATTEMPT!"u8))
            && TrySetSource(text[(open + " ["u8.Length)..close], draft);
    }

    private static bool TrySetSource(ReadOnlySpan<byte> text, EventDraft draft)
    {
        if (!IpAddress.TryParse(text, out var address)) return false;
        draft.Category = EventCategory.Network;
        draft.SetAddress(EventField.SourceAddress, address);
        return true;
    }
}
