using System.CommandLine;
using Massif.Admin;
using Massif.Client;

namespace Massif.Cli;

/// <summary>The evidence commands that need no running domain.</summary>
internal static class OfflineCommands
{
    public static Command CreateVerify()
    {
        var folder = new Argument<string>("DIR") { Description = "A folder from massif evidence export, or a ZIP file from the console." };
        var policy = new Option<string?>("--policy")
        {
            Description = "The file that massif ledger policy wrote, from a source that you trust. Default: the copy in the folder.",
            HelpName = "FILE",
        };
        var chain = VerifyCommand.ChainOption();
        var command = new Command(
            "verify",
            "Check an export offline: its files, signature, and ledger proofs.\n\nExit status:\n0: All are valid.\n1: One is not.")
        {
            folder, policy, chain, EvidenceAction.JsonOption(),
        };
        command.SetAction((parse, _) => EvidenceAction.GuardAsync(
            parse,
            () => Task.FromResult(Verify(parse, parse.GetValue(folder)!, parse.GetValue(policy), parse.GetValue(chain))),
            "NOT VERIFIED: "));
        return command.WithExamples("massif evidence verify case-17 --policy ledger.policy");
    }

    public static Command CreateRebuild()
    {
        var sources = new Argument<string[]>("DIR")
        {
            Description = "The directories of at least f + 1 cores, and of their wardens. Add data directories that are elsewhere.",
            Arity = ArgumentArity.OneOrMore,
        };
        var folder = EvidenceAction.DirectoryOption("--out", "A new or empty directory, which gets one folder per record.");
        var id = new Option<string?>("--record") { Description = "Rebuild only the record with this ID or prefix.", HelpName = "ID" };
        var command = new Command(
            "rebuild",
            "Recover records from the disks of f + 1 cores. Use it when the domain cannot run. The results have no signature and no " +
            "ledger proof, and the read is not recorded.\n\nExit status:\n0: All records were rebuilt.\n1: Some or all were not.")
        {
            sources, folder, id, EvidenceAction.JsonOption(),
        };
        command.SetAction((parse, cancel) => EvidenceAction.GuardAsync(parse, async () =>
        {
            var (store, code) = (new OfflineStore(parse.GetValue(sources)!, line => EvidenceAction.Say(parse, line)), ExitCodes.Ok);
            var ids = store.Ids.Where(one => one.StartsWith(parse.GetValue(id) ?? "", StringComparison.Ordinal)).ToList();
            if (ids.Count == 0) throw new EvidenceException($"The directories have no piece of {parse.GetValue(id) ?? "any record"}.");
            ExportWriter.CheckFolder(parse.GetValue(folder)!);
            foreach (var one in ids)
            {
                cancel.ThrowIfCancellationRequested();
                var path = Path.Combine(parse.GetValue(folder)!, one);
                code |= await EvidenceAction.GuardAsync(parse, () => Task.FromResult(Write(parse, store.Rebuild(one), path)), $"{one}: ");
            }

            return code;
        }));
        return command.WithExamples("massif evidence rebuild /mnt/core1 /mnt/core3 --out recovered");
    }

    private static int Write(ParseResult parse, EvidenceExport export, string path)
    {
        ExportWriter.WriteFolder(path, export.Files);
        var json = new { export.Manifest.Id, Path = path, export.Manifest };
        EvidenceAction.Print(parse, json, $"Rebuilt {RecordView.Contents(export.Manifest)} in {path}, without a signature.");
        RecordView.WarnOfGaps(parse, export.Manifest, export.Shortfall);
        return ExitCodes.Ok;
    }

    private static int Verify(ParseResult parse, string folder, string? policy, string? chain)
    {
        if (policy is null && chain is not null) throw new FormatException("--chain requires --policy");
        var export = ExportVerifier.Verify(folder, policy is null ? null : VerifyCommand.ReadPolicy(policy, chain));
        EvidenceAction.Print(
            parse,
            export,
            $"VALID: record {export.Manifest.Id} of the domain {export.Manifest.Domain}",
            $"contents     {RecordView.Contents(export.Manifest)}",
            $"sealed       {export.Sealed}",
            $"cosigned by  {string.Join(", ", export.CosignedBy)}",
            $"key          {export.Key}",
            $"key dealt    {export.KeyDealt} by {export.KeyDealer}");
        RecordView.WarnOfGaps(parse, export.Manifest, export.Shortfall);
        if (policy is null) EvidenceAction.Say(parse, "The keys came from the folder itself. To confirm its origin, use --policy.");
        return ExitCodes.Ok;
    }
}
