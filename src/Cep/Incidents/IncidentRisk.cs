using Massif.Query;

namespace Massif.Cep;

/// <summary>How urgent an incident is, 0 to 100. It is a sum, so that people can see where it comes from.</summary>
/// <param name="Severity">10 for low, 25 for medium, 45 for high, 60 for critical: the highest severity of an alarm.</param>
/// <param name="Rules">4 for each further rule that found something, at most 12.</param>
/// <param name="Techniques">2 for each technique of ATT&amp;CK, at most 8; T1110.001 and T1110.003 are one.</param>
/// <param name="Worth">5 for each step of worth above 1, at most 20: the highest of the assets concerned.</param>
public readonly record struct IncidentRisk(int Severity, int Rules, int Techniques, int Worth)
{
    /// <summary>The worth of what no asset names.</summary>
    public const int UnknownWorth = 2;

    /// <summary>Gets the sum.</summary>
    public int Sum => Severity + Rules + Techniques + Worth;

    /// <summary>Returns the risk of some alarms.</summary>
    /// <param name="alarms">The alarms, at least one.</param>
    /// <param name="assets">The assets.</param>
    public static IncidentRisk Of(IReadOnlyList<IncidentAlarm> alarms, Assets assets)
    {
        var severity = alarms.Max(alarm => alarm.Severity) switch
        {
            AlarmSeverity.Low => 10,
            AlarmSeverity.Medium => 25,
            AlarmSeverity.High => 45,
            _ => 60,
        };
        var rules = alarms.Select(alarm => alarm.Rule).Distinct(StringComparer.Ordinal).Count();
        var techniques = alarms.SelectMany(alarm => alarm.Techniques).Select(name => name.Split('.')[0])
            .Distinct(StringComparer.Ordinal).Count();
        var worth = assets.All.Count == 0
            ? UnknownWorth
            : alarms.SelectMany(alarm => alarm.Fields).Distinct().Max(field => assets.Find(field)?.Worth) ?? UnknownWorth;
        return new(severity, Math.Min(4 * (rules - 1), 12), Math.Min(2 * techniques, 8), 5 * (worth - Asset.WorthMin));
    }
}
