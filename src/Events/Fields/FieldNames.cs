namespace Massif.Events;

/// <summary>Field names of the Elastic Common Schema, and names of Massif where ECS has none. Rules, JSON and the API use them.</summary>
public static class FieldNames
{
    private static readonly (EventField Field, string Name, FieldKind Kind)[] Table =
    [
        (EventField.Time, "@timestamp", FieldKind.Time),
        (EventField.TimeObserved, "event.created", FieldKind.Time),
        (EventField.TimeQuality, "massif.time.quality", FieldKind.Word),
        (EventField.TimeError, "massif.time.error_us", FieldKind.Number),
        (EventField.TimeOffset, "massif.time.offset_minutes", FieldKind.Number),
        (EventField.TimestampText, "massif.time.raw", FieldKind.Text),
        (EventField.Late, "massif.time.late_ms", FieldKind.Number),
        (EventField.Category, "event.category", FieldKind.Word),
        (EventField.Action, "event.action", FieldKind.Text),
        (EventField.Outcome, "event.outcome", FieldKind.Word),
        (EventField.Dataset, "event.dataset", FieldKind.Text),
        (EventField.Parser, "event.module", FieldKind.Word),
        (EventField.ParserName, "massif.parser.name", FieldKind.Text),
        (EventField.ParserVersion, "massif.parser.version", FieldKind.Number),
        (EventField.Confidence, "massif.parser.confidence_percent", FieldKind.Number),
        (EventField.Severity, "log.syslog.severity.code", FieldKind.Number),
        (EventField.Level, "log.level", FieldKind.Word),
        (EventField.Facility, "log.syslog.facility.code", FieldKind.Number),
        (EventField.Host, "host.name", FieldKind.Text),
        (EventField.App, "process.name", FieldKind.Text),
        (EventField.ProcId, "log.syslog.procid", FieldKind.Text),
        (EventField.MsgId, "log.syslog.msgid", FieldKind.Text),
        (EventField.StructuredData, "log.syslog.structured_data", FieldKind.Text),
        (EventField.UserName, "user.name", FieldKind.Text),
        (EventField.SourceAddress, "source.ip", FieldKind.Address),
        (EventField.SourcePort, "source.port", FieldKind.Number),
        (EventField.SourceHost, "source.domain", FieldKind.Text),
        (EventField.SourceUser, "source.user.name", FieldKind.Text),
        (EventField.SourceMac, "source.mac", FieldKind.Text),
        (EventField.DestinationAddress, "destination.ip", FieldKind.Address),
        (EventField.DestinationPort, "destination.port", FieldKind.Number),
        (EventField.DestinationHost, "destination.domain", FieldKind.Text),
        (EventField.DestinationUser, "destination.user.name", FieldKind.Text),
        (EventField.DestinationMac, "destination.mac", FieldKind.Text),
        (EventField.Protocol, "network.protocol", FieldKind.Text),
        (EventField.Transport, "network.transport", FieldKind.Word),
        (EventField.PeerAddress, "log.source.address", FieldKind.Address),
        (EventField.PeerPort, "log.source.port", FieldKind.Number),
        (EventField.PeerSubject, "log.source.tls.subject", FieldKind.Text),
        (EventField.Method, "labels.method", FieldKind.Text),
        (EventField.InvalidUser, "labels.invalid_user", FieldKind.Number),
        (EventField.Reason, "event.reason", FieldKind.Text),
        (EventField.Code, "event.code", FieldKind.Text),
        (EventField.UrlDomain, "url.domain", FieldKind.Text),
        (EventField.UrlPath, "url.path", FieldKind.Text),
        (EventField.UrlQuery, "url.query", FieldKind.Text),
        (EventField.HttpMethod, "http.request.method", FieldKind.Text),
        (EventField.HttpStatus, "http.response.status_code", FieldKind.Number),
        (EventField.HttpReferrer, "http.request.referrer", FieldKind.Text),
        (EventField.UserAgent, "user_agent.original", FieldKind.Text),
        (EventField.UserId, "user.id", FieldKind.Text),
        (EventField.UserDomain, "user.domain", FieldKind.Text),
        (EventField.GroupName, "group.name", FieldKind.Text),
        (EventField.ProcessPid, "process.pid", FieldKind.Number),
        (EventField.ProcessExecutable, "process.executable", FieldKind.Text),
        (EventField.ProcessCommandLine, "process.command_line", FieldKind.Text),
        (EventField.ProcessParent, "process.parent.executable", FieldKind.Text),
        (EventField.FilePath, "file.path", FieldKind.Text),
        (EventField.ServiceName, "service.name", FieldKind.Text),
        (EventField.RuleName, "rule.name", FieldKind.Text),
        (EventField.RuleId, "rule.id", FieldKind.Text),
        (EventField.DnsQuestion, "dns.question.name", FieldKind.Text),
        (EventField.DnsType, "dns.question.type", FieldKind.Text),
        (EventField.DnsResponse, "dns.response_code", FieldKind.Text),
        (EventField.NetworkBytes, "network.bytes", FieldKind.Number),
        (EventField.IngressInterface, "observer.ingress.interface.name", FieldKind.Text),
        (EventField.EgressInterface, "observer.egress.interface.name", FieldKind.Text),
        (EventField.EmailFrom, "email.from.address", FieldKind.Text),
        (EventField.EmailTo, "email.to.address", FieldKind.Text),
        (EventField.EmailId, "email.message_id", FieldKind.Text),
        (EventField.ContainerId, "container.id", FieldKind.Text),
        (EventField.ContainerName, "container.name", FieldKind.Text),
        (EventField.ContainerImage, "container.image.name", FieldKind.Text),
        (EventField.Channel, "massif.channel", FieldKind.Text),
        (EventField.Count, "massif.count", FieldKind.Number),
        (EventField.TimeFirst, "event.start", FieldKind.Time),
        (EventField.TimeLast, "event.end", FieldKind.Time),
        (EventField.Flags, "tags", FieldKind.Set),
        (EventField.Attributes, "labels", FieldKind.Attributes),
        (EventField.Message, "message", FieldKind.Text),
        (EventField.Original, "event.original", FieldKind.Text),
    ];

