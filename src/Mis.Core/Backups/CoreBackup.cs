using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Backups;
using Massif.Mis.Core.Marks;
using Massif.Reb.Marks;

namespace Massif.Mis.Core;

/// <summary>Connects backups and restores to the parts of a running core.</summary>
/// <remarks><see cref="InvalidDataException"/> rejects a request, and <see cref="IOException"/> is a transient failure.</remarks>
internal sealed class CoreBackup(
    NodeConfig config, CoreReadModel model, CoreCustody custody, CoreEvidence evidence, Action<IReadOnlyList<SignedText>> adopt,
    MarkProtocol? marks)
{
    public Snapshots Snapshots { get; } =
        new(config.Domain, config.Keys.Signature, (query, cancel) => model.AskAsync(host => query(host.Replica.Order), cancel))
        {
            TakeMarks = () => marks?.TakeSnapshot(),
        };

    public ShareMailbox? Mailbox { get; } = config.Self.Warden is null ? null : new($"{DomainTrust.WardenRole}/{config.Self.Id}");

    public async Task<byte[]> TransferShareAsync(ShareTransfer transfer, CancellationToken cancel) =>
        (Mailbox is null ? custody.Transfer(transfer) : await Mailbox.SendAsync(transfer, cancel)) is { Length: > 0 } response
            ? response
            : throw new IOException(transfer.IsImport
                ? "the custodian did not accept the share"
                : "the custodian has no share of the current key, or does not accept the request");

    public async Task AdoptAsync(IReadOnlyList<SignedText> descriptions, CancellationToken cancel)
    {
        // The signers of these descriptions could as well restart such a core, so it need not wait for its peers to show them.
        if (!await model.AskAnyTimeAsync(host => host.AwaitsRestore, cancel))
            throw new InvalidDataException("this core has a state, or its domain is running");
        var present = config.Domain;
        var later = descriptions.Where(one => one.Epoch >= config.Domain.Epoch).ToList();
        foreach (var next in later)
        {
            present = DescriptionChain.Read(present, next)?.Domain
                ?? throw new InvalidDataException(FormattableString.Invariant($"no valid description follows epoch {present.Epoch}"));
        }

        // The core only serves the earlier ones. Each node that reads them verifies them.
        var files = config.Options.Descriptions;
        foreach (var earlier in descriptions.Where(one => one.Epoch < config.Domain.Epoch && one.Kind == DecisionKind.Domain))
        {
            if (!files.HasAfter(earlier.Epoch)) files.StoreCopy(earlier);
        }

        if (later.Count > 0) adopt(later);
    }

    public async Task BeginAsync(ReadOnlyMemory<byte> state, CancellationToken cancel)
    {
        if (!await model.AskAnyTimeAsync(host => host.Replica.Order.Epoch.BeginWith(state), cancel))
            throw new InvalidDataException("the description of this core names another state, or this version cannot read it");
    }

    public async Task ImportMarksAsync(ReadOnlyMemory<byte> body, CancellationToken cancel)
    {
        var snapshot = body.IsEmpty ? null : MarkSnapshot.Read(body.Span) ?? throw new InvalidDataException("the body is malformed");
        var hasState = await model.AskAnyTimeAsync(
            host =>
            {
                host.Replica.Marks?.Import(snapshot);
                return !host.LacksState;
            },
            cancel);
        if (!hasState) throw new IOException("it has not begun the new epoch");
    }

    public Task AddRecordAsync(string id, ReadOnlyMemory<byte> ciphertext, CancellationToken cancel) =>
        evidence.ImportAsync(id, ciphertext, cancel);
}
