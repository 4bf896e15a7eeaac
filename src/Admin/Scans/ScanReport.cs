using Massif.Analysis.Inventory;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Admin;

/// <summary>Collects what a reader finds in a report, and counts what it skips.</summary>
internal sealed class ScanReport(string scanner)
{
    /// <summary>The maximum number of findings and ports.</summary>
    public const int ItemsMax = 2_000_000;

    public const int TitleMax = 160;

    private const int CvesMax = 10_000;

    // Skipping these loses no open port and no vulnerability, or the user asked for it.
    private static readonly string[] Harmless =
    [
        "informational results", "false positives", "fixed findings", "duplicate findings", "checks that found nothing",
        "findings marked as not affected", "findings because of --ports-only", ReportedHost.Down,
    ];

    private readonly Dictionary<string, ReportedHost> _hosts = [];
    private readonly HashSet<(Vulnerability Flaw, string Fix)> _definitions = [];
    private int _items, _textLength;

    public string Scanner => scanner;

    /// <summary>Gets the number of skipped items by reason.</summary>
    public SortedDictionary<string, int> Skipped { get; } = new(StringComparer.Ordinal);

    public SortedSet<string> Warnings { get; } = new(StringComparer.Ordinal);

    public IEnumerable<ReportedHost> Hosts => _hosts.Values;

    /// <summary>Gets the complete scans, after <see cref="Finish"/>.</summary>
    public List<HostScan> Scans { get; } = [];

    /// <summary>Gets or sets the time for hosts without their own.</summary>
    public DateTimeOffset? Time { get; set; }

    /// <summary>Gets or sets the test for whether a protocol and port were probed; null if the report does not say.</summary>
    public Func<string, int, bool>? Covers { get; set; }

    /// <summary>Gets or sets the test for whether an earlier finding was checked again; null if the report does not say.</summary>
    public Func<HostScan, Analysis.Inventory.Finding, bool>? Rechecks { get; set; }

    /// <summary>Gets or sets whether local checks of Windows have the SMB port of the login, like remote ones.</summary>
    public bool HasLocalChecksOnSmb { get; set; }

    public bool IsExact => !Skipped.Keys.Except(Harmless).Any();

    public string SkippedText => string.Join("; ", Skipped.Select(pair => $"{pair.Key}: {pair.Value:N0}"));

    private bool HasLogins => scanner is "greenbone" or "nessus";

    public void Skip(string reason, int count = 1)
    {
        if (count > 0) Skipped[reason] = Skipped.GetValueOrDefault(reason) + count;
    }

    /// <summary>Returns the host with an address or name. Several entries for one address, such as virtual hosts, are merged.</summary>
    public ReportedHost Host(string id)
    {
        id = ScanText.Clean(id).ToLowerInvariant();
        IpAddress? address = IpAddress.TryParse(id, out var parsed) ? parsed : null;
        id = address?.ToString() ?? id;
        if (_hosts.TryGetValue(id, out var host)) return host;
        if (_hosts.Count == ScanTable.RecordsMax) throw TooMuch();
        _hosts[id] = host = new(address);
        host.AddName(id);
        if (address is null && host.Names.Count == 0) host.SkipReason = "hosts without an address or name";
        return host;
    }

    /// <summary>Returns the host with an address; null if the report has none.</summary>
    public ReportedHost? Find(string address) => IpAddress.TryParse(address, out var parsed) ? _hosts.GetValueOrDefault($"{parsed}") : null;

    public void AddPort(ReportedHost host, string protocol, int port, string service = "")
    {
        if (port == 0) return;
        if (protocol is not ("tcp" or "udp")) Skip("ports that are not TCP or UDP");
        else if (host.Ports.TryAdd((protocol, port), ScanText.Clean(service, 80)) && ++_items > ItemsMax) throw TooMuch();
    }

