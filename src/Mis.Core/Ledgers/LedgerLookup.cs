using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;

namespace Massif.Mis.Core;

/// <summary>Finds an alarm or an event in the ledger of a core, and makes its proof.</summary>
/// <param name="ledger">The ledger.</param>
/// <param name="model">Has the batches and alarms.</param>
/// <param name="scope">What the client may read. Anything else is reported as absent.</param>
/// <remarks>The methods throw <see cref="LedgerGapException"/> with the reason if they find nothing.</remarks>
internal sealed class LedgerLookup(CoreLedger ledger, ICoreReadModel model, ReadScope scope)
{
    // Bound one search for decisions. Those that a client looks for are at its start.
    private const int MaxScannedLeaves = 16_384, MaxDecisions = 256;

    private readonly LedgerReader _reader = ledger.Current.Reader;

    private string Absent => ledger.Scrubber is { IsChecked: true, Incomplete: 0 }
        ? $"{Client.LedgerClient.NoSuchId}; it may have been erased, or be older than the ledger" + Unsealed
        : "the ID was not found, but the cores' copies are incomplete or still being checked; see: massif ledger status";

    private string Unsealed => ledger.Domain.Has(Feature.SignedColdObjects)
        ? ". Events that a restore took from the cold store, because they were newer than its backup, have lost their seals"
        : "";

    /// <summary>Returns the indexes of the entries that may be about an alarm or an event, newest first.</summary>
    public async Task<IReadOnlyList<long>> FindEntriesAsync(string id, CancellationToken cancel)
    {
        var candidates = Candidates(id, _reader.Tree.Head.Size, cancel);
        if (!EventId.TryParse(id, out var wanted)) return await OwnOfAsync(candidates, cancel);
        return await FindEventAsync(wanted, candidates, cancel) is ({ Leaf.Kind: LeafKind.Event } entry, _) ? [entry.Index] : [];
    }

    /// <summary>Returns the indexes of the tenant's first decisions of a kind after some point, newest first.</summary>
    public async Task<IReadOnlyList<long>> FindDecisionsAsync(LedgerDecisionsRequest request, CancellationToken cancel)
    {
        var since = await _reader.FindSinceAsync(DateTimeOffset.FromUnixTimeSeconds(request.Since), cancel);
        var first = Math.Min(Math.Max(request.First, since), _reader.Tree.Head.Size);
        return await _reader.ReadLeavesAsync(first, cancel).Take(MaxScannedLeaves)
            .Where(one => one.Leaf is { Kind: LeafKind.Decision, Fields: [var kind, ..] } && kind == request.Kind && IsOwn(one.Leaf))
            .Take(MaxDecisions).Select(one => one.Index).Reverse().ToListAsync(cancel);
    }

    /// <summary>Returns the proof for the newest revision of an alarm, or for an event.</summary>
    public async Task<Proof> ProveAsync(ProofRequest request, CancellationToken cancel)
    {
        var (id, size, form) = request;
        if (ledger.Scrubber.MayKeepErased) throw new LedgerGapException(Absent);
        var checkpoint = await ledger.SignAsync(size, cancel);
        var candidates = Candidates(id, checkpoint.Head.Size, cancel);
        var (entry, data) = EventId.TryParse(id, out var wanted)
            ? await ProveEventAsync(wanted, form, candidates, checkpoint.Head.Size, cancel)
            : IndexIn(id) is { } index ? await ProveDecisionAsync(index, checkpoint.Head.Size, cancel)
            : await ProveAlarmAsync(id, candidates, cancel);
        var path = await _reader.Tree.PathAsync(Merkle.InclusionRanges(entry.Index, checkpoint.Head.Size), cancel);
        return new Proof(data, entry.Index, path, checkpoint).WithChecksum();
    }

    private static ProofData DataOf(Leaf leaf, Body body) =>
        new(Encoding.ASCII.GetString(leaf.ToBytes()), body.Salted[..Body.SaltLength], body.Data);

    private bool IsOwn(Leaf leaf) => leaf.Tenant == scope.Tenant.Name;

    // The exports of all tenants have the same signing key.
    private bool IsProvableByIndex(Leaf leaf) => leaf is { Kind: LeafKind.Decision, Fields: [DecisionKind.Signing] }
        || (leaf.Kind is LeafKind.Decision or LeafKind.Change or LeafKind.Evidence && IsOwn(leaf));

    // The provider reads tiles instead. An alarm's ID can consist of decimal digits too, but is longer than any index.
    private long? IndexIn(string id) => !scope.Tenant.IsDefault && !AlarmId.TryParse(id, out _)
        && long.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : null;

    // Two tenants can have alarms with the same ID.
    private async Task<List<long>> OwnOfAsync(IEnumerable<long> candidates, CancellationToken cancel)
    {
        if (ledger.Domain.Tenants.Count == 0) return [.. candidates];
        var own = new List<long>();
        foreach (var index in candidates)
            if (IsOwn(await _reader.ReadLeafAsync(index, cancel))) own.Add(index);
        return own;
    }

    private async Task<(LedgerEntry, ProofData)> ProveDecisionAsync(long index, long size, CancellationToken cancel) =>
        index < size && !scope.IsRestricted
        && await _reader.ReadLeafAsync(index, cancel) is var leaf && IsProvableByIndex(leaf)
        && await _reader.ReadAsync(index, cancel) is { Body: { } body } entry
            ? (entry, DataOf(leaf, body))
            : throw new LedgerGapException("the ledger has no decision of this tenant at this index; it may have been erased");

