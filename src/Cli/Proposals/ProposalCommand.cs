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
        async (_, session, _, all, cancel) =>
        {
            await ReviewAsync(session, all, cancel);
            return ExitCodes.Ok;
        });

    private static Command Sign()
    {
        var yes = Help.YesOption();
        var command = new Command("sign", "Show a proposal and add your signature to its file. This does not submit it.") { yes };
        return Bind(command, async (parse, session, file, all, cancel) =>
        {
            var (id, key) = session.ReadKey();
            var isAdmin = session.View!.Operators.Any(one => one.Id == id && one.Role == OperatorRole.Admin);
            if (!isAdmin) throw Failure.NotDone($"You ({id}) are not an administrator.");
            if (all.Any(one => one.Signers.Contains(id))) throw Failure.NotDone($"You ({id}) have already signed this proposal.");
            await ReviewAsync(session, all, cancel);
            session.Confirm(parse.GetValue(yes));
            all = [.. all.Select(one => ApprovalSignatures.Add(session.Domain, one, id, key))];
            ProposalFile.Write(file, all);
            var signed = all[0];
            var missing = FindMissing(session, all) ?? await session.FindMissingForLiftAsync(signed, cancel);
            session.Show(missing is not null
                ? $"Signed as {id}, but {missing}. Pass {file} to the next administrator."
                : signed.PersonName is not null ? $"Signed as {id}. It has enough signatures. To apply it: massif proposal submit {file}"
                : $"Signed as {id}. It has enough signatures. Return {file} to {signed.Operator}, who runs: massif proposal submit FILE");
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
        return Bind(command, async (parse, session, _, all, cancel) =>
        {
            var areValid = all.All(one => ProposalSubmission.Error(session.Domain, one) is null);
            if (all.Count > 1 && areValid && FindMissing(session, all) is { } rule)
                throw new OperationException(FailureKind.NeedsApproval, $"Nothing was changed: {rule}. See: massif proposal sign");
            foreach (var proposal in all)
            {
                var lastErasure = await ProposalFollowUp.FindLastErasureAsync(session, proposal, cancel);
                session.Print(await ProposalSubmission.RunAsync(session, proposal, parse.GetValue(force), cancel));
                await ProposalFollowUp.RunAsync(session, proposal, lastErasure, cancel);
            }

            return DomainRestore.FindBegun(session, all[0]) is { } restore
                ? await DomainBackupCommands.RestoreAsync(session, restore, cancel)
                : ExitCodes.Ok;
        });
    }

    private static string? FindMissing(DomainSession session, IEnumerable<SignedText> all) =>
        all.Select(one => CarriedProposal.For(session.Domain, one).Refusal(session.Domain)).FirstOrDefault(refusal => refusal is not null);

    private static async Task ReviewAsync(DomainSession session, IReadOnlyList<SignedText> all, CancellationToken cancel)
    {
        foreach (var (index, proposal) in all.Index())
        {
            if (ProposalSubmission.Error(session.Domain, proposal) is { } error)
            {
                throw Failure.NotDone(await ProposalSubmission.WasAppliedAsync(session, proposal, cancel)
                    ? "The proposal has already been applied. See: massif history"
                    : $"The proposal is not valid: {error}.");
            }

            if (!await new ProposalView(session, proposal) { Earlier = all.Take(index) }.PrintAsync(cancel)) throw Failure.NotDone();
        }

        // Only the last one is on the screen at the prompt.
        if (all.Count == 1) return;
        var kinds = all.CountBy(one => ApprovalRules.NameOf(one.Kind)).Select(kind => $"{kind.Key} ({kind.Value})");
        session.Show($"The file has {all.Count} decisions, all shown above: {string.Join(", ", kinds)}");
    }

    private static Command Bind(
        Command command, Func<ParseResult, DomainSession, string, IReadOnlyList<SignedText>, CancellationToken, Task<int>> run)
    {
        var file = new Argument<string>("FILE") { Description = "The proposal file." };
        command.Add(file);
        return command
            .Bind((parse, session, cancel) =>
            {
                var all = ProposalFile.Read(session, parse.GetValue(file)!);
                session.Enter(all[0].Tenant);
                return run(parse, session, parse.GetValue(file)!, all, cancel);
            })
            .WithExamples($"massif proposal {command.Name} domain-3fa85f64.proposal");
    }
}
