using System.Collections;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Massif.Analysis.Inventory;
using static Massif.Admin.ScanText;

namespace Massif.Admin;

/// <summary>Reads <c>nmap -oX</c>, with the output of vulners and of the scripts in the category vuln.</summary>
internal sealed class NmapReader
{
    private const string Vulners = "vulners", AvailabilityOnly = "AV:N/AC:L/Au:N/C:N/I:N/A:P";
    private const string DisclosureOnly = "AV:N/AC:M/Au:N/C:P/I:N/A:N";

    private static readonly Regex VulnersLine = new(@"^[ \t]*(CVE-\d+-\d+)[ \t]+([\d.]+)", RegexOptions.Multiline);
    private static readonly Regex VulnArgument = new(@"script[= ]\S{0,500}vuln");
    private static readonly Regex DenialOfService = new(@"\b(DoS|denial.of.service)\b", RegexOptions.IgnoreCase);
    private static readonly Regex Disclosure = new(@"\b(MitM|Diffie-Hellman|information leak)\b", RegexOptions.IgnoreCase);

    private readonly ScanReport _report = new("nmap");
    private readonly Dictionary<string, BitArray> _probed = new() { ["tcp"] = new(65_536), ["udp"] = new(65_536) };
    private readonly HashSet<ReportedHost> _unchecked = [];

    // The checks that gave an answer, by the title of their findings. Those of vulners have none.
    private readonly HashSet<(ReportedHost Host, (string, int) At, string Title)> _answers = [];

    public ScanReport Read(ScanXml xml)
    {
        var arguments = xml["args"];
        _report.Time = TimeOf(xml["start"]);
        XElement? finished = null;
        foreach (var name in xml.Children())
        {
            if (name == "scaninfo") ReadRange(xml["protocol"], xml["services"]);
            else if (name == "host") ReadHost(xml.Load());
            else if (name == "runstats") finished = ReadTotals(xml.Load());
        }

        if (finished.Attr("exit") == "error")
            throw new FormatException($"the scan was aborted: {FirstOf(Clean(finished.Attr("errormsg")), "nmap reported an error")}");
        if (finished is null) _report.Warnings.Add("the report does not say that the scan finished, so hosts may be missing");
        foreach (var host in _unchecked) host.IsAssessed = false;
        // Without internet access, vulners prints nothing, just as for a clean host.
        if (VulnArgument.IsMatch(arguments) && _report.Hosts.Any(host => host is { IsAssessed: false, Findings.Count: 0 }))
            _report.Warnings.Add("hosts without a conclusive script result count as port scans, and their earlier findings stay");
        _report.Covers = (protocol, port) => _probed.GetValueOrDefault(protocol)?[port] == true;
        _report.Rechecks = (scan, old) => _report.IsClosed(_report.Host(scan.Host), old)
            || _answers.Contains((_report.Host(scan.Host), (old.Protocol, old.Port), old.Vulnerability.Title));
        return _report;
    }

    private static XElement? Keyed(XElement table, string key) => table.Elements().FirstOrDefault(child => child.Attr("key") == key);

    private static string ValueOf(XElement table, string key) => Keyed(table, key)?.Value.Trim() ?? "";

    private XElement? ReadTotals(XElement totals)
    {
        // Hosts that are down are listed only with -v.
        var down = (int)(NumberOf(totals.Element("hosts").Attr("down")) ?? 0);
        _report.Skip(ReportedHost.Down, down - _report.Skipped.GetValueOrDefault(ReportedHost.Down));
        return totals.Element("finished");
    }

    private void ReadRange(string protocol, string ranges)
    {
        if (!_probed.TryGetValue(protocol, out var probed)) return;
        foreach (var range in ranges.Split(',').Select(range => range.Split('-')))
            for (var (port, last) = (PortOf(range[0]), PortOf(range[^1])); port <= last; port++) probed[port] = true;
    }

    private void ReadHost(XElement element)
    {
        var (status, ports) = (element.Element("status"), element.Element("ports"));
        if (status.Attr("state") is not ("up" or ""))
        {
            _report.Skip(ReportedHost.Down);
            return;
        }

        var host = _report.Host(element.Elements("address").FirstOrDefault(address => address.Attr("addrtype") != "mac").Attr("addr"));
        host.Time = TimeOf(element.Attr("endtime"));
        foreach (var name in element.Elements("hostnames").Elements()) host.AddName(name.Attr("name"));
        // With -Pn, every address is "up".
        var isSilent = status.Attr("reason") == "user-set" && !element.Descendants().Any(one => one.Attr("state") is "open" or "closed");
        if (element.Attr("timedout") == "true") host.SkipReason = ReportedHost.Unfinished;
        else if (ports is null) host.SkipReason = "hosts whose ports were not scanned";
        else if (isSilent) host.SkipReason = ReportedHost.Down;
        foreach (var port in ports?.Elements("port") ?? []) ReadPort(host, port);
        foreach (var script in element.Elements("hostscript").Elements("script"))
        {
            var isSmb = script.Attr("id").Split('-')[0] is "smb" or "smb2" or "samba" && host.Ports.ContainsKey(("tcp", 445));
            ReadScript(host, isSmb ? ("tcp", 445) : ("", 0), script, "");
        }
    }

