using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Structured;

/// <summary>The naming convention of a field, in the order of precedence.</summary>
internal enum Convention : byte
{
    Ecs,

    /// <summary>OpenTelemetry's semantic conventions, and other dotted names that cannot be mistaken.</summary>
    Alias,

    /// <summary>A variable of nginx, which counts only in the record of a request.</summary>
    Nginx,

    /// <summary>An ordinary word, which counts only there too.</summary>
    Request,
}

/// <summary>The field of the schema for a name.</summary>
internal readonly record struct SchemaName(EventField Field, Convention Convention);

/// <summary>The names in structured logs that fill the schema.</summary>
/// <remarks>No name leads to the dataset, tags, channel, <c>massif.*</c> or <c>log.source.*</c>, so a line cannot forge them.</remarks>
public static class SchemaNames
{
    private static readonly (EventField Field, string Aliases, string Nginx, string Request)[] Others =
    [
        (EventField.SourceAddress, "client.ip client.address source.address http.client_ip httpRequest.remoteIp data.srcip",
            "remote_addr", "remote_ip client_ip downstream_remote_address"),
        (EventField.SourcePort, "client.port data.srcport", "", "remote_port"),
        (EventField.DestinationAddress, "server.ip server.address destination.address data.dstip", "", "server_addr"),
        (EventField.DestinationPort, "server.port data.dstport", "", "server_port"),
        (EventField.UserName, "", "", "remote_user"),
        (EventField.UserId, "enduser.id", "", ""),
        (EventField.Protocol, "network.protocol.name", "", ""),
        (EventField.HttpMethod, "http.method httpRequest.requestMethod", "request_method", "method"),
        (EventField.HttpStatus, "http.status_code httpRequest.status", "", "status status_code response_code response_status"),
        (EventField.HttpReferrer, "httpRequest.referer", "http_referer http_referrer", "referer referrer"),
        (EventField.UserAgent, "http.user_agent httpRequest.userAgent", "http_user_agent", "user_agent"),
        (EventField.UrlDomain, "", "", "host vhost http_host authority"),
        (EventField.UrlPath, "url.full url.original http.url http.target httpRequest.requestUrl", "request_uri", "request uri path url"),
        (EventField.UrlQuery, "", "", "args query_string request_query"),
        (EventField.NetworkBytes, "", "body_bytes_sent", "bytes_sent"),
        (EventField.ProcessExecutable, "process.executable.path", "", ""),
        (EventField.ContainerName, "k8s.container.name", "", ""),
    ];

    // OpenTelemetry's exporters for files and consoles nest the attributes.
    private static readonly string[] Prefixes = ["", "attributes.", "Attributes.", "resource.", "Resource.", "resource.attributes."];

    private static readonly NameTable<SchemaName?> ByName = new(All().Select(row => (row.Name, (SchemaName?)row.Meaning)));

    /// <summary>Returns the fields that can hold the value of a label, or a part of it.</summary>
    public static EventField[] FieldsOf(ReadOnlySpan<byte> label) => Of(label) switch
    {
        null => [],
        { Field: EventField.UrlPath, Convention: not Convention.Ecs } => [EventField.UrlDomain, EventField.UrlPath, EventField.UrlQuery],
        { Field: var field } => [field],
    };

    /// <summary>Returns the meaning of a name; null if it is only a label.</summary>
    internal static SchemaName? Of(ReadOnlySpan<byte> name) => ByName.Find(name);

    private static IEnumerable<(string Name, SchemaName Meaning)> All() => ForbiddenFields.OfContent
        .SelectMany(field => Rows(FieldNames.NameOf(field), field, Convention.Ecs))
        .Concat(Others.SelectMany(row => Rows(row.Aliases, row.Field, Convention.Alias)))
        .SelectMany(row => Prefixes.Select(prefix => (prefix + row.Name, row.Meaning)))
        .Concat(Others.SelectMany(row => Rows(row.Nginx, row.Field, Convention.Nginx)))
        .Concat(Others.SelectMany(row => Rows(row.Request, row.Field, Convention.Request)));

    private static IEnumerable<(string Name, SchemaName Meaning)> Rows(string names, EventField field, Convention convention) =>
        names.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(name => (name, new SchemaName(field, convention)));
}
