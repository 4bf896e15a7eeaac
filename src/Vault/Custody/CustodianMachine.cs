using Massif.Contracts;
using Massif.Vault.Sharing;
using static Massif.Vault.Sharing.Ristretto;

namespace Massif.Vault.Custody;

/// <summary>Derives a custodian's next post from the agreed state. An outdated state causes at most a post that is rejected.</summary>
/// <param name="self">The core or warden that runs it.</param>
/// <param name="secrets">What it has stored.</param>
public sealed class CustodianMachine(CustodianId self, CustodianSecrets secrets)
{
    private readonly List<string> _served = []; // Readers with open reads; the most recently served is last.

    /// <summary>Gets the secrets. When they change, the host must store them durably before it sends a post.</summary>
    public CustodianSecrets Secrets { get; private set; } = secrets;

    /// <summary>Returns whether a later time alone can lead to a post.</summary>
    public bool IsWaiting(CustodyState state) =>
        state.Round is not null || (state.Key is { } key && key.Round.IndexOf(self) >= 0 && ShareOf(key) is null);

    /// <summary>Updates the secrets, and returns the next post other than an answer; null if there is none.</summary>
    /// <param name="state">An agreed state.</param>
    /// <param name="time">Nanoseconds since 1970 UTC.</param>
    /// <param name="seed">32 fresh random bytes.</param>
    public CustodyPost? Step(CustodyState state, long time, byte[] seed) =>
        Settle(state) ?? Restore(state) ?? Report(state, time) ?? TakePart(state, time, seed) ?? Toss(state);

    /// <summary>Takes a share from a backup, unless it has one of that sharing (S15).</summary>
    public void Import(KeyShare share)
    {
        if (ShareOf(share.Key) is null) Secrets = Secrets with { Shares = [.. Secrets.Shares, share] };
    }

    /// <summary>Returns the read to answer after <see cref="Step"/> on the same state. Readers take turns (S9).</summary>
    public CustodyRequest? NextRead(CustodyState state)
    {
        if (state.Key?.Round.IndexOf(self) is not (>= 0 and var index)) return null;
        var next = state.Reads.Where(read => read.Answers.All(answer => answer.Index != index)).MinBy(read => _served.IndexOf(read.Reader));
        if (next is null) return null;
        _served.RemoveAll(reader => reader == next.Reader || state.Reads.All(read => read.Reader != reader));
        _served.Add(next.Reader);
        return next.Request;
    }

    /// <summary>Returns the answer to a read, with a signature share that may be empty.</summary>
    public CustodyPost Answer(CustodyState state, CustodyRequest request, byte[] signatureShare, byte[] seed)
    {
        var key = state.Key!;
        var decryption = ShareOf(key) is { } share ? KeyWrap.Share(share.Secret, request.Wrap) : [];
        var box = ReadResult.Seal(request, key.Round.IndexOf(self), decryption, signatureShare, seed);
        return new(CustodyAction.Answer, key.Round.Id, Name: request.Id, Value: box);
    }

    // S7: derives the share of a committed round, and erases what the commit has made obsolete.
    private CustodyPost? Settle(CustodyState state)
    {
        if (state.Key is not { Round: var round } key) return null;
        if (Secrets.Shares.Any(IsObsolete)) Secrets = Secrets with { Shares = [.. Secrets.Shares.Where(share => !IsObsolete(share))] };
        if (ShareOf(key) is null && InboxOf(round) is { } inbox)
        {
            var (secret, complaint) = Receive(round, inbox);
            if (complaint is not null && !state.FalseDealers.Contains(key.Dealers[complaint.Number])) return complaint;
            if (secret is not null) Secrets = Secrets with { Shares = [.. Secrets.Shares, new(key, round.IndexOf(self), secret)] };
        }

        if (Secrets.Inboxes.Any(used => used.Round <= round.Id))
            Secrets = Secrets with { Inboxes = [.. Secrets.Inboxes.Where(open => open.Round > round.Id)] };
        return null;

        bool IsObsolete(KeyShare share) => HandoverRules.IsLater(key, share.Key);
    }

