using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>The time zone of the senders with an address, in a network, or with a host name.</summary>
public sealed class SenderZone
{
    private const int AddressBits = 128;
    private const int HostLengthMax = 255;

    private readonly byte[] _host = []; // Without the asterisk of a wildcard.
    private readonly UInt128 _network;
    private readonly int _hostBits;

    private SenderZone(string sender, TimeZoneInfo zone, UInt128 network, int hostBits) =>
        (Sender, TimeZone, _network, _hostBits) = (sender, zone, network, hostBits);

    private SenderZone(string host, TimeZoneInfo zone) =>
        (Sender, TimeZone, _host) = (host, zone, Encoding.ASCII.GetBytes(host.TrimStart('*')));

    /// <summary>Gets the senders as they were written.</summary>
    public string Sender { get; }

    /// <summary>Gets their zone.</summary>
    public TimeZoneInfo TimeZone { get; }

    /// <summary>Gets whether it applies to the host name in a message, rather than to the address of the connection.</summary>
    public bool IsHost => _host.Length > 0;

    /// <summary>Gets its precedence, lowest first: names, wildcards from the longest, networks from the smallest.</summary>
    internal int Rank => !IsHost ? _hostBits : Sender[0] == '*' ? -_host.Length : int.MinValue;

    /// <summary>Parses an address, a network, a host name or <c>*.suffix</c>; null if it is none of them.</summary>
    public static SenderZone? Of(string sender, TimeZoneInfo zone)
    {
        var parts = sender.Split('/', 2);
        if (IpAddress.TryParse(parts[0], out var address))
        {
            var bits = parts[0].Contains(':', StringComparison.Ordinal) ? AddressBits : 32;
            var prefix = bits;
            if (parts.Length > 1 && !int.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out prefix)) return null;
            return prefix > bits ? null : new(sender, zone, address.Value, bits - prefix);
        }

        var name = sender.StartsWith("*.", StringComparison.Ordinal) ? sender[2..] : sender;
        var isName = name.Length <= HostLengthMax && name.Any(char.IsAsciiLetter)
            && name.All(one => char.IsAsciiLetterOrDigit(one) || one is '.' or '-' or '_');
        return isName ? new(sender, zone) : null;
    }

    /// <summary>Returns whether it applies to a message.</summary>
    internal bool Matches(IpAddress? peer, ReadOnlySpan<byte> host)
    {
        if (!IsHost) return peer is { } address && (_hostBits == AddressBits || (address.Value ^ _network) >> _hostBits == 0);
        return Ascii.EqualsIgnoreCase(Sender[0] == '*' && host.Length > _host.Length ? host[^_host.Length..] : host, _host);
    }

    /// <summary>Returns whether its host name occurs in a text, so that it may be the host of that message.</summary>
    internal bool OccursIn(string text) =>
        IsHost && text.AsSpan().Contains(Sender.AsSpan().TrimStart('*'), StringComparison.OrdinalIgnoreCase);
}
