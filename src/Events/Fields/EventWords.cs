namespace Massif.Events;

/// <summary>The quality of the clock behind a trusted time (MASSIF D5.1.1 section 2.2.4).</summary>
public enum TimeQuality : byte
{
    /// <summary>Synchronised: the clock daemon gives a limit for the error.</summary>
    Sync,

    /// <summary>Was synchronised: the limit grows with the drift since then.</summary>
    Holdover,

    /// <summary>Not synchronised: the error has no limit.</summary>
    Unsync,
}

/// <summary>How an event reached the edge.</summary>
public enum EventTransport : byte
{
    /// <summary>Not over a network.</summary>
    None,

    /// <summary>A datagram.</summary>
    Udp,

    /// <summary>A plain stream.</summary>
    Tcp,

    /// <summary>A stream under TLS.</summary>
    Tls,
}

/// <summary>ECS <c>event.category</c>: the general kind of event.</summary>
public enum EventCategory : byte
{
    /// <summary>Not classified.</summary>
    None,

    /// <summary>An authentication, successful or not.</summary>
    Authentication,

    /// <summary>A session began or ended.</summary>
    Session,

    /// <summary>A connection was opened or closed.</summary>
    Network,

    /// <summary>The state of a machine or of a Massif node.</summary>
    Host,

    /// <summary>A call of a programming interface.</summary>
    Api,

    /// <summary>A setting of a system changed, or is reported.</summary>
    Configuration,

    /// <summary>A database.</summary>
    Database,

    /// <summary>A driver of an operating system.</summary>
    Driver,

    /// <summary>Mail.</summary>
    Email,

    /// <summary>A file was created, changed, read or removed.</summary>
    File,

    /// <summary>Users, groups and their rights.</summary>
    Iam,

    /// <summary>A report of an intrusion detection system.</summary>
    IntrusionDetection,

    /// <summary>A library was loaded.</summary>
    Library,

    /// <summary>Harmful software.</summary>
    Malware,

    /// <summary>Software was installed, changed or removed.</summary>
    Package,

    /// <summary>A process.</summary>
    Process,

    /// <summary>The Windows registry.</summary>
    Registry,

    /// <summary>Threat intelligence.</summary>
    Threat,

    /// <summary>A weakness that was found.</summary>
    Vulnerability,

    /// <summary>A request to a web server or proxy.</summary>
    Web,
}

/// <summary>ECS <c>event.outcome</c>.</summary>
public enum EventOutcome : byte
{
    /// <summary>Not given.</summary>
    None,

    /// <summary>It succeeded.</summary>
    Success,

    /// <summary>It failed.</summary>
    Failure,

    /// <summary>The source reports that it does not know the outcome.</summary>
    Unknown,
}

/// <summary>ECS <c>event.module</c>: the parser that read the header.</summary>
public enum EventParser : byte
{
    /// <summary>No header was recognised.</summary>
    Raw,

    /// <summary>The BSD syslog format (RFC 3164) and its many variants.</summary>
    Rfc3164,

    /// <summary>The syslog protocol (RFC 5424).</summary>
    Rfc5424,

    /// <summary>Cisco IOS, IOS XR and ASA.</summary>
    Cisco,

    /// <summary>A record of the Linux kernel's message buffer.</summary>
    Kmsg,

    /// <summary>No parser: a Massif node created the event.</summary>
    Internal,

    /// <summary>No parser: the input knew host, program and time, for example from the journal.</summary>
    Input,
}

/// <summary>The words of the small enumerations, as UTF-8.</summary>
public static class EventWords
{
    /// <summary>Returns the word; empty for <see cref="EventCategory.None"/>.</summary>
    public static ReadOnlySpan<byte> Of(EventCategory category) => category switch
    {
        EventCategory.Authentication => "authentication"u8,
        EventCategory.Session => "session"u8,
        EventCategory.Network => "network"u8,
        EventCategory.Host => "host"u8,
        EventCategory.Api => "api"u8,
        EventCategory.Configuration => "configuration"u8,
        EventCategory.Database => "database"u8,
        EventCategory.Driver => "driver"u8,
        EventCategory.Email => "email"u8,
        EventCategory.File => "file"u8,
        EventCategory.Iam => "iam"u8,
        EventCategory.IntrusionDetection => "intrusion_detection"u8,
        EventCategory.Library => "library"u8,
        EventCategory.Malware => "malware"u8,
        EventCategory.Package => "package"u8,
        EventCategory.Process => "process"u8,
        EventCategory.Registry => "registry"u8,
        EventCategory.Threat => "threat"u8,
        EventCategory.Vulnerability => "vulnerability"u8,
        EventCategory.Web => "web"u8,
        _ => [],
    };

    /// <summary>Returns the word; empty for <see cref="EventOutcome.None"/>.</summary>
    public static ReadOnlySpan<byte> Of(EventOutcome outcome) => outcome switch
    {
        EventOutcome.Success => "success"u8,
        EventOutcome.Failure => "failure"u8,
        EventOutcome.Unknown => "unknown"u8,
        _ => [],
    };

    /// <summary>Returns the word.</summary>
    public static ReadOnlySpan<byte> Of(EventParser parser) => parser switch
    {
        EventParser.Rfc3164 => "rfc3164"u8,
        EventParser.Rfc5424 => "rfc5424"u8,
        EventParser.Cisco => "cisco"u8,
        EventParser.Kmsg => "kmsg"u8,
        EventParser.Internal => "internal"u8,
        EventParser.Input => "input"u8,
        _ => "raw"u8,
    };

    /// <summary>Returns the word.</summary>
    public static ReadOnlySpan<byte> Of(TimeQuality quality) => quality switch
    {
        TimeQuality.Sync => "sync"u8,
        TimeQuality.Holdover => "holdover"u8,
        _ => "unsync"u8,
    };

    /// <summary>Returns the word; empty for <see cref="EventTransport.None"/>.</summary>
    public static ReadOnlySpan<byte> Of(EventTransport transport) => transport switch
    {
        EventTransport.Udp => "udp"u8,
        EventTransport.Tcp => "tcp"u8,
        EventTransport.Tls => "tls"u8,
        _ => [],
    };

    /// <summary>Returns the name of a syslog severity (RFC 5424 section 6.2.1).</summary>
    public static ReadOnlySpan<byte> OfSeverity(int severity) => severity switch
    {
        0 => "emergency"u8,
        1 => "alert"u8,
        2 => "critical"u8,
        3 => "error"u8,
        4 => "warning"u8,
        5 => "notice"u8,
        6 => "informational"u8,
        7 => "debug"u8,
        _ => [],
    };
}
