using System.CommandLine;
using Massif.Admin;
using Massif.Cep;

namespace Massif.Cli;

/// <summary>Gives rules that run on this machine the indicator lists and tables of a domain.</summary>
internal static class DomainLists
{
    /// <summary>Returns the rules with their lists.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="directory">The domain; null for none.</param>
    /// <param name="parse">The command.</param>
    /// <param name="cancel">Cancels the download.</param>
    public static async Task<RuleSet> AddAsync(RuleSet rules, string? directory, ParseResult parse, CancellationToken cancel)
    {
        if (directory is not null && RuleInputs.AreNeeded(rules))
        {
            using var session = await OperatorAccess.OpenSessionAsync(parse, directory, FailureKind.NotDone, cancel);
            rules = await RuleInputs.AddAsync(session, rules, cancel);
        }

        // Having no lists is normal for a whole rule set with the built-in rules.
        if (!rules.Lists.IsEmpty && rules.Indicators.IsEmpty
            && (rules.Rules.All(rule => !rule.Lists.IsEmpty) || rules.Lists is not [Massif.Query.Intel.IndicatorList.Any]))
        {
            var cause = directory is null ? "without --domain there are" : "the domain has";
            await parse.InvocationConfiguration.Error.WriteLineAsync($"Warning: {cause} no indicator lists, so listed_in matches nothing.");
        }

        return rules;
    }
}
