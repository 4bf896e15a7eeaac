using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Sharing;
using static System.FormattableString;

namespace Massif.Vault.Custody;

/// <summary>Protects the shared key when the domain changes or is recovered (S12, S14).</summary>
public static class HandoverRules
{
    /// <summary>Returns whether a change affects the custodians, or a core that may still hold a share.</summary>
    public static bool Affects(DomainDescription present, DomainDescription next) => present.Has(Feature.Custody)
        && (ChangesCustodians(present, next) || present.Replicas.Any(core => !CustodianId.Of(core.Id, core.EndToEndKeys).IsIn(next)));

    /// <summary>Returns why a change would endanger the key, or null. With the code <c>busy</c>, waiting can help.</summary>
    public static Rejection? Check(CustodyState state, DomainDescription present, DomainDescription next)
    {
        if (state.Key?.IsLostIn(present) == true) return null;
        // The round could commit between this check and the end of the epoch.
        if (state.Round is { DealFrom: not null } && ChangesCustodians(present, next)) return Pending(state.Round);
        if (state.Key is not { } key) return null;
        var (holders, staying, needed) = (key.HoldersIn(present), key.HoldersIn(next), (2 * key.Round.Faults) + 1);
        if (!holders.Except(staying).Any()) return null;
        if (!key.Round.IsFor(present)) return Pending(state.Round!);
        if (staying.Count >= needed) return null;
        var count = Invariant($"only {staying.Count} shares of the evidence key would remain, and resharing needs {needed}");
        var lacking = key.Round.Custodians.Except(holders).Where(one => one.IsIn(next)).ToList();
        return staying.Count + lacking.Count >= needed
            ? new(RejectionCodes.Busy, $"{count}; first start or replace the custodian of {Names(lacking)}, which has no share")
            : Rejection.Invalid($"{count}; change fewer cores or wardens at a time, or add cores first");
    }

    /// <summary>Returns to a later sharing that a recovery has dropped from the state, once f + 1 custodians present it.</summary>
    internal static CustodyState? Restore(
        CustodyState state, CustodianId sender, SharedKey later, byte[] encoded, DomainDescription domain, long time)
    {
        if (!IsLater(later, state.Key!) || !MayRestore(state, sender)) return null;
        var digest = Convert.ToBase64String(Ristretto.Hash("restore", encoded));
        List<RestoreVote> votes = [.. state.Restores, new(sender, digest, time + (600 * RoundRules.Second))];
        var voters = votes.Where(other => other.Digest == digest).Select(other => later.Round.IndexOf(other.Custodian)).ToList();
        if (voters.Count <= Math.Max(domain.Quorums.Faults, state.Key!.Round.Faults)) return state with { Restores = votes };
        return RoundRules.Commit(state, later with { Round = later.Round with { Holders = [.. voters.Where(index => index >= 0)] } });
    }

    internal static bool MayRestore(CustodyState state, CustodianId sender) =>
        (state.Round ?? state.Key!.Round).IndexOf(sender) >= 0 && state.Restores.All(vote => vote.Custodian != sender);

    /// <summary>Returns whether a sharing is a later one of the same key.</summary>
    internal static bool IsLater(SharedKey one, SharedKey other) =>
        one.Round.Id > other.Round.Id && one.Commitments is [var key, ..] && Ristretto.Same(key, other.Commitments[0]);

    private static bool ChangesCustodians(DomainDescription present, DomainDescription next) =>
        !CustodianId.AllOf(present).SequenceEqual(CustodianId.AllOf(next));

    /// <summary>Describes a round that has not committed.</summary>
    public static Rejection Pending(SharingRound round)
    {
        var absent = Names(round.Custodians.Where((_, index) => round.InboxOf(index) is null));
        var detail = absent.Length == 0 ? "" : $" (no response from the custodian of {absent})";
        return new(RejectionCodes.Busy, $"the evidence key is still being shared among the current custodians{detail}");
    }

    private static string Names(IEnumerable<CustodianId> custodians) => string.Join(", ", custodians.Select(one => one.Core));
}
