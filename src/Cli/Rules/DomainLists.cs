using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Gives rules that run on this machine the indicator lists of a domain.</summary>
internal static class DomainLists
{
    /// <summary>Returns the rules with their lists; null after printing an error.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="directory">The domain; null for none.</param>
    /// <param name="parse">The command.</param>
    /// <param name="cancel">Cancels the download.</param>
    public static async Task<RuleSet?> AddAsync(RuleSet rules, string? directory, ParseResult parse, CancellationToken cancel)
    {
        if (rules.Lists.IsEmpty) return rules;
        if (directory is not null)
        {
            if (await OperatorAccess.OpenSessionAsync(parse, directory, cancel) is not { } session) return null;
            if (await DownloadAsync(rules, session, cancel) is not { } complete) return null;
            rules = complete;
        }

        // Having no lists is normal for a whole rule set with the built-in rules.
        if (rules.Indicators.IsEmpty && (rules.Rules.All(rule => !rule.Lists.IsEmpty) || rules.Lists is not [Cep.Intel.IndicatorList.Any]))
        {
            var cause = directory is null ? "without --domain there are" : "the domain has";
            await parse.InvocationConfiguration.Error.WriteLineAsync($"Warning: {cause} no indicator lists, so listed_in matches nothing.");
        }

        return rules;
    }

    private static async Task<RuleSet?> DownloadAsync(RuleSet rules, DomainSession session, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.Intel)) return rules;
        using var cores = session.Connect();
        var (lists, error) = await new IntelClient(cores).DownloadAsync(rules.Lists, cancel);
        if (error is not null) session.Say(error);
        return error is null ? rules.With(lists) : null;
    }
}
