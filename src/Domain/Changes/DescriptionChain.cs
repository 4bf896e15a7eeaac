namespace Massif.Domain;

/// <summary>Consecutive signed descriptions from the address of one node. They are not verified.</summary>
/// <param name="From">The node whose address was used.</param>
/// <param name="Key">The TLS key that the sender proved to have; empty if unknown.</param>
/// <param name="Descriptions">The descriptions, oldest first.</param>
public sealed record ChainPage(NodeIndex From, ReadOnlyMemory<byte> Key, IReadOnlyList<SignedText> Descriptions)
{
    /// <summary>A page ends with the description that reaches this size.</summary>
    public const int BytesMax = 256 * 1024;

    /// <summary>The largest number of descriptions in a page.</summary>
    public const int CountMax = 128;

    /// <summary>Returns the stored descriptions that make up the page after an epoch.</summary>
    public static IEnumerable<ReadOnlyMemory<byte>> Read(Func<uint, ReadOnlyMemory<byte>?> after, uint epoch)
    {
        for (var (count, bytes) = (0u, 0); count < CountMax && bytes < BytesMax; count++)
        {
            if (after(epoch + count) is not { IsEmpty: false } next) yield break;
            bytes += next.Length;
            yield return next;
        }
    }

    /// <summary>Returns the description that follows an epoch; null if the page has none.</summary>
    public SignedText? After(uint epoch) => Descriptions.FirstOrDefault(one => one.Epoch == epoch && one.Kind == DecisionKind.Domain);
}

/// <summary>A verified description.</summary>
/// <param name="Text">Its signed text.</param>
/// <param name="Domain">Its content.</param>
/// <param name="IsRenewal">Whether a warden signed it, so that only the keys of one core have changed.</param>
public sealed record ChainStep(SignedText Text, DomainDescription Domain, bool IsRenewal);

/// <summary>Verifies the descriptions that a node or client has missed (docs/internals/catching-up.md).</summary>
/// <remarks>
/// Signatures alone are not enough: retired core keys and one warden key can sign a branch that was never ordered. A description must
/// therefore also come from more addresses than can be faulty.
/// </remarks>
public static class DescriptionChain
{
    /// <summary>Returns the descriptions after <paramref name="known"/> that the pages prove. Each node may contribute one page.</summary>
    public static IReadOnlyList<ChainStep> Follow(DomainDescription known, IReadOnlyCollection<ChainPage> pages)
    {
        var steps = new List<ChainStep>();
        for (var present = known; Next(known, present, pages) is { } step; present = step.Domain) steps.Add(step);
        return steps;
    }

    /// <summary>Checks who signed a description and what it changes, but not that it was ordered. Null if it is invalid.</summary>
    public static ChainStep? Read(DomainDescription present, SignedText next) =>
        next is { Kind: DecisionKind.Domain } && NextDomain.Read(present, next).Domain is { } domain
            ? new(next, domain, Renewal.CoreOf(next) is not null)
            : null;

    private static ChainStep? Next(DomainDescription known, DomainDescription present, IReadOnlyCollection<ChainPage> pages)
    {
        var offers = pages.Where(page => page.After(present.Epoch) is not null).GroupBy(page => page.After(present.Epoch)!.Digest);
        foreach (var alike in offers.OrderByDescending(alike => alike.Count()))
        {
            // A core that the chain has removed no longer counts.
            var cores = alike.Where(page => known[page.From].Role == NodeRole.Core && present[page.From].Role == NodeRole.Core).ToList();
            var relays = alike.Count(page => present[page.From].Role == NodeRole.Relay);
            if (cores.Count <= present.Quorums.Faults && relays <= present.PathFaults) continue;
            // The digest covers neither approvals nor end signatures, so a faulty sender can spoil those in its copy.
            var (votes, copies) = (new DescriptionVotes(present), alike.Select(page => page.After(present.Epoch)!).ToList());
            if (FirstValid(present, copies.Where(votes.HasEnded)) is { } ended) return ended;
            if (FirstValid(present, copies) is { } step && cores.Count(page => Vouches(page, present, step)) > present.Quorums.Faults)
                return step;
        }

        return null;
    }

    private static ChainStep? FirstValid(DomainDescription present, IEnumerable<SignedText> copies) =>
        copies.Select(copy => Read(present, copy)).FirstOrDefault(step => step is not null);

    // A recovery has no end signatures, and the cores that it replaces may be the faulty ones.
    private static bool Vouches(ChainPage page, DomainDescription present, ChainStep step) =>
        page.Key.Span.SequenceEqual(present[page.From].PublicKey.Span)
        && (step.Domain.RestartState is null || step.Domain[page.From].Since < step.Domain.Epoch);
}
