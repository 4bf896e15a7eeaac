using System.Text;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Risk that adds up over alarms: <c>alarms_of: "*"</c> and <c>sum: massif.alarm.risk</c>.</summary>
/// <remarks>
/// Such a sum is a count of distinct rules in which each has the weight of its severity, so one noisy rule cannot reach a threshold. The
/// weight is in the lowest bits of the value that stands for the rule.
/// </remarks>
public static class AlarmRisk
{
    /// <summary>Stands in <c>alarms_of</c> for every rule that counts no alarms itself. That excludes cycles and double counts.</summary>
    public const string AllRules = "*";

    /// <summary>The name of the weight in <c>sum</c>.</summary>
    public const string Field = "massif.alarm.risk";

    /// <summary>Most rules that count <see cref="AllRules"/>. Each is linked to every other rule, which takes time and memory.</summary>
    internal const int MaxCountingAll = 16;

    private const long WeightBits = 15;

    /// <summary>Returns whether a rule counts <see cref="AllRules"/>. In any other place, that is an unknown ID.</summary>
    public static bool CountsAllRules(this RuleDefinition rule) => rule is { AlarmsOf: [AllRules], Steps: [], Unless: null };

    /// <summary>Returns the error for the first rule beyond <see cref="MaxCountingAll"/>; null if there is none.</summary>
    internal static RuleError? CheckSet(IReadOnlyList<RuleDefinition> rules, Dialect dialect)
    {
        var excess = rules.Index().Where(rule => rule.Item.CountsAllRules()).Skip(MaxCountingAll).Take(1).ToList();
        return dialect >= Dialect.Decoded && excess is [var first]
            ? new(first.Index, "alarms_of", 0, $"at most {MaxCountingAll} rules can count the alarms of all rules")
            : null;
    }

    /// <summary>Returns whether <see cref="AllRules"/> includes a rule.</summary>
    internal static bool IsAmongAllRules(RuleDefinition rule) => !rule.CountedRules().Any();

    internal static bool IsSummedBy(RuleDefinition rule, Dialect dialect) =>
        dialect >= Dialect.Decoded && rule is { AlarmsOf: [_, ..], Sum: Field };

    internal static long ValueOf(Alarm alarm)
    {
        long weight = alarm.Severity switch
        {
            AlarmSeverity.Low => 1,
            AlarmSeverity.Medium => 3,
            AlarmSeverity.High => 6,
            _ => 10,
        };
        return (TextNumbers.Compute(Encoding.UTF8.GetBytes(alarm.RuleId)) & ~WeightBits) | weight;
    }

    internal static long WeightOf(long value) => value & WeightBits;
}
