using System.Buffers.Text;
using Massif.Events;
using static Massif.Get.Parsers.Sshd.SshdParser;

namespace Massif.Get.Parsers.Sshd;

/// <summary>Messages of sshd about clients that have not tried to log in yet. Scanners cause most of them.</summary>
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
        return (TryTake(ref text, "Did not receive identification string from "u8)
                || TryTake(ref text, "Unable to negotiate with "u8)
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
