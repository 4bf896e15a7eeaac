namespace Massif.Events;

/// <summary>
/// The fields of an event. Numbers below 64 are bits of the binary form's field mask and never change.
/// </summary>
public enum EventField : byte
{
    /// <summary>The host name in the message (text).</summary>
    Host = 0,

    /// <summary>Application name or tag (text).</summary>
    App = 1,

    /// <summary>Process id as in the message (text).</summary>
    ProcId = 2,

    /// <summary>RFC 5424 MSGID (text).</summary>
    MsgId = 3,

    /// <summary>RFC 5424 structured data as in the message (text; see <see cref="StructuredDataReader"/>).</summary>
    StructuredData = 4,

    /// <summary>The message (text).</summary>
    Message = 5,

    /// <summary>The time as written in the line (text).</summary>
    TimestampText = 6,

    /// <summary>Address of the sender as seen by the edge, not taken from the message.</summary>
    PeerAddress = 7,

    /// <summary>Port of that sender.</summary>
    PeerPort = 8,

    /// <summary>Subject of that sender's TLS certificate (text).</summary>
    PeerSubject = 9,

    /// <summary>Account concerned (text).</summary>
    UserName = 10,

    /// <summary>Address from which the action came.</summary>
    SourceAddress = 11,

    /// <summary>Port from which the action came.</summary>
    SourcePort = 12,

    /// <summary>Host name from which the action came, if the message has no address (text).</summary>
    SourceHost = 13,

    /// <summary>Account that performed the action (text).</summary>
    SourceUser = 14,

    /// <summary>Hardware address from which the action came (text).</summary>
    SourceMac = 15,

    /// <summary>Address to which the action was directed.</summary>
    DestinationAddress = 16,

    /// <summary>Port to which the action was directed.</summary>
    DestinationPort = 17,

    /// <summary>Host name to which the action was directed (text).</summary>
    DestinationHost = 18,

    /// <summary>Account to which the action was directed, if it differs from <see cref="UserName"/> (text).</summary>
    DestinationUser = 19,

    /// <summary>Hardware address to which the action was directed (text).</summary>
    DestinationMac = 20,

    /// <summary>Application protocol (text).</summary>
    Protocol = 21,

    /// <summary>Authentication method (text).</summary>
    Method = 22,

    /// <summary>1 if the account does not exist, 0 if it does.</summary>
    InvalidUser = 23,

    /// <summary>Time of the first event of an aggregated event.</summary>
    TimeFirst = 24,

    /// <summary>Time of the last event of an aggregated event.</summary>
    TimeLast = 25,

    /// <summary>Why it happened (text).</summary>
    Reason = 26,

    /// <summary>Number or name of the event at its source (text).</summary>
    Code = 27,

    /// <summary>Host in a URL (text).</summary>
    UrlDomain = 28,

    /// <summary>Path in a URL (text).</summary>
    UrlPath = 29,

    /// <summary>Query in a URL (text).</summary>
    UrlQuery = 30,

    /// <summary>Method of an HTTP request (text).</summary>
    HttpMethod = 31,

    /// <summary>Status of an HTTP response (number).</summary>
    HttpStatus = 32,

    /// <summary>Page that led to an HTTP request (text).</summary>
    HttpReferrer = 33,

    /// <summary>Program that sent a request (text).</summary>
    UserAgent = 34,

    /// <summary>Number or identifier of the account (text).</summary>
    UserId = 35,

    /// <summary>Domain of the account (text).</summary>
    UserDomain = 36,

    /// <summary>Group of accounts (text).</summary>
    GroupName = 37,

    /// <summary>Id of the process that the event is about (number).</summary>
    ProcessPid = 38,

    /// <summary>Path of its program (text).</summary>
    ProcessExecutable = 39,

    /// <summary>Its program and arguments (text).</summary>
    ProcessCommandLine = 40,

    /// <summary>Path of the program that started it (text).</summary>
    ProcessParent = 41,

    /// <summary>Path of a file (text).</summary>
    FilePath = 42,

    /// <summary>Name of a service (text).</summary>
    ServiceName = 43,

    /// <summary>Rule or signature of the device that reports (text).</summary>
    RuleName = 44,

    /// <summary>Number of that rule (text).</summary>
    RuleId = 45,

