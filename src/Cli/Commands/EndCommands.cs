using System.CommandLine;
using Massif.Admin;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary><c>massif command undo</c> and <c>approve</c>.</summary>
internal static class EndCommands
{
    /// <summary>Makes <c>undo</c>.</summary>
    public static Command CreateUndo() => Create(
        CommandVerb.Undo, "undo",
        "Revoke commands before they expire.\n\n" +
        "Exit status:\n0: Success.\n1: An edge has not reverted a command yet; it will as soon as it can.")
        .WithExamples(
            "massif command undo 5f0c2a91 --reason \"it was a customer\"",
            "massif command undo 198.51.100.7",
            "massif command undo --file addresses.txt");

    /// <summary>Makes <c>approve</c>.</summary>
    public static Command CreateApprove() => Create(
        CommandVerb.Approve, "approve", "Approve commands that require a second person. You cannot approve a command that you proposed.")
        .WithExamples("massif command approve 5f0c2a91");

    private static Command Create(CommandVerb verb, string name, string description)
    {
        var (ids, domain) = (CommandChoice.Several(), OperatorAccess.DomainOption());
        var reason = BlockCommands.ReasonOption();
        var json = new Option<bool>("--json") { Description = "Print one JSON object per command." };
        var file = CommandChoice.FileOption("id, address or network");
        var command = new Command(name, description) { ids, file, reason, json, domain };
        command.SetAction(async (parse, cancel) =>
        {
            var words = CommandChoice.WordsOf(parse.GetValue(ids), parse.GetValue(file));
            if (words.Count == 0) throw Failure.Invalid("Specify an ID, an address, or --file.");

            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            if (await CommandChoice.FindAsync(session, words, cancel) is not { Count: > 0 } found) return ExitCodes.Failed;
            var request = new CommandRequest(verb)
            {
                Commands = [.. found.Select(one => one.Id).Distinct()],
                Reason = parse.GetValue(reason),
            };
            return await new CommandOrder(parse, session, parse.GetValue(json)).RunAsync(request, cancel);
        });
        return command;
    }
}
