namespace Massif.Analysis.Exposure;

/// <summary>A range of ports. An empty protocol matches TCP and UDP, and port 0 stands for a port that is not known.</summary>
internal readonly record struct PortSpan(string Protocol, int First, int Last)
{
    public PortSpan(string protocol, int port)
        : this(protocol, port, port)
    {
    }

    public static PortSpan All { get; } = new("", 0, ushort.MaxValue);

    public static PortSpan Unknown { get; } = new("", 0);

    public static PortSpan Parse(string text) => text == "any" ? All
        : text.Split('/') is [("tcp" or "udp") and var protocol, var range] && range.Split('-') is { Length: <= 2 } ends
            && ushort.TryParse(ends[0], out var first) && ushort.TryParse(ends[^1], out var last) && first > 0 && first <= last
            ? new(protocol, first, last)
            : throw new ScenarioException($"'{text}' is not a port; expected a form such as tcp/443, udp/1-1023 or any.");

    public bool Has(string protocol, int port) => port >= First && port <= Last && (Protocol.Length == 0 || Protocol == protocol);

    /// <summary>Returns whether other ranges cover all these ports. Without a protocol, a single port is taken to be TCP.</summary>
    public bool IsCoveredBy(List<PortSpan> others)
    {
        if (others.Count == 0) return false;
        var self = this;
        string[] protocols = Protocol.Length > 0 ? [Protocol] : First == Last ? ["tcp"] : ["tcp", "udp"];
        return protocols.All(protocol => others.Select(other => other.Last + 1).Append(self.First)
            .All(port => !self.Has(protocol, port) || others.Exists(other => other.Has(protocol, port))));
    }

    public override string ToString() => this == All
        ? "all ports"
        : $"{(Protocol.Length > 0 ? Protocol + "/" : "port ")}{First}{(Last > First ? $"-{Last}" : "")}";
}
