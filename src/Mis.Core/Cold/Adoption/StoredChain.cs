using Massif.Archive;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Cold;

/// <summary>What the descriptions in a store add to the trusted ones.</summary>
/// <param name="Signers">The cores of each later epoch in which they have changed.</param>
/// <param name="Newest">The description with the highest epoch; null if none follows.</param>
public sealed record LaterEpochs(IReadOnlyList<ColdSigners> Signers, DomainDescription? Newest)
{
    /// <summary>Gets the result for a store without descriptions.</summary>
    public static LaterEpochs None { get; } = new([], null);
}

/// <summary>Follows the descriptions in a store from trusted ones (docs/internals/cold-tier.md#adoption).</summary>
/// <remarks>They form a tree, because a restore can use an epoch again.</remarks>
public static class StoredChain
{
    /// <summary>The most descriptions that follow one. Each further one needs a restore from that same epoch.</summary>
    public const int MaxFollowers = 8;

    // Over two years of hourly renewals, and about as many keys as fit in the request for a scan.
    private const int MaxSteps = 20_000;

    /// <summary>Returns a description if it has followed another; otherwise null. Pure.</summary>
    /// <remarks>Without the cores' end signatures, a warden's key would add a key to a stolen one. A recovery has none.</remarks>
    public static ChainStep? Verify(DomainDescription present, ReadOnlySpan<byte> file)
    {
        if (!SignedText.TryParse(file, out var text) || DescriptionChain.Read(present, text) is not { } step) return null;
        var isRecovery = step.Domain.RestartState is not null && !step.IsRenewal;
        return isRecovery || new DescriptionVotes(present).HasEnded(text) ? step : null;
    }

    /// <summary>Returns the verified descriptions in a store that follow one.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public static async Task<IReadOnlyList<ChainStep>> ReadFollowersAsync(
        ColdOptions store, DomainDescription present, CancellationToken cancel) =>
        await new StoredDescriptions(store with { Domain = present.Name }).ReadAfterAsync(present.Epoch, cancel)
            .Select(file => Verify(present, file)).OfType<ChainStep>().DistinctBy(step => step.Text.Digest).Take(MaxFollowers)
            .ToListAsync(cancel);

    /// <summary>Collects all epochs that follow the trusted ones.</summary>
    /// <param name="trusted">The descriptions that the user has.</param>
    /// <param name="readFollowers">Returns the verified descriptions that follow one.</param>
    public static async Task<LaterEpochs> FollowAsync(
        IEnumerable<DomainDescription> trusted, Func<DomainDescription, Task<IReadOnlyList<ChainStep>>> readFollowers)
    {
        var waiting = new Queue<DomainDescription>(trusted);
        var seen = new HashSet<Digest>();
        var signers = new List<ColdSigners>();
        var newest = default(DomainDescription);
        while (seen.Count < MaxSteps && waiting.TryDequeue(out var present))
        {
            foreach (var step in await readFollowers(present))
            {
                if (!seen.Add(step.Text.Digest)) continue;
                waiting.Enqueue(step.Domain);
                var cores = ColdSigners.Of(step.Domain);
                if (!cores.Keys.SetEquals(ColdSigners.Of(present).Keys)) signers.Add(cores);
                if (newest is null || step.Domain.Epoch > newest.Epoch) newest = step.Domain;
            }
        }

        return new(signers, newest);
    }
}
