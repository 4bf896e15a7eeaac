using System.Diagnostics.CodeAnalysis;

namespace Massif.Contracts;

/// <summary>The connections that one address range opens to another, as in <c>10.0.1.5 to 10.0.2.0/24 tcp/5432</c>.</summary>
/// <param name="From">The clients.</param>
/// <param name="To">The servers, of the same address family.</param>
/// <param name="Ports">The ports of the servers.</param>
public sealed record Flow(AddressRange From, AddressRange To, PortRange Ports)
{
    /// <summary>The allowed form, for messages.</summary>
    public const string Form = "a flow such as \"10.0.1.5 to 10.0.2.0/24 tcp/5432\"";

    /// <summary>Parses a flow.</summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out Flow? flow) => (flow = Parse(text, out _)) is not null;

    /// <summary>Parses a flow; null if it is invalid. One end may be <c>any</c>, for the whole address family of the other.</summary>
    public static Flow? Parse(string? text, out string error)
    {
        error = $"\"{text}\" is not {Form}";
        if (text?.Split(' ') is not [var from, "to", var to, var ports]) return null;
        var any = AddressRange.All((AddressRange.Parse(from, out _) ?? AddressRange.Parse(to, out _))?.IsIPv6 == true).ToString();
        if (AddressRange.Parse(from == "any" ? any : from, out error) is not { } source) return null;
        if (AddressRange.Parse(to == "any" ? any : to, out error) is not { } destination) return null;
        if (source.IsIPv6 != destination.IsIPv6) error = $"{source} and {destination} must both be IPv4 or both be IPv6";
        else if (PortRange.TryParse(ports, out var range)) return new(source, destination, range);
        else error = $"\"{ports}\" is not valid; use {PortRange.Form}";
        return null;
    }

    /// <summary>Returns the flow from anywhere to one port.</summary>
    public static Flow ToService(AddressRange server, string protocol, int port) =>
        new(AddressRange.All(server.IsIPv6), server, new(protocol, port, port));

    /// <summary>Returns whether this flow includes all of another.</summary>
    public bool Contains(Flow other) => From.Contains(other.From) && To.Contains(other.To) && Ports.Contains(other.Ports);

    /// <summary>Returns whether the flows have a connection in common.</summary>
    public bool Overlaps(Flow other) => From.Overlaps(other.From) && To.Overlaps(other.To) && Ports.Overlaps(other.Ports);

    /// <summary>Returns whether either end includes an address of a range.</summary>
    public bool Hits(AddressRange range) => From.Hits(range) || To.Hits(range);

    /// <summary>Returns whether either end lies entirely within a range.</summary>
    public bool HasEndIn(AddressRange range) => range.Contains(From) || range.Contains(To);

    /// <summary>Returns the canonical text.</summary>
    public override string ToString() => $"{From} to {To} {Ports}";
}
