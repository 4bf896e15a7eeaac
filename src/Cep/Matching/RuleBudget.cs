using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Divides the steps for one event among the rules that may match it. For one thread at a time.</summary>
/// <remarks>
/// Each rule has an equal share that no other can take, so a costly rule cannot blind an ordinary one. Beyond that, it may use half of
/// what is left of a common reserve. With fewer rules, each gets at least as much. Members rely on that: they also evaluate disabled
/// rules, and whatever they decide, the core would decide too.
/// </remarks>
public sealed class RuleBudget
{
    /// <summary>The steps per byte that a rule gets if it is the only one that needs many.</summary>
    public const int MaxRuleSteps = MaxShare + (ReserveSteps / 2);

    // In steps per byte. Together they keep the largest batch within seconds, and are several times what all of SigmaHQ needs.
    private const int SharedSteps = 1_024;
    private const int ReserveSteps = 1_024;

    // So that one rule cannot slow the cores as much as all of them may.
    private const int MaxShare = 256;

    private readonly Fuel _fuel = new();
    private readonly int _sharedSteps = SharedSteps, _reserveSteps = ReserveSteps;
    private int _rules;
    private long _reserveUsed;

    /// <summary>Creates the budget of a domain's rules.</summary>
    public RuleBudget()
    {
    }

    /// <summary>Creates a smaller one for <see cref="Meter"/>. Half of its steps per byte are the reserve.</summary>
    internal RuleBudget(int stepsPerByte) => _sharedSteps = _reserveSteps = stepsPerByte / 2;

    /// <inheritdoc cref="Fuel.TakeUsed"/>
    internal long TakeUsed() => _fuel.TakeUsed();

    /// <summary>Begins an event that so many rules may match.</summary>
    internal void Begin(int rules)
    {
        _rules = rules;
        _reserveUsed = 0;
    }

    /// <summary>Returns whether the event meets the condition of a rule whose header test it has passed; null if undecided.</summary>
    internal bool? Test(Rule rule, in EventView view)
    {
        var fitsShare = rule.StepsPerByte <= MaxShare && rule.StepsPerByte * _rules <= SharedSteps;
        return fitsShare ? rule.WhereBeyondHeader?.Holds(view) != false : Meter(rule, view);
    }

    /// <summary>Like <see cref="Test"/>, but always counts the steps.</summary>
    internal bool? Meter(Rule rule, in EventView view)
    {
        var bytes = Fuel.BytesOf(view);
        var share = Math.Min((long)_sharedSteps * bytes / _rules, (long)MaxShare * bytes);
        var reserve = ((long)_reserveSteps * bytes) - _reserveUsed;
        var allowed = share + (reserve / 2);
        _fuel.Fill(bytes, allowed);

        var holds = rule.WhereBeyondHeader?.Holds(view, _fuel) != false;
        if (holds)
        {
            // The matcher evaluates these again without fuel, which is safe once they are known to fit.
            foreach (var condition in rule.PartConditions) condition.Holds(view, _fuel);
        }

        _reserveUsed += Math.Max(0, allowed - _fuel.Left - share);
        return _fuel.IsExhausted ? null : holds;
    }
}
