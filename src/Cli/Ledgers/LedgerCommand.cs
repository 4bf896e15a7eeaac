using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif ledger</c>: the status of the transparency log, proofs, and the policy that verifies them.</summary>
internal static class LedgerCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create() => new Command(
        "ledger", "Prove alarms and events to a third party, and inspect the transparency log. Requires feature level 2.")
    {
        Status(), LedgerListCommand.Create(), Prove(), WritePolicy(), LedgerEraseCommand.Create(),
        LedgerHistoryCommand.Create(), LedgerUsageCommand.Create(),
    }.WithExamples("massif ledger status", "massif ledger prove 3fa85f64 --out alarm.tlog-proof");

    private static Command Status() => LedgerSession.Bind(
        new("status", "Show the newest checkpoint and each core's copy. Exits with 1 unless all cosign and have complete copies."),
        async (parse, ledger, cancel) =>
        {
            var head = (await ledger.Ledger.GetCheckpointAsync(cancel)).Head;
            await ledger.Session.Output.WriteLineAsync(
                Invariant($"origin   {head.Origin}\nentries  {head.Size}\nroot     {Base64Text.Of(head.Root)}\n"));
            var table = new TextTable("CORE", "COSIGNED", "ENTRIES", "CORRUPT FILES", "RESTORED", "INCOMPLETE");
            var copies = await ledger.Ledger.GetCopiesAsync(head, cancel);
            foreach (var (core, cosigns, report) in copies)
            {
                table.Row(
                    core, cosigns ? "yes" : "no", Text(report?.Size), Text(report?.CorruptFiles), Text(report?.RestoredFiles),
                    report is { IncompleteFiles: null } ? "checking" : Text(report?.IncompleteFiles));
            }

            table.Print(parse);
            return copies.All(copy => copy is { Cosigns: true, Report.IncompleteFiles: 0 }) ? ExitCodes.Ok : ExitCodes.Failed;

            static string Text(long? number) => number is null ? "-" : Invariant($"{number}");
        }).WithExamples("massif ledger status");

    private static Command Prove()
    {
        var id = new Argument<string?>("id")
        {
            Description = "The ID of an alarm, or a unique prefix of it, or the ID of an event.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var index = new Option<long?>("--entry")
        {
            Description = "Instead of an ID, the index of an entry in massif ledger ls, such as an audit entry or a decision.",
            HelpName = "INDEX",
        };
        var file = OutOption("proof");
        var command = new Command(
            "prove",
            "Write a proof that the cores ordered an event, or raised an alarm. Anyone with the policy can check it offline. The proof " +
            "of an event contains all events of its channel in the same batch, unless the channel was added with --ledger.")
        {
            id, index, file,
        };
        command.Validators.Add(result =>
        {
            var (hasId, hasIndex) = (result.GetResult(id)?.Tokens.Count > 0, result.GetResult(index) is not null);
            if (hasId == hasIndex) result.AddError("Give either an ID or --entry.");
        });
        return LedgerSession.Bind(command, async (parse, ledger, cancel) =>
        {
            if (parse.GetValue(index) is { } at)
            {
                var ofEntry = await LedgerBrowser.ProveAsync(ledger.Ledger, at, cancel);
                return await WriteAsync(ledger.Session, parse.GetValue(file), ofEntry.ToString(), cancel);
            }

            if (await ledger.ResolveAsync(parse.GetValue(id)!, cancel) is not { } full) return ExitCodes.Failed;
            var (proof, entry) = await ledger.Ledger.ProveAsync(full, cancel);
            if (entry.OtherEvents > 0)
                ledger.Session.Say(Invariant($"WARNING: the proof also discloses other events of the same batch: {entry.OtherEvents}."));
            return await WriteAsync(ledger.Session, parse.GetValue(file), proof.ToString(), cancel);
        }).WithExamples("massif ledger prove 3fa85f64 --out alarm.tlog-proof", "massif ledger prove edge1/1/42/0 --out event.tlog-proof");
    }

    private static Command WritePolicy()
    {
        var file = OutOption("policy");
        var command = new Command(
            "policy",
            "Write the policy that verifies proofs: the identity of the log and the public keys of the cores, f + 1 of which must " +
            "cosign. It contains no secrets. Write a new one after cores or their keys change, and after massif domain recover.")
        {
            file,
        };
        return LedgerSession.Bind(command, async (parse, ledger, cancel) =>
        {
            var origin = (await ledger.Ledger.GetCheckpointAsync(cancel)).Head.Origin;
            return await WriteAsync(ledger.Session, parse.GetValue(file), DomainPolicy.TextOf(ledger.Session.Domain, origin), cancel);
        }).WithExamples("massif ledger policy --out ledger.policy");
    }

    private static Option<string?> OutOption(string what) =>
        new("--out") { Description = $"File to write the {what} to. Default: standard output.", HelpName = "FILE" };

    private static async Task<int> WriteAsync(DomainSession session, string? file, string text, CancellationToken cancel)
    {
        try
        {
            if (file is null or "-") await session.Output.WriteAsync(text);
            else await File.WriteAllTextAsync(file, text, cancel);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            session.Say($"Cannot write {file}: {error.Message}");
            return ExitCodes.Usage;
        }

        if (file is not (null or "-")) session.Say($"Wrote {file}.");
        return ExitCodes.Ok;
    }
}
