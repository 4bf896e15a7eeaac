using System.CommandLine;
using Massif.Admin;
using Massif.Backup;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif proposal</c>: decisions that need the signatures of several administrators.</summary>
internal static class ProposalCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create() => new Command(
        "proposal",
        "Review, sign, and submit a decision that needs several signatures. If an approval rule in domain.yaml applies to a command, " +
        "that command writes a proposal file and exits with status 6.")
    {
        Show(), Sign(), Submit(),
    }.WithExamples("massif proposal sign rules-3fa85f64.proposal", "massif proposal submit rules-3fa85f64.proposal");

    private static Command Show() => Bind(
        new("show", "Show a proposal's full text, what it would change, and who has signed it. Exits with 1 if it is invalid."),
        async (_, session, _, proposal, cancel) => await ReviewAsync(session, proposal, cancel) ? ExitCodes.Ok : ExitCodes.Failed);

    private static Command Sign()
    {
        var yes = new Option<bool>("--yes", "-y") { Description = "Do not prompt for confirmation." };
        var command = new Command("sign", "Show a proposal and add your signature to its file. This does not submit it.") { yes };
        return Bind(command, async (parse, session, file, proposal, cancel) =>
        {
            if (session.ReadKey() is not var (id, key)) return ExitCodes.Usage;
            using var owned = key;
            var isAdmin = session.Domain.Operators.Any(one => one.Id == id && one.Role == OperatorRole.Admin);
            if (!isAdmin || proposal.Signers.Contains(id))
            {
                session.Say(isAdmin ? $"You ({id}) have already signed this proposal." : $"You ({id}) are not an administrator.");
                return ExitCodes.Failed;
            }

            if (!await ReviewAsync(session, proposal, cancel) || (!parse.GetValue(yes) && !session.Confirm())) return ExitCodes.Failed;
            var signed = ApprovalSignatures.Add(session.Domain, proposal, id, key);
            ProposalFile.Write(file, signed);
            await session.Output.WriteLineAsync(Output.Printable(signed.Refusal(session.Domain) is { } missing
                ? $"Signed as {id}, but {missing}. Pass {file} to the next administrator."
                : $"Signed as {id}. It has enough signatures. Return {file} to {signed.Operator}, who runs: massif proposal submit FILE"));
            return ExitCodes.Ok;
        });
    }

    private static Command Submit()
    {
        var force = new Option<bool>("--force") { Description = "Remove or replace a node even if events stored only there are lost." };
        var command = new Command(
            "submit",
            "Submit a signed proposal, and wait until the cores have applied it. Any operator can submit it, but a recovery only its " +
            "proposer. Exits with 6 if signatures are missing.")
        {
            force,
        };
        return Bind(command, async (parse, session, _, proposal, cancel) =>
            await ProposalSubmission.RunAsync(session, proposal, parse.GetValue(force), cancel) is var code and not ExitCodes.Ok ? code
            : DomainRestore.FindBegun(session, proposal) is { } restore ? await DomainBackupCommands.RestoreAsync(session, restore, cancel)
            : ExitCodes.Ok);
    }

    private static async Task<bool> ReviewAsync(DomainSession session, SignedText proposal, CancellationToken cancel)
    {
        if (ProposalSubmission.Error(session.Domain, proposal) is not { } error)
            return await new ProposalView(session, proposal).PrintAsync(cancel);
        session.Say(await ProposalSubmission.WasAppliedAsync(session, proposal, cancel)
            ? "The proposal has already been applied. See: massif history"
            : $"The proposal is not valid: {error}.");
        return false;
    }

    private static Command Bind(Command command, Func<ParseResult, DomainSession, string, SignedText, CancellationToken, Task<int>> run)
    {
        var (file, domain) = (new Argument<string>("FILE") { Description = "The proposal file." }, OperatorAccess.DomainOption());
        command.Add(file);
        command.Add(domain);
        command.SetAction(async (parse, cancel) =>
            await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is { } session
            && ProposalFile.Read(session, parse.GetValue(file)!) is { } proposal
                ? await run(parse, session, parse.GetValue(file)!, proposal, cancel)
                : ExitCodes.Usage);
        return command.WithExamples($"massif proposal {command.Name} domain-3fa85f64.proposal");
    }
}
