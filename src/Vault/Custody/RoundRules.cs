using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Sharing;

namespace Massif.Vault.Custody;

/// <summary>Key generation and resharing: rules S1 to S8 of docs/internals/protocols/custody.md. Null rejects a post.</summary>
internal static class RoundRules
{
    public const long Second = 1_000_000_000;

    private const long Grace = 3 * Second, Day = 86_400 * Second;

    /// <summary>Returns a version above all earlier ones, even if a recovery has gone back to an older state.</summary>
    public static long NextVersion(CustodyState state, DomainDescription domain) => Math.Max(state.Version, (long)domain.Epoch << 32) + 1;

    /// <summary>Returns the sharing whose indexes the dealers of the open round use.</summary>
    public static SharingRound DealersOf(CustodyState state) => state.Key?.Round ?? state.Round!;

    public static bool HasAllDealings(CustodyState state) => state.Round!.Dealings.Count > DealersOf(state).Faults;

    public static bool MayRepair(CustodyState state, string core, long time) =>
        !state.Repairs.Any(account => account.Core == core && time < account.NextAt);

    // S1
    public static CustodyState Open(CustodyState state, DomainDescription domain) =>
        state with { Round = new(NextVersion(state, domain), domain.Quorums.Faults, CustodianId.AllOf(domain), [], [], []) };

    // S2
    public static CustodyState? Join(CustodyState state, CustodianId sender, byte[] inbox, long time)
    {
        var (round, index) = (state.Round!, state.Round!.IndexOf(sender));
        if (index < 0 || !Ristretto.IsPoint(inbox)) return null;
        var earlier = round.InboxOf(index);
        if (earlier is not null && Ristretto.Same(earlier, inbox)) return null;
        if ((earlier is null ? state : Charge(state, sender.Core, time)) is not { } charged) return null;
        List<Contribution> inboxes = [.. round.Inboxes.Where(other => other.Index != index), new(index, inbox)];
        long? from = inboxes.Count == round.Custodians.Count ? 0 : inboxes.Count < QuorumOf(round) ? null : round.DealFrom ?? time + Grace;
        return charged with { Round = Retry(round, []) with { Inboxes = inboxes, DealFrom = from } };
    }

    // S3
    public static bool MayDeal(CustodyState state, CustodianId sender, int dealer, long time) =>
        time >= state.Round!.DealFrom && !HasAllDealings(state)
        && DealersOf(state).Custodians.ElementAtOrDefault(dealer) is { } owner
        && (state.Key is null ? owner == sender : owner.Core == sender.Core)
        && !state.FalseDealers.Contains(owner)
        && state.Round.Dealings.All(other => other.Dealer != dealer);

    // S4
    public static CustodyState? Deal(CustodyState state, CustodianId sender, Dealing dealing, long time)
    {
        if (!MayDeal(state, sender, dealing.Dealer, time) || !Dealings.IsWellFormed(state.Round!, dealing)) return null;
        if (state.Key is { } key && !Ristretto.Same(dealing.Commitments[0], Polynomial.PublicShare(key.Commitments, dealing.Dealer)))
            return null;
        return state with { Round = state.Round! with { Dealings = [.. state.Round.Dealings, dealing] } };
    }

    // S5
    public static CustodyState? Complain(CustodyState state, CustodianId sender, int dealer, byte[] complaint)
    {
        var round = state.Round!;
        return IsJustified(round, sender, dealer, complaint)
            ? state with
            {
                FalseDealers = [.. state.FalseDealers.Union([DealersOf(state).Custodians[dealer]])],
                Round = Retry(round, [.. round.Dealings.Where(other => other.Dealer != dealer)]),
            }
            : null;
    }

    // S5, after the commit: the victim may ask for a round at once.
    public static CustodyState? ComplainLate(CustodyState state, CustodianId sender, int dealer, byte[] complaint)
    {
        var key = state.Key!;
        return IsJustified(key.Round, sender, dealer, complaint) && !state.FalseDealers.Contains(key.Dealers[dealer])
            ? state with
            {
                FalseDealers = [.. state.FalseDealers, key.Dealers[dealer]],
                Repairs = [.. state.Repairs.Where(account => account.Core != sender.Core)],
            }
            : null;
    }

    // S6
    public static CustodyState? Confirm(CustodyState state, CustodianId sender, int attempt)
    {
        if (!HasAllDealings(state) || attempt != state.Round!.Attempt || WithHolder(state.Round, sender) is not { } round) return null;
        if (round.Holders.Count < QuorumOf(round)) return state with { Round = round };
        return Commit(state, new(Dealings.Combine(round), round, DealersOf(state).Custodians));
    }

    // S10: shares of different sharings do not combine, so the custodians contribute again.
    public static CustodyState Commit(CustodyState state, SharedKey key) => state with
    {
        Key = key,
        Round = null,
        Restores = [],
        Reads = [.. state.Reads.Select(read => read with { Answers = [] })],
        Coins = [.. state.Coins.Select(coin => coin with { Shares = [] })],
    };

    public static CustodyState? ConfirmLate(CustodyState state, CustodianId sender, int attempt) =>
        attempt == state.Key!.Round.Attempt && WithHolder(state.Key.Round, sender) is { } round
            ? state with { Key = state.Key with { Round = round } }
            : null;

    // S8
    public static CustodyState? Lose(CustodyState state, CustodianId sender)
    {
        var (round, index) = (state.Key!.Round, state.Key.Round.IndexOf(sender));
        if (!round.Holders.Contains(index)) return null;
        return state with { Key = state.Key with { Round = round with { Holders = [.. round.Holders.Except([index])] } } };
    }

    public static CustodyState? Repair(CustodyState state, CustodianId sender, DomainDescription domain, long time) =>
        state.Round is null && state.Key!.Round.IndexOf(sender) is >= 0 and var index && !state.Key.Round.Holders.Contains(index)
            ? Charge(Open(state, domain), sender.Core, time)
            : null;

    private static int QuorumOf(SharingRound round) => ((round.Custodians.Count + round.Faults) / 2) + 1;

    private static CustodyState? Charge(CustodyState state, string core, long time)
    {
        if (!MayRepair(state, core, time)) return null;
        var count = state.Repairs.FirstOrDefault(account => account.Core == core && time - account.NextAt < 30 * Day)?.Count ?? 0;
        var pause = Math.Min(Second << (2 * Math.Min(count, 9)), Day);
        return state with { Repairs = [.. state.Repairs.Where(account => account.Core != core), new(core, count + 1, time + pause)] };
    }

    private static SharingRound Retry(SharingRound round, IReadOnlyList<Dealing> dealings) =>
        round with { Dealings = dealings, Holders = [], Attempt = round.Attempt + 1 };

    private static SharingRound? WithHolder(SharingRound round, CustodianId sender) =>
        round.IndexOf(sender) is var index && round.InboxOf(index) is not null && !round.Holders.Contains(index)
            ? round with { Holders = [.. round.Holders, index] }
            : null;

    private static bool IsJustified(SharingRound round, CustodianId sender, int dealer, byte[] complaint) =>
        round.Dealings.FirstOrDefault(dealing => dealing.Dealer == dealer) is { } accused
        && Dealings.IsJustified(round, accused, round.IndexOf(sender), complaint);
}
