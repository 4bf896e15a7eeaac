using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Erasures;

/// <summary>
/// Reads the open batches of an erasure from the archive and the ledger, and collects this core's votes on them.
/// </summary>
internal sealed class ErasureVotes(
    string self, CoreLedger ledger, ErasedArchives archives, Func<ushort, IReadOnlyList<LegalHold>> holdsOf)
{
    private const int MaxPostLength = 96 * 1024; // A claim can have 128 KiB, and the longest vote has about 75.
    private const int VoteOverhead = 384;

    private (Seal Seal, IReadOnlyList<SealedBatch>? Batches)? _seal;
    private Redactions? _unpruned; // Only during a call that names expired events.

    /// <summary>Gets why the last call left out a batch; null if it left out none.</summary>
    public string? Blocker { get; private set; }

    /// <summary>Returns the votes that this core has yet to post, as far as it can compute them.</summary>
    /// <param name="erasure">The erasure.</param>
    /// <param name="revises">Whether to repeat the votes without a digest, as a seal or a batch may have been repaired.</param>
    /// <param name="cancel">Cancels the reading.</param>
    public async Task<List<BatchVote>> CollectAsync(StoredErasure erasure, bool revises, CancellationToken cancel)
    {
        var posted = erasure.Votes.Where(one => one.Core == self && (!revises || one.Finding == BatchFinding.Sealed))
            .Select(one => one.Batch).ToHashSet();
        var (votes, length) = (new List<BatchVote>(), 0);
        (Blocker, _seal) = (null, null);
        foreach (var line in erasure.Batches.Take(AgreedErasures.Window).Where(line => !posted.Contains(StoredVote.KeyOf(line))))
        {
            cancel.ThrowIfCancellationRequested();
            try
            {
                var vote = await VoteAsync(erasure, ErasedEvents.Parse(line)!, cancel);
                length += LengthOf(vote);
                if (length > MaxPostLength && votes.Count > 0) break;
                votes.Add(vote);
            }
            catch (Exception failure) when (failure is IOException or InvalidDataException)
            {
                Blocker ??= failure.Message;
            }
        }

        _unpruned = null;
        return await RespectHoldsAsync(erasure, votes, cancel);
    }

    private async Task<List<BatchVote>> RespectHoldsAsync(StoredErasure erasure, List<BatchVote> votes, CancellationToken cancel)
    {
        if (holdsOf(erasure.Tenant) is not [_, ..] holds) return votes;
        try
        {
            var quotes = new HeldQuotes(ledger.ReadChecked(), ledger.Domain.TenantAt(erasure.Tenant)!.Name, holds);
            return await quotes.ApplyAsync(votes, erasure.Record.Entry, cancel);
        }
        catch (IOException failure)
        {
            Blocker ??= failure.Message;
            return [];
        }
    }

    // The digests are in Base64.
    private static int LengthOf(BatchVote vote) =>
        vote.Batch.Length + (vote.Line?.Length ?? 0) + ((vote.Traces?.Digests.Length ?? 0) * 4 / 3) + VoteOverhead;

    private async Task<BatchVote> VoteAsync(StoredErasure erasure, ErasedEvents named, CancellationToken cancel)
    {
        var earlier = ledger.Redactions.Read;
        if ((earlier.Last ?? 0) < erasure.After)
            throw new LedgerGapException("this core is reading earlier erasures in the ledger");
        var tenant = ledger.Domain.TenantAt(erasure.Tenant)!;
        if (!earlier.HasAllFrom(tenant.Name, named.Position))
            earlier = _unpruned ??= await earlier.CompleteFromAsync(ledger.ReadChecked(), tenant.Name, named.Position, cancel);
        var holds = ledger.Domain.Has(Feature.WholeHolds) ? holdsOf(erasure.Tenant) : [];
        var voter = new BatchVoter(named, tenant.Name, earlier) { Holds = holds, CountsByArrival = !ledger.Domain.Has(Feature.EventTimes) };
        var (seal, batches) = await FindSealAsync(named.Position, cancel);
        var item = batches?.FirstOrDefault(batch => batch.Position == named.Position);
        if (item is null && batches is not null && seal.First <= named.Position) return voter.VoteOnNothing();
        return voter.Vote(archives.Read(tenant, named.Position), item);
    }

    /// <summary>
    /// Returns the seal of a position; the next one if the position has none. Successive batches often share it.
    /// </summary>
    private async Task<(Seal Seal, IReadOnlyList<SealedBatch>? Batches)> FindSealAsync(ulong position, CancellationToken cancel)
    {
        if (_seal is { Seal: var last } known && last.First <= position && position <= last.Last) return known;
        await foreach (var found in ledger.ReadChecked().ReadSealsAsync(position, cancel)) return (_seal = found).Value;
        throw new LedgerGapException("the events are not sealed yet");
    }
}
