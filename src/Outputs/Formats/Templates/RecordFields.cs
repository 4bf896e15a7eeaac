using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats.Templates;

/// <summary>The template fields of records other than events. A value is a string or a long; times are in nanoseconds.</summary>
internal static class RecordFields
{
    /// <summary>Gets the fields that are not in <see cref="FieldNames"/>.</summary>
    public static IReadOnlyList<string> OwnNames { get; } =
    [
        "event.id", "event.kind", "event.severity", "observer.version", "massif.pipeline_tags", "massif.summary", "rule.version",
        "rule.description", "threat.framework", "threat.technique.id", "threat.technique.subtechnique.id", "massif.alarm.id",
        "massif.alarm.revision", "massif.alarm.severity", "massif.alarm.count", "massif.alarm.edges", "massif.change.kind",
        "massif.fault.node", "massif.fault.kind", "massif.fault.reported_by", "massif.fault.proved", "rule.author", OrderMark.Name,
    ];

    /// <summary>Returns the fields of an alarm, including those of its key.</summary>
    public static Dictionary<string, object> Of(Alarm alarm)
    {
        var fields = Common("alert", Descriptions.IdOf(alarm), alarm.Last, Scales.SyslogOf(alarm.Severity), Descriptions.TextOf(alarm));
        (fields["message"], fields["rule.name"]) = (Descriptions.TitleOf(alarm), alarm.Title);
        if (Descriptions.IsWithdrawn(alarm)) fields["event.action"] = Descriptions.WithdrawalOf(alarm);
        (fields["rule.id"], fields["rule.version"]) = (alarm.RuleId, (long)alarm.RuleVersion);
        (fields["event.start"], fields["event.end"]) = (alarm.First, alarm.Last);
        fields["event.severity"] = (long)EcsAlarm.SeverityOf(alarm);
        fields["massif.alarm.id"] = alarm.Id.ToString();
        fields["massif.alarm.revision"] = (long)alarm.Revision;
        fields["massif.alarm.severity"] = Configuration.YamlMap.Word(alarm.Severity);
        fields["massif.alarm.count"] = alarm.Count;
        if (alarm.Description.Length > 0) fields["rule.description"] = alarm.Description;
        if (alarm.Author.Length > 0) fields["rule.author"] = alarm.Author;
        AddList(fields, "massif.alarm.edges", alarm.Edges);
        AddList(fields, "threat.technique.id", EcsAlarm.TechniquesOf(alarm));
        AddList(fields, "threat.technique.subtechnique.id", EcsAlarm.SubtechniquesOf(alarm));
        if (fields.ContainsKey("threat.technique.id")) fields["threat.framework"] = EcsAlarm.Framework;
        foreach (var (name, value) in alarm.Key)
        {
            var isKnown = FieldNames.TryParse(name, out var field);
            var isNumber = isKnown && FieldNames.KindOf(field) is FieldKind.Number or FieldKind.Time;
            fields.TryAdd(
                isKnown ? FieldNames.NameOf(field) : name,
                isNumber && long.TryParse(value, System.Globalization.CultureInfo.InvariantCulture, out var number) ? number : value);
        }

        return fields;
    }

    /// <summary>Returns the fields of an operator's decision.</summary>
    public static Dictionary<string, object> Of(PastDecision decision)
    {
        var fields = Common(
            "event", Descriptions.IdOf(decision), Descriptions.TimeOf(decision), Scales.ChangeSeverity, Descriptions.TextOf(decision));
        (fields["event.category"], fields["event.action"]) = ("configuration", $"{decision.Kind}-changed");
        (fields["user.name"], fields["massif.change.kind"]) = (decision.Operator, decision.Kind);
        return fields;
    }

    /// <summary>Returns the fields of a node fault.</summary>
    public static Dictionary<string, object> Of(NodeFault fault)
    {
        var fields = Common("alert", fault.Id, fault.Time, Scales.FaultSeverity, Descriptions.TextOf(fault));
        fields["event.action"] = "node-fault";
        (fields["massif.fault.node"], fields["massif.fault.kind"]) = (fault.Node, fault.Kind);
        fields["massif.fault.proved"] = fault.IsProved ? "true" : "false";
        AddList(fields, "massif.fault.reported_by", fault.ReportedBy);
        return fields;
    }

    /// <summary>Returns the fields of a gap.</summary>
    public static Dictionary<string, object> Of(OutputGap gap)
    {
        var fields = Common("event", gap.Id, gap.Time, Scales.GapSeverity, Descriptions.TextOf(gap));
        fields["event.action"] = "output-gap";
        return fields;
    }

    private static Dictionary<string, object> Common(string kind, string id, long time, int severity, string text) => new()
    {
        ["event.id"] = id,
        ["event.kind"] = kind,
        ["@timestamp"] = time,
        ["event.created"] = time,
        ["log.syslog.severity.code"] = (long)severity,
        ["log.level"] = EventText.Decode(EventWords.OfSeverity(severity)),
        ["observer.version"] = Scales.Version,
        ["message"] = text,
        ["massif.summary"] = text,
    };

    private static void AddList(Dictionary<string, object> fields, string name, IEnumerable<string> values)
    {
        if (string.Join(',', values) is { Length: > 0 } text) fields[name] = text;
    }
}
