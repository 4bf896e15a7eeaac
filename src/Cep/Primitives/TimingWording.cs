using static System.FormattableString;

namespace Massif.Cep;

/// <summary>Says in words that an alarm is late or withdrawn.</summary>
public static class TimingWording
{
    /// <summary>Says why a late alarm has caused nothing.</summary>
    public const string NoReaction = "The attack was over by then, so the alarm blocks nothing and triggers no reaction.";

    /// <summary>Returns a few words for a list, such as <c>3 days late</c>; null if the alarm is neither.</summary>
    public static string? MarkOf(AlarmTiming timing) =>
        timing.IsWithdrawn ? $"withdrawn: {WordOf(timing.Withdrawal)}" : timing.LateSeconds > 0 ? $"{DelayOf(timing)} late" : null;

    /// <summary>Returns the mark as the end of a title; empty if there is none.</summary>
    public static string SuffixOf(AlarmTiming timing) => MarkOf(timing) is { } mark ? $" ({mark})" : "";

    /// <summary>Returns the delay, rounded down.</summary>
    public static string DelayOf(AlarmTiming timing) => timing.LateSeconds switch
    {
        < 2 * 3_600 => Invariant($"{timing.LateSeconds / 60} minutes"),
        < 2 * 86_400 => Invariant($"{timing.LateSeconds / 3_600} hours"),
        _ => Invariant($"{timing.LateSeconds / 86_400} days"),
    };

    /// <summary>Returns the word of JSON; null for no withdrawal.</summary>
    public static string? WordOf(AlarmWithdrawal withdrawal) => withdrawal switch
    {
        AlarmWithdrawal.Merged => "merged",
        AlarmWithdrawal.Refuted => "refuted",
        _ => null,
    };

    /// <summary>Returns why an alarm is withdrawn, and what follows from that; null if it is not.</summary>
    public static string? WithdrawalOf(AlarmTiming timing) => timing switch
    {
        { IsWithdrawn: false } => null,
        { Withdrawal: AlarmWithdrawal.Merged } => "Late events connect it to another alarm of this rule and key, which counts its events.",
        { IsVoid: true } => "With events that arrived later, the rule no longer raises it.",
        _ => "Late events contradict it. They could be backdated, so it was not closed and its blocks stay.",
    };
}
