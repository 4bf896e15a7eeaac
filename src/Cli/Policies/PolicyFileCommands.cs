using System.CommandLine;
using Massif.Admin;
using Massif.Analysis.Policies;
using Massif.Cep;
using Massif.Configuration;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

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
                using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
                await CheckAsync(parse, session, path, cancel);
                return;
            }

            if (PolicyFile.Load(path, parse.GetValue(assets), errors) is { } policy) Print(parse, policy, null);
            errors.ThrowIfAny();
        });
        return command.WithExamples("massif response check policy.yaml", "massif response check policy.yaml --assets assets.yaml");
    }

    /// <summary>Creates <c>apply</c>.</summary>
    public static Command Apply()
    {
        var file = FileArgument();
        return new Command("apply", "Replace the domain's response policy.") { file }.Bind(async (parse, session, cancel) =>
        {
            var (change, policy) = await CheckAsync(parse, session, parse.GetValue(file)!, cancel);
            if (change is null)
            {
                session.Say("The response policy is unchanged.");
                return;
            }

            session.StopIfDryRun("replace the response policy with this one");
            await change.DecideAsync(cancel);
            session.Say(policy.IsEnforced
                ? "Applied. To see its effect, run: massif response status"
                : "Applied. Its commands are only simulated until you set 'mode: enforced'.");
        }).WithDryRun().WithExamples("massif response apply policy.yaml");
    }

    /// <summary>Creates <c>show</c>.</summary>
    public static Command Show() => new Command("show", "Print the applied policy.").Bind(async (parse, session, cancel) =>
    {
        var current = await PolicyOperations.ReadAsync(session, cancel);
        if (current.Revision == 0) throw Failure.NotDone(PolicyOperations.NoPolicy);
        foreach (var line in current.Text.TrimEnd().Split('\n')) Output.PrintRaw(parse, line);
    }).WithExamples("massif response show > policy.yaml");

    private static Argument<string> FileArgument() => new("FILE") { Description = "The policy as YAML." };

    /// <summary>Checks a file against a domain and prints the result.</summary>
    private static async Task<(ConfigChange? Change, ResponsePolicy Policy)> CheckAsync(
        ParseResult parse, DomainSession session, string path, CancellationToken cancel)
    {
        var set = new ConfigSet();
        var change = await set.PlanAsync(session, set.Policy, path, cancel, set.Assets);
        var policy = set.Policy.Wanted ?? throw Failure.Invalid($"{path}: is empty");
        Print(parse, policy, await RuleOperations.FindAsync(session, cancel));
        var contexts = policy.Contexts.Select(context => context.Name).Prepend(ResponsePolicy.Always)
            .Select(name => new ActiveContext(name));
        foreach (var warning in await PolicyOperations.FindWarningsAsync(session, policy, contexts, cancel)) session.Say(warning);
        if (policy.IsEnforced) WarnOfEnforcers(session, [.. contexts.Select(context => policy.EffectOf(context))]);
        return (change, policy);
    }

    // The cores do not know the enforcers of an edge, so only the local settings can tell.
    private static void WarnOfEnforcers(DomainSession session, List<PolicyEffect> effects)
    {
        var edges = LocalNodes.In(DomainLocation.RootOf(session.Home)).Select(node => node.Options?.Edge).OfType<EdgeOptions>().ToList();
        if (effects.Exists(effect => effect.Flows.Count > 0)) Warn(CommandKind.Restrict, "restrict flows", "'nftables'");
        if (effects.Exists(effect => effect.Accounts.Count > 0)) Warn(CommandKind.Suspend, "suspend accounts", "a program with 'suspend'");

        void Warn(CommandKind kind, string what, string setting)
        {
            if (edges.TrueForAll(edge => edge.Commands.EnforcersOf(kind) is null))
                session.Say($"Warning: no edge is known to {what}. These commands fail unless an edge has {setting} in its node.yaml.");
        }
    }

    private static void Print(ParseResult parse, ResponsePolicy policy, RuleSet? rules)
    {
        foreach (var line in PolicyFile.Describe(policy)) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
        foreach (var line in PolicyFile.Warnings(policy, rules)) parse.InvocationConfiguration.Error.WriteLine(Output.Printable(line));
    }
}
