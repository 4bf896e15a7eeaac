namespace Massif.Events;

/// <summary>
/// Flags of an event, from the closed list of the event schema. A flag never causes an event to be dropped. Bit numbers are part of
/// the binary form and never change; a new flag gets the next free bit.
/// </summary>
/// <remarks>
/// Two words of the list in the schema are not here, because they describe a connection: a closed connection and a protocol error of
/// RELP. One bit is free. After that, the binary form needs a second word of flags.
/// </remarks>
[Flags]
public enum EventFlags : ulong
{
    /// <summary>Nothing unusual.</summary>
    None = 0,

    /// <summary>No PRI: facility 1, severity 5 are assumed (RFC 3164 section 4.3.3).</summary>
    NoPri = 1UL << 0,

    /// <summary>An invalid PRI (above 191, not closed, or empty). The whole text becomes the message.</summary>
    BadPri = 1UL << 1,

    /// <summary>A PRI with a leading zero, which RFC 5424 section 6.2.1 does not allow.</summary>
    PriLeadingZero = 1UL << 2,

    /// <summary>No timestamp where the header has one.</summary>
    NoTimestamp = 1UL << 3,

    /// <summary>The NILVALUE in place of a timestamp (RFC 5424 section 6.2.3).</summary>
    NilTimestamp = 1UL << 4,

    /// <summary>A timestamp that is not a valid date, such as 30 February.</summary>
    BadTimestamp = 1UL << 5,

    /// <summary>The timestamp has no year. The edge has chosen it.</summary>
    YearAssumed = 1UL << 6,

    /// <summary>A year in an RFC 3164 timestamp.</summary>
    YearInTimestamp = 1UL << 7,

    /// <summary>No time zone, or an unknown one. The default of the listener was used.</summary>
    TimeZoneAssumed = 1UL << 8,

    /// <summary>The time zone is given by name.</summary>
    TimeZoneName = 1UL << 9,

    /// <summary>An ISO 8601 timestamp in an RFC 3164 header.</summary>
    IsoTimestamp = 1UL << 10,

    /// <summary>A timestamp in seconds since 1970.</summary>
    EpochTimestamp = 1UL << 11,

    /// <summary>A timestamp relative to the start of the device.</summary>
    UptimeTimestamp = 1UL << 12,

    /// <summary>A month name in unusual upper or lower case.</summary>
    TimestampCase = 1UL << 13,

    /// <summary>A lower-case T or Z (RFC 5424 section 6.2.3 requires upper case).</summary>
    TimestampLowercase = 1UL << 14,

    /// <summary>A day or hour of one digit without its padding.</summary>
    TimestampSingleDigit = 1UL << 15,

    /// <summary>More than six digits for fractions of a second (RFC 5424 section 6.2.3).</summary>
    TimestampFractionOver6 = 1UL << 16,

    /// <summary>The source reports that its clock is not synchronised.</summary>
    ClockUnsynced = 1UL << 17,

    /// <summary>No host name in the header.</summary>
    NoHost = 1UL << 18,

    /// <summary>A colon after the host name.</summary>
    HostColon = 1UL << 19,

    /// <summary>No tag in the header.</summary>
    NoTag = 1UL << 20,

    /// <summary>A tag with a process id but without a colon after it.</summary>
    TagNoColon = 1UL << 21,

    /// <summary>A space in the wrong place.</summary>
    ExtraSpace = 1UL << 22,

    /// <summary>Fields of an RFC 5424 header are missing before the text.</summary>
    MissingFields = 1UL << 23,

    /// <summary>The message ends inside its RFC 5424 header.</summary>
    TruncatedHeader = 1UL << 24,

    /// <summary>A field is longer than its standard allows, or a value was cut or left out because the event has no room for it.</summary>
    FieldOverLimit = 1UL << 25,

    /// <summary>A version of the syslog protocol other than 1.</summary>
    UnknownVersion = 1UL << 26,

    /// <summary>The header has the text "Message forwarded from host:" of AIX.</summary>
    AixForwarded = 1UL << 27,