    /// <summary>Name that was asked for (text).</summary>
    DnsQuestion = 46,

    /// <summary>Type of the record that was asked for (text).</summary>
    DnsType = 47,

    /// <summary>Answer to the question (text).</summary>
    DnsResponse = 48,

    /// <summary>Bytes transferred; at most 4 GiB - 1 (number).</summary>
    NetworkBytes = 49,

    /// <summary>Interface through which it came (text).</summary>
    IngressInterface = 50,

    /// <summary>Interface through which it left (text).</summary>
    EgressInterface = 51,

    /// <summary>Sender of a mail (text).</summary>
    EmailFrom = 52,

    /// <summary>Receiver of a mail (text).</summary>
    EmailTo = 53,

    /// <summary>Identifier of a mail (text).</summary>
    EmailId = 54,

    /// <summary>Identifier of a container (text).</summary>
    ContainerId = 55,

    /// <summary>Name of a container (text).</summary>
    ContainerName = 56,

    /// <summary>Image of a container (text).</summary>
    ContainerImage = 57,

    // Bit 61 is EventFormat.TagsBit.

    /// <summary>The channel (text; see <see cref="EventChannel"/>). An event of the default channel does not store it.</summary>
    Channel = 62,

    /// <summary>All other values that a parser found (see <see cref="AttributeReader"/>).</summary>
    Attributes = 63,

    /// <summary>The time in the line; absent if the line has none.</summary>
    Time = 64,

    /// <summary>The edge's trusted time.</summary>
    TimeObserved = 65,

    /// <summary>Quality of the trusted time (word).</summary>
    TimeQuality = 66,

    /// <summary>Largest error of the trusted time in microseconds; absent if it has no limit.</summary>
    TimeError = 67,

    /// <summary>Offset of the time in the line from UTC in minutes; absent if the line has none.</summary>
    TimeOffset = 68,

    /// <summary>Syslog facility, 0..23.</summary>
    Facility = 69,

    /// <summary>Syslog severity, 0 (emergency) .. 7 (debug).</summary>
    Severity = 70,

    /// <summary>Name of the severity (word).</summary>
    Level = 71,

    /// <summary>Category (word).</summary>
    Category = 72,

    /// <summary>Action (text; an <see cref="EventWord"/>).</summary>
    Action = 73,

    /// <summary>Outcome (word).</summary>
    Outcome = 74,

    /// <summary>Recognised kind of source (text; an <see cref="EventWord"/>).</summary>
    Dataset = 75,

    /// <summary>Parser of the header (word).</summary>
    Parser = 76,

    /// <summary>Name of the parser that read the message (text; an <see cref="EventWord"/>).</summary>
    ParserName = 83,

    /// <summary>Version of the parser.</summary>
    ParserVersion = 77,

    /// <summary>Confidence of the recognition, in percent.</summary>
    Confidence = 78,

    /// <summary>How many events this one represents; 1 if it is not aggregated.</summary>
    Count = 79,

    /// <summary>How the event reached the edge (word).</summary>
    Transport = 80,

    /// <summary>The flags, and the <see cref="EventTags"/> of a pipeline (set of words).</summary>
    Flags = 81,

    /// <summary>The bytes as received.</summary>
    Original = 82,

    /// <summary>By how many milliseconds it missed its deadline (see <see cref="Lateness"/>); absent if it did not. Never stored.</summary>
    Late = 84,
}

/// <summary>How to read the value of a field.</summary>
public enum FieldKind : byte
{
    /// <summary>UTF-8 text from the message: <see cref="EventView.Text"/>.</summary>
    Text,

    /// <summary>An IP address: <see cref="EventView.TryGetAddress"/>.</summary>
    Address,

    /// <summary>A number: <see cref="EventView.TryGetNumber"/>.</summary>
    Number,

    /// <summary>Nanoseconds since 1970 UTC: <see cref="EventView.TryGetNumber"/>.</summary>
    Time,

    /// <summary>One word of a closed list: <see cref="EventView.Text"/>.</summary>
    Word,

    /// <summary>A set of words: <see cref="EventView.Flags"/>.</summary>
    Set,

    /// <summary>A list of attributes: <see cref="EventView.Attributes"/>.</summary>
    Attributes,
}
