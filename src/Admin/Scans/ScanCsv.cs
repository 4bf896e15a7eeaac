using System.Text.RegularExpressions;
using Massif.Analysis.Inventory;
using static Massif.Admin.ScanText;

namespace Massif.Admin;

/// <summary>Reads the CSV exports of Nessus, Tenable Security Center, Tenable Vulnerability Management and Greenbone.</summary>
internal sealed class ScanCsv(string scanner)
{
    private static readonly Regex Header = new(
        @"(?<![^\r\n])([^\r\n]*[,;\t|])? *""?(Plugin([ _]?ID)?|definition\.id|(?<greenbone>NVT[ _]OID))""? *[,;\t|\r\n]",
        RegexOptions.IgnoreCase);

    // The products spell "CVSS v3.0 Base Score" in five ways.
    private static readonly Regex Noise = new("^definition(?!severity)|^asset(display)?(?=ip|fqdn|host)|(?<=cvss)v(?=[234])|0|base|score");
    private static readonly string[] CvssVersions = ["cvss3", "cvss4", "cvss2", "cvss"];
    private static readonly string[] TypeColumns = ["plugintype", "checktype", "type"];
    private static readonly char[] CveSeparators = [',', ';', ' ', '\n', '"'];
    private static readonly Regex LoginTitle = new(@"(SSH|ESXi|SMB|SNMP) Login (Successful|Failed) For Authenticated Checks");

    private readonly ScanReport _report = new(scanner);
    private readonly Dictionary<string, int> _columns = [];

    // Nessus repeats a finding for each of its CVEs.
    private readonly Dictionary<(ReportedHost Host, (string, int) At, Vulnerability Flaw, string Fix), List<string>> _findings = [];
    private readonly HashSet<(ReportedHost Host, string Protocol, bool HasSucceeded)> _logins = [];
    private string[] _cells = [];

    /// <summary>Returns null if the text is something else.</summary>
    public static ScanReport? Read(ScanInput input) => Header.Match(input.Head) is { Success: true } header
        ? new ScanCsv(header.Groups["greenbone"].Success ? "greenbone" : "nessus").Read(input.ReadCsv(header.Index))
        : null;

    private ScanReport Read(IEnumerable<(int Line, string[] Cells)> rows)
    {
        foreach (var (count, (line, cells)) in rows.Index())
        {
            if (count > ScanReport.ItemsMax) throw new FormatException($"it has more than {ScanReport.ItemsMax:N0} rows");
            _cells = cells;
            if (count > 0) ReadRow(line);
            else ReadHeader();
        }

        foreach (var ((host, at, flaw, fix), cves) in _findings)
            _report.AddFinding(host, at, flaw, cves.SelectMany(cell => cell.Split(CveSeparators)), fix);
        foreach (var (host, _, _) in _logins)
            host.NoteLogin(GreenboneReader.HasLogin((way, works) => _logins.Contains((host, way, works))));
        _report.Warnings.Add("CSV does not show whether the scan finished or the export was filtered; prefer the XML report");
        if (_findings.Keys.Any(one => one.Flaw.Vector == ""))
            _report.Warnings.Add("findings without a CVSS vector can count as a way into their host");
        return _report;
    }

    private void ReadHeader()
    {
        foreach (var (i, title) in _cells.Index().Where(one => one.Item != "id")) // That is the finding's own, beside definition.id.
            _columns.TryAdd(Noise.Replace(IndicatorColumn.NameOf(title), ""), i);
        _report.HasLocalChecksOnSmb = scanner == "nessus" && !TypeColumns.Any(_columns.ContainsKey);
    }

