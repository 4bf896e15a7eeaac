using System.CommandLine;
using Massif.Admin;
using Massif.Analysis.Policies;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.RuleFiles;

namespace Massif.Cli;

/// <summary><c>massif response check</c>, <c>apply</c> and <c>show</c>.</summary>
internal static class PolicyFileCommands
{
    /// <summary>Creates <c>check</c>.</summary>
    public static Command Check()
    {
        var (file, domain) = (FileArgument(), OperatorAccess.DomainOption());
        var assets = new Option<string>("--assets")
        {
            Description = "Check against this asset file instead of a domain. Without a domain, the default is assets.yaml next to FILE.",
            HelpName = "FILE",
        };
        var command = new Command("check", "Check a policy for errors and conflicts, and list the commands of each context.")
        {
            file, assets, domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var (path, errors) = (parse.GetValue(file)!, new ConfigErrors());
            if (parse.GetValue(assets) is null && DomainLocation.IsChosen(parse))
            {
                if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } opened) return ExitCodes.Usage;
                return await PolicySession.RunAsync(
                    opened, async state => await ReadAsync(parse, state, path, cancel) is null ? ExitCodes.Usage : ExitCodes.Ok, cancel);
            }

            if (PolicyFile.Load(path, parse.GetValue(assets), errors) is { } policy) Print(parse, policy, null);
            return Report.Errors(errors.Items, parse) ?? ExitCodes.Ok;
        });
        return command.WithExamples("massif response check policy.yaml", "massif response check policy.yaml --assets assets.yaml");
    }

    /// <summary>Creates <c>apply</c>.</summary>
    public static Command Apply()
    {
        var file = FileArgument();
        return PolicySession.Bind(new("apply", "Replace the domain's response policy.") { file }, async (parse, domain, cancel) =>
        {
            if (await ReadAsync(parse, domain, parse.GetValue(file)!, cancel) is not var (text, policy)) return ExitCodes.Usage;
            var decision = new PolicyDecision(domain.Current.Revision, text);
            var code = await Decision.MakeAsync(domain.Session, DecisionKind.Policy, decision.ToString(), cancel);
            if (code != ExitCodes.Ok) return code;
            domain.Session.Say(policy.IsEnforced
                ? "Applied. To see its effect, run: massif response status"
                : "Applied. Its commands are only simulated until you set 'mode: enforced'.");
            return code;
        }).WithExamples("massif response apply policy.yaml");
    }

    /// <summary>Creates <c>show</c>.</summary>
    public static Command Show() => PolicySession.Bind(new("show", "Print the applied policy."), (parse, domain, _) =>
    {
        if (domain.Current.Revision == 0) return Task.FromResult(domain.Fail(PolicySession.NoPolicy));
        foreach (var line in domain.Current.Text.TrimEnd().Split('\n')) domain.Session.Output.WriteLine(Output.Json(parse, line));
        return Task.FromResult(ExitCodes.Ok);
    }).WithExamples("massif response show > policy.yaml");

    private static Argument<string> FileArgument() => new("FILE") { Description = "The policy as YAML." };

    /// <summary>Checks a file against a domain and prints the result. Returns null if it has errors.</summary>
    private static async Task<(string Text, ResponsePolicy Policy)?> ReadAsync(
        ParseResult parse, PolicySession domain, string path, CancellationToken cancel)
    {
        var (errors, assets) = (new ConfigErrors(), await domain.ReadAssetsAsync(cancel));
        if (YamlDocument.ReadText(path, errors)?.ReplaceLineEndings("\n") is { } text
            && PolicyReader.Parse(path, text, assets, errors, domain.Session.Domain) is { } policy)
        {
            var rules = await RuleChange.PresentAsync(domain.Session, cancel);
            Print(parse, policy, rules is null ? null : RuleFile.Parse("rules", rules, new()));
            var contexts = policy.Contexts.Select(context => context.Name).Prepend(ResponsePolicy.Always);
            await domain.WarnAsync(policy, contexts.Select(name => new ActiveContext(name)), cancel);
            return (text, policy);
        }

        Report.Errors(errors.Items, parse);
        if (assets == Assets.None && errors.Items.Any(error => error.Key.Split('.', '[') is [.., "assets" or "zones", _]))
            domain.Session.Say("The domain has no assets or zones. To define them, run: massif asset apply FILE");
        return null;
    }

    private static void Print(ParseResult parse, ResponsePolicy policy, RuleSet? rules)
    {
        foreach (var line in PolicyFile.Describe(policy)) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
        foreach (var line in PolicyFile.Warnings(policy, rules)) parse.InvocationConfiguration.Error.WriteLine(Output.Printable(line));
    }
}
