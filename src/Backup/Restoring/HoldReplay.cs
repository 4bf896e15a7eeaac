using Massif.Admin;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Adds the later holds again that a restored or recovered domain lacks.</summary>
/// <param name="session">The domain, whose directory has recorded them.</param>
/// <param name="since">The agreed time of the state with which it has begun.</param>
internal sealed class HoldReplay(DomainSession session, DateTimeOffset since)
{
    /// <summary>Adds those of some holds that are missing. Returns how many it has added.</summary>
    /// <exception cref="OperationException">The cores lack one, such as while it waits for approvals.</exception>
    /// <exception cref="IOException">The domain directory cannot be read.</exception>
    public async Task<int> RunAsync(Func<SavedHold, bool> isDue, CancellationToken cancel)
    {
        var saved = new SavedHolds(session);
        var added = 0;
        var errors = new List<string>();
        foreach (var (tenant, hold) in saved.Read(since).Where(isDue))
        {
            try
            {
                using var own = session.In(tenant);
                if ((await own.ReadHoldsAsync(cancel)).Any(one => one.Name == hold.Name)) continue;
                await own.ChangeHoldsAsync(new(RequestFor(hold)), cancel);
                session.Show($"Added the hold {hold.Name} of {tenant} again.");
                added++;
            }
            catch (OperationException failure)
            {
                errors.AddRange(failure.Lines);
                errors.Add($"The hold {hold.Name} of {tenant} is not in effect. Resolve that, and run this command again. "
                    + $"If it was lifted, delete {saved.PathOf(tenant, hold.Name)}.");
            }
        }

        return errors.Count == 0 ? added : throw Failure.NotDone(errors);
    }

    private NewHold RequestFor(LegalHold hold)
    {
        var left = hold.ProtectedUntil - session.Time.GetUtcNow();
        return new(hold.Name, hold.Since)
        {
            Until = hold.Until,
            Channel = hold.Channel,
            Reason = hold.Reason,
            For = left is { TotalDays: var days } ? Invariant($"{Math.Max(1, Math.Ceiling(days))}d") : null,
        };
    }
}
