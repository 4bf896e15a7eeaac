using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary><c>massif join</c>: the new machine's side of <c>massif domain invite</c>.</summary>
internal static class JoinCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var token = new Argument<string>("TOKEN") { Description = CommandTerminal.TokenHelp };
        var directory = new Argument<string?>("DIR")
        {
            Description = "A new or empty directory for the keys and configuration. Required without --install.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var install = new Option<bool>("--install") { Description = "Use /etc/massif, and enable and start the systemd unit. Needs root." };
        var replace = new Option<bool>("--replace")
        {
            Description = "With --install, keep the old node's node.yaml, and move the rest to /etc/massif/replaced.",
        };
        var wait = new Option<bool>("--wait") { Description = "With --install, wait for a new domain's other machines in the foreground." };
        var confirmed = new Option<bool>("--confirmed") { Description = "On a second run, state that the domain has accepted the keys." };
        var noEncrypt = new Option<bool>("--no-encrypt") { Description = "With --install, leave the node's keys in a plain file." };
        var noWarden = new Option<bool>("--no-warden") { Description = "With --install, add no warden that verifies the node's starts." };
        var command = new Command(
            "join",
            "Join a domain with a single-use token. The command generates private keys, which never leave this machine, and receives " +
            "a certificate, the domain description, and a node's node.yaml. \"massif init --tokens\" and \"massif domain invite\" " +
            "print tokens. A second run with the same token continues the first, or changes nothing.\n\n" +
            "Exit status:\n0: This machine has joined, or --install continues in the background.\n" +
            "1: Joining failed or is unconfirmed, or the unit does not run.\n2: Invalid arguments.\n" +
            "6: The directory is complete, and the change is a proposal that needs more signatures.")
        {
            token, directory, install, replace, wait, confirmed, noEncrypt, noWarden,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var (text, home, terminal) = (parse.GetValue(token)!, parse.GetValue(directory), new CommandTerminal(parse));
            if (parse.GetValue(install) != string.IsNullOrEmpty(home)) throw Failure.Invalid("Give either DIR or --install.");
            if (parse.GetValue(replace) && !parse.GetValue(install)) throw Failure.Invalid("--replace needs --install.");
            JoinToken? read = null;
            try
            {
                read = JoinToken.Parse(text == "-" ? await terminal.ReadSecretAsync("Token", cancel) : text);
                var installer = parse.GetValue(install)
                    ? new JoinInstaller(read, terminal) { Encrypts = !parse.GetValue(noEncrypt), AddsWarden = !parse.GetValue(noWarden) }
                    : null;
                home = installer is null ? home! : await installer.PrepareAsync(parse.GetValue(replace));
                var waits = installer is null || parse.GetValue(wait);
                if (parse.GetValue(confirmed)) Joiner.Confirm(read, home);
                var result = await Joiner.JoinAsync(read, home, installer?.OffersWarden is true, TimeProvider.System, KeepsWaiting, cancel);
                var code = result.Outcome == JoinOutcome.Waiting ? ExitCodes.Ok : Print(parse, read, home, result, installer is not null);
                if (installer is not null && code == ExitCodes.Ok)
                    await (result.Outcome == JoinOutcome.Waiting ? installer.DetachAsync() : installer.StartAsync(home, cancel));
                return code;

                bool KeepsWaiting(string reason)
                {
                    terminal.Say($"{read.Id} is registered. {reason}{(waits ? " Waiting; after Ctrl-C, the same line continues." : "")}");
                    return waits;
                }
            }
            catch (JoinException failure)
            {
                await parse.InvocationConfiguration.Error.WriteLineAsync(Output.Printable(failure.Message));
                return read is null ? ExitCodes.Usage : ExitCodes.Failed;
            }
        });
        return command.WithExamples("massif join - --install", "massif join - edge2 <token.txt  # without systemd");
    }

    private static int Print(ParseResult parse, JoinToken token, string home, JoinResult result, bool installs)
    {
        var domain = DomainDescription.Load(Path.Combine(home, "domain.yaml")).Domain;
        var isHolder = domain?.Operators.Any(one => one.Id == token.Id && one.Role == OperatorRole.Holder) is true;
        var settings = Path.Combine(home, token.Role == DomainTrust.ConsoleRole ? "console.yaml" : "node.yaml");
        var use = installs ? "run this line again with --confirmed." : token.Role == DomainTrust.OperatorRole
            ? $"use it with: massif {(isHolder ? "ledger keep DIR" : "status")} --domain {home}"
            : token.Role == DomainTrust.WardenRole
            ? $"review the files in {home}, stop {token.Id}, and run: massif warden -c {Path.Combine(home, NewWarden.FileName)}"
            : $"review {settings} and run: massif {token.Role} -c {settings}";
        var who = token.Role == DomainTrust.WardenRole ? $"The warden of {token.Id}" : token.Id;
        var (line, code) = result.Outcome switch
        {
            JoinOutcome.InForce => ($"{who} has joined domain {result.Domain}.{(installs ? "" : $" Next, {use}")}", ExitCodes.Ok),
            JoinOutcome.Repeated => ($"{home} was already filled with this token.", ExitCodes.Ok),
            JoinOutcome.Proposed => (
                $"{who} is not a member of domain {result.Domain} yet: the change needs more signatures. Tell the administrators " +
                $"the fingerprint. When they have submitted the proposal, {use}", ExitCodes.Proposed),
            _ => ($"The inviter did not confirm the change. If \"massif domain show --json\" there lists this fingerprint, {use}",
                ExitCodes.Failed),
        };
        parse.InvocationConfiguration.Output.WriteLine($"Key fingerprint: {result.Fingerprint}");
        parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
        var node = Path.GetFullPath(Path.Combine(home, NewWarden.NodeDirectoryOf(token.Id)));
        if (token.Role == DomainTrust.WardenRole && !Directory.Exists(node))
        {
            parse.InvocationConfiguration.Error.WriteLine(
                Output.Printable($"Warning: {node} does not exist. First set node in {NewWarden.FileName} to the node's directory."));
        }

        return code;
    }
}
