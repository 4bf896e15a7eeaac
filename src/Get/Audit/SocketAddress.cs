using System.Buffers.Binary;
using System.Globalization;
using Massif.Events;

namespace Massif.Get.Audit;

/// <summary>Reads the address in a SOCKADDR record: a C structure, or the text that ausearch has made of it.</summary>
internal static class SocketAddress
{
    private const int Unix = 1, Inet = 2, Inet6 = 10;

    /// <summary>Sets the address and the port, or the path of a local socket.</summary>
    /// <param name="value">The value, decoded.</param>
    /// <param name="isSource">Whether it is that of the source, and not of the destination.</param>
    /// <param name="draft">The event.</param>
    public static void Fill(ReadOnlySpan<byte> value, bool isSource, EventDraft draft)
    {
        var address = isSource ? EventField.SourceAddress : EventField.DestinationAddress;
        var port = isSource ? EventField.SourcePort : EventField.DestinationPort;
        if (value.StartsWith("{"u8))
        {
            FillFromText(value, address, port, draft);
            return;
        }

        // The family is in the byte order of the host, and one of its bytes is 0.
        var family = value is [var first, var second, _, _, ..] ? first + second : 0;
        if (family == Unix) SetPath(value[2..].TrimStart((byte)0), draft);
        var bytes = family == Inet && value.Length >= 8 ? value[4..8] : family == Inet6 && value.Length >= 24 ? value[8..24] : [];
        if (!IpAddress.TryRead(bytes, out var read)) return;
        draft.SetAddress(address, read);
        draft.SetNumber(port, BinaryPrimitives.ReadUInt16BigEndian(value[2..]));
    }

    private static void FillFromText(ReadOnlySpan<byte> text, EventField address, EventField port, EventDraft draft)
    {
        for (var pairs = new AuditPairs(text, isInterpreted: false); pairs.MoveNext();)
        {
            if (pairs.Name.SequenceEqual("laddr"u8) && IpAddress.TryParse(pairs.Value, out var parsed)) draft.SetAddress(address, parsed);
            if (pairs.Name.SequenceEqual("lport"u8) && ushort.TryParse(pairs.Value, CultureInfo.InvariantCulture, out var number))
                draft.SetNumber(port, number);
            if (pairs.Name.SequenceEqual("path"u8)) SetPath(pairs.Value, draft);
        }
    }

    private static void SetPath(ReadOnlySpan<byte> path, EventDraft draft)
    {
        if (path.IndexOf((byte)0) is >= 0 and var end) path = path[..end];
        if (!path.IsEmpty) draft.AddAttribute("socket"u8, path);
    }
}