    // Alternative names in ECS for the same value.
    private static readonly (string Name, EventField Field)[] Aliases =
    [
        ("log.syslog.hostname", EventField.Host),
        ("log.syslog.appname", EventField.App),
    ];

    private static readonly Dictionary<string, EventField> ByName = Table
        .Select(row => (row.Name, row.Field)).Concat(Aliases)
        .ToDictionary(row => row.Name, row => row.Field, StringComparer.Ordinal);

    private static readonly string[] NameByField = IndexByField(row => row.Name, "");
    private static readonly FieldKind[] KindByField = IndexByField(row => row.Kind, FieldKind.Text);

    /// <summary>Gets all fields in output order.</summary>
    public static IReadOnlyList<EventField> All { get; } = [.. Table.Select(row => row.Field)];

    /// <summary>Returns the name of a field.</summary>
    public static string NameOf(EventField field) => NameByField[(int)field];

    /// <summary>Returns how to read the values of a field.</summary>
    public static FieldKind KindOf(EventField field) => KindByField[(int)field];

    /// <summary>Returns whether the field is in the header, which many events have in common.</summary>
    public static bool IsInHeader(EventField field) => field is EventField.Action or EventField.Dataset or EventField.ParserName;

    /// <summary>Returns whether the value of a text field may be a part of the raw line, which need not be there.</summary>
    public static bool MayBeInLine(EventField field) => !IsInHeader(field) && field != EventField.Channel;

    /// <summary>Finds a field by its name.</summary>
    public static bool TryParse(string name, out EventField field) => ByName.TryGetValue(name, out field);

    private static T[] IndexByField<T>(Func<(EventField Field, string Name, FieldKind Kind), T> value, T none)
    {
        var index = new T[byte.MaxValue + 1];
        Array.Fill(index, none);
        foreach (var row in Table) index[(int)row.Field] = value(row);
        return index;
    }
}
