using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Custody;

namespace Massif.Admin;

/// <summary>Keeps a domain change from destroying the evidence key. No option overrides it, and the cores make the same check.</summary>
internal static class KeyHandover
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30), Pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Waits until a change is safe for the key. Fails if it is not.</summary>
    public static async Task CheckAsync(DomainSession session, DomainDescription next, CancellationToken cancel)
    {
        if (next.RestartState is not null || !HandoverRules.Affects(session.Domain, next)) return;
        using var client = session.Connect();
        var start = TimeProvider.System.GetTimestamp();
        Rejection? rejection = null;
        do
        {
            if (await new CustodyClient(client).GetStateAsync(cancel) is { } state)
            {
                var isFirst = rejection is null;
                rejection = HandoverRules.Check(state, session.Domain, next);
                if (rejection?.Code != RejectionCodes.Busy) break;
                if (isFirst) session.Say("Waiting until the custodians have their shares of the evidence key ...");
            }

            await Task.Delay(Pause, cancel);
        }
        while (TimeProvider.System.GetElapsedTime(start) < (rejection is null ? 10 * Pause : Longest));

        if (rejection is not null) throw Failure.NotDone($"Nothing was changed: {rejection.Message}. See: massif check");
    }

    /// <summary>Warns if a recovery leaves too few shares. It cannot be rejected, because the domain would stay down.</summary>
    /// <param name="session">The domain.</param>
    /// <param name="next">The description after the recovery.</param>
    /// <param name="empty">The cores that have lost their disks.</param>
    /// <param name="cancel">Cancels the query.</param>
    public static async Task WarnAsync(DomainSession session, DomainDescription next, IEnumerable<string> empty, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.Custody)) return;
        using var client = session.Connect();
        var key = (await new CustodyClient(client).GetStateAsync(cancel))?.Key; // Cores with empty disks agree that there is none.
        var holders = key?.HoldersIn(next) ?? CustodianId.AllOf(session.Domain).Where(custodian => custodian.IsIn(next));
        var staying = holders.Select(holder => holder.Core).Except(empty.Where(core => next.Find(core)?.Warden is null)).Count();
        if (staying <= (key?.Round.Faults ?? session.Domain.Quorums.Faults))
            session.Say("Warning: fewer than f + 1 custodians keep their data. If the domain keeps evidence, it may be lost.");
    }
}