    /// <summary>No structured data in an RFC 5424 header.</summary>
    MissingStructuredData = 1UL << 28,

    /// <summary>Structured data that does not follow RFC 5424 section 6.3. It remains in the message.</summary>
    BadStructuredData = 1UL << 29,

    /// <summary>The same SD-ID occurs twice.</summary>
    DuplicateStructuredDataId = 1UL << 30,

    /// <summary>An unescaped ] in a parameter value.</summary>
    UnescapedBracket = 1UL << 31,

    /// <summary>A byte order mark before the message text, as RFC 5424 section 6.4 requires; removed.</summary>
    Bom = 1UL << 32,

    /// <summary>A byte order mark before the whole message; removed.</summary>
    LeadingBom = 1UL << 33,

    /// <summary>Text that is not UTF-8. It is shown with replacement characters, and the bytes are kept.</summary>
    InvalidUtf8 = 1UL << 34,

    /// <summary>Control characters in the message.</summary>
    ControlChars = 1UL << 35,

    /// <summary>A message with several lines.</summary>
    Multiline = 1UL << 36,

    /// <summary>LF, CR LF or NUL was removed from the end.</summary>
    TrailerStripped = 1UL << 37,

    /// <summary>The message is empty.</summary>
    Empty = 1UL << 38,

    /// <summary>A delimiter between frames that does not end a frame.</summary>
    StrayDelimiter = 1UL << 39,

    /// <summary>Bytes on the connection that match neither framing of RFC 6587.</summary>
    FramingError = 1UL << 40,

    /// <summary>Reading continued at the next plausible start of a frame.</summary>
    Resync = 1UL << 41,

    /// <summary>LF framing over TLS (RFC 5425 section 4.3 allows only octet counting).</summary>
    NonconformantFraming = 1UL << 42,

    /// <summary>The connection ended inside this frame.</summary>
    Unterminated = 1UL << 43,

    /// <summary>The frame was cut at the limit of the listener.</summary>
    Truncated = 1UL << 44,

    /// <summary>The announced or actual length is above the limit of the listener.</summary>
    Oversize = 1UL << 45,

    /// <summary>The sender may have sent this event before, after a reconnect.</summary>
    PossibleDuplicate = 1UL << 46,

    /// <summary>The body has the ArcSight Common Event Format.</summary>
    Cef = 1UL << 47,

    /// <summary>The body has the QRadar Log Event Extended Format.</summary>
    Leef = 1UL << 48,

    /// <summary>The body is JSON after the Lumberjack cookie @cee:.</summary>
    Cee = 1UL << 49,

    /// <summary>The body is a JSON object.</summary>
    Json = 1UL << 50,

    /// <summary>The body is a list of key=value pairs.</summary>
    KeyValue = 1UL << 51,

    /// <summary>The body is a Windows event in the format of the Snare agent.</summary>
    Snare = 1UL << 52,

    /// <summary>A regular mark message of a syslog daemon, which shows that it is running.</summary>
    Mark = 1UL << 53,

    /// <summary>The message represents several equal ones; see the count.</summary>
    Repeat = 1UL << 54,

    /// <summary>Received by a replay listener: the time in the line is the event time.</summary>
    Replayed = 1UL << 55,

    /// <summary>The event came after its deadline, or later than its order allows.</summary>
    Late = 1UL << 56,

    /// <summary>The time in the line is in the future, so the event has that of its receipt (<see cref="FutureTime"/>).</summary>
    Future = 1UL << 57,

    /// <summary>The wall clock of the edge stepped. Trusted time stopped or jumped at this event.</summary>
    ClockStep = 1UL << 58,

    /// <summary>The event was selected by sampling.</summary>
    Sampled = 1UL << 59,

    /// <summary>The event represents several; see count, first and last time.</summary>
    Aggregated = 1UL << 60,

    /// <summary>Some fields were anonymised.</summary>
    Anonymised = 1UL << 61,

    /// <summary>
    /// The line is about a login attempt that another line also reports, for example a PAM line of sshd. Rules that count attempts
    /// should ignore it.
    /// </summary>
    SameAttempt = 1UL << 62,
}
