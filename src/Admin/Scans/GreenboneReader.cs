using System.Xml.Linq;
using static Massif.Admin.ScanText;

namespace Massif.Admin;

/// <summary>Reads the XML report of Greenbone (OpenVAS), as downloaded or as the response to <c>get_reports</c>.</summary>
internal sealed class GreenboneReader
{
    private readonly ScanReport _report = new("greenbone");
    private int _results;
    private bool _hasResults, _isDiscovery;

    /// <summary>Returns whether the local checks ran. A login to Samba does not let those of a Linux host run.</summary>
    /// <param name="shows">Tells whether the report shows that the login with a protocol succeeded (true) or failed (false).</param>
    public static bool HasLogin(Func<string, bool, bool> shows) =>
        shows("SSH", true) || shows("ESXi", true) || (shows("SMB", true) && !shows("SSH", false));

    public ScanReport Read(ScanXml xml)
    {
        ReadReport(xml);
        if (!_hasResults) throw new FormatException("it has no <results>; export the Greenbone report as XML with details");
        foreach (var host in _report.Hosts)
        {
            if (_isDiscovery) _report.MarkDiscovery(host);
            else host.IsAssessed = true;
        }

        return _report;
    }

    // 443/tcp, general/tcp, or in old versions https (443/tcp)
    private static (string Protocol, int Port) PlaceOf(string text) =>
        text.TrimEnd(')').Split('(', '/') is [.., var port, var protocol] ? (protocol, PortOf(port)) : ("", 0);

    private static void AddFailure(ReportedHost host, XElement? test) =>
        host.FailedChecks.Add(Clean(test.Child("name"), ScanReport.TitleMax));

    private void ReadReport(ScanXml xml)
    {
        if (xml["type"] == "delta") throw new FormatException("it is a delta report; export the full report");
        XElement? counts = null;
        foreach (var name in xml.Children())
        {
            switch (name)
            {
                case "report":
                    ReadReport(xml);
                    break;
                case "scan_run_status" when Clean(xml.Load().Value) is not "Done" and var status:
                    throw new FormatException($"the scan was aborted or is still running: its status is '{status}'");
                case "task":
                    _isDiscovery |= xml.Load().Child("name").Mentions("discovery");
                    break;
                case "scan_start" or "scan_end":
                    _report.Time = TimeOf(xml.Load().Value.Trim()) ?? _report.Time;
                    break;
                case "results":
                    if (_hasResults) throw new FormatException("it contains several reports; export one at a time");
                    _hasResults = true;
                    foreach (var _ in xml.Children().Where(child => child == "result")) ReadResult(xml.Load());
                    break;
                case "result_count":
                    counts = xml.Load();
                    break;
                case "host":
                    ReadHost(xml.Load());
                    break;
                case "errors":
                    foreach (var _ in xml.Children().Where(child => child == "error")) ReadError(xml.Load());
                    break;
            }
        }

        if (NumberOf(counts.Child("filtered")) is { } expected && expected > _results)
            throw new FormatException($"it has only {_results:N0} of {expected:N0} results; export all pages, with the filter rows=-1");
        _report.Skip("results that the export filter left out", (int)(NumberOf(counts.Child("full")) ?? 0) - _results);
    }

    private void ReadResult(XElement result)
    {
        _results++;
        var (host, at, test) = (_report.Host(result.Child("host")), PlaceOf(result.Child("port")), result.Element("nvt"));
        host.AddName(result.Element("host").Child("hostname"));
        _report.AddPort(host, at.Protocol, at.Port);
        var score = NumberOf(FirstOf(result.Child("severity"), test.Child("cvss_base")));
        if (score < -1) AddFailure(host, test);
        if (score <= 0 || test is null)
        {
            _report.Skip(score switch { -1 => "false positives", 0 => "informational results", _ => "checks that failed or timed out" });
            return;
        }

        var (title, tags) = (FirstOf(test.Child("name"), result.Child("name")), test.Child("tags").Split('|'));
        var vector = FirstOf(test.Element("severities")?.Element("severity").Child("value"), Tag("cvss_base_vector="));
        var cves = test.Elements("refs").Elements().Select(reference => reference.Attr("id")).Concat(test.Child("cve").Split(','));
        var fix = FixOf(FirstOf(test.Child("solution"), Tag("solution=")), title);
        _report.AddFinding(host, at, new($"greenbone:{test.Attr("oid")}", title, vector, score), cves, fix);

        string? Tag(string prefix) => Array.Find(tags, tag => tag.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];
    }

    private void ReadHost(XElement element)
    {
        var host = _report.Host(element.Child("ip"));
        host.Time = TimeOf(element.Child("end"));
        if (element.Child("start") != "" && element.Child("end") == "") host.SkipReason = ReportedHost.Unfinished;
        var details = element.Elements("detail").Select(detail => (Name: detail.Child("name"), Value: detail.Child("value"))).ToList();
        if (details.Count > 0)
            host.NoteLogin(HasLogin((way, works) => details.Exists(one => one.Name == $"Auth-{way}-{(works ? "Success" : "Failure")}")));
        foreach (var (name, value) in details)
        {
            if (name == "hostname") host.AddName(value);
            if (name == "Host dead") host.SkipReason = ReportedHost.Down;
            if (name is not ("tcp_ports" or "udp_ports")) continue;
            foreach (var port in value.Split(',')) _report.AddPort(host, name[..3], PortOf(port));
        }
    }

    private void ReadError(XElement error)
    {
        var text = error.Child("description");
        if (text.Mentions("host") && (text.Mentions("dead") || text.Mentions("timeout") || text.Mentions("timed out")))
        {
            _report.Host(error.Child("host")).SkipReason = ReportedHost.Unfinished;
            return;
        }

        _report.Skip("checks that failed or timed out");
        if (_report.Find(error.Child("host")) is { } host) AddFailure(host, error.Element("nvt"));
    }
}
