using System.Text;

namespace Massif.Admin;

/// <summary>Reads a scanner's report. The content decides its format, not the name.</summary>
internal static class ScanFile
{
    /// <summary>Reads a file.</summary>
    /// <exception cref="FormatException">It is unreadable, damaged, incomplete or too large.</exception>
    public static ScanReport Read(
        string path, string zone, string? host = null, string? target = null, bool isPortScan = false, Encoding? encoding = null) =>
        ScanInput.Read(path, input => Read(input, zone, host, target, isPortScan), encoding);

    /// <summary>Reads the report of a scan from a zone. <paramref name="host"/> names its only host.</summary>
    public static ScanReport Read(ScanInput input, string zone, string? host = null, string? target = null, bool isPortScan = false)
    {
        var list = RatingFile.Detect(input);
        var report = input.Head[0] switch
        {
            '<' => Named(ReadXml(input), host),
            '{' or '[' => list is null ? TrivyReader.Read(input, host, target) : null,
            _ => Named(ScanCsv.Read(input), host),
        } ?? throw new FormatException(list is not null ? $"it is a rating list, not a scan; pass it after --{list}"
            : "it is not nmap XML (-oX), Greenbone XML or CSV, a .nessus file, Nessus CSV, or Trivy JSON (--format json)");
        if (target is not null && (host is null || report.Scanner != "trivy"))
            throw new FormatException("--target requires a Trivy report and --host");
        if (isPortScan && report.Scanner == "trivy") throw new FormatException("it has no ports, so --ports-only cannot be used");
        if (isPortScan) report.KeepOnlyPorts();
        report.Finish(zone, input.Modified);
        return report;
    }

    private static ScanReport? ReadXml(ScanInput input)
    {
        using var xml = new ScanXml(input);
        var report = xml.Name switch
        {
            "nmaprun" => new NmapReader().Read(xml),
            "report" or "get_reports_response" => new GreenboneReader().Read(xml),
            "NessusClientData_v2" => new NessusReader().Read(xml),
            _ => null,
        };
        if (report is not null) xml.End();
        return report;
    }

    private static ScanReport? Named(ScanReport? report, string? host)
    {
        if (report is null || host is null) return report;
        if (report.Hosts.Count() > 1) throw new FormatException("it has several hosts, so --host cannot be used");
        if (Events.IpAddress.TryParse(host, out _)) throw new FormatException("it has its own address, so --host must be a name");
        report.Hosts.FirstOrDefault()?.AddName(host);
        return report;
    }
}
