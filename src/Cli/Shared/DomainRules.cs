using System.CommandLine;
using Massif.Admin;
using Massif.Cep;

namespace Massif.Cli;

/// <summary>The rules that hold in a domain.</summary>
internal static class DomainRules
{
    /// <summary>Returns the present rules, as f + 1 cores have them. Null if that fails, which is printed.</summary>
    public static async Task<RuleSet?> ReadAsync(DomainSession session, ParseResult parse, CancellationToken cancel) =>
        await RuleChange.PresentAsync(session, cancel) is { } text ? LoadedRules.Parse(text, parse) : null;

    /// <summary>
    /// Returns the rules of a domain. If there is no domain in the directory and the user did not name one, returns the included rules.
    /// </summary>
    public static async Task<RuleSet?> ReadOrIncludedAsync(ParseResult parse, Option<string> domain, CancellationToken cancel) =>
        await FileOrIncludedAsync(parse, domain, cancel) is { } text ? LoadedRules.Parse(text, parse) : null;

    /// <summary>Returns whether the user has named a domain, or is in one.</summary>
    public static bool HasDomain(ParseResult parse, Option<string> domain) =>
        DomainLocation.IsChosen(parse) || File.Exists(Path.Combine(parse.GetValue(domain)!, "domain.yaml"));

    /// <summary>Returns the same rules as a file.</summary>
    public static async Task<string?> FileOrIncludedAsync(ParseResult parse, Option<string> domain, CancellationToken cancel)
    {
        var directory = parse.GetValue(domain)!;
        if (!HasDomain(parse, domain))
        {
            parse.InvocationConfiguration.Error.WriteLine("There is no domain here, so these are the rules that are included in Massif.");
            return ShippedRules.Text;
        }

        if (await OperatorAccess.OpenSessionAsync(parse, directory, cancel) is not { } session) return null;
        return await RuleChange.PresentAsync(session, cancel);
    }
}
