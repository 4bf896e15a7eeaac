using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Massif.Contracts;

/// <summary>An address or a network, as commands name them. Equal ranges have one text, however people write them.</summary>
/// <remarks>
/// An IPv4 address within IPv6 (<c>::ffff:192.0.2.7</c>, RFC 4291 section 2.5.5.2) is the IPv4 address. Numbers with zeros in front, and
/// the short forms of old programs (<c>10.1</c>, <c>0x0a.0.0.1</c>), are refused, because programs read them differently.
/// </remarks>
public readonly partial record struct AddressRange
{
    private const int MappedBits = 96;
    private const int Nat64Bits = 96;

    private readonly UInt128 _first;

    private AddressRange(UInt128 first, int prefix, bool isIPv6) => (_first, Prefix, IsIPv6) = (first, prefix, isIPv6);

    /// <summary>Gets the length of the prefix in bits: 32 or 128 for a single address.</summary>
    public int Prefix { get; }

    /// <summary>Gets whether it is an address of IPv6.</summary>
    public bool IsIPv6 { get; }

    /// <summary>Gets whether it is a single address.</summary>
    public bool IsSingle => Prefix == Bits;

    /// <summary>Gets the first address.</summary>
    public IPAddress First
    {
        get
        {
            Span<byte> bytes = stackalloc byte[16];
            System.Buffers.Binary.BinaryPrimitives.WriteUInt128BigEndian(bytes, _first);
            return new(IsIPv6 ? bytes : bytes[12..]);
        }
    }

    /// <summary>Gets the IPv4 addresses that this range stands for behind NAT64 (64:ff9b::/96, RFC 6052); null for none.</summary>
    public AddressRange? BehindNat64
    {
        get
        {
            var all = new AddressRange((UInt128)0x0064_ff9b << 96, Nat64Bits, isIPv6: true);
            if (!Overlaps(all)) return null;
            return Prefix <= Nat64Bits ? new(0, 0, isIPv6: false) : new(_first & uint.MaxValue, Prefix - Nat64Bits, isIPv6: false);
        }
    }

    private int Bits => IsIPv6 ? 128 : 32;

    private UInt128 Last => Prefix == 0 && IsIPv6 ? UInt128.MaxValue : _first + ((UInt128.One << (Bits - Prefix)) - 1);

    /// <summary>Returns all addresses of a family.</summary>
    public static AddressRange All(bool isIPv6) => new(0, 0, isIPv6);

    /// <summary>Returns the range of a single address.</summary>
    public static AddressRange Of(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6) address = address.MapToIPv4();
        return address.AddressFamily == AddressFamily.InterNetworkV6
            ? new(ToNumber(address), 128, true)
            : new(ToNumber(address), 32, false);
    }

    /// <summary>Reads an address or a network. If it is none, returns null and says why.</summary>
    public static AddressRange? Parse(string text, out string error)
    {
        error = "";
        var slash = text.IndexOf('/', StringComparison.Ordinal);
        var written = slash < 0 ? text : text[..slash];
        if (!IPv4Form().IsMatch(written) && !(written.Contains(':', StringComparison.Ordinal) && IPv6Form().IsMatch(written)))
        {
            error = NameForm().IsMatch(written)
                ? $"\"{text}\" is a host name, which its owner can point anywhere; use the IP address"
                : $"\"{text}\" is not an address or network such as 192.0.2.7, 192.0.2.0/24 or 2001:db8::/48";
            return null;
        }

        if (!IPAddress.TryParse(written, out var address))
        {
            error = $"\"{text}\" is not an address or network such as 192.0.2.7, 192.0.2.0/24 or 2001:db8::/48";
            return null;
        }

        var single = Of(address);
        if (slash < 0) return single;
        var isMapped = address.IsIPv4MappedToIPv6;
        if (!int.TryParse(text[(slash + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var prefix)
            || (isMapped && prefix < MappedBits) || (prefix -= isMapped ? MappedBits : 0) > single.Bits)
        {
            error = $"\"{text}\": the prefix length must be 0 to {(single.IsIPv6 ? 128 : 32)}";
            return null;
        }

        var first = Cut(single._first, single.Bits - prefix);
        var range = new AddressRange(first, prefix, single.IsIPv6);
        if (first == single._first) return range;
        error = $"\"{text}\" has host bits set; use either {single} or {range}";
        return null;
    }

    /// <summary>Returns whether every address of the other range is in this one.</summary>
    public bool Contains(AddressRange other) =>
        IsIPv6 == other.IsIPv6 && Prefix <= other.Prefix && other._first >= _first && other.Last <= Last;

    /// <summary>Returns whether the ranges have an address in common. Then one of them contains the other.</summary>
    public bool Overlaps(AddressRange other) => Contains(other) || other.Contains(this);

    /// <summary>Returns whether a block of this range hits an address of the other one, also one of IPv4 behind NAT64.</summary>
    public bool Hits(AddressRange other) => Overlaps(other) || BehindNat64?.Overlaps(other) == true;

    /// <summary>Returns what is left of this range without another one: as few ranges as possible, in order.</summary>
    public IEnumerable<AddressRange> Without(AddressRange other)
    {
        if (!Overlaps(other))
        {
            yield return this;
            yield break;
        }

        if (other.Contains(this)) yield break;
        var half = UInt128.One << (Bits - Prefix - 1);
        AddressRange[] halves = [new(_first, Prefix + 1, IsIPv6), new(_first + half, Prefix + 1, IsIPv6)];
        foreach (var part in halves.SelectMany(one => one.Without(other))) yield return part;
    }

    /// <summary>Orders ranges: IPv4 first, then by the first address, the larger one first.</summary>
    public static int Compare(AddressRange one, AddressRange other)
    {
        if (one.IsIPv6 != other.IsIPv6) return one.IsIPv6 ? 1 : -1;
        return one._first == other._first ? one.Prefix.CompareTo(other.Prefix) : one._first.CompareTo(other._first);
    }

    /// <summary>Returns the one text of this range, as in <c>192.0.2.7</c> or <c>192.0.2.0/24</c>.</summary>
    public override string ToString() =>
        IsSingle ? FirstText() : string.Create(CultureInfo.InvariantCulture, $"{FirstText()}/{Prefix}");

    // The runtime ends some addresses of IPv6 with one of IPv4 (RFC 5214 section 6.1). nft refuses that, and with it the whole list.
    private string FirstText()
    {
        var text = First.ToString();
        if (!IsIPv6 || !text.Contains('.', StringComparison.Ordinal)) return text;
        var (high, low) = ((ushort)(_first >> 16), (ushort)_first);
        return string.Create(CultureInfo.InvariantCulture, $"{text[..text.LastIndexOf(':')]}:{high:x}:{low:x}");
    }

    private static UInt128 Cut(UInt128 address, int bits) => bits >= 128 ? 0 : address >> bits << bits;

    private static UInt128 ToNumber(IPAddress address)
    {
        UInt128 number = 0;
        foreach (var one in address.GetAddressBytes()) number = (number << 8) | one;
        return number;
    }

    // Without zeros in front, which some programs read as octal numbers.
    [GeneratedRegex(@"^((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\.(?!\z)|\z)){4}\z")]
    private static partial Regex IPv4Form();

    [GeneratedRegex(@"^[0-9A-Fa-f:.]{2,45}\z")] // Without the name of an interface behind %.
    private static partial Regex IPv6Form();

    [GeneratedRegex(@"^(?=.*[A-Za-z])[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?\.?\z")]
    private static partial Regex NameForm();
}
