using Massif.Domain;

namespace Massif.Contracts;

/// <summary>When agreed time counts as wrong, and what to tell an operator (T18).</summary>
public static class WrongTime
{
    /// <summary>The largest difference from a core's clock that is tolerated, in seconds.</summary>
    public const int ToleranceSeconds = 60;

    /// <summary>Returns whether an offset of agreed time from a clock exceeds the tolerance.</summary>
    public static bool Is(long offsetSeconds) => offsetSeconds is > ToleranceSeconds or < -ToleranceSeconds;

    /// <summary>Describes such an offset.</summary>
    public static string Describe(long offsetSeconds)
    {
        var seconds = Math.Abs((double)offsetSeconds);
        var span = seconds < 7_200 ? FormattableString.Invariant($"{seconds / 60:0.0} minutes")
            : seconds < 172_800 ? FormattableString.Invariant($"{seconds / 3_600:0.0} hours")
            : FormattableString.Invariant($"{seconds / 86_400:0.0} days");
        return $"agreed time is {span} {(offsetSeconds > 0 ? "ahead of" : "behind")} the clocks of the cores";
    }

    /// <summary>Returns what helps at a feature level.</summary>
    public static string Remedy(int level) =>
        $"correct the clocks, then run: {(Feature.TimeReset.IsAt(level) ? "" : $"{Features.UpgradeCommand} && ")}massif domain reset-time";
}
