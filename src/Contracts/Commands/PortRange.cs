using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace Massif.Contracts;

/// <summary>Destination ports: <c>tcp/5432</c>, <c>udp/1-52</c>, <c>tcp</c>, <c>any</c> or <c>other</c>.</summary>
/// <param name="Protocol"><c>tcp</c>, <c>udp</c>, <c>any</c>, or <c>other</c> for all protocols but TCP and UDP.</param>
/// <param name="First">The first port; 0 for <c>any</c> and <c>other</c>.</param>
/// <param name="Last">The last port; <see cref="Max"/> for <c>any</c> and <c>other</c>.</param>
public sealed record PortRange(string Protocol, int First, int Last)
{
    /// <summary>The highest port. The lowest is 0.</summary>
    public const int Max = 65_535;

    /// <summary>The name of TCP.</summary>
    public const string Tcp = "tcp";

    /// <summary>The name of UDP.</summary>
    public const string Udp = "udp";

    /// <summary>The allowed form, for messages.</summary>
    public const string Form = "ports such as tcp/5432, udp/1-52, tcp, any, or other (neither TCP nor UDP)";

    /// <summary>Gets all protocols and ports.</summary>
    public static PortRange Any { get; } = new("any", 0, Max);

    /// <summary>Gets all protocols but TCP and UDP.</summary>
    public static PortRange Other { get; } = new("other", 0, Max);

    /// <summary>Parses a range.</summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out PortRange? range)
    {
        range = text?.Split('/') switch
        {
            [Tcp or Udp or "any" or "other"] => new(text, 0, Max),
            [(Tcp or Udp) and var protocol, var ports] when ports.Split('-') is { Length: <= 2 } ends
                && PortOf(ends[0]) is { } first && PortOf(ends[^1]) is { } last && first <= last => new(protocol, first, last),
            _ => null,
        };
        return range is not null;
    }

    /// <summary>Returns whether this range includes all of another.</summary>
    public bool Contains(PortRange other) => this == Any || (Protocol == other.Protocol && First <= other.First && other.Last <= Last);

    /// <summary>Returns whether this range includes a port of a protocol, whose name is in lower case.</summary>
    public bool Contains(string protocol, int port) => Contains(protocol is Tcp or Udp ? new(protocol, port, port) : Other);

    /// <summary>Returns whether the ranges have a port in common.</summary>
    public bool Overlaps(PortRange other) =>
        this == Any || other == Any || (Protocol == other.Protocol && First <= other.Last && other.First <= Last);

    /// <summary>Returns the canonical text.</summary>
    public override string ToString() => (First, Last) == (0, Max) ? Protocol
        : First == Last ? string.Create(CultureInfo.InvariantCulture, $"{Protocol}/{First}")
        : string.Create(CultureInfo.InvariantCulture, $"{Protocol}/{First}-{Last}");

    private static int? PortOf(string text) =>
        text.All(char.IsAsciiDigit) && ushort.TryParse(text, CultureInfo.InvariantCulture, out var port) ? port : null;
}
