using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Massif.Configuration;

/// <summary>An address in text form: <c>10.0.0.1:7400</c>, <c>[::1]:7400</c> or <c>core1.example.org:7400</c>.</summary>
/// <param name="Host">IP address without brackets, or a host name.</param>
/// <param name="Port">TCP or UDP port, 1 to 65535.</param>
public readonly record struct HostPort(string Host, int Port)
{
    /// <summary>The allowed form of an address, for messages.</summary>
    public const string Form = "HOST:PORT, as in 127.0.0.1:7400 or [::1]:7400";

    /// <summary>Gets the IP address; null if <see cref="Host"/> is a name.</summary>
    public IPAddress? Address => IPAddress.TryParse(Host, out var address) ? address : null;

    /// <summary>Gets whether it means all addresses of a machine, so that other nodes cannot use it.</summary>
    public bool IsAny => Address is { } address && (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any));

    /// <summary>Reads an address; false if it has another form.</summary>
    public static bool TryParse(string text, out HostPort value)
    {
        value = default;
        var colon = text.LastIndexOf(':');
        if (colon <= 0) return false;
        if (!int.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port)) return false;
        if (port is < 1 or > 65535) return false;

        var host = text[..colon];
        var bracketed = host.StartsWith('[') && host.EndsWith(']');
        if (bracketed) host = host[1..^1];
        var isV6 = host.Contains(':', StringComparison.Ordinal);
        if (isV6 != bracketed) return false; // "::1:7400" is ambiguous.
        if (!TryParseAddress(host, out _) && !IsName(host)) return false;
        value = new(host, port);
        return true;
    }

    /// <summary>Reads an IP address without a port; false when it has another form.</summary>
    /// <remarks>Of IPv4 all four numbers must be there. .NET also reads old short forms, and takes 10.0.1 for 10.0.0.1.</remarks>
    public static bool TryParseAddress(string text, [NotNullWhen(true)] out IPAddress? address) =>
        IPAddress.TryParse(text, out address) && (address.AddressFamily == AddressFamily.InterNetworkV6 || address.ToString() == text);

    /// <summary>Returns the form that <see cref="TryParse"/> reads.</summary>
    public override string ToString() => Host.Contains(':', StringComparison.Ordinal)
        ? string.Create(CultureInfo.InvariantCulture, $"[{Host}]:{Port}")
        : string.Create(CultureInfo.InvariantCulture, $"{Host}:{Port}");

    // What ends in a number is a mistyped IPv4 address and no name: no top-level domain is a number.
    private static bool IsName(string host) =>
        Uri.CheckHostName(host) == UriHostNameType.Dns
        && !IPAddress.TryParse(host, out _)
        && !host.TrimEnd('.').Split('.')[^1].All(char.IsAsciiDigit);
}
