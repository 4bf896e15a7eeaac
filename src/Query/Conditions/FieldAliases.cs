using System.Collections.Frozen;

namespace Massif.Query;

/// <summary>The names that Splunk, Windows and applications use for fields of the schema, in any letter case.</summary>
/// <remarks>They decide what rules match, so a released level fixes them.</remarks>
public static class FieldAliases
{
    private static readonly FrozenDictionary<string, string[]> Targets = new (string Aliases, string Fields)[]
    {
        ("host hostname computer computername dvc", "host.name"),
        ("user username user_name account_name", "user.name"),
        ("targetusername", "labels.target_user"),
        ("src_user subjectusername", "source.user.name"),
        ("dest_user", "destination.user.name"),
        ("src src_host", "source.ip source.domain"),
        ("src_ip srcip clientip client_ip ipaddress source_network_address", "source.ip"),
        ("src_port srcport", "source.port"),
        ("dest dst dest_host", "destination.ip destination.domain"),
        ("dest_ip dst_ip dstip", "destination.ip"),
        ("dest_port dst_port dstport", "destination.port"),
        ("eventcode eventid event_id signature_id", "event.code"),
        ("action", "event.action"),
        ("level loglevel log_level levelname lvl severity", "log.level"),
        ("msg", "message"),
        ("app program process_name", "process.name"),
        ("image newprocessname", "process.executable"),
        ("parentimage parentprocessname", "process.parent.executable"),
        ("commandline", "process.command_line"),
        ("service", "service.name"),
        ("container", "container.name"),
        ("namespace", "orchestrator.namespace"),
        ("pod", "orchestrator.resource.name"),
        ("status status_code", "http.response.status_code"),
        ("method http_method", "labels.method http.request.method"),
        ("uri_path", "url.path"),
        ("useragent http_user_agent", "user_agent.original"),
        ("index", "massif.channel"),
        ("sourcetype", "event.dataset"),
        ("source", "labels.file"),
    }.SelectMany(row => row.Aliases.Split(' ').Select(alias => KeyValuePair.Create(alias, row.Fields.Split(' '))))
        .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets the aliases in lowercase.</summary>
    public static IEnumerable<string> Names => Targets.Keys;

    /// <summary>Returns the full names of what an alias stands for, beginning with an event's own label; null if it is no alias.</summary>
    public static IReadOnlyList<string>? FieldsOf(string name) => name switch
    {
        "_time" => ["@timestamp"],
        "_raw" => ["event.original"],
        _ => Targets.TryGetValue(name, out var fields) ? [.. fields.Prepend(ConditionField.LabelPrefix + name).Distinct()] : null,
    };

    /// <summary>Returns whether a name is <c>log.level</c>, one of its other names, or the label that such an alias also reads.</summary>
    internal static bool HoldsLevels(string name)
    {
        var bare = name.StartsWith(ConditionField.LabelPrefix, StringComparison.Ordinal) ? name[ConditionField.LabelPrefix.Length..] : name;
        return name is "log.level" or "log.syslog.severity.name" || Targets.GetValueOrDefault(bare) is ["log.level"];
    }

    /// <summary>Returns the places of an alias, of which the first present has its value; null if it is no alias.</summary>
    internal static FieldSources? SourcesOf(string name) =>
        Targets.ContainsKey(name) ? new([.. FieldsOf(name)!.SelectMany(field => FieldSources.Of(field)!.Fields)]) : null;
}
