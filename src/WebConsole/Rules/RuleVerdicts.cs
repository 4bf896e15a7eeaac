using Massif.Contracts;

namespace Massif.WebConsole;

/// <summary>The retained alarms of a rule, and the verdicts with which they were closed.</summary>
public sealed record RuleOutcome(int Alarms, int TruePositives, int FalsePositives, int Benign)
{
    /// <summary>Gets the number of alarms that have a verdict.</summary>
    public int Verdicts => TruePositives + FalsePositives + Benign;

    /// <summary>Gets the share of false positives among the verdicts, from 0 to 1; null if there are no verdicts.</summary>
    public double? FalsePositiveRate => Verdicts == 0 ? null : (double)FalsePositives / Verdicts;
}

/// <summary>Counts the verdicts of each rule, over the alarms that the visitor may see.</summary>
internal sealed class RuleVerdicts(UserWatch watch, UserWork work)
{
    private (AlarmIndex? Alarms, int? Version, object? Work) _counted;
    private Dictionary<(string Rule, AlarmVerdict? Verdict), int> _counts = [];

    /// <summary>Returns the outcome of a rule.</summary>
    public RuleOutcome Of(string rule)
    {
        var alarms = watch.Now.Alarms;
        var current = (alarms, alarms?.Version, work.Version);
        if (_counted != current)
        {
            _counted = current;
            _counts = alarms?.Where(_ => true).CountBy(alarm => (alarm.Rule, work.Find(alarm.Id)?.Verdict)).ToDictionary() ?? [];
        }

        int Count(AlarmVerdict? verdict) => _counts.GetValueOrDefault((rule, verdict));
        var (right, wrong, benign) = (Count(AlarmVerdict.TruePositive), Count(AlarmVerdict.FalsePositive), Count(AlarmVerdict.Benign));
        return new(Count(null) + right + wrong + benign, right, wrong, benign);
    }
}
