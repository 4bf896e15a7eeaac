using Massif.Admin;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Adds the later holds again that a restored or recovered domain lacks.</summary>
/// <param name="session">The domain, whose directory has recorded them.</param>
/// <param name="since">The agreed time of the state with which it has begun.</param>
internal sealed class HoldReplay(DomainSession session, DateTimeOffset since)
{
    private const int MaxStemLength = 34; // A name has at most 40 characters, including the number.

    /// <summary>Returns the name under which to add a hold again; null if it is in effect.</summary>
    /// <remarks>An earlier hold of that name can be narrower. It stays, because lifting it may take two administrators.</remarks>
    public static string? FindName(LegalHold hold, IReadOnlyList<LegalHold> present)
    {
        var stem = hold.Name[..Math.Min(hold.Name.Length, MaxStemLength)];
        for (var number = 1; ; number++)
        {
            var name = number == 1 ? hold.Name : Invariant($"{stem}-{number}");
            if (present.FirstOrDefault(one => one.Name == name) is not { } other) return name;
            if (Includes(other, hold)) return null;
        }
    }

    /// <summary>Returns the later holds.</summary>
    /// <exception cref="IOException">The domain directory cannot be read.</exception>
    public List<SavedHold> Read() => new SavedHolds(session).Read(since);

    /// <summary>Adds those of some holds that are missing. Returns how many it has added.</summary>
    /// <exception cref="OperationException">The cores lack one, such as while it waits for approvals.</exception>
    /// <exception cref="IOException">The domain directory cannot be read.</exception>
    public async Task<int> RunAsync(Func<SavedHold, bool> isDue, CancellationToken cancel)
    {
        var saved = new SavedHolds(session);
        var added = 0;
        var errors = new List<string>();
        foreach (var (tenant, hold) in Read().Where(isDue))
        {
            try
            {
                using var own = session.In(tenant);
                if (FindName(hold, await own.ReadHoldsAsync(cancel)) is not { } name) continue;
                await own.ChangeHoldsAsync(new(RequestFor(hold with { Name = name })), cancel);
                var renamed = name == hold.Name ? "" : $" as {name}, because an earlier hold with its name covers less";
                session.Show($"Added the hold {hold.Name} of {tenant} again{renamed}.");
                added++;
            }
            catch (OperationException failure)
            {
                errors.AddRange(failure.LinesWithProposal);
                errors.Add($"The hold {hold.Name} of {tenant} is not in effect. Resolve that, and run this command again. "
                    + $"If it was lifted, delete {saved.PathOf(tenant, hold.Name)}.");
            }
        }

        return errors.Count == 0 ? added : throw Failure.NotDone(errors);
    }

    private static bool Includes(LegalHold outer, LegalHold inner) =>
        outer.Since <= inner.Since
        && (outer.Until is null || outer.Until >= inner.Until)
        && (outer.Channel is null || outer.Channel == inner.Channel);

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
