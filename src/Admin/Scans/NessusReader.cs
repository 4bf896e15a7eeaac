using System.Text.RegularExpressions;
using System.Xml.Linq;
using static Massif.Admin.ScanText;

namespace Massif.Admin;

/// <summary>Reads a <c>.nessus</c> file of version 2.</summary>
internal sealed class NessusReader
{
    public const string PingPlugin = "10180";

    private const string SummaryPlugin = "19506", LocalChecksPlugin = "117887";

    // A login failed, there were no credentials, or the local checks did not run.
    private static readonly string[] NoLoginPlugins = ["21745", "104410", "110723", "117886"];

    // The range "default" has about 4,600 ports, which no report lists. Only the system ports and these common ones count as probed.
    private static readonly int[] CommonPorts =
        [1433, 1521, 1723, 2049, 3128, 3306, 3389, 5060, 5432, 5900, 8000, 8008, 8080, 8081, 8443, 8888, 9090, 9100, 10000];

    private static readonly string[] CvssVersions = ["cvss3", "cvss4", "cvss"];
    private static readonly Regex PortRange = new(@"^Port range : ((?:default|[0-9, -])+)\r?$", RegexOptions.Multiline);

    private readonly ScanReport _report = new("nessus");

    /// <summary>Returns whether a result shows that vulnerability checks ran.</summary>
    public static bool Assesses(string plugin, string family) =>
        plugin is not (PingPlugin or SummaryPlugin) && family is not ("Port scanners" or "Settings" or "Policy Compliance");

    /// <summary>Reads from a result whether Nessus logged in, and which ports it probed.</summary>
    public static void ReadScope(ScanReport report, ReportedHost host, string plugin, string output)
    {
        if (plugin == LocalChecksPlugin || NoLoginPlugins.Contains(plugin)) host.NoteLogin(plugin == LocalChecksPlugin);
        if (plugin != SummaryPlugin) return;
        if (output.Mentions("Credentialed checks :")) host.NoteLogin(output.Mentions("Credentialed checks : yes"));
        if (report.Covers is not null || PortRange.Match(output) is not { Success: true } match) return;
        var ranges = match.Groups[1].Value.Split(',').Select(range => range.Split('-', StringSplitOptions.TrimEntries))
            .Select(ends => (First: PortOf(ends[0]), Last: PortOf(ends[^1]))).ToList();
        if (match.Value.Mentions("default")) ranges.AddRange([(1, 1023), .. CommonPorts.Select(port => (port, port))]);
        report.Covers = (_, port) => ranges.Exists(range => range.First <= port && port <= range.Last);
    }

    public ScanReport Read(ScanXml xml)
    {
        foreach (var child in xml.Children().Where(name => name == "Report").SelectMany(_ => xml.Children()))
            if (child == "ReportHost") ReadHost(xml);
        return _report;
    }

    private void ReadHost(ScanXml xml)
    {
        var (name, tags) = (xml["name"], new Dictionary<string, string>());
        ReportedHost? host = null;
        foreach (var child in xml.Children())
        {
            if (child == "ReportItem") ReadItem(host ??= Identify(), xml.Load());
            if (child != "HostProperties") continue;
            foreach (var tag in xml.Load().Elements()) tags[tag.Attr("name")] = tag.Value.Trim();
        }

        host ??= Identify();
        foreach (var alias in (string[])[name, Tag("host-fqdn"), Tag("hostname")]) host.AddName(alias);
        host.Time = TimeOf(Tag("HOST_END_TIMESTAMP")) ?? TimeOf(Tag("HOST_END"));
        if (Tag("HOST_START") + Tag("HOST_START_TIMESTAMP") != "" && Tag("HOST_END") + Tag("HOST_END_TIMESTAMP") == "")
            host.SkipReason ??= ReportedHost.Unfinished;
        if (Tag("Credentialed_Scan") is not "" and var hasLogin) host.NoteLogin(hasLogin.Mentions("true"));
        if (Tag("policy-used").Mentions("discovery")) _report.MarkDiscovery(host);

        string Tag(string key) => tags.GetValueOrDefault(key, "");

        ReportedHost Identify() => _report.Host(FirstOf(Tag("host-ip"), name));
    }

    private void ReadItem(ReportedHost host, XElement item)
    {
        var (plugin, title, family) = (item.Attr("pluginID"), item.Attr("pluginName"), item.Attr("pluginFamily"));
        // A local check has the port through which Nessus logged in, or one that netstat listed. Neither was reached as such.
        var isLocal = item.Child("plugin_type") == "local" || title.Mentions("netstat");
        var at = (Protocol: item.Attr("protocol"), Port: isLocal ? 0 : PortOf(item.Attr("port")));
        _report.AddPort(host, at.Protocol, at.Port, item.Attr("svc_name"));
        if (plugin == PingPlugin && item.Child("plugin_output").Mentions("as dead")) host.SkipReason = ReportedHost.Down;
        ReadScope(_report, host, plugin, item.Element("plugin_output")?.Value ?? "");
        host.IsAssessed |= Assesses(plugin, family);
        if (family == "Policy Compliance" || item.Attr("severity") == "0")
        {
            _report.Skip(family == "Policy Compliance" ? "compliance results" : "informational results");
            return;
        }

        var version = Array.Find(CvssVersions, one => item.Element($"{one}_vector") is not null)
            ?? Array.Find(CvssVersions, one => item.Element($"{one}_base_score") is not null);
        var (vector, score) = (item.Child($"{version}_vector"), NumberOf(item.Child($"{version}_base_score")));
        if (vector == "") score ??= ScoreOf(item.Attr("severity"));
        var cves = item.Elements("cve").Select(cve => cve.Value).Prepend(item.Child("cvss_score_source"));
        _report.AddFinding(host, at, new($"nessus:{plugin}", title, vector, score), cves, FixOf(item.Child("solution"), title));
    }
}