    /// <summary>Adds a finding. Its ID is the first of the CVEs, or that of <paramref name="flaw"/> if there is none.</summary>
    public void AddFinding(ReportedHost host, (string Protocol, int Port) at, Vulnerability flaw, IEnumerable<string> cves, string fix)
    {
        var ids = cves.Select(id => id.Trim().ToUpperInvariant())
            .Where(id => id.Length < 20 && RatingList.NumberOf(id) is not null).Distinct().ToList();
        Skip($"CVE IDs beyond {CvesMax:N0} in one finding", ids.Count - CvesMax);
        if (flaw.Cvss is not (null or (>= 0 and <= 10))) Skip("invalid CVSS scores");
        flaw = new(
            ids.FirstOrDefault() ?? ScanText.Clean(flaw.Id), ScanText.Clean(flaw.Title, TitleMax), ScanText.Clean(flaw.Vector),
            flaw.Cvss is >= 0 and <= 10 ? flaw.Cvss : null)
        {
            OtherCves = string.Join(' ', ids.Take(1..CvesMax)),
        };
        fix = ScanText.Clean(fix);
        if (!_definitions.TryGetValue((flaw, fix), out var shared))
        {
            _definitions.Add(shared = (flaw, fix));
            _textLength += flaw.Id.Length + flaw.Title.Length + flaw.Vector.Length + flaw.OtherCves.Length + fix.Length;
        }

        if (at is not ("tcp" or "udp", > 0)) at = ("", 0);
        if (flaw.Id == "") Skip("findings without an ID");
        else if (!host.Findings.Add(new(shared.Flaw, at.Protocol, at.Port, shared.Fix))) Skip("duplicate findings");
        else if (++_items > ItemsMax || _textLength > ScanTable.BytesMax) throw TooMuch();
    }

    /// <summary>Treats a host as port-scanned because of the name of a task or policy, unless it has findings.</summary>
    public void MarkDiscovery(ReportedHost host)
    {
        host.IsAssessed = false;
        Warnings.Add("the task or policy has 'discovery' in its name, so hosts without findings count as port scans");
    }

    /// <summary>Discards everything but the open ports.</summary>
    public void KeepOnlyPorts()
    {
        foreach (var host in Hosts)
        {
            Skip("findings because of --ports-only", host.Findings.Count);
            host.Findings.Clear();
            host.IsAssessed = false;
        }
    }

    /// <summary>Turns the hosts into scans.</summary>
    public void Finish(string zone, DateTimeOffset fileTime)
    {
        var latest = TimeProvider.System.GetUtcNow() + ScanEdit.ClockTolerance;
        foreach (var host in Hosts)
        {
            if (host.SkipReason is { } reason)
            {
                Skip(reason);
                Skip("findings of skipped hosts", host.Findings.Count);
                continue;
            }

            Skip("further names of hosts", host.HasMoreNames ? 1 : 0);
            var time = host.Time ?? Time ?? fileTime;
            if ((host.Time ?? Time) is null) Warnings.Add("the report has no scan time, so the time of the file is used");
            if (time > latest) throw new FormatException($"it is dated in the future ({time:u}); check the scanner's clock");
            OpenPort[] ports = [.. host.Ports.Select(port => new OpenPort(port.Key.Protocol, port.Key.Number, port.Value))];
            var isAssessed = host.IsAssessed || host.Findings.Count > 0;
            var findings = host.Findings.Select(one =>
                HasLogins && CanBeLocal(one) ? one with { Vulnerability = one.Vulnerability with { Login = host.Login } } : one);
            Scans.Add(new(host.Address, host.Names, zone, scanner, time, isAssessed, ports, [.. findings]) { Target = host.Target });
        }

        if (Scans.Count == 0)
            throw new FormatException("it has no completely scanned host" + (Skipped.Count > 0 ? $" ({SkippedText})" : ""));
        if (!HasLogins) return;
        Covers ??= (_, _) => true;
        Rechecks = HasRechecked;
        if (Scans.Exists(scan => scan.IsAssessed) && _definitions.Count == 0)
            Warnings.Add("the report has no findings, so its hosts count as clean; a scan without vulnerability checks needs --ports-only");
    }