    private void ReadRow(int line)
    {
        var (id, title) = (Clean(Cell("nvtoid", "pluginid", "plugin", "id")), Clean(Cell("nvtname", "pluginname", "name")));
        var host = _report.Host(Cell("ipaddress", "ip", "ipv4address", "ipv6address", "host", "hostname", "assetname"));
        foreach (var name in (string[])["host", "hostname", "fqdn", "dnsname"]) host.AddName(Cell(name));
        var seen = Cell("hostend", "lastfound", "lastseen", "lastobserved", "timestamp");
        if (TimeOf(seen) is { } time && !(host.Time > time)) host.Time = time;
        if (seen.Split(' ', 5) is [_, [.., ','], _, _, not ("UTC" or "GMT")]) _report.Skip("time zone names, which are read as UTC");
        var (risk, port) = (Cell("risk", "severity", "riskfactor", "definitionseverity").ToUpperInvariant(), Cell("port"));
        if (port != "" && PortOf(port) != NumberOf(port)) _report.Skip("invalid port numbers");
        var isFixed = Cell("vulnerabilitystate", "state").Mentions("fixed");
        var isLocal = Cell(TypeColumns).Mentions("local") || title.Mentions("netstat");
        var at = (Protocol: Cell("portprotocol", "protocol").ToLowerInvariant(), Port: isLocal || isFixed ? 0 : PortOf(port));
        _report.AddPort(host, at.Protocol, at.Port, Cell("service"));
        if (isFixed) AddFixed(host, id, at.Protocol, PortOf(port));

        var version = Array.Find(CvssVersions, one => Cell($"{one}vector") != "") ?? Array.Find(CvssVersions, one => Cell(one) != "");
        var (vector, score) = (Clean(Cell($"{version}vector")), NumberOf(Cell(version ?? "cvss").Replace(',', '.')));
        var skipped = risk switch
        {
            _ when isFixed => "fixed findings",
            "PASSED" or "FAILED" or "WARNING" => "compliance results",
            "FALSE POSITIVE" => "false positives",
            "ERROR" => "checks that failed or timed out",
            "NONE" or "INFO" or "INFORMATIONAL" or "LOG" or "0" => "informational results",
            "" when score == 0 => "informational results",
            _ => (score ?? ScoreOf(risk)) is null ? throw new FormatException($"line {line} has no known severity or CVSS score") : null,
        };
        var output = Cell("pluginoutput", "plugintext", "output");
        if (id == NessusReader.PingPlugin && output.Mentions("as dead")) host.SkipReason = ReportedHost.Down;
        NessusReader.ReadScope(_report, host, id, output);
        if (LoginTitle.Match(title) is { Success: true, Groups: var login })
            _logins.Add((host, login[1].Value, login[2].Value == "Successful"));
        if (risk == "ERROR") host.FailedChecks.Add(Clean(title, ScanReport.TitleMax));
        host.IsAssessed |= skipped != "compliance results" && !title.Mentions("scanner")
            && NessusReader.Assesses(id, Cell("pluginfamily", "family"));
        if (Cell("taskname").Mentions("discovery")) _report.MarkDiscovery(host);
        if (skipped is not null)
        {
            _report.Skip(skipped);
            return;
        }

        if (score is < 0 or > 10) _report.Skip("invalid CVSS scores");
        if (score is not (>= 0 and <= 10)) score = vector == "" ? ScoreOf(risk) : null;
        var fix = FixOf(Cell("solution", "stepstoremediate"), title);
        var key = (host, at, new Vulnerability($"{scanner}:{id}", title, vector, score), fix);
        _findings.TryAdd(key, []);
        _findings[key].Add(FirstOf(Cell("cve", "cves"), id));
    }

    /// <summary>The finding is stored under one of its CVEs or its plugin, and without a port if it was known to be local.</summary>
    private void AddFixed(ReportedHost host, string plugin, string protocol, int port)
    {
        foreach (var id in Cell("cve", "cves").ToUpperInvariant().Split(CveSeparators).Append($"{scanner}:{plugin}"))
            host.Fixed.UnionWith([(id, protocol, port), (id, "", 0)]);
    }

    /// <summary>Returns the first of these columns that has a value.</summary>
    private string Cell(params string[] names) =>
        FirstOf(Array.ConvertAll(names, name => _cells.ElementAtOrDefault(_columns.GetValueOrDefault(name, -1))?.Trim()));
}
