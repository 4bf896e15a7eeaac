using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary>Gives similar commands the same options, so that no command has to declare them.</summary>
/// <remarks>A session stops a dry run at its first prompt or decision. Before any other change, call <c>StopIfDryRun</c>.</remarks>
internal static class Habits
{
    // The last words of the commands that delete or replace.
    private static readonly string[] Verbs =
    [
        "rm", "apply", "set", "rollback", "revoke", "reset", "clear", "undo", "unblock", "unexcept", "merge", "split", "detach", "disable",
        "enable", "response end", "command policy", "evidence deal", "warden renew", "sources add",
    ];

    // The commands that work within a tenant, with those below them.
    private static readonly string[] PerTenant =
    [
        "alarm", "incident", "tail", "sources", "status", "check", "path", "history", "user", "token", "intel", "table",
        "asset", "scan", "exposure", "process", "dashboard", "report", "rules", "ledger status", "ledger prove",
        "ledger policy", "evidence ls", "evidence show", "evidence export", "evidence backup", "evidence release",
        "evidence limits", "ledger ls", "ledger erase",
    ];

    // It edits the files of a node.
    private static readonly string[] NotPerTenant = ["massif sources add"];

    /// <summary>Adds the missing options to a command and to those below it.</summary>
    public static void AddTo(Command command)
    {
        foreach (var child in command.Subcommands) AddTo(child);
        if (Find("--text") is null) Find("--reason")?.Aliases.Add("--text");
        else if (Find("--reason") is null) Find("--text")!.Aliases.Add("--reason");

        var (yes, dryRun, path) = (Find(Confirmation.Yes), Find(Confirmation.DryRun), CommandPage.PathOf(command));
        if (Find(DomainLocation.OptionName) is not null && Find("--tenant") is null && IsPerTenant(path)) command.Add(new TenantOption());
        if ((yes ?? dryRun) is null && !Verbs.Any(verb => path.EndsWith($" {verb}", StringComparison.Ordinal))) return;
        if (yes is null) command.Add(new Option<bool>(Confirmation.Yes, "-y") { Description = Help.NeverPrompts });
        if (dryRun is null) command.Add(Confirmation.DryRunOption());

        Option? Find(string name) => command.Options.FirstOrDefault(option => option.Name == name || option.Aliases.Contains(name));
    }

    /// <summary>Runs a command, and prints what it would have done if it is a dry run.</summary>
    public static async Task<int> InvokeAsync(ParseResult parse, InvocationConfiguration configuration, CancellationToken cancel)
    {
        try
        {
            return await parse.InvokeAsync(configuration, cancel);
        }
        catch (DryRunException stop)
        {
            var (changes, terminal) = (stop.Changes, new CommandTerminal(parse));
            if (stop.Decision is { } decision)
            {
                using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
                if (session.NeedsApproval(decision.Kind, decision.Operator)) session.Say("This needs approval, so it would be a proposal.");
                else if (decision.Refusal(session.Domain) is { } refusal) throw Failure.NotDone($"The cores would reject it: {refusal}");
                changes = await new ProposalView(session, decision).PreviewAsync(cancel);
            }

            if (Confirmation.IsSet(parse, "--json")) Output.PrintJson(parse, new { dry_run = true, changes });
            else foreach (var change in changes) terminal.Show($"Planned: {change}");
            terminal.Say(stop.Message);
            return ExitCodes.Ok;
        }
    }

    private static bool IsPerTenant(string path) =>
        !NotPerTenant.Any(start => path.StartsWith(start, StringComparison.Ordinal))
        && PerTenant.Any(start => $"{path} ".StartsWith($"massif {start} ", StringComparison.Ordinal));
}