    /// <summary>Returns whether the port of an earlier finding was probed and is no longer open.</summary>
    public bool IsClosed(ReportedHost host, Analysis.Inventory.Finding old) =>
        old.Port != 0 && Covers?.Invoke(old.Protocol, old.Port) != false && !host.Ports.ContainsKey((old.Protocol, old.Port));

    private static FormatException TooMuch() => new("it has more hosts or findings than the inventory can hold");

    /// <summary>Returns whether a scanner that lists only positive results has run the check behind an earlier finding again.</summary>
    /// <remarks>
    /// A check that can be local counts only if the report shows as much of a login as the one that had the finding. If that is not
    /// recorded, the report must show a successful one.
    /// </remarks>
    private bool HasRechecked(HostScan scan, Analysis.Inventory.Finding old)
    {
        var (host, login) = (Host(scan.Host), old.Vulnerability.Login);
        if (host.IsFoundAgain(old) || host.IsFixed(old)) return true;
        if ((CanBeLocal(old) || login == ScanLogin.Succeeded) && host.Login < (login ?? ScanLogin.Succeeded)) return false;
        var isReached = old.Port == 0 || host.Ports.ContainsKey((old.Protocol, old.Port));
        return isReached ? !host.FailedChecks.Contains(old.Vulnerability.Title) : IsClosed(host, old);
    }

    private bool CanBeLocal(Analysis.Inventory.Finding finding) =>
        finding.Port == 0 || (HasLocalChecksOnSmb && finding is { Protocol: "tcp", Port: 139 or 445 });
}

/// <summary>A host while its report is being read.</summary>
internal sealed class ReportedHost(IpAddress? address)
{
    public const string Down = "hosts that were down or did not respond", Unfinished = "hosts that timed out or were not finished";

    private const int NamesMax = 16;

    private HashSet<(string Id, string Protocol, int Port)>? _found;

    public IpAddress? Address => address;

    public List<string> Names { get; } = [];

    public Dictionary<(string Protocol, int Number), string> Ports { get; } = [];

    public HashSet<Analysis.Inventory.Finding> Findings { get; } = [];

    public DateTimeOffset? Time { get; set; }

    public string Target { get; set; } = "";

    /// <summary>Gets or sets whether vulnerability checks ran, so that having no findings means something.</summary>
    public bool IsAssessed { get; set; }

    public ScanLogin Login { get; set; }

    /// <summary>Gets the findings that the report lists as fixed, under each of their IDs.</summary>
    public HashSet<(string Id, string Protocol, int Port)> Fixed { get; } = [];

    /// <summary>Gets the titles of the checks that failed or timed out.</summary>
    public HashSet<string> FailedChecks { get; } = [];

    public string? SkipReason { get; set; }

    public bool HasMoreNames { get; private set; }

    /// <summary>Returns whether the complete report has an earlier finding, perhaps with another title or score.</summary>
    public bool IsFoundAgain(Analysis.Inventory.Finding old) =>
        (_found ??= [.. Findings.Select(one => (one.Vulnerability.Id, one.Protocol, one.Port))])
        .Contains((old.Vulnerability.Id, old.Protocol, old.Port));

    /// <summary>Returns whether the report lists an earlier finding as fixed.</summary>
    public bool IsFixed(Analysis.Inventory.Finding old) => Fixed.Contains((old.Vulnerability.Id, old.Protocol, old.Port));

    /// <summary>Notes a statement about the login. One success outweighs the failures of other credentials.</summary>
    public void NoteLogin(bool hasSucceeded) =>
        Login = hasSucceeded || Login == ScanLogin.Succeeded ? ScanLogin.Succeeded : ScanLogin.None;

    public void AddName(string name)
    {
        name = ScanText.Clean(name).TrimEnd('.').ToLowerInvariant();
        if (name == "" || Names.Contains(name) || IpAddress.TryParse(name, out _)) return;
        HasMoreNames = Names.Count == NamesMax;
        if (!HasMoreNames) Names.Add(name);
    }
}
