using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Vault;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>The files of an export, in memory.</summary>
internal sealed class EvidenceExport(RecordHeader header, PlainRecord record)
{
    public const string ManifestFile = "manifest.json", SignatureFile = "manifest.sig", KeyFile = "key.pem", ReadmeFile = "README.txt";
    public const string ManifestProof = "manifest.tlog-proof", KeyProof = "key.tlog-proof", PolicyFile = "ledger.policy";

    private readonly List<RecordFile> _files = [.. record.Files];

    public EvidenceManifest Manifest => record.Manifest;

    /// <summary>Gets the result of <see cref="RecordShortfall.Of"/>.</summary>
    public long Shortfall => RecordShortfall.Of(Manifest, _files.First(file => file.Name == RecordBuilder.AlarmsFile).Content.Span);

    public bool IsSigned => Has(SignatureFile);

    /// <summary>Gets whether it has the signature and both ledger proofs.</summary>
    public bool IsComplete => IsSigned && Has(ManifestProof) && Has(KeyProof);

    /// <summary>Gets the files. The manifest is last, so whoever finds it finds the others.</summary>
    public IReadOnlyList<RecordFile> Files =>
    [
        .. _files, new(ReadmeFile, Encoding.UTF8.GetBytes(ExportReadme.Of(Manifest, Shortfall, IsSigned, Has(ManifestProof), IsComplete))),
        new(ManifestFile, header.ManifestBytes()),
    ];

    /// <summary>Puts a read on record and collects the export. A missing signature or proof is only a warning.</summary>
    public static Task<EvidenceExport> ReadAsync(
        EvidenceOperations evidence, EvidenceRecord record, SigningResponse? key, string? reason, CancellationToken cancel) =>
        ReadAsync(evidence.Session, evidence.Session.Say, record, key, reason, cancel);

    /// <summary>The same for any context.</summary>
    public static async Task<EvidenceExport> ReadAsync(
        OperationContext context, Action<string> say, EvidenceRecord record, SigningResponse? key, string? reason, CancellationToken cancel)
    {
        var fetcher = new RecordFetcher(context.Cores, (core, what) => say($"WARNING: {core} sent a false {what}, which was left out."));
        var (plain, signature) = await fetcher.ReadAsync(record, key?.Dealing, DecideAsync, cancel);
        var export = new EvidenceExport(record.Header!, plain);
        List<(string File, long Index)> entries = [(ManifestProof, record.LedgerIndex!.Value)];
        if (signature is not null)
        {
            export._files.Add(new(SignatureFile, signature));
            export.Add(KeyFile, key!.Dealing!.ToPem());
            entries.Add((KeyProof, key.Entry));
        }
        else if (key is not null)
        {
            say("WARNING: fewer than 2f + 1 custodians sent a valid signature share. If this persists while all cores and wardens "
                + "are running, an administrator must run: massif evidence deal");
        }

        await CatchUpAsync();
        for (var isStale = true; isStale;)
        {
            try
            {
                await export.ProveAsync(context, say, entries, cancel);
                break;
            }
            catch (LedgerGapException gap)
            {
                isStale = await CatchUpAsync();
                if (!isStale) say($"WARNING: a ledger proof is missing: {gap.Message}");
            }
        }

        if (export.IsComplete) ExportVerifier.Verify(name => export.Files.First(file => file.Name == name).Content.ToArray(), null);
        return export;

        async Task<bool> CatchUpAsync() => context is DomainSession session && await session.CatchUpAsync(cancel);

        Task DecideAsync(ReadRequest read) =>
            EvidenceOperations.DecideAsync(
                context, DecisionKind.Evidence, new EvidenceDecision(Read: read with { Reason = reason }).ToString(), cancel);
    }

    private async Task ProveAsync(
        OperationContext context, Action<string> say, List<(string File, long Index)> entries, CancellationToken cancel)
    {
        var ledger = new LedgerClient(context.Cores, context.Domain!)
        {
            OnFalseData = (core, what) => say($"WARNING: {core} returned false data, which was ignored: {what}."),
        };
        var checkpoint = await CoveringAsync(ledger, entries.Max(entry => entry.Index), cancel);
        var reader = ledger.IsOfTenant ? null : await ledger.OpenAsync(checkpoint, cancel);
        _files.RemoveAll(file => file.Name is PolicyFile or ManifestProof); // From an attempt in an earlier epoch.
        Add(PolicyFile, DomainPolicy.TextOf(context.Domain!, checkpoint.Head.Origin));
        foreach (var (file, index) in entries) Add(file, $"{await ProveEntryAsync(index)}");

        async Task<Proof> ProveEntryAsync(long index) => reader is null
            ? (await ledger.ProveAsync(Invariant($"{index}"), checkpoint, cancel)).Proof
            : await ledger.EndorseAsync(await LedgerBrowser.ProveAsync(checkpoint, reader, index, cancel), null, cancel);
    }

    /// <summary>Avoids waiting for the block that the read itself has opened.</summary>
    private static async Task<Checkpoint> CoveringAsync(LedgerClient ledger, long index, CancellationToken cancel)
    {
        try
        {
            if (await ledger.PollCheckpointAsync(cancel) is var latest && latest.Head.Size > index) return latest;
        }
        catch (LedgerGapException)
        {
            // The first block is still open.
        }

        return await ledger.GetCheckpointAsync(cancel);
    }

    private bool Has(string name) => _files.Exists(file => file.Name == name);

    private void Add(string name, string text) => _files.Add(new(name, Encoding.UTF8.GetBytes(text)));
}
