using Massif.Events;

namespace Massif.Analysis.Inventory;

/// <summary>The newest complete scan of one host by one scanner from one zone.</summary>
/// <param name="Address">The address; null if the report has only a name, as for a container image.</param>
/// <param name="Names">The host names in lowercase; at least one if there is no address.</param>
/// <param name="From">The zone from which it was scanned.</param>
/// <param name="Scanner"><c>nmap</c>, <c>greenbone</c>, <c>nessus</c> or <c>trivy</c>.</param>
/// <param name="Time">When the scan ran.</param>
/// <param name="IsAssessed">False for a plain port scan, which says nothing about vulnerabilities.</param>
/// <param name="Ports">The ports that were open from that zone.</param>
/// <param name="Findings">The vulnerabilities.</param>
public sealed record HostScan(
    IpAddress? Address, IReadOnlyList<string> Names, string From, string Scanner, DateTimeOffset Time, bool IsAssessed,
    IReadOnlyList<OpenPort> Ports, IReadOnlyList<Finding> Findings)
{
    /// <summary>Gets the image or directory that was scanned on the host; empty for the host as a whole.</summary>
    public string Target { get; init; } = "";

    /// <summary>Gets the address, or else the first name.</summary>
    public string Host => Address?.ToString() ?? Names[0];
}

/// <summary>A port that a scanner reached.</summary>
/// <param name="Protocol"><c>tcp</c> or <c>udp</c>.</param>
/// <param name="Number">The port number.</param>
/// <param name="Service">The service or product; may be empty.</param>
public sealed record OpenPort(string Protocol, int Number, string Service = "");

/// <summary>A vulnerability on a host.</summary>
/// <param name="Vulnerability">The vulnerability.</param>
/// <param name="Protocol"><c>tcp</c> or <c>udp</c>; empty without a port.</param>
/// <param name="Port">The affected port; 0 if the scanner names none, as for an installed package.</param>
/// <param name="Fix">What removes it, such as an upgrade. Findings with the same text are fixed together. May be empty.</param>
public sealed record Finding(Vulnerability Vulnerability, string Protocol, int Port, string Fix = "");

/// <summary>A vulnerability, shared by all its findings.</summary>
/// <param name="Id">The CVE ID, or else the scanner's ID.</param>
/// <param name="Title">A short description; may be empty.</param>
/// <param name="Vector">The CVSS 2, 3 or 4 vector; may be empty.</param>
/// <param name="Cvss">The CVSS base score, from 0 to 10.</param>
/// <param name="IsKnownExploited">Whether the KEV catalog lists it.</param>
/// <param name="Epss">The EPSS probability, from 0 to 1.</param>
public sealed record Vulnerability(string Id, string Title, string Vector, double? Cvss, bool IsKnownExploited = false, double? Epss = null)
{
    /// <summary>Gets the other CVE IDs that the scanner's check covers, separated by spaces.</summary>
    public string OtherCves { get; init; } = "";

    /// <summary>Gets the login of the scan that found it; null if that is not recorded. Only imports read it.</summary>
    public ScanLogin? Login { get; init; }
}
