using System.Collections.Immutable;
using Massif.Cep;
using Massif.Events;
using Massif.Query;

namespace Massif.Outputs.Formats;

/// <summary>The values of an alarm's top-level ECS fields.</summary>
internal static class EcsAlarm
{
    /// <summary>The value of <c>threat.framework</c>.</summary>
    public const string Framework = "MITRE ATT&CK";

    /// <summary>Returns <c>event.severity</c>. ECS leaves the scale open; these are the default risk scores of Elastic Security.</summary>
    public static int SeverityOf(Alarm alarm) => alarm.Severity switch
    {
        AlarmSeverity.Low => 21,
        AlarmSeverity.Medium => 47,
        AlarmSeverity.High => 73,
        _ => 99,
    };

    /// <summary>Returns the addresses, user and host in the key, each once and under its ECS name.</summary>
    public static IEnumerable<AlarmKeyField> EntitiesOf(Alarm alarm) => alarm.Key
        .Select(key => key with { Field = FieldNames.TryParse(key.Field, out var field) ? FieldNames.NameOf(field) : key.Field })
        .Where(key => key.Field switch
        {
            // A step of a rule can fill the key from another field, and a store rejects a document with an invalid address.
            "source.ip" or "destination.ip" => IpAddress.TryParse(key.Value, out _),
            _ => key.Field is "user.name" or "host.name",
        })
        .DistinctBy(key => key.Field);

    /// <summary>Returns <c>threat.technique.id</c>: T1110 for both T1110 and T1110.001.</summary>
    public static string[] TechniquesOf(Alarm alarm) => [.. AttackOf(alarm).Select(id => id.Split('.')[0]).Distinct()];

    /// <summary>Returns <c>threat.technique.subtechnique.id</c>.</summary>
    public static string[] SubtechniquesOf(Alarm alarm) =>
        [.. AttackOf(alarm).Where(id => id.Contains('.', StringComparison.Ordinal)).Distinct()];

    // A revoked ID stays next to its successor, because filters at the destination may use it.
    private static ImmutableArray<string> AttackOf(Alarm alarm) => BuiltInRule.All.Any(rule => rule.Id == alarm.RuleId)
        ? ["T1562.006", BuiltInRule.Technique]
        : [.. alarm.Techniques, .. AttackIds.Current(alarm.Techniques)];
}
