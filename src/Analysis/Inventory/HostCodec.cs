using Massif.Events;

namespace Massif.Analysis.Inventory;

/// <summary>The binary form of host scans and vulnerabilities. A finding takes 9 to 11 bytes.</summary>
internal static class HostCodec
{
    private static readonly string[] Protocols = ["", "tcp", "udp"];

    /// <summary>Returns what a newer scan must share with this one to replace it. A port scan therefore never replaces findings.</summary>
    public static string KeyOf(HostScan scan) => $"{scan.Host}\n{scan.From}\n{scan.Scanner}\n{scan.Target}\n{scan.IsAssessed}";

    /// <summary>Encodes a scan. The order of its lists does not matter.</summary>
    public static ScanRecord Write(HostScan scan, Func<Finding, ulong> define) => new FieldWriter()
        .Text(scan.Address?.ToString() ?? "").List(scan.Names, (fields, name) => fields.Text(name))
        .Text(scan.From).Text(scan.Scanner).Number(scan.Time.ToUnixTimeSeconds()).Number(scan.IsAssessed ? 1 : 0).Text(scan.Target)
        .List(
            scan.Ports.OrderBy(port => Pack(port.Protocol, port.Number)).ToList(),
            (fields, port) => fields.Number(Pack(port.Protocol, port.Number)).Text(port.Service))
        .List(
            scan.Findings.Select(finding => (Port: Pack(finding.Protocol, finding.Port), Hash: define(finding))).Order().ToList(),
            (fields, finding) => fields.Number(finding.Port).Reference(finding.Hash))
        .ToRecord(ScanKind.Host);

    /// <summary>Returns a scan without its findings, and reports the definition, protocol and port of each.</summary>
    public static HostScan Read(FieldReader fields, Action<ulong, string, int> found)
    {
        IpAddress? address = IpAddress.TryParse(fields.Text(), out var parsed) ? parsed : null;
        var names = fields.List(fields.Name);
        if (address is null && names.Length == 0) throw FieldReader.Malformed();
        var scan = new HostScan(address, names, fields.Name(), fields.Name(), fields.Time(), fields.Number(1) == 1, [], [])
        {
            Target = fields.Text(),
            Ports = fields.List(() => Unpack(fields) is (not "", _) port
                ? new OpenPort(port.Protocol, port.Number, fields.Text())
                : throw FieldReader.Malformed()),
        };
        for (var left = fields.Number(fields.Remaining); left > 0; left--)
        {
            var (protocol, number) = Unpack(fields);
            found(fields.Reference(), protocol, number);
        }

        return scan;
    }

    public static ScanRecord WriteDefinition(Vulnerability flaw, string fix)
    {
        var fields = new FieldWriter()
            .Text(flaw.Id).Text(flaw.Title).Text(flaw.Vector).Number(flaw.Cvss is { } score ? (int)Math.Round(score * 10) + 1 : 0)
            .Text(flaw.OtherCves).Text(fix);
        return (flaw.Login is { } login ? fields.Number(login - ScanLogin.None) : fields).ToRecord(ScanKind.Definition);
    }

    public static (Vulnerability Flaw, string Fix) ReadDefinition(FieldReader fields)
    {
        var (id, title, vector, score) = (fields.Name(), fields.Text(), fields.Text(), fields.Number(101));
        var (others, fix) = (fields.Text(), fields.Text());
        ScanLogin? login = fields.Remaining > 0 ? ScanLogin.None + (int)fields.Number(ScanLogin.Succeeded - ScanLogin.None) : null;
        return (new(id, title, vector, score == 0 ? null : (score - 1) / 10.0) { OtherCves = others, Login = login }, fix);
    }

    private static int Pack(string protocol, int port) => (port * Protocols.Length) + Array.IndexOf(Protocols, protocol);

    private static (string Protocol, int Number) Unpack(FieldReader fields)
    {
        var (port, protocol) = Math.DivRem((int)fields.Number((65_536 * Protocols.Length) - 1), Protocols.Length);
        return (Protocols[protocol], port);
    }
}