    private IEnumerable<long> Candidates(string id, long size, CancellationToken cancel) =>
        new SubjectIndex(ledger.Scrubber.Files).Find(id, size, cancel);

    private async Task<(LedgerEntry, ProofData)> ProveAlarmAsync(string id, IEnumerable<long> candidates, CancellationToken cancel)
    {
        var isReadable = !scope.IsRestricted
            || (AlarmId.TryParse(id, out var alarmId) && await model.FindAlarmAsync(alarmId, cancel) is { } alarm && scope.Allows(alarm));
        if (!isReadable) throw new LedgerGapException(Absent);
        foreach (var index in candidates)
        {
            if (await _reader.ReadAsync(index, cancel) is { Leaf.Kind: LeafKind.Alarm, Body: { } body } entry && IsOwn(entry.Leaf))
                return (entry, DataOf(entry.Leaf, body));
        }

        throw new LedgerGapException(Absent);
    }

    private async Task<(LedgerEntry, ProofData)> ProveEventAsync(
        EventId id, string? form, IEnumerable<long> candidates, long size, CancellationToken cancel)
    {
        var redactions = await ledger.Redactions.ReadAsync(cancel);
        if (redactions.FindErasure(id) is { } erased)
        {
            var isReadable = erased.Tenant == scope.Tenant.Number && scope.AllowsChannel(erased.Channel);
            throw new LedgerGapException(isReadable ? Redaction.IsErased : Absent);
        }

        var (entry, item) = await FindEventAsync(id, candidates, cancel) ?? throw new LedgerGapException(Absent);
        if (entry.Leaf.Channel is { } channel)
        {
            if (!scope.AllowsChannel(channel)) throw new LedgerGapException(Absent);
            return (entry, DataOf(entry.Leaf, entry.Body ?? throw new LedgerGapException("the entry of this event has been erased")));
        }

        if (id.Index >= BatchBuilder.EventsMax) throw new LedgerGapException(Absent); // JsonOf would take its low 16 bits.
        var lines = entry.Body!.Value.Data;
        var batch = Seal.BatchesOf(lines.Span)[item];
        var stored = await model.FindReadableBatchAsync(id, cancel);
        var content = new ContentSplitter()
            .Split(stored is null ? ReadArchived(batch) : [new(stored.Batch.Unpack().Bytes, default)])
            .FirstOrDefault(one => one.JsonOf(id, batch.Cutoff) is not null);
        if (content is null && stored is null && id.Index < batch.Channels.Sum(one => one.Events) && !scope.IsRestricted)
            throw new LedgerGapException("the event has no entry of its own, and is no longer in the journal or the archive");
        if (content is null || !scope.AllowsChannel(content.Channel)) throw new LedgerGapException(Absent);
        if (redactions.At(batch.Position).LastOrDefault(one => one.Channel == content.Channel) is { } redaction)
        {
            (entry, item) = await RedactedProof.FindAsync(_reader, redaction, size, cancel);
            (batch, lines) = (redaction.Batch!, entry.Body!.Value.Data);
        }

        if (!batch.Matches(content)) throw new LedgerGapException("the stored batch is not the one that was sealed");
        var hashes = Seal.HashesOf(lines.Span);
        var path = Merkle.InclusionRanges(item, hashes.Length)
            .Select(range => Base64Text.Of(Merkle.Root(hashes.AsSpan((int)range.First..(int)range.End))));
        var data = new ProofData(
            Encoding.ASCII.GetString(entry.Leaf.ToBytes()),
            ChannelContent.SaltOf(batch.Salt.Span, content.Channel),
            content.ToBytes(),
            new(batch.Item, item, [.. path], content.Channel, id.Index));
        if (form != LedgerApi.StatementForm) return (entry, data);
        return (entry, ledger.Sign(_reader.Tree.Head.Origin, EventStatement.Of(data, content.JsonOf(id, batch.Cutoff)), entry.Leaf.When));
    }

    private BatchPart[] ReadArchived(SealedBatch batch)
    {
        try
        {
            return EventLookup.ReadArchived(ledger, batch);
        }
        catch (IOException)
        {
            throw new LedgerGapException("the event's block in the archive cannot be read; see: massif status");
        }
    }

    /// <summary>Returns the event's own entry, even if it is erased; otherwise its seal, with the index of its batch there.</summary>
    private async Task<(LedgerEntry Entry, int Item)?> FindEventAsync(EventId id, IEnumerable<long> candidates, CancellationToken cancel)
    {
        foreach (var index in candidates)
        {
            var entry = await _reader.ReadAsync(index, cancel);
            if (entry.Body is not { } body) continue;
            var batches = entry.Leaf.Kind == LeafKind.Seal ? Seal.BatchesOf(body.Data.Span).ToList() : null;
            var item = batches?.FindIndex(batch => batch.Batch == id with { Index = 0 }) ?? 0;
            if (item < 0 || (batches?[item].Tenant ?? entry.Leaf.Tenant) != scope.Tenant.Name) continue;
            var position = batches?[item].Position ?? entry.Leaf.Position;
            var first = await _reader.FindFirstAsync(leaf => leaf.Position >= position, cancel);
            await foreach (var (at, leaf) in _reader.ReadLeavesAsync(first, cancel).TakeWhile(one => one.Leaf.Position == position))
                if (leaf.Kind == LeafKind.Event && leaf.NumberAt(1) == id.Index) return (await _reader.ReadAsync(at, cancel), 0);
            if (batches is not null) return (entry, item);
        }

        return null;
    }
}