    private void ReadPort(ReportedHost host, XElement port)
    {
        var (state, service) = (port.Element("state").Attr("state"), port.Element("service"));
        var at = (Protocol: port.Attr("protocol"), Port: PortOf(port.Attr("portid")));
        var product = service.Attr("product") == "" ? "" : $"{service.Attr("product")} {service.Attr("version")}";
        ReadRange(at.Protocol, $"{at.Port}");
        if (state == "open" && at.Port == 0) _report.Skip("invalid port numbers");
        else if (state == "open") _report.AddPort(host, at.Protocol, at.Port, FirstOf(product, service.Attr("name")));
        else if (state == "open|filtered") _report.Skip("ports that may be open or filtered");
        var fix = UpgradeOf(service.Attr("product"), service.Attr("version"));
        foreach (var script in port.Elements("script")) ReadScript(host, at, script, fix);
    }

    private void ReadScript(ReportedHost host, (string, int) at, XElement script, string fix)
    {
        var (id, output) = (script.Attr("id"), script.Attr("output"));
        var verdicts = script.Descendants("table").Where(table => Keyed(table, "state") is not null && Keyed(table, "title") is not null);
        if (output.TrimStart().StartsWith("ERROR", StringComparison.Ordinal))
        {
            _report.Skip("scripts that failed");
            _unchecked.Add(host);
            if (id == Vulners) host.SkipReason = ReportedHost.Unfinished;
        }
        else if (id == Vulners)
        {
            ReadVulners(host, at, script, fix);
        }
        else if (verdicts.ToList() is [_, ..] tables)
        {
            foreach (var table in tables) ReadVerdict(host, at, table, id);
        }
        else if (output.Contains("VULNERABLE", StringComparison.Ordinal) || output.Mentions("CVE-"))
        {
            _report.Skip("script results without structured output");
            _unchecked.Add(host);
        }
    }

    private void ReadVulners(ReportedHost host, (string, int) at, XElement script, string fix)
    {
        var entries = script.HasElements
            ? script.Descendants("table").Select(table => (Id: ValueOf(table, "id"), Score: ValueOf(table, "cvss")))
            : VulnersLine.Matches(script.Attr("output")).Select(line => (Id: line.Groups[1].Value, Score: line.Groups[2].Value));
        foreach (var (id, score) in entries.Where(entry => entry.Id != ""))
        {
            _answers.Add((host, at, ""));
            if (RatingList.NumberOf(id) is null) _report.Skip("vulners references that are not CVEs");
            else _report.AddFinding(host, at, new(id, "", "", NumberOf(score)), [id], fix);
        }

        _unchecked.Add(host); // Its findings make it assessed. With nothing but skipped references, it is not clean.
    }

    private void ReadVerdict(ReportedHost host, (string, int) at, XElement table, string script)
    {
        var (state, title) = (ValueOf(table, "state").Split(' ')[0], Clean(FirstOf(ValueOf(table, "title"), script), ScanReport.TitleMax));
        if (state is "VULNERABLE" or "LIKELY" or "NOT") _answers.Add((host, at, title));
        if (state is not ("VULNERABLE" or "LIKELY"))
        {
            _report.Skip(state == "NOT" ? "checks that found nothing" : "checks that were inconclusive");
            if (state == "NOT") host.IsAssessed = true;
            else _unchecked.Add(host);
            return;
        }

        // For example: 10.0 (HIGH) (AV:N/AC:L/Au:N/C:C/I:C/A:C)
        var score = (Keyed(table, "scores")?.Elements().MaxBy(one => one.Attr("key"), StringComparer.Ordinal)?.Value ?? "").Split(' ');
        var vector = Array.Find(score, word => word.Mentions("AV:"))?.Trim('(', ')') ?? "";
        // Without a vector, a finding counts as a way into the host.
        if (vector == "" && DenialOfService.IsMatch($"{ValueOf(table, "state")} {title}")) vector = AvailabilityOnly;
        if (vector == "" && Disclosure.IsMatch(title)) vector = DisclosureOnly;
        var ids = (Keyed(table, "ids")?.Elements() ?? []).Select(id => id.Value.Split(':')[^1]).Append(table.Attr("key"))
            .Select(id => id.Mentions("CVE-") ? id : $"CVE-{id}");
        _report.AddFinding(host, at, new($"nmap:{script}", title, vector, NumberOf(score[0])), ids, "");
    }
}
