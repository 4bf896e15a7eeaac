using Massif.Cep;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Admin;

/// <summary>The sources and settings that rules commonly depend on.</summary>
/// <remarks>Events that no setting lists count as logged by default, or rare ones such as a cleared log would never count.</remarks>
internal static class LogSettings
{
    private const string PowerShellLog = "Microsoft-Windows-PowerShell/Operational";

    private static readonly LogSetting[] Settings =
    [
        Windows("Audit process creation with command lines", "Enable the audit subcategory Process Creation and the policy "
            + "\"Include command line in process creation events\".", "Security", 4688),
        Audit("logons", "Logon and Special Logon", 4624, 4625, 4648, 4672),
        Audit("credential validation", "Credential Validation", 4776),
        Audit("Kerberos", "Kerberos Authentication Service and Kerberos Service Ticket Operations on domain controllers", 4768, 4769, 4771),
        Audit("directory access", "Directory Service Access on domain controllers", 4662),
        Audit("directory changes", "Directory Service Changes on domain controllers", 5136, 5137, 5141),
        Audit("file shares", "File Share", 5140, 5142),
        Audit("files on shares", "Detailed File Share", 5145),
        Audit("object access", "File System, Kernel Object and SAM, with audit entries on the objects", 4656, 4661, 4663),
        Audit("registry changes", "Registry, with audit entries on the keys", 4657),
        Audit("scheduled tasks", "Other Object Access Events", 4698, 4699, 4700, 4701, 4702),
        Audit("service installation", "Security System Extension", 4610, 4611, 4614, 4622, 4697),
        Audit("privilege use", "Sensitive Privilege Use", 4673, 4674),
        Audit("connections", "Filtering Platform Connection", 5156, 5157),
        Audit("certificate services", "Certification Services on certificate authorities", 4886, 4887, 4898, 4899),
        Windows("PowerShell script block logging",
            $"Enable the policy \"Turn on PowerShell Script Block Logging\", and ship {PowerShellLog}.", PowerShellLog, 4104),
        Windows("PowerShell module logging", $"Enable the policy \"Turn on Module Logging\" for all modules, and ship {PowerShellLog}.",
            PowerShellLog, 4103),
        Channel("Windows PowerShell", 400, 600, 800),
        Channel("Microsoft-Windows-TaskScheduler/Operational", 106, 129, 141, 200),
        Channel("Microsoft-Windows-WMI-Activity/Operational", 5859, 5861),
        Channel("Microsoft-Windows-Bits-Client/Operational", 3, 59, 16403),
        Sysmon("process creation", "ProcessCreate", 1),
        Sysmon("file time changes", "FileCreateTime", 2),
        Sysmon("network connections", "NetworkConnect", 3),
        Sysmon("driver loads", "DriverLoad", 6),
        Sysmon("image loads", "ImageLoad", 7),
        Sysmon("remote threads", "CreateRemoteThread", 8),
        Sysmon("raw disk reads", "RawAccessRead", 9),
        Sysmon("process access", "ProcessAccess", 10),
        Sysmon("file creation", "FileCreate", 11),
        Sysmon("registry events", "RegistryEvent", 12, 13, 14),
        Sysmon("file streams", "FileCreateStreamHash", 15),
        Sysmon("named pipes", "PipeEvent", 17, 18),
        Sysmon("WMI subscriptions", "WmiEvent", 19, 20, 21),
        Sysmon("DNS queries", "DnsQuery", 22),
        Sysmon("file deletion", "FileDeleteDetected", 23, 26),
        Sysmon("process tampering", "ProcessTampering", 25),
        Sysmon("new executables", "FileExecutableDetected", 29),
        Auditd("auditd execve rules", "process", "command"),
        Auditd("auditd file watches", "file", "file_created", "file_changed", "file_renamed", "file_removed"),
    ];

