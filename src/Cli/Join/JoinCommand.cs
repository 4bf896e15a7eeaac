using System.CommandLine;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary><c>massif join</c>: the new machine's side of <c>massif domain invite</c>.</summary>
internal static class JoinCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var token = new Argument<string>("TOKEN") { Description = "The token from \"massif domain invite\", or - for standard input." };
        var directory = new Argument<string>("DIR") { Description = "A new or empty directory for the keys and configuration." };
        var command = new Command(
            "join",
            "Join a domain with a single-use token. The command generates private keys, which never leave this machine, and receives " +
            "a certificate, the domain description, and a node's node.yaml.\n\n" +
            "Exit status:\n0: This machine is a member.\n1: Joining failed or is unconfirmed.\n2: Invalid arguments.\n" +
            "6: The directory is complete, and the change is a proposal that needs more signatures.")
        {
            token, directory,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var (text, home) = (parse.GetValue(token)!, parse.GetValue(directory)!);
            JoinToken? read = null;
            try
            {
                read = JoinToken.Parse(text == "-" ? await Console.In.ReadLineAsync(cancel) ?? "" : text);
                return Print(parse, read, home, await Joiner.JoinAsync(read, home, TimeProvider.System, cancel));
            }
            catch (JoinException failure)
            {
                await parse.InvocationConfiguration.Error.WriteLineAsync(Output.Printable(failure.Message));
                return read is null ? ExitCodes.Usage : ExitCodes.Failed;
            }
        });
        return command.WithExamples("massif join TOKEN /etc/massif/edge2");
    }

    private static int Print(ParseResult parse, JoinToken token, string home, JoinResult result)
    {
        var domain = DomainDescription.Load(Path.Combine(home, "domain.yaml")).Domain;
        var isHolder = domain?.Operators.Any(one => one.Id == token.Id && one.Role == OperatorRole.Holder) is true;
        var use = token.Role == DomainTrust.OperatorRole
            ? $"use it with: massif {(isHolder ? "ledger keep DIR" : "status")} --domain {home}"
            : token.Role == DomainTrust.WardenRole
            ? $"review the files in {home}, stop {token.Id}, and run: massif warden -c {Path.Combine(home, NewWarden.FileName)}"
            : $"review {Path.Combine(home, "node.yaml")} and run: massif {token.Role} -c {Path.Combine(home, "node.yaml")}";
        var who = token.Role == DomainTrust.WardenRole ? $"The warden of {token.Id}" : token.Id;
        var (line, code) = result.Outcome switch
        {
            JoinOutcome.InForce => ($"{who} has joined domain {result.Domain}. Next, {use}", ExitCodes.Ok),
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