    // S14
    private CustodyPost? Restore(CustodyState state) =>
        state.Key is { } key && HandoverRules.MayRestore(state, self)
        && Secrets.Shares.FirstOrDefault(share => HandoverRules.IsLater(share.Key, key)) is { Key: var later }
            ? new(CustodyAction.Restore, key.Round.Id, Key: later with { Round = later.Round with { Holders = [] } })
            : null;

    // S8
    private CustodyPost? Report(CustodyState state, long time)
    {
        if (state.Key is not { Round: var round } key || round.IndexOf(self) < 0) return null;
        var isListed = round.Holders.Contains(round.IndexOf(self));
        if (ShareOf(key) is not null) return isListed ? null : new(CustodyAction.Confirm, round.Id, round.Attempt);
        // Reporting a loss while a later sharing is being restored could make the domain give up the key.
        if (Secrets.Shares.Any(share => HandoverRules.IsLater(share.Key, key)) && state.Restores.Any(vote => time < vote.Until))
            return null;
        if (isListed) return new(CustodyAction.Lose, round.Id);
        return state.Round is null && RoundRules.MayRepair(state, self.Core, time) ? new(CustodyAction.Repair, round.Id) : null;
    }

    private CustodyPost? TakePart(CustodyState state, long time, byte[] seed)
    {
        if (state.Round is not { } round) return null;
        var (index, inbox) = (round.IndexOf(self), InboxOf(round));
        if (index >= 0 && inbox is null && (round.InboxOf(index) is null || RoundRules.MayRepair(state, self.Core, time)))
            return Join(round, seed);
        var share = state.Key is { } key ? ShareOf(key) : null;
        var dealer = state.Key is null ? index : share?.Index ?? -1;
        if (RoundRules.MayDeal(state, self, dealer, time))
        {
            var dealing = Dealings.Deal(round, dealer, share?.Secret ?? HashToScalar("key", seed), seed);
            return new(CustodyAction.Deal, round.Id, Dealing: dealing);
        }

        if (inbox is null || !RoundRules.HasAllDealings(state) || round.Holders.Contains(index)) return null;
        return Receive(round, inbox).Complaint ?? new(CustodyAction.Confirm, round.Id, round.Attempt);
    }

    private CustodyPost Join(SharingRound round, byte[] seed)
    {
        if (Secrets.Inboxes.FirstOrDefault(known => known.Round == round.Id) is not { } inbox)
        {
            inbox = new(round.Id, HashToScalar("inbox", seed));
            Secrets = Secrets with { Inboxes = [.. Secrets.Inboxes.Where(later => later.Round > round.Id), inbox] };
        }

        return new(CustodyAction.Join, round.Id, Value: Base(inbox.Secret));
    }

    private CustodyPost? Toss(CustodyState state) =>
        state.Key is { } key && ShareOf(key) is { } share && share.Index == key.Round.IndexOf(self)
        && state.Coins.FirstOrDefault(coin => coin.Value is null && coin.Shares.All(other => other.Index != share.Index)) is { } open
            ? new(CustodyAction.Toss, key.Round.Id, Name: open.Label, Value: ThresholdCoin.Share(share.Secret, open.Label))
            : null;

    private (byte[]? Share, CustodyPost? Complaint) Receive(SharingRound round, byte[] inbox)
    {
        var parts = new List<(int, byte[])>();
        foreach (var dealing in round.Dealings)
        {
            if (Dealings.Open(round, dealing, round.IndexOf(self), inbox) is not { } part)
                return (null, new(CustodyAction.Complain, round.Id, dealing.Dealer, Value: Dealings.Complain(dealing, inbox)));
            parts.Add((dealing.Dealer, part));
        }

        return (Polynomial.InterpolateScalars(parts), null);
    }

    /// <summary>Returns its share of a sharing; null if it has none.</summary>
    public KeyShare? ShareOf(SharedKey key) =>
        Secrets.Shares.FirstOrDefault(share => share.Key.Round.Id == key.Round.Id && Same(share.Key.Commitments[^1], key.Commitments[^1]));

    private byte[]? InboxOf(SharingRound round) => round.InboxOf(round.IndexOf(self)) is { } posted
        ? Secrets.Inboxes.FirstOrDefault(inbox => inbox.Round == round.Id && Same(Base(inbox.Secret), posted))?.Secret
        : null;
}