    /// <summary>Gets all of them.</summary>
    public static IReadOnlyList<LogSetting> All { get; } =
    [
        .. Settings,
        Source("Windows Security log", "Ship the channel Security from every Windows host.", "windows.security"),
        Source("Windows System log", "Ship the channel System from every Windows host.", "windows.system"),
        Source("Defender Antivirus log", "Ship the channel Microsoft-Windows-Windows Defender/Operational.", "windows.defender"),
        Source("Linux authentication log", "Read the journal or auth.log with an agent.", "sshd", "sudo", "su", "pam", "shadow"),
        Source("Sysmon for Linux", "Run it on Linux hosts, and read the journal or syslog with an agent.", "linux.sysmon"),
        Source("Web server logs", "Read the access logs with an agent.",
            "nginx.access", "apache.access", "iis", "haproxy", "caddy", "traefik"),
        Source("Firewall logs", "Send allowed and denied connections to a syslog input.", "iptables", "pfsense.filterlog", "cisco.asa",
            "cisco.ftd", "fortinet.fortigate", "panw.panos", "checkpoint", "juniper.srx", "sonicwall", "sophos.sfos",
            "sophos.utm", "mikrotik"),
        Source("DNS queries", "Enable the query log of your resolvers, and send it to a syslog input.", "bind", "unbound", "dnsmasq"),
        Source("Suricata", "Read eve.json with an agent.", "suricata.eve", "suricata.fast"),
        Source("Zeek", "Read its current logs with an agent.", "zeek.conn", "zeek.dns", "zeek.http", "zeek.notice", "zeek.smb_files",
            "zeek.dce_rpc", "zeek.kerberos", "zeek.rdp", "zeek.x509"),
        Source("AWS CloudTrail", "Deliver a trail for all regions to S3, and ship it.", "aws.cloudtrail"),
        Source("Entra ID sign-ins", "Export SignInLogs to an event hub, and ship it.", "azure.signin"),
        Source("Entra ID audit log", "Export AuditLogs to an event hub, and ship it.", "azure.audit"),
        Source("Entra ID Protection", "Export UserRiskEvents to an event hub, and ship it.", "azure.risk"),
        Source("Azure activity log", "Export each subscription's activity log to an event hub, and ship it.", "azure.activity"),
        Source("Microsoft 365 audit log", "Turn on auditing, and poll the Management Activity API with a shipper.", "m365.audit"),
        Source("Google Cloud audit logs", "Route the audit logs to Pub/Sub, and ship them.", "gcp.audit"),
        Source("Google Workspace audit logs", "Poll the Reports API with a shipper.", "google.workspace"),
        Source("Okta System Log", "Poll the System Log API with a shipper.", "okta.system"),
        Source("Duo logs", "Send the authentication and administrator logs with Duo Log Sync.", "duo"),
        Source("GitHub audit log", "Stream the audit log to S3 or an event hub, and ship it.", "github.audit"),
        Source("Kubernetes audit log", "Give the API server an audit policy, and ship its log.", "kubernetes.audit"),
    ];

    private static LogSetting Audit(string what, string subcategory, params int[] ids) =>
        Windows($"Audit {what}", $"In the advanced audit policy, enable {subcategory}.", "Security", ids);

    private static LogSetting Sysmon(string what, string element, params int[] ids) =>
        Windows($"Sysmon {what}", $"Run Sysmon with {element} in its configuration, and ship its channel.",
            "Microsoft-Windows-Sysmon/Operational", ids);

    private static LogSetting Channel(string name, params int[] ids) =>
        Windows($"Channel {name}", "Enable this event log channel, and ship it.", name, ids);

    // The parsers decide what these events become, so that this list need not repeat their tables.
    private static LogSetting Windows(string name, string step, string channel, params int[] ids) =>
        new(name, step, [.. ids.Select(id => WindowsKind(channel, id))]);

    private static EventKind WindowsKind(string channel, int id) =>
        KindOf($$"""{"EventTime":"2026-12-01 10:00:00","Hostname":"pc","Channel":"{{channel}}","EventID":{{id}}}""");

    private static LogSetting Auditd(string name, string category, params string[] actions) => new(
        name,
        "Load the rules of \"massif sources audit-rules\", and ship audit.log.",
        [.. actions.Select(action => new EventKind("auditd", category, action, Code: "", Channel: ""))]);

    private static LogSetting Source(string name, string step, params string[] datasets)
    {
        var examples = ParserSet.Standard.Files.Where(file => datasets.Contains(file.Dataset.Text))
            .SelectMany(file => file.Examples).Select(one => KindOf(one.Example.Line)).Distinct();
        return new(name, step, [.. examples.Where(kind => !Array.Exists(Settings, setting => setting.IsShownBy(kind)))], IsSource: true);
    }

    private static EventKind KindOf(string line) => EventKind.Of(new ExampleLine(line));
}
