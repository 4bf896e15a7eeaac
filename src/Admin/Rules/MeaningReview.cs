using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Cep.Level3;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;
using Massif.Query.Stages;
using Massif.RuleFiles;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Lists the conditions of a domain that match other events after an upgrade.</summary>
internal static partial class MeaningReview
{
    /// <summary>Returns the lines of the list, which has each reason with the names that it applies to.</summary>
    /// <param name="session">A domain below that level.</param>
    /// <param name="rules">The text of its rules.</param>
    /// <param name="cancel">Cancels the requests.</param>
    public static async Task<List<string>> DescribeAsync(DomainSession session, string rules, CancellationToken cancel)
    {
        var deployed = Dialects.DownFrom(Dialects.Of(session.Domain))
            .Select(dialect => RuleFile.Parse("rules", rules, new(), dialect)).FirstOrDefault(set => set is not null);
        var outputs = await session.Cores.GetOutputsAsync(cancel) is { } text ? OutputList.Parse("outputs", text, new()) : null;
        var exceptions = session.Domain.Has(Feature.Tuning) ? (await session.Cores.GetAlarmWorkAsync(null, cancel)).Exceptions : [];
        var now = TimeProvider.System.GetUtcNow();
        // The built-in rules are written for the new meaning.
        var builtIn = BuiltIn();
        List<(string Name, IEnumerable<string> Reasons)> all =
        [
            .. from rule in deployed?.Rules ?? []
               where !builtIn[rule.Definition.Id].Any(own => ConditionsOf(own).SequenceEqual(ConditionsOf(rule.Definition)))
               select ($"rule {rule.Definition.Id}", MeaningChanges.In(rule.Definition)),
            .. from output in outputs?.Outputs ?? [] select ($"output {output.Name}", ReasonsFor(output)),
            .. from exception in exceptions.Select(report => report.Exception)
               where exception.Where is not null && exception.HoldsAt(now)
               select (Invariant($"exception {exception.Number}"), MeaningChanges.InEvents(exception.Where!)),
        ];

        List<string> lines =
        [
            .. from one in all
               from reason in one.Reasons
               group one.Name by reason into names
               select $"These may match differently, because {names.Key}: {string.Join(", ", names)}",
        ];
        var errors = new ConfigErrors();
        if (rules.Length > 0 && RuleFile.Parse("rules", rules, errors) is null)
            lines.Add($"All rules keep their present meaning until this is corrected: {errors.Items[0].Explain()}");
        if (outputs is null) lines.Add("The cores did not return the outputs, so their conditions were not checked.");
        return lines;
    }

    /// <summary>Returns the lines for the scheduled searches whose stages give other rows with exact results.</summary>
    public static IEnumerable<string> DescribeSchedules(string rules)
    {
        var builtIn = BuiltIn();
        List<string> ids =
        [
            .. from rule in RuleFile.Parse("rules", rules, new())?.Rules ?? []
               let search = rule.Definition.Schedule?.Search
               where search is not null && !builtIn[rule.Definition.Id].Any(own => own.Schedule?.Search == search)
               where StageSyntax.IndexOfStages(search) is >= 0 and var pipe && ChangedStages().IsMatch(search[pipe..])
               select rule.Definition.Id,
        ];
        if (ids.Count == 0) yield break;
        yield return "These scheduled searches may give other rows, because \"by\" and != in stages skip missing values, timechart has "
            + $"empty intervals, lookups compare as filters do, and percentiles are exact: {string.Join(", ", ids)}";
    }

    /// <summary>Returns the lines for the central configurations, whose meaning does not follow the level.</summary>
    public static async Task<List<string>> DescribeFleetAsync(DomainSession session, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.Fleet)) return [];
        if (await session.Cores.QueryAsync(FleetApi.Get, Empty.Value, cancel) is not { } fleet)
            return ["The cores did not return the central configurations, so their conditions were not checked."];
        List<string> lines =
        [
            .. from one in fleet.InForce()
               from condition in CentralMeaning.UnmarkedIn(one.Text)
               from reason in MeaningChanges.AtEdges(condition)
               select $"In the central configuration of {one.Target}, '{condition}' may match differently, because {reason}.",
        ];
        if (lines.Count > 0) lines.Add($"Each keeps its meaning from before release 0.5.0. {EarlierConditions.Remedy}.");
        return lines;
    }

    private static ILookup<string, RuleDefinition> BuiltIn() => new[] { ShippedRules.Text, ShippedRules.Released[0] }
        .SelectMany(text => RuleFile.Parse("rules", text, new())!.Rules).Select(rule => rule.Definition).ToLookup(rule => rule.Id);

    [GeneratedRegex(@"!=|\b(by|lookup|timechart|median|\w*perc\w*|p\d+)\b", RegexOptions.IgnoreCase)]
    private static partial Regex ChangedStages();

    private static string[] ConditionsOf(RuleDefinition rule) =>
    [
        rule.Where,
        rule.Unless?.Where ?? "",
        rule.Sum + rule.Average + rule.Percentile,
        .. rule.Steps.Select(step => step.Where),
        .. rule.EventConditions(),
    ];

    private static IEnumerable<string> ReasonsFor(OutputDefinition output) => output switch
    {
        { Where: null } => [],
        { Content: OutputContent.Events or OutputContent.Gaps } => MeaningChanges.InEvents(output.Where),
        _ => MeaningChanges.InAlarms(output.Where),
    };
}
