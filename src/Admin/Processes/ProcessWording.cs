using Massif.Cep;
using Massif.Configuration;

namespace Massif.Admin;

/// <summary>Goals and findings in words, for the command line and the console.</summary>
internal static class ProcessWording
{
    /// <summary>Explains why there are no processes, and what to do.</summary>
    public const string None =
        "No rule is a process. Add the built-in ones with \"massif rules upgrade\", or your own with \"massif process import\".";

    /// <summary>Returns whether a finding is a prediction that was withdrawn or came true.</summary>
    public static bool IsSettled(this ProcessFinding finding) => finding.IsWithdrawn || finding.CameTrue;

    public static string Of(ProcessGoal goal) => goal switch
    {
        { Kind: ProcessGoalKind.Precedes } => $"\"{goal.Activity}\" before \"{goal.Other}\"",
        { Kind: ProcessGoalKind.Responds } => $"\"{goal.Activity}\" within {YamlMap.DurationText(goal.Within)} of \"{goal.Other}\"",
        { Kind: ProcessGoalKind.AtMost } => $"\"{goal.Activity}\" at most {(goal.Count == 1 ? "once" : $"{goal.Count} times")}",
        { Kind: ProcessGoalKind.DifferentPerson } => $"\"{goal.Activity}\" and \"{goal.Other}\" by different people",
        { Other: "" } => $"never \"{goal.Activity}\"",
        { Until: "" } => $"no \"{goal.Activity}\" after \"{goal.Other}\"",
        _ => $"no \"{goal.Activity}\" between \"{goal.Other}\" and \"{goal.Until}\"",
    };

    /// <summary>Returns what was found and, for a settled prediction, its outcome.</summary>
    public static string Of(ProcessFinding finding) => finding.Kind switch
    {
        ProcessFindingKind.Deviated => "Deviation",
        ProcessFindingKind.Violated => "Violation",
        ProcessFindingKind.Inevitable => "Violation inevitable",
        ProcessFindingKind.DueSoon => "Due soon",
        _ => $"Violation possible in {finding.Steps} step{(finding.Steps == 1 ? "" : "s")}",
    } + (finding.IsWithdrawn ? " (withdrawn)" : finding.CameTrue ? " (came true)" : "");

    /// <summary>Returns a finding with its goal, or a deviation with its activity.</summary>
    public static string WithGoal(ProcessFinding finding) =>
        $"{Of(finding)}: {(finding.Goal is "" ? $"unexpected \"{finding.Activity}\"" : finding.Goal)}";

    /// <summary>Returns a sentence on what a finding means for the reader.</summary>
    public static string MeaningOf(ProcessFinding finding) => finding switch
    {
        { IsWithdrawn: true } => "The prediction was withdrawn: the case took another path, ended, or is no longer followed.",
        { CameTrue: true } => "The prediction came true. The violation has its own alarm.",
        { IsPrediction: true } => "This is a prediction. The goal has not been violated yet.",
        { Kind: ProcessFindingKind.Deviated } => "The model does not allow this activity at this point of the case.",
        _ => "The case has violated the goal.",
    };
}
